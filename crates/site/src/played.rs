//! `played/`: a page for each recording of a real cluster, and the style sheet that shows the links to them.

use std::error::Error;
use std::fs;
use std::path::Path;

use highwater_lab::page;
use highwater_lab::witness::Witness;
use highwater_phrase::Lang;
use highwater_phrase::playground::Text;

use crate::layout;

const RECORDINGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../recordings");

pub(crate) fn write(folder: &Path) -> Result<(), Box<dyn Error>> {
    let folder = folder.join("played");
    fs::create_dir_all(&folder)?;
    let recordings = recordings()?;
    // These pages have both languages.
    let header = layout::header(Lang::En, "../", Text::NavLibrary, None);
    for (real, others) in page::newest(&recordings) {
        let name = real.played.name();
        let engine = page::replay(real).map_err(|error| format!("recording {name}: {error}"))?;
        let html = page::page(real, &engine, &others).replacen("<h1>", &format!("{header}<h1>"), 1);
        fs::write(folder.join(format!("{name}.html")), html)?;
    }
    Ok(fs::write(folder.join("marks.css"), page::marks(&recordings))?)
}

/// Every `RELEASE/NAME.txt`, sorted by path.
fn recordings() -> Result<Vec<Witness>, Box<dyn Error>> {
    let mut files = Vec::new();
    for release in fs::read_dir(RECORDINGS).map_err(|error| format!("{RECORDINGS}: {error}"))? {
        let release = release?.path();
        if release.is_dir() {
            for file in fs::read_dir(release)? {
                files.push(file?.path());
            }
        }
    }
    files.retain(|file| file.extension().is_some_and(|extension| extension == "txt"));
    files.sort();
    let read = |file| Witness::read(&fs::read_to_string(file).map_err(|error| error.to_string())?);
    files
        .iter()
        .map(|file| read(file).map_err(|error| format!("{}: {error}", file.display()).into()))
        .collect()
}
