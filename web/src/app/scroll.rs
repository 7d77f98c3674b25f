//! On a small screen, brings what a press changes into view.

use gloo::timers::callback::Timeout;

use crate::intent::Intent;
use crate::page;
use crate::store::Store;

/// Called before the store applies the intent.
pub(super) fn follow(intent: &Intent, store: &Store) {
    if !page::is_small() || store.options.embed {
        return;
    }
    let selector = match intent {
        _ if intent.starts_playback() => return page::scroll_to(".stage-frame"),
        // These move the controls and choose another failure.
        Intent::TakeStep(_) | Intent::ClearerFailure(_) => ".dials",
        Intent::AskNoMore if store.is_calm() && store.is_held() => ".dials",
        Intent::Operate(_) => ".operations",
        Intent::Show(None) if !store.has_drawer() => "#drawer",
        _ => return,
    };
    // Once it is drawn.
    Timeout::new(0, || page::scroll_to(selector)).forget();
}
