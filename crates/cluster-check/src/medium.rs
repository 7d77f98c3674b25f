//! Where a report or an explanation is shown, which decides how long lists are shortened.

use std::fmt;

use highwater_assessment::{Line, Piece};
use highwater_messages::Lang;

/// Where a document is shown.
#[derive(Clone, Copy)]
pub enum Medium<'a> {
    /// Without `all`, long lists are shortened to fit a screen.
    Terminal { all: bool },
    /// It has links and buttons.
    Page(&'a Page<'a>),
}

/// The state of the page that shows a document.
pub struct Page<'a> {
    /// The names of the lists that are shown in full.
    pub expanded: &'a [String],
    /// Whether the user simulates a shutdown. Commands are then left out, since they were tested on that state.
    pub is_hypothetical: bool,
    /// The address that opens a scenario's text in the playground.
    pub href: fn(&str, Lang) -> String,
}

impl Medium<'_> {
    /// How many entries of a list are shown.
    pub(crate) fn shown(self, list: &str, count: usize, first: usize) -> usize {
        let is_whole = match self {
            Medium::Terminal { all } => all,
            Medium::Page(page) => page.expanded.iter().any(|name| name == list),
        };
        if is_whole { count } else { count.min(first) }
    }
}

/// What a button of a document does.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Button {
    /// Shows the whole list with this name.
    Expand(String),
    /// Saves the plan of the recommendation with this index.
    DownloadPlan(usize),
    /// Checks that plan.
    CheckPlan(usize),
}

impl Button {
    /// The button that is written so.
    #[must_use]
    pub fn parse(text: &str) -> Option<Button> {
        match text.split_once(' ')? {
            ("expand", list) => Some(Button::Expand(list.to_owned())),
            ("download", index) => index.parse().ok().map(Button::DownloadPlan),
            ("check", index) => index.parse().ok().map(Button::CheckPlan),
            _ => None,
        }
    }

    pub(crate) fn piece(&self, label: String) -> Piece {
        Piece::Ask(label, self.to_string())
    }

    pub(crate) fn line(&self, label: String) -> Line {
        Line(vec![self.piece(label)])
    }
}

impl fmt::Display for Button {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Button::Expand(list) => write!(f, "expand {list}"),
            Button::DownloadPlan(index) => write!(f, "download {index}"),
            Button::CheckPlan(index) => write!(f, "check {index}"),
        }
    }
}
