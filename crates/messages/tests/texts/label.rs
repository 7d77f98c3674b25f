//! Labels, languages, generations.

use highwater_messages::{Label, generation};
use highwater_protocol::Generation;

use super::page::Page;

pub(crate) fn put(page: &mut Page) {
    page.heading("labels");
    // The titles come from the scenario files.
    for label in Label::ALL.iter().filter(|label| **label != Label::LibraryTitles) {
        page.text(label, |lang| label.text(lang).to_owned());
    }

    page.heading("generations");
    for known in Generation::ALL {
        page.text(("short", known), |lang| generation::short(lang, known).to_owned());
    }
}
