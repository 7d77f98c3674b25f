//! On a small screen, brings what a press changes into view.

use gloo::timers::callback::Timeout;
use highwater_scenario::settings::Setting;

use crate::intent::{Intent, Menu, Panel};
use crate::page;
use crate::store::Store;

/// The height that a phone has for a picture, between a scenario's title and its caption.
const PICTURE_BELOW_TITLE: i32 = 400;

/// Called before the store applies the intent.
pub(super) fn follow(intent: &Intent, store: &Store) {
    if !page::is_small() || store.options.embed {
        return;
    }
    // Two runs need the room of the site's header and of the question.
    let to_settings = || page::scroll_to_top(".dials, .figure");
    let to_picture = || page::scroll_to_top(".stage-frame");
    let to_change = || {
        page::scroll_to(".dials");
        page::scroll_to_top(".stacked :is(.dials, .figure)");
    };
    let has_operations = store.is_calm() && store.panel == Some(Panel::Operations);
    let has_captions = store.is_calm()
        && store.is_narrow()
        && store.moments().is_some()
        && !store.timeline().is_live();
    let scroll: fn() = match intent {
        // In the simple view, the operations cover the lower half of the screen.
        Intent::Operate(_) | Intent::Show(Some(Panel::Operations)) if store.is_calm() => to_picture,
        Intent::Act(_) if has_operations => || page::scroll_to(".say"),
        // A remedy is drawn beside the user's own run, as a changed setting is.
        Intent::Watch(_)
            if store.prevention().is_some() && store.is_calm() && store.is_narrow() =>
        {
            to_change
        }
        _ if intent.starts_playback() => || page::scroll_to(".stage-frame"),
        // The caption of a script stays on the screen, and covers a high picture until the settings make room.
        Intent::TogglePlay | Intent::ToMoment(_) | Intent::Step(..)
            if has_captions && store.least_height() > PICTURE_BELOW_TITLE =>
        {
            || page::scroll_to_top(".figure")
        }
        // The menu covers the lower half of the screen.
        Intent::OpenMenu(Menu::Cluster) => to_picture,
        Intent::CloseMenu if store.menu == Some(Menu::Cluster) => to_settings,
        // These move the controls and choose another failure.
        Intent::TakeStep(_) | Intent::ClearerFailure(_) => to_settings,
        Intent::Failure(_) if store.is_calm() => || page::scroll_to(".figure"),
        // The cost is the last line on the screen.
        Intent::SliderReleased
        | Intent::Try(_)
        | Intent::Set(Setting::Acks | Setting::UncleanElection, _)
            if store.is_calm() && store.is_narrow() =>
        {
            to_change
        }
        Intent::AskNoMore if store.is_calm() && store.is_held() => to_settings,
        Intent::ToResult if store.shown_cause().is_some() => to_settings,
        Intent::ShowCause => || page::scroll_to_top(".cause"),
        Intent::Operate(_) => || page::scroll_to(".operations"),
        Intent::Show(None) if !store.has_drawer() => || page::scroll_to("#drawer"),
        Intent::Show(_) if has_operations => || page::scroll_to("#drawer"),
        _ => return,
    };
    // Once it is drawn.
    Timeout::new(0, scroll).forget();
}
