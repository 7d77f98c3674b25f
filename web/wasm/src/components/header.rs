//! Navigation: the site's header, the link out of a frame, and the drawer's tabs.

use highwater_messages::playground::Text;
use highwater_messages::{Label, Lang, result, tradeoffs as words};
use yew::prelude::*;

use super::controls::Select;
use super::script::editor_href;
use super::{Ui, filtered};
use crate::intent::{Intent, Panel};
use crate::store::Source;

#[derive(Properties, PartialEq)]
pub(crate) struct SiteHeaderProps {
    pub(crate) lang: Lang,
    pub(crate) current: Text,
    /// The address of the Write page, if it carries a scenario.
    #[prop_or_default]
    pub(crate) write: Option<String>,
    pub(crate) on_language: Callback<MouseEvent>,
}

const PAGES: [(Text, &str); 6] = [
    (Text::NavPlayground, "./"),
    (Text::NavLearn, "learn.html"),
    (Text::NavLibrary, "library.html"),
    (Text::NavCluster, "before.html"),
    (Text::NavWrite, "write.html"),
    (Text::NavManual, "docs/index.html"),
];

#[component]
pub(crate) fn SiteHeader(props: &SiteHeaderProps) -> Html {
    let lang = props.lang;
    let (other, name) = lang.pick((Lang::En, "English"), (Lang::Ko, "한국어"));
    let href = |page: &str| format!("{page}?lang={}", lang.tag());
    let links = PAGES.map(|(title, page)| {
        let href = props.write.clone().filter(|_| title == Text::NavWrite).unwrap_or_else(|| href(page));
        html! { <a {href} aria-current={(title == props.current).then_some("page")}>{ title.text(lang) }</a> }
    });
    html! {
        <header class="site-header">
            <a class="brand" title={Label::Tagline.text(lang)} href={href("./")}>{ "Highwater" }</a>
            <nav>{ for links }</nav>
            <button type="button" class="language" lang={other.tag()} data-testid={format!("lang-{}", other.tag())}
                onclick={&props.on_language}>{ name }</button>
        </header>
    }
}

#[component]
pub(crate) fn Header(ui: &Ui) -> Html {
    let store = ui.store();
    let is_own_run = store.choices().source == Source::OwnText
        || store.derived().history.as_deref().is_some_and(|history| history != store.text());
    let write = is_own_run.then(|| editor_href(&store));
    let on_language = ui.send(Intent::Language(ui.lang.pick(Lang::En, Lang::Ko)));
    html! { <SiteHeader lang={ui.lang} current={Text::NavPlayground} {write} {on_language} /> }
}

#[component]
pub(crate) fn OpenFull(ui: &Ui) -> Html {
    let href = format!("?lang={}#{}", ui.lang.tag(), ui.store().link().write());
    html! {
        <a class="open-full" data-testid="open-full" {href} target="_blank" rel="noopener">{ Text::OpenFull.text(ui.lang) }</a>
    }
}

/// The panels in the menu beside the tabs.
const MENU: [(Panel, &str, Text); 6] = [
    (Panel::Operations, "operations", Text::TabOperate),
    (Panel::Settings, "settings", Text::TabDetails),
    (Panel::Answers, "answers", Text::TabInspect),
    (Panel::Breaking, "breaking", Text::TabExplore),
    (Panel::Comparing, "comparing", Text::TabCompare),
    (Panel::Scenario, "scenario", Text::TabText),
];

#[component]
pub(crate) fn Tabs(ui: &Ui) -> Html {
    let (open, lang) = (ui.store().panel, ui.lang);
    let tabs = [
        (None, "show-failures", words::tab_failures(lang)),
        (Some(Panel::Grid), "show-grid", words::tab_settings(lang)),
        (Some(Panel::Stress), "show-stress", words::tab_stress(lang)),
    ]
    .map(|(panel, id, name)| ui.toggle(id, &name, panel == open, Intent::Show(panel)));
    let value = MENU.iter().find(|(panel, ..)| open == Some(*panel)).map_or("", |(_, id, _)| id);
    let items = MENU.map(|(_, id, name)| (id.to_owned(), name.text(lang).to_owned()));
    let options: Vec<_> = [(String::new(), result::tools(lang))].into_iter().chain(items).collect();
    let onchange = filtered(&ui.on, |chosen: String| {
        MENU.iter().find(|(_, id, _)| *id == chosen).map(|(panel, ..)| Intent::Show(Some(*panel)))
    });
    html! {
        <div class={classes!("panels", (!value.is_empty()).then_some("from-menu"))} role="group">
            { for tabs }
            <Select id="show-more" label={result::tools(lang)} {options} {value} {onchange} />
        </div>
    }
}
