//! Where a chain begins: a command, or something that only time brings.

use highwater_engine::EventId;
use highwater_engine::fact::{Before, Explanation, Ground, Root};
use highwater_messages::Locale;
use highwater_messages::cause::Actor;

use super::past::Past;

/// Says where a chain begins.
pub(crate) fn say(past: Past<'_>, root: Root, locale: &Locale) -> String {
    let command = match root {
        Root::Command(index) => past.command_at(index).map(|command| {
            let actor = if past.is_by_reader(index) { Actor::Reader } else { Actor::Script };
            (actor, command)
        }),
        Root::Time | Root::PreferredTask | Root::UncleanTask | Root::Fetching => None,
    };
    locale.root_cause(root, command)
}

/// Where an event says by itself that it begins.
pub(crate) fn told_by(past: Past<'_>, id: EventId) -> Option<Root> {
    let event = past.event(id)?;
    match event.fact.because(&Before::new(&past, event)) {
        Explanation { main: Ground::Root(root), is_plain: true, .. } => Some(root),
        _ => None,
    }
}
