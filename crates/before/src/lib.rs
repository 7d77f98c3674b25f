//! Which single event would lose what on a real cluster: as it stands, or while a plan or a setting is carried out.
//!
//! [`cluster::analyze`] answers for a whole cluster. [`standing::diagnose`] and [`foresee`] give the same analysis partition by
//! partition. The engine's verdicts say what is lost: no rule of Kafka is decided here, and nothing opens a file.

pub mod cluster;
#[doc(hidden)]
pub mod compat;
#[doc(hidden)]
pub mod files;
#[doc(hidden)]
pub mod inputs;
mod plan;
mod play;
mod shape;
mod situation;
pub mod standing;
pub mod told;
mod trials;
pub mod words;

use highwater_kafka_text::DescriptionError;
use highwater_phrase::Lang;
use highwater_protocol::Generation;

pub use plan::{JsonWanted, Place, PlanError, PlanWanted, PlannedMove, read_plan};
pub use situation::Situation;
pub use trials::{Forecast, Help, Incident, LostShare, Precaution, Prospect, Toll};

use cluster::Analysis;
use standing::EventKind;

/// What somebody is about to do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PlannedChange {
    /// Give partitions other replicas.
    Reassign(Vec<PlannedMove>),
    /// Set `min.insync.replicas` of the topics that are described.
    MinInsyncReplicas(u8),
}

/// Why nothing can be said.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Objection {
    /// The first text is no description.
    Description(DescriptionError),
    /// The second is no plan.
    Plan(PlanError),
    /// This partition is in the plan, but not in the description.
    NotDescribed(String),
    /// This partition has to do with more brokers than can be played.
    TooManyBrokers(String, usize),
    /// A topic with a `min.insync.replicas` that can't be.
    BadMinimum(String, String),
}

impl Objection {
    /// What is wrong, where, and what would be right.
    #[must_use]
    pub fn say(&self, lang: Lang) -> String {
        words::objection(lang, self)
    }
}

/// Everything that was found out.
pub struct Foreseen {
    /// The rules that hold in the cluster.
    pub generation: Generation,
    /// Every partition that is concerned.
    pub partitions: Vec<(Situation, Forecast)>,
    analysis: Analysis,
}

/// Plays a change, and each single event in it. Without a generation, each that the description allows is played.
///
/// # Errors
/// An [`Objection`], where the texts don't fit together or aren't what they should be.
pub fn foresee(
    description: &str,
    change: PlannedChange,
    generation: Option<Generation>,
) -> Result<Foreseen, Objection> {
    let analysis = Analysis::basic(description, Some(&change), &EventKind::FAULTS, generation)?;
    let partitions = analysis.forecasts().collect();
    Ok(Foreseen { generation: analysis.generation(), partitions, analysis })
}

impl Foreseen {
    /// Whether the change makes anything worse. Stopped writes count.
    #[must_use]
    pub fn adds_harm(&self) -> bool {
        self.analysis.adds_harm()
    }
}
