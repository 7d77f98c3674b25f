//! The header of every generated page, and the frame of Learn, the library, the misunderstandings and the manual.

use highwater_phrase::Lang;
use highwater_phrase::playground::Text;
use highwater_phrase::site::SiteText;

use crate::pages::{escaped, filled};

/// A page in one language. Its texts are HTML.
pub(crate) struct Layout<'a> {
    /// The file's name without `.html`.
    pub(crate) name: &'a str,
    pub(crate) lang: Lang,
    /// The path from the page to the top of the site.
    pub(crate) root: &'a str,
    /// The entry of the navigation that it belongs to.
    pub(crate) section: Text,
    /// The address of the page in the other language.
    pub(crate) translation: String,
    pub(crate) title: &'a str,
    pub(crate) about: &'a str,
    pub(crate) scripts: String,
    pub(crate) content: String,
}

impl Layout<'_> {
    pub(crate) fn html(self) -> String {
        let Layout { lang, root, .. } = self;
        let values = [
            ("NAME", self.name.to_owned()),
            ("LANG", lang.tag().to_owned()),
            ("HEAD", head(lang, root, self.title, self.about, &self.translation)),
            ("HEADER", header(lang, root, self.section, Some(&self.translation))),
            ("ROOT", root.to_owned()),
            ("SCRIPTS", self.scripts),
            ("CONTENT", self.content),
            ("TRADEMARK", SiteText::Trademark.text(lang).to_owned()),
        ];
        filled(include_str!("layout.html"), &values)
    }
}

/// What every `<head>` begins with. `web/build/metadata.ts` derives the tags for previews and search engines from it.
pub(crate) fn head(lang: Lang, root: &str, title: &str, about: &str, translation: &str) -> String {
    let values = [
        ("OTHER", other(lang).tag()),
        ("ROOT", root),
        ("TITLE", title),
        ("ABOUT", about),
        ("TRANSLATION", translation),
    ];
    filled(
        include_str!("head.html").trim_end(),
        &values.map(|(name, value)| (name, value.to_owned())),
    )
}

pub(crate) fn other(lang: Lang) -> Lang {
    lang.pick(Lang::En, Lang::Ko)
}

/// The address of the story or the library. The Korean page is at the top of the site, where it needs `?lang` to stay Korean.
pub(crate) fn address(name: &str, lang: Lang, root: &str) -> String {
    match lang {
        Lang::Ko => format!("{root}{name}.html?lang=ko"),
        Lang::En => format!("{root}en/{name}.html"),
    }
}

pub(crate) fn playground(lang: Lang, root: &str) -> String {
    format!("{root}index.html?lang={}", lang.tag())
}

/// The search field, which `web/site/search.ts` shows and fills.
pub(crate) fn search_form(lang: Lang) -> String {
    let [label, example, missing] = [SiteText::Search, SiteText::SearchExample, SiteText::NoMatch]
        .map(|text| escaped(text.text(lang)));
    format!(
        r#"<form class="find" role="search" hidden>
<input type="search" name="q" aria-label="{label}" placeholder="{example}" autocomplete="off" />
<p role="status" data-missing="{missing}"></p></form>"#
    )
}

/// The same markup as the app's `Header` component.
pub(crate) fn header(lang: Lang, root: &str, section: Text, translation: Option<&str>) -> String {
    let (tag, name) = (other(lang).tag(), SiteText::LanguageName.text(other(lang)));
    let language = translation.map_or(String::new(), |href| {
        format!(r#"<a class="language" hreflang="{tag}" lang="{tag}" href="{href}">{name}</a>"#)
    });
    let (home, links) = (playground(lang, root), navigation(lang, root, section));
    format!(
        r#"<header class="site-header"><a class="brand" href="{home}">Highwater</a>{links}{language}</header>"#
    )
}

pub(crate) fn navigation(lang: Lang, root: &str, section: Text) -> String {
    let tag = lang.tag();
    let links = [
        (Text::NavPlayground, playground(lang, root)),
        (Text::NavLearn, address("learn", lang, root)),
        (Text::NavLibrary, address("library", lang, root)),
        (Text::NavCluster, format!("{root}before.html?lang={tag}")),
        (Text::NavWrite, format!("{root}write.html?lang={tag}")),
        (Text::NavManual, format!("{root}docs/{}index.html", lang.pick("ko/", ""))),
    ];
    let links = links.map(|(name, href)| {
        let current = if name == section { r#" aria-current="true""# } else { "" };
        format!(r#"<a href="{href}"{current}>{}</a>"#, name.text(lang))
    });
    format!(r#"<nav lang="{tag}" aria-label="Highwater">{}</nav>"#, links.concat())
}
