//! A topic as it stands, without any plan: what each single thing that can happen now would do to its partitions, and how
//! many brokers may die.
//!
//! The engine plays it on a copy of each partition. What can happen is named as somebody who runs a cluster would, and each
//! kind can be left out.

pub mod told;

use highwater_explorer::map::Fewest;
use highwater_protocol::Generation;

use crate::cluster::Analysis;
use crate::{Objection, Situation};

pub use crate::endurance::{Blow, Endurance};
pub use crate::event_kind::EventKind;
pub use crate::remedies::{Advice, Mishap, Remedy};

/// Everything that was found out.
pub struct Diagnosis {
    /// The rules that hold in the cluster.
    pub generation: Generation,
    /// Every partition; `None` for a state in which no cluster stays.
    pub partitions: Vec<(Situation, Option<Endurance>)>,
    /// What should be set otherwise, by topic.
    pub advice: Vec<(String, Vec<Advice>)>,
    analysis: Analysis,
}

/// Plays everything of these kinds that can happen. Without a generation, each that the description allows is played.
///
/// # Errors
/// An [`Objection`] where the text is not what it should be.
pub fn diagnose(
    description: &str,
    kinds: &[EventKind],
    generation: Option<Generation>,
) -> Result<Diagnosis, Objection> {
    let analysis = Analysis::basic(description, None, kinds, generation)?;
    let partitions =
        analysis.states().map(|(situation, endurance, _)| (situation, endurance)).collect();
    Ok(Diagnosis {
        generation: analysis.generation(),
        partitions,
        advice: analysis.advice(),
        analysis,
    })
}

impl Diagnosis {
    /// How many brokers die until an acknowledged record can be lost, counted from when all is well: by the explorer's card.
    /// Only deaths of the kinds that are looked at count.
    #[must_use]
    pub fn until_lost(&self, situation: &Situation) -> Option<Fewest> {
        self.analysis.until_lost(situation.case)
    }

    /// Whether the cluster is not known to survive every single event, as when `highwater before` exits with 1.
    #[must_use]
    pub fn is_endangered(&self) -> bool {
        !self.analysis.passes()
    }
}
