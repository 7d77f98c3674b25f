//! What is said of a search.

use highwater_messages::searching::{self, Figures};

use super::page::{Page, number};

pub(crate) fn put(page: &mut Page) {
    page.heading("searches");
    let big = |index| u64::from(number(index)) * 1_000;
    for i in 0..3 {
        let at = Figures {
            states: big(i),
            per_second: big(i + 1),
            faults: number(i + 2),
            depth: number(i + 3),
            frontier: big(i + 4),
        };
        page.text(at, |lang| searching::progress(lang, at));
        let (faults, states) = (number(i), big(i + 1));
        page.text(("never", faults, states), |lang| searching::never(lang, faults, states));
        page.text(("limit", "states", states), |lang| searching::limit(lang, "states", states));
    }
    for faults in [0, 1, 2, 3] {
        page.text(("enough", faults), |lang| searching::enough(lang, faults));
        page.text(("up_to", faults), |lang| searching::up_to(lang, faults));
    }
    page.text("failed", |lang| searching::failed(lang, "…"));
}
