//! The kinds of event that are played on a broker.

use highwater_explorer::kafka::Disturbance;

/// What can happen to a broker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum EventKind {
    /// It is restarted in order.
    Restart,
    /// Its process dies.
    ProcessDies,
    /// Its machine loses power.
    PowerFails,
    /// Its link to the controller is cut.
    LinkCut,
    /// Its disk comes back empty.
    DiskEmpty,
    /// It was down, and comes back before the others. That is no fault, and never left out.
    Returns,
}

impl EventKind {
    /// Those that can be left out.
    pub const FAULTS: [EventKind; 5] = [
        EventKind::Restart,
        EventKind::ProcessDies,
        EventKind::PowerFails,
        EventKind::LinkCut,
        EventKind::DiskEmpty,
    ];

    /// Its value in JSON output.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            EventKind::Restart => "clean-restart",
            EventKind::ProcessDies => "crash",
            EventKind::PowerFails => "power-cut",
            EventKind::LinkCut => "isolation",
            EventKind::DiskEmpty => "empty-disk",
            EventKind::Returns => "first-return",
        }
    }

    /// Its name on the command line, the same as in the explorer.
    #[must_use]
    pub fn canonical_name(self) -> &'static str {
        Disturbance::canonical_name(self.name())
    }

    /// The kind with this name or alias, if it can be left out.
    #[must_use]
    pub fn by_name(name: &str) -> Option<EventKind> {
        let name = Disturbance::canonical_name(name);
        EventKind::FAULTS.into_iter().find(|kind| kind.canonical_name() == name)
    }
}
