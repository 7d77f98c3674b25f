//! What the address, the browser and the loading screen give the page at its start.

use highwater_messages::Lang;
use highwater_scenario::link::Link;

use crate::playback::Motion;

/// What a page starts with.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Beginning {
    /// What the link says.
    pub link: Link,
    /// The language.
    pub lang: Lang,
    /// Whether less motion is wanted.
    pub motion: Motion,
    /// The text of the scenario that is [`wanted`](super::wanted), if it could be had.
    pub file: Option<String>,
    /// What the query asks for.
    pub options: Options,
    /// What the page takes over from.
    pub screen: Option<LoadingScreen>,
}

/// The loading screen at the moment when the page replaces it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LoadingScreen {
    /// The room for its picture.
    pub size: (i32, i32),
    /// How much of its film it has played.
    pub played_ms: u32,
    pub is_paused: bool,
    /// The moment at which the user has paused the film, if the leader has crashed in it.
    pub paused_at: Option<usize>,
    /// Whether the user has pressed the next step at the end of the film.
    pub wants_next: bool,
}

/// The options in the query of the address.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Options {
    /// `embed=1`: the compact form.
    pub embed: bool,
    /// `view=detailed`: every message and flag.
    pub detailed: bool,
    /// `details=1`, or an earlier choice: the charts, the tables and every button.
    pub details: bool,
    /// `challenge=ID`.
    pub challenge: Option<String>,
}

/// How much the page shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Detail {
    Simple,
    /// Also the charts, the tables, and each replica's high watermark.
    Charts,
    /// Also every request and response.
    Requests,
}

impl Options {
    #[must_use]
    pub fn detail(&self) -> Detail {
        match (self.detailed, self.details) {
            (true, _) => Detail::Requests,
            (false, true) => Detail::Charts,
            (false, false) => Detail::Simple,
        }
    }

    /// The part of a query that opens a page with this level of detail.
    #[must_use]
    pub fn detail_in_query(&self) -> Option<(&'static str, &'static str)> {
        match self.detail() {
            Detail::Simple => None,
            Detail::Charts => Some(("details", "1")),
            Detail::Requests => Some(("view", "detailed")),
        }
    }

    pub(super) fn set_detail(&mut self, detail: Detail) {
        (self.detailed, self.details) = (detail == Detail::Requests, detail != Detail::Simple);
    }
}
