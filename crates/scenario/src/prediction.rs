//! What a script asks its reader before it goes on, and what turned out.
//!
//! `predict` asks at the place where it stands. The answer is read from the cluster at the next `reveal`, or at the end of
//! the script, and never taken from a text.

use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_engine::config::PartitionId;
use highwater_protocol::{BrokerId, LeaderEpoch};

use crate::condition::{Claim, Condition, Polarity, RecordRef};
use crate::judge;

/// What is asked.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Subject {
    /// Who will lead a partition.
    Leader(PartitionId),
    /// Where a replica's high watermark will be.
    HighWatermark(BrokerId, PartitionId),
    /// Whether an acknowledged record will be lost.
    Lost(RecordRef),
    /// How often a consumer group will do the work on a record.
    Done(RecordRef),
    /// Where the records of a leader epoch end, by the leader's `leader-epoch-checkpoint`.
    EpochEnd(LeaderEpoch, PartitionId),
    /// Whether a write will be acknowledged.
    #[doc(hidden)]
    Acked(RecordRef),
    /// At which offset a record will be in the leader's log.
    #[doc(hidden)]
    Offset(RecordRef),
}

/// An answer, the reader's or the true one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum PredictedValue {
    /// This broker leads, or none.
    Leader(Option<BrokerId>),
    /// The high watermark is here, or the work is done so often.
    Number(u32),
    /// It is lost, or it is not.
    Lost(bool),
    /// It is acknowledged, or it is not.
    #[doc(hidden)]
    Acked(bool),
    /// The leader's log does not have the record.
    #[doc(hidden)]
    Absent,
}

/// A question of a script with its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Prediction {
    /// Where it is asked.
    pub position: usize,
    /// Where its answer is to be seen.
    pub revealed_at: usize,
    /// What is asked.
    pub subject: Rc<Subject>,
    /// The answer.
    pub truth: PredictedValue,
    /// What could be answered.
    pub choices: Vec<PredictedValue>,
    /// What the script waits for before the answer is to be seen, if that is the last thing it does.
    pub when: Option<Rc<Condition>>,
}

impl Subject {
    /// What is the case in a cluster.
    #[must_use]
    pub fn outcome(&self, cluster: &Cluster) -> PredictedValue {
        match self {
            Subject::Leader(partition) => PredictedValue::Leader(
                cluster.registration(*partition).and_then(|known| known.leader),
            ),
            Subject::HighWatermark(broker, partition) => {
                let replica = cluster.replica(*broker, *partition);
                PredictedValue::Number(replica.map_or(0, |replica| replica.log.high_watermark().0))
            }
            Subject::Lost(record) => {
                let claim = Claim::Lost(record.clone());
                let lost = Condition { polarity: Polarity::Is, claim };
                PredictedValue::Lost(judge::holds(cluster, &lost))
            }
            Subject::Acked(record) => PredictedValue::Acked(judge::holds(
                cluster,
                &Condition::is(Claim::Acked(record.clone())),
            )),
            Subject::Offset(record) => judge::offset(cluster, record)
                .map_or(PredictedValue::Absent, |it| PredictedValue::Number(it.0)),
            Subject::Done(record) => {
                let times = judge::actual(cluster, &Claim::Done(record.clone(), 0)).claim;
                let Claim::Done(_, times) = times else { return PredictedValue::Number(0) };
                PredictedValue::Number(times)
            }
            Subject::EpochEnd(epoch, partition) => {
                let log = cluster.acting_leader(*partition).map(|leader| &leader.log);
                let found = log.and_then(|log| log.epochs().end_of(*epoch, log.end()));
                PredictedValue::Number(found.map_or(0, |found| found.end.0))
            }
        }
    }

    /// What a reader could answer when it is asked: every replica or nobody; every offset up to the end of
    /// the longest log; yes or no; the offsets in the file, and the log's end.
    fn choices(&self, cluster: &Cluster) -> Vec<PredictedValue> {
        match self {
            Subject::Leader(partition) => {
                let known = cluster.registration(*partition);
                let replicas = known.map(|known| known.replicas.clone()).unwrap_or_default();
                let replicas = replicas.into_iter().map(Some);
                replicas.chain([None]).map(PredictedValue::Leader).collect()
            }
            Subject::HighWatermark(_, partition) => {
                let ends = cluster.brokers().iter().filter_map(|broker| {
                    cluster.replica(broker.id, *partition).map(|replica| replica.log.end().0)
                });
                (0..=ends.max().unwrap_or(0)).map(PredictedValue::Number).collect()
            }
            Subject::Lost(_) => [true, false].map(PredictedValue::Lost).into(),
            Subject::Acked(_) => [true, false].map(PredictedValue::Acked).into(),
            Subject::Offset(_) => {
                // The most tempting wrong answer counts the records of every partition.
                let ends = cluster
                    .partitions()
                    .filter_map(|id| Some(cluster.acting_leader(id)?.log.end().0));
                (0..=ends.sum::<u32>().max(1)).map(PredictedValue::Number).collect()
            }
            Subject::Done(_) => [0, 1, 2].map(PredictedValue::Number).into(),
            Subject::EpochEnd(_, partition) => {
                let Some(leader) = cluster.acting_leader(*partition) else { return Vec::new() };
                let starts = leader.log.epochs().entries().iter().skip(1).map(|entry| entry.start);
                let offsets = starts.chain([leader.log.end()]);
                offsets.map(|offset| PredictedValue::Number(offset.0)).collect()
            }
        }
    }
}

/// The questions of a script while it is played.
#[derive(Clone, Default)]
pub(crate) struct OpenQuestions {
    pub(crate) all: Vec<Prediction>,
    /// Those before have their answer.
    open_from: usize,
}

impl OpenQuestions {
    /// Asks at a position.
    pub(crate) fn ask(&mut self, position: usize, subject: &Subject, cluster: &Cluster) {
        self.all.push(Prediction {
            position,
            revealed_at: position,
            subject: Rc::new(subject.clone()),
            truth: subject.outcome(cluster),
            choices: subject.choices(cluster),
            when: None,
        });
    }

    /// Answers everything that is open by what is the case at a position, which was waited for.
    pub(crate) fn reveal(
        &mut self,
        position: usize,
        cluster: &Cluster,
        when: Option<&Rc<Condition>>,
    ) {
        for prediction in &mut self.all[self.open_from..] {
            prediction.revealed_at = position;
            prediction.when = when.cloned();
            prediction.truth = prediction.subject.outcome(cluster);
            // What came about can always be answered, even if nobody could have thought of it.
            if !prediction.choices.contains(&prediction.truth) {
                prediction.choices.push(prediction.truth);
            }
        }
        self.open_from = self.all.len();
    }
}
