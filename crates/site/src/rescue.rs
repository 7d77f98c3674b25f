//! What an operator can do about a hazard, below its figure.

use std::fmt::Write as _;

use highwater_phrase::Lang;
use highwater_phrase::site::SiteText;
use highwater_scenario::notes::ScenarioNotes;

use super::pages::{escaped, said};

/// The recovery and prevention advice of a scenario, if it has any.
pub(crate) fn html(notes: &ScenarioNotes, lang: Lang) -> String {
    let mut out = String::new();
    for (heading, procedure) in
        [(SiteText::Recovery, &notes.recovery), (SiteText::Prevention, &notes.prevention)]
    {
        if procedure.text.is_empty() {
            continue;
        }
        let [heading, text] = [heading.text(lang), said(&procedure.text, lang)].map(escaped);
        // Writing to a string can't fail.
        let _ = writeln!(out, "      <h2>{heading}</h2>\n      <p class=\"about\">{text}</p>");
        if !procedure.commands.is_empty() {
            let commands = escaped(&procedure.commands.join("\n"));
            let _ = writeln!(out, "      <pre tabindex=\"0\">{commands}</pre>");
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use highwater_scenario::library;

    use super::*;

    #[test]
    fn commands_are_escaped_and_follow_their_advice() {
        let page = |slug| html(&library::notes(slug).expect(slug), Lang::En);
        let hazard = page("min-isr-lowered");
        let (recovery, prevention) = hazard.split_once("To prevent it").expect("both headings");
        assert!(recovery.contains("&gt; whole-first.json\nkafka-reassign"), "{recovery}");
        assert!(prevention.contains("has no leader") && !prevention.contains("<pre"));
        assert_eq!(page("two-crashes"), "");
    }
}
