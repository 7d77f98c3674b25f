//! Prepares the neighbouring slider positions while the user does nothing and the picture stands still.

use gloo::timers::callback::Timeout;
use yew::Context;

use super::{App, RootMessage};

/// A drag has shorter pauses than this.
const IDLE_MS: u32 = 200;

impl App {
    pub(super) fn wait_for_idle_time(&mut self, ctx: &Context<App>) {
        self.wait(ctx, IDLE_MS);
    }

    fn wait(&mut self, ctx: &Context<App>, ms: u32) {
        let link = ctx.link().clone();
        self.idle = Some(Timeout::new(ms, move || link.send_message(RootMessage::Idle)));
    }

    pub(super) fn use_idle_time(&mut self, ctx: &Context<App>) {
        self.idle = None;
        let mut store = self.store.borrow_mut();
        if !store.is_visible || crate::page::is_hidden() || !store.has_unprepared_neighbour() {
            return;
        }
        if store.is_idle() {
            store.prepare_neighbour();
        }
        // The browser handles input between two parts.
        let goes_on = store.is_idle();
        drop(store);
        self.wait(ctx, if goes_on { 0 } else { IDLE_MS });
    }
}
