//! The live region, which tells a screen reader what happens.

use gloo::timers::callback::Timeout;
use highwater_messages::caption;
use highwater_playground::caption::Kind;
use js_sys::Date;
use yew::Context;

use super::{App, RootMessage};
use crate::store::SPEED_NORMAL;

/// A screen reader is told something new at most this often.
const LIVE_MS: u64 = 1_500;

impl App {
    /// Tells a screen reader what happened, except during fast playback.
    pub(super) fn speak(&mut self, ctx: &Context<App>) {
        self.later = None;
        let now = Date::now() as u64;
        let rest = LIVE_MS.saturating_sub(now.saturating_sub(self.live.1));
        let fast = SPEED_NORMAL < self.store.borrow().speed;
        if self.store.borrow().is_playing() && (fast || 0 < rest) {
            return;
        }
        let news = || self.store.borrow().now();
        let text = match self.store.borrow().position() {
            _ if let Some(text) = self.store.borrow().announcement() => text,
            0 => String::new(),
            _ if news().kind == Kind::Status => news().sentence.what.clone(),
            _ => caption::at_time(self.store.borrow().lang, news().at, &news().sentence.what),
        };
        if text == self.live.0 {
            return;
        }
        if 0 < rest {
            // A reader who steps quickly hears where that has led to.
            let link = ctx.link().clone();
            let speak = move || link.send_message(RootMessage::Speak);
            self.later = Some(Timeout::new(rest as u32, speak));
            return;
        }
        self.live = (text, now);
    }
}
