//! Prepares the neighbouring slider positions while the user does nothing and the picture stands still.

use gloo::timers::callback::Timeout;
use yew::Context;

use super::{App, RootMessage};

/// A drag has shorter pauses than this. The same time lies between two positions, so that input is handled in between.
const IDLE_MS: u32 = 200;

impl App {
    pub(super) fn wait_for_idle_time(&mut self, ctx: &Context<App>) {
        let link = ctx.link().clone();
        self.idle = Some(Timeout::new(IDLE_MS, move || link.send_message(RootMessage::Idle)));
    }

    pub(super) fn use_idle_time(&mut self, ctx: &Context<App>) {
        self.idle = None;
        let mut store = self.store.borrow_mut();
        if !store.is_visible || !store.has_unprepared_neighbour() {
            return;
        }
        if store.is_idle() {
            store.prepare_neighbour();
        }
        drop(store);
        self.wait_for_idle_time(ctx);
    }
}
