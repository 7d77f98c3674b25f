//! The address bar and the browser's history: a reload shows the present run, and Back the one that it replaced.

use std::cell::Cell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use highwater_scenario::link::Link;

use crate::prefs::{self, HistoryEntry};
use crate::store::Store;

/// Changes that follow each other within this time, in ms, are written when they end: browsers limit the rate.
const DELAY_MS: u32 = 300;

/// What the address bar shows, or is about to.
pub(super) struct Address {
    shown: Link,
    /// The run that an address has opened, until it is changed. Back returns to it.
    opened: Option<Link>,
    timer: Option<Timeout>,
    /// Whether the timer has not fired yet.
    is_waiting: Rc<Cell<bool>>,
}

impl Address {
    pub(super) fn of(store: &Store) -> Address {
        let mut address = Address::new(&store.link());
        address.keep(store);
        address
    }

    fn new(link: &Link) -> Address {
        Address { shown: link.clone(), opened: None, timer: None, is_waiting: Rc::default() }
    }

    /// Keeps the entry of a run that an address has opened, unless the page is in a frame or has opened its own first run.
    pub(super) fn keep(&mut self, store: &Store) {
        self.opened = (!store.options.embed && !prefs::fragment().is_empty()).then(|| store.link());
    }

    /// Shows a link in place of the present one.
    pub(super) fn replace(&mut self, link: &Link) {
        if let Some(opened) = self.opened.take_if(|opened| !opened.has_run_of(link)) {
            return self.push(&opened, link);
        }
        if *link == self.shown {
            return;
        }
        self.shown = link.clone();
        let new = link.clone();
        let is_delayed = self.is_waiting.replace(true);
        if !is_delayed {
            prefs::replace_entry(&entry(&new));
        }
        let is_waiting = Rc::clone(&self.is_waiting);
        self.timer = Some(Timeout::new(DELAY_MS, move || {
            is_waiting.set(false);
            if is_delayed {
                prefs::replace_entry(&entry(&new));
            }
        }));
    }

    /// Shows a link as a new entry of the history, after the one that it replaces.
    pub(super) fn push(&mut self, before: &Link, link: &Link) {
        *self = Address::new(link);
        prefs::replace_entry(&entry(before));
        prefs::push_entry(&entry(link));
    }
}

fn entry(link: &Link) -> HistoryEntry {
    HistoryEntry { fragment: link.write(), whole: link.write_whole() }
}
