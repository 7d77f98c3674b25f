//! Texts that the browser code needs: the catalogs, and `site-data.json`, which `web/build` consumes.

use std::path::Path;
use std::{fs, io};

use highwater_figure::words::LABELS;
use highwater_phrase::playground::Text;
use highwater_phrase::{Lang, cluster, pack};
use highwater_scenario::library;
use serde_json::{Value, json};

use crate::layout::{Layout, navigation, search_form};
use crate::pages::escaped;
use crate::search;

pub(crate) fn write(folder: &Path) -> io::Result<()> {
    fs::create_dir_all(folder.join("words"))?;
    for lang in Lang::ALL {
        fs::write(folder.join(format!("words/{}.txt", lang.tag())), pack::catalog(lang))?;
    }
    let data = json!({
        "catalogVersion": format!("{:x}", pack::VERSION),
        "beforeTexts": before_texts(),
        "writeNavigation": Lang::ALL.map(|lang| navigation(lang, "", Text::NavWrite)).concat(),
        "labels": Value::from_iter(Lang::ALL.map(|lang| (lang.tag(), labels(lang)))),
        "manualPage": Value::from_iter(Lang::ALL.map(|lang| (lang.tag(), manual_page(lang)))),
        "searchEntries": Value::from_iter(Lang::ALL.map(|lang| (lang.tag(), search::entries(lang)))),
        "scenarios": Value::from_iter(library::slugs().map(scenario)),
    });
    fs::write(folder.join("site-data.json"), data.to_string())
}

/// The frame of a page of the manual, which `web/build/manual.ts` fills in.
fn manual_page(lang: Lang) -> String {
    let layout = Layout {
        name: "manual",
        lang,
        root: lang.pick("../../", "../"),
        section: Text::NavManual,
        translation: "{{TRANSLATION}}".to_owned(),
        title: "{{TITLE}}",
        about: "{{ABOUT}}",
        scripts: "{{SCRIPTS}}".to_owned(),
        content: search_form(lang) + "\n{{CONTENT}}",
    };
    layout.html()
}

/// The figure's labels by their keys in the catalog. It shows some before its module has loaded.
fn labels(lang: Lang) -> Value {
    Value::from_iter(LABELS.map(|label| (format!("{label:?}"), label.text(lang))))
}

/// What before.html shows until its module has loaded, as HTML in both languages.
fn before_texts() -> Value {
    let both = |text: fn(Lang) -> String| {
        Lang::ALL
            .map(|lang| format!("<span lang=\"{}\">{}</span>", lang.tag(), escaped(&text(lang))))
            .concat()
    };
    json!({
        "NAVIGATION": Lang::ALL.map(|lang| navigation(lang, "", Text::NavCluster)).concat(),
        "TITLE": both(cluster::title),
        "INTRO": both(cluster::intro),
        "INPUT": both(cluster::input),
        "CHECK": both(cluster::check),
        "EXAMPLE": both(cluster::example),
    })
}

fn scenario(slug: &str) -> Value {
    let title = library::scenario(slug).map_or(slug.to_owned(), |scenario| {
        format!("{} · {}", scenario.title().korean(), scenario.title().english())
    });
    json!({ "slug": slug, "titleHtml": escaped(&title), "text": library::text(slug) })
}
