//! The change is played, then each single event in it, with and without precautions.

use highwater_assessment::danger::Fault;
use highwater_engine::Stop;
use highwater_engine::command::Node;
use highwater_protocol::{BrokerId, ErrorCode};

use crate::event_kind::EventKind;
use crate::harm::Toll;
use crate::play::{Event, Play, Trial};
use crate::shape::Shape;

/// A single thing that happens while the change is under way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Incident {
    /// Nothing does.
    Nothing,
    /// A broker stops or loses the controller, and returns.
    Of(Fault),
    /// A broker that is down returns before all others.
    Returns(BrokerId),
    /// A broker dies and returns with an empty disk.
    EmptyDisk(BrokerId),
}

impl EventKind {
    fn incident(self, broker: BrokerId) -> Incident {
        match self {
            EventKind::Restart => Incident::Of(Fault::Stop(broker, Stop::Clean)),
            EventKind::ProcessDies => Incident::Of(Fault::Stop(broker, Stop::Crash)),
            EventKind::PowerFails => Incident::Of(Fault::Stop(broker, Stop::PowerCut)),
            EventKind::LinkCut => Incident::Of(Fault::Cut(broker, Node::Controller)),
            EventKind::DiskEmpty => Incident::EmptyDisk(broker),
            EventKind::Returns => Incident::Returns(broker),
        }
    }
}

/// What else could be done, and when.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Precaution {
    /// `min.insync.replicas` is changed and changed back before.
    EmptyElr,
    /// The same, right after the change.
    EmptyElrAfter,
    /// Every broker is back and has copied everything before.
    EverybodyBack,
    /// Nothing happens until new replicas have copied everything.
    CopiesFinished,
}

impl Precaution {
    /// What is worth a try.
    fn against(prospects: &[Prospect]) -> Vec<Precaution> {
        let mut harmful = prospects.iter().filter(|prospect| prospect.toll.is_harm()).peekable();
        if harmful.peek().is_none() {
            return Vec::new();
        }
        let mut all =
            vec![Precaution::EmptyElr, Precaution::EmptyElrAfter, Precaution::EverybodyBack];
        // Only what somebody does on purpose can wait.
        let can_wait = |prospect: &Prospect| matches!(prospect.incident, Incident::Of(_));
        all.extend(harmful.all(can_wait).then_some(Precaution::CopiesFinished));
        all
    }
}

/// An incident with what it comes to during the change, and without it.
#[derive(Clone)]
pub struct Prospect {
    /// What happens.
    pub incident: Incident,
    /// What it comes to with the change.
    pub toll: Toll,
    /// What it comes to without.
    pub otherwise: Toll,
}

impl Prospect {
    /// Whether the change makes it worse.
    #[must_use]
    pub fn is_added(&self) -> bool {
        !self.toll.is_within(self.otherwise)
    }
}

/// What there is to be said of one partition.
#[derive(Clone)]
pub enum Forecast {
    /// A cluster doesn't stay in the state that the text shows.
    Unplayable,
    /// The controller refuses the change.
    Refused(ErrorCode),
    /// Each incident, and the precautions that were seen to help.
    Played(Vec<Prospect>, Vec<Help>),
}

/// A precaution, and what still does harm with it.
#[derive(Clone)]
pub struct Help {
    /// What is done.
    pub precaution: Precaution,
    /// What still does harm.
    pub left: Vec<Prospect>,
}

impl Help {
    /// Whether fewer incidents do harm, and none that did none before.
    fn is_some_against(&self, prospects: &[Prospect]) -> bool {
        let harmful = || prospects.iter().filter(|prospect| prospect.toll.is_harm());
        let is_old = |left: &Prospect| harmful().any(|prospect| prospect.incident == left.incident);
        self.left.len() < harmful().count() && self.left.iter().all(is_old)
    }
}

impl Forecast {
    pub(crate) fn of(shape: &Shape) -> Forecast {
        let Some(start) = Play::begin(shape) else { return Forecast::Unplayable };
        let mut changed = start.clone();
        if let Err(error) = changed.change() {
            return Forecast::Refused(error);
        }
        let unchanged = Trial::on(start.clone().written());
        let prospects = changed.written().prospects(&unchanged);
        let mut helpful: Vec<Help> = Vec::new();
        for precaution in Precaution::against(&prospects) {
            let is_late = precaution == Precaution::EmptyElrAfter;
            if is_late && helpful.iter().any(|help| help.left.is_empty()) {
                continue;
            }
            let careful = start.clone().with(precaution);
            let help = careful.map(|careful| Help {
                precaution,
                left: careful
                    .prospects(&unchanged)
                    .into_iter()
                    .filter(|f| f.toll.is_harm())
                    .collect(),
            });
            helpful.extend(help.filter(|help| help.is_some_against(&prospects)));
        }
        Forecast::Played(prospects, helpful)
    }
}

impl<'s> Play<'s> {
    /// The change with a precaution; `None` where that doesn't apply.
    fn with(mut self, precaution: Precaution) -> Option<Play<'s>> {
        let layout = &self.shape.layout;
        match precaution {
            Precaution::EmptyElr if !self.elr().is_empty() => self.empty_elr(),
            Precaution::EverybodyBack if layout.is_degraded() => self.heal(),
            Precaution::EmptyElr | Precaution::EverybodyBack => return None,
            _ => {}
        }
        self.change().ok()?;
        match precaution {
            Precaution::EmptyElrAfter if !self.elr().is_empty() => self.empty_elr(),
            Precaution::CopiesFinished if layout.has_copies_to_make() => self.heal(),
            Precaution::EmptyElrAfter | Precaution::CopiesFinished => return None,
            _ => {}
        }
        Some(self.written())
    }

    /// The result of each incident, with the change and without.
    fn prospects(self, unchanged: &Trial<'_>) -> Vec<Prospect> {
        let (events, changed) = (self.events_during_change(), Trial::on(self));
        let prospect = |event: Event| Prospect {
            incident: event
                .kind
                .zip(event.brokers.iter().next())
                .map_or(Incident::Nothing, |(kind, id)| kind.incident(id)),
            toll: changed.outcome(event).toll,
            otherwise: unchanged.outcome(event).toll,
        };
        events.into_iter().map(prospect).collect()
    }
}
