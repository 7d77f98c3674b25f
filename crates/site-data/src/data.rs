//! The catalogs, and `site-data.json`, which has the values of the templates in `web/pages/templates`.

use std::error::Error;
use std::fs;
use std::path::Path;

use highwater_messages::{Lang, pack};
use highwater_playground::challenge;
use highwater_scenario::library::{ENTRIES, text};
use serde_json::{Value, json};

use crate::{card, library, lost_site, myths, played, scenarios, search};

pub(crate) fn write(folder: &Path) -> Result<(), Box<dyn Error>> {
    let recordings = played::recordings()?;
    played::write_marks(folder, &recordings)?;
    let entries = ENTRIES.iter().map(|entry| json!({ "slug": entry.slug, "text": text(entry.slug), "isListed": entry.is_listed() }));
    let mut data = json!({
        "scenarios": Value::from_iter(entries),
        "recordings": played::comparisons(&recordings)?,
    });
    let figures = scenarios::figures()?;
    fs::create_dir_all(folder.join("words"))?;
    for lang in Lang::ALL {
        pack::write_for_pages(&folder.join("words"), lang)?;
        scenarios::write_pictures(&folder.join(lang.tag()), &figures, lang)?;
        data[lang.tag()] = json!({
            "scenarios": scenarios::texts(&figures, lang),
            "groups": library::groups(lang),
            "myths": myths::all(lang),
            "challenges": Value::from_iter(challenge::ALL.iter().map(|it| (it.id, it.title(lang)))),
            "challengeIds": Vec::from_iter(challenge::ALL.iter().map(|it| it.id)),
            "lostSite": lost_site::columns(lang)?,
            "settingsTable": card::html(lang, lang.pick("", "../")),
            "searchEntries": search::entries(lang),
        });
    }
    Ok(fs::write(folder.join("site-data.json"), data.to_string())?)
}
