//! `played/`: each recording of a real cluster beside the engine, and the style sheet that shows the links to them.

use std::error::Error;
use std::path::Path;
use std::{fs, io};

use highwater_lab::page;
use highwater_lab::witness::Witness;
use serde_json::{Value, json};

const RECORDINGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../recordings");

pub(crate) fn write_marks(folder: &Path, recordings: &[Witness]) -> io::Result<()> {
    fs::create_dir_all(folder.join("played"))?;
    fs::write(folder.join("played/marks.css"), page::marks(recordings))
}

pub(crate) fn comparisons(recordings: &[Witness]) -> Result<Value, String> {
    let compare = |(real, others): (&Witness, Vec<&str>)| {
        let name = real.played.name();
        let engine = page::replay(real).map_err(|error| format!("recording {name}: {error}"))?;
        let comparison = page::comparison(real, &engine, &others);
        Ok(json!({ "name": name, "title": page::title(real), "comparison": comparison }))
    };
    page::newest(recordings).into_iter().map(compare).collect()
}

/// Every `RELEASE/NAME.txt`, sorted by path.
pub(crate) fn recordings() -> Result<Vec<Witness>, Box<dyn Error>> {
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
