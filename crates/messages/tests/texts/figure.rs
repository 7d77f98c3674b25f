//! What a figure says by itself.

use highwater_messages::figure::{self, Temptation};

use super::page::{Page, broker, locale, number, rounds};

pub(crate) fn put(page: &mut Page) {
    page.heading("a figure");
    page.text("why", |lang| figure::why(lang, 1));
    page.text("scene", |lang| figure::scene(lang, 3, 7));
    page.text("opening", |lang| figure::opening(lang, 3, 3, 2));
    let say = |tempted: Temptation<'_>| page.text(tempted, |lang| tempted.localize(&locale(lang)));
    samples! { say; Temptation<'_>;
        Temptation::Kept(..) => rounds(|index| Temptation::Kept("m2", number(index) % 10)),
        Temptation::Lost(_) => ["m2", "abc"].map(Temptation::Lost),
        Temptation::Unpromised(_) => ["m2", "abc"].map(Temptation::Unpromised),
        Temptation::LogEnd(_) => rounds(|index| Temptation::LogEnd(number(index))),
        Temptation::LeadersHighWatermark(_) => {
            rounds(|index| Temptation::LeadersHighWatermark(number(index)))
        },
        Temptation::Replica(_) => rounds(|index| Temptation::Replica(broker(index))),
    }
}
