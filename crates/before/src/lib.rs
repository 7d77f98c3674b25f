//! Which single event would lose what on a real cluster: as it stands, or while a plan or a setting is carried out.
//!
//! [`standing`] is about the first, and what to set. [`foresee`] takes what `kafka-topics.sh --describe` prints there and what somebody is about to do. The engine plays it,
//! its verdicts say what is lost, and [`told()`](told::of) tells it. Nothing here opens a file or knows a screen, and no rule of Kafka
//! is decided here.

mod plan;
mod play;
mod situation;
pub mod standing;
pub mod told;
mod trials;
pub mod words;

use highwater_kafka_text::{DescribedTopic, DescriptionError, parse_description};
use highwater_phrase::Lang;
use highwater_protocol::Generation;

pub use plan::{JsonWanted, Place, PlanError, PlanWanted, PlannedMove, read_plan};
pub use situation::Situation;
pub use trials::{Forecast, Help, Incident, LostShare, Precaution, Prospect, Toll};

use situation::Described;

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
    change: PlannedChange,
    topics: Vec<DescribedTopic>,
}

/// Plays a change, and each single event in it. Without a generation, the description says which it is.
///
/// # Errors
/// An [`Objection`], where the texts don't fit together or aren't what they should be.
pub fn foresee(
    description: &str,
    change: PlannedChange,
    generation: Option<Generation>,
) -> Result<Foreseen, Objection> {
    let topics = parse_description(description).map_err(Objection::Description)?;
    let described = Described::new(topics, generation);
    let forecast = |situation| (Forecast::of(&situation), situation);
    let situations = described.situations(Some(&change))?.into_iter();
    let partitions = situations.map(forecast).map(|(forecast, of)| (of, forecast)).collect();
    let Described { generation, topics, .. } = described;
    Ok(Foreseen { generation, partitions, change, topics })
}

impl Foreseen {
    /// Each incident that does harm, with the partition that it does it to.
    fn harmful(&self) -> impl DoubleEndedIterator<Item = (&Situation, &Prospect)> {
        let partitions = self.partitions.iter();
        let all = partitions.flat_map(|(situation, forecast)| {
            let prospects = match forecast {
                Forecast::Played(prospects, _) => &prospects[..],
                Forecast::Refused(_) | Forecast::Unplayable => &[],
            };
            prospects.iter().map(move |prospect| (situation, prospect))
        });
        all.filter(|(_, prospect)| prospect.toll.is_harm())
    }

    /// Whether the change makes anything worse.
    #[must_use]
    pub fn adds_harm(&self) -> bool {
        self.harmful().any(|(_, prospect)| prospect.is_added())
    }

    /// What a reader should know first: what the change makes worse before all else, then what costs most, and of several
    /// the most ordinary.
    fn worst(&self) -> Option<(&Situation, &Prospect)> {
        // The last of equals is taken, and the most ordinary comes first.
        self.harmful().rev().max_by_key(|(_, prospect)| (prospect.is_added(), prospect.toll))
    }
}
