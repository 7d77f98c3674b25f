//! `scenarios/questions.txt` and `scenarios/rescue.txt`: the library's notes as plain text, at their released addresses.

use std::error::Error;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use highwater_scenario::{Text, library};

use crate::listing;

pub(crate) fn write(folder: &Path) -> Result<(), Box<dyn Error>> {
    let header = "# Generated from the scenario files: Korean | English.\n\n";
    let (mut questions, mut rescue) = (header.to_owned(), header.to_owned());
    let both = |text: &Text| format!("{} | {}", text.korean(), text.english());
    for slug in listing::slugs() {
        let notes = library::notes(slug)
            .ok_or_else(|| format!("{slug} has errors: run `highwater check` on its file"))?;
        writeln!(questions, "{slug}")?;
        for question in &notes.questions {
            writeln!(questions, "  {}", both(question))?;
        }
        let mut advice = vec![("now", notes.recovery), ("before", notes.prevention)];
        advice.retain(|(_, procedure)| !procedure.text.is_empty());
        if !advice.is_empty() {
            writeln!(rescue, "{slug}")?;
        }
        for (when, procedure) in advice {
            writeln!(rescue, "  {when} {}", both(&procedure.text))?;
            for command in &procedure.commands {
                writeln!(rescue, "    {command}")?;
            }
        }
    }
    fs::create_dir_all(folder.join("scenarios"))?;
    fs::write(folder.join("scenarios/questions.txt"), questions)?;
    Ok(fs::write(folder.join("scenarios/rescue.txt"), rescue)?)
}
