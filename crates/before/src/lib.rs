//! Which single event would lose what on a real cluster: as it stands, or while a plan or a setting is carried out.
//!
//! [`cluster::analyze`] answers for a whole cluster. [`standing::diagnose`] and [`foresee`] give the same analysis partition by
//! partition. The engine's verdicts say what is lost: no rule of Kafka is decided here, and nothing opens a file.
//!
//! The command and the page start at `inputs::check`, which also explains logs, checkpoints, definitions of clusters and consumer groups.

pub mod cluster;
#[doc(hidden)]
pub mod compat;
mod endurance;
mod event_kind;
#[doc(hidden)]
pub mod files;
mod harm;
#[doc(hidden)]
pub mod inputs;
#[doc(hidden)]
pub mod markdown;
#[doc(hidden)]
pub mod medium;
mod objection;
mod own_cluster;
mod plan;
mod play;
mod ranking;
mod remedies;
mod shape;
mod situation;
pub mod standing;
pub mod told;
mod trials;
pub mod words;

use highwater_protocol::Generation;

pub use harm::{LostShare, Toll};
pub use objection::Objection;
pub use plan::{JsonWanted, Place, PlanError, PlanWanted, PlannedChange, PlannedMove, read_plan};
#[doc(hidden)]
pub use ranking::Harm;
pub use situation::Situation;
pub use trials::{Forecast, Help, Incident, Precaution, Prospect};

use cluster::Analysis;
use event_kind::EventKind;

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
