//! Chooses what the gain and the cost of a comparison say.

use highwater_protocol::produce::Acks;

use super::{Comparison, Example, Risk};
use crate::assessment::{Harm, Measure, times_differ};

/// How many differences a line names.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Length {
    /// Only the most important ones, which fit below a picture.
    Short,
    Full,
}

/// A clause of the gain or of the cost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Statement {
    Differs(Measure),
    /// Only the present run has a leader that acknowledges writes alone.
    OneCopy,
    /// Only the run before has such a leader.
    AvoidsOneCopy,
    Risk(Risk),
    /// A failover has lost nothing, although no ack waits for the mirror.
    UnmirroredAtRisk,
    /// Both runs have this harm.
    InBothRuns(Measure),
    /// Only the present run has this harm to its records, although the other one has escaped it by timing alone.
    OnlyNow(Measure),
    /// The present run does not show whether records are lost.
    Undecided,
}

impl Comparison {
    /// The risks of the weaker settings, unless this failure shows their harm.
    #[must_use]
    pub fn risks(&self) -> Vec<Risk> {
        let shows_loss = [Measure::Lost, Measure::MissingInTarget]
            .iter()
            .any(|loss| self.drawbacks().contains(loss));
        if shows_loss { Vec::new() } else { Risk::all(&self.now, &self.before) }
    }

    /// A failure that shows one of the [`Comparison::risks`].
    #[must_use]
    pub fn example(&self) -> Option<Example> {
        self.risks().into_iter().find_map(Risk::example)
    }

    #[must_use]
    pub fn gain_statements(&self, length: Length) -> Vec<Statement> {
        let (before, now) = (&self.before, &self.now);
        // A minimum of 2 already rules out an ack for a single copy.
        let allowed_one_copy = before.setup.acks != Acks::All
            || before.setup.topic.min_isr.min(before.setup.topic.rf) < 2;
        let avoids_one_copy = allowed_one_copy
            && before.writes_one_copy
            && !now.writes_one_copy
            && now.outcome.acknowledged > 0
            && now.setup.acks == Acks::All
            && now.keeps_records()
            && !Risk::all(before, now).is_empty();
        match self.named(self.gains(), length) {
            gains if gains.is_empty() && avoids_one_copy => vec![Statement::AvoidsOneCopy],
            gains => gains,
        }
    }

    #[must_use]
    pub fn cost_statements(&self, length: Length) -> Vec<Statement> {
        let (before, now) = (&self.before, &self.now);
        let mut statements = self.named(self.drawbacks(), length);
        // Writes that continue must not suggest that consumers get them.
        let still_stops_reads = self.gains().contains(&Measure::WithoutWrites)
            && now.blocks_mainly_reads()
            && !now.harms_records()
            && !self.differs_in(Measure::WithoutReads)
            && !times_differ(before.outcome.without_reads, now.outcome.without_reads);
        let has_harm = still_stops_reads
            || self.drawbacks().iter().any(|measure| now.harm(*measure).is_some());
        let mut risks = self.risks();
        // An outage is reason enough against fewer replicas, unless they seem to protect records or only one is left.
        if length == Length::Short && has_harm && !self.differs_in(Measure::Lost) {
            risks.retain(|risk| !matches!(risk, Risk::FewerReplicas(2..)));
        }
        if now.writes_one_copy
            && !before.writes_one_copy
            && !risks.is_empty()
            && now.setup.topic.rf > 1
            && (length == Length::Full || !has_harm)
        {
            risks.retain(|risk| *risk != Risk::LowerMinimum(1));
            statements.push(Statement::OneCopy);
        }
        match now.harms(Harm::Records).next() {
            Some(harm) if !self.differs_in(harm) && before.number(harm) == 0 => {
                statements.push(Statement::OnlyNow(harm))
            }
            Some(harm) if !self.differs_in(harm) => statements.push(Statement::InBothRuns(harm)),
            // A smaller harm that is not a gain must not pass for none.
            Some(harm) if ![self.gains(), self.drawbacks()].concat().contains(&harm) => {
                statements.push(Statement::Differs(harm))
            }
            None if now.undecided().is_some() && !now.never_writes() => {
                statements.push(Statement::Undecided)
            }
            _ if statements.is_empty() && risks.is_empty() && now.fails_over_without_loss() => {
                statements.push(Statement::UnmirroredAtRisk)
            }
            _ => {}
        }
        let shared =
            self.shared_harms().filter(|harm| *harm != Measure::WithoutReads || !still_stops_reads);
        let shared = still_stops_reads.then_some(Measure::WithoutReads).into_iter().chain(shared);
        statements.extend(shared.map(Statement::InBothRuns));
        statements.extend(risks.into_iter().map(Statement::Risk));
        statements
    }

    /// The harms to the service that the change neither causes nor fixes. A result without them would look safe.
    pub(super) fn shared_harms(&self) -> impl Iterator<Item = Measure> {
        self.now.harms(Harm::Service).filter(|harm| {
            let is_compared = match harm {
                Measure::GroupFallsBehind => self.differs_in(Measure::LongestWait),
                Measure::WithoutReads => self.differs_in(Measure::WithoutWrites),
                _ => false,
            };
            self.before.harm(*harm).is_some()
                && !(is_compared || self.differs_in(*harm) || self.now.repeats_another(*harm))
        })
    }

    /// A short line has every harm of the worst kind, failed writes, the repeats after lost commits, and otherwise
    /// at most two measures.
    fn named(&self, mut measures: Vec<Measure>, length: Length) -> Vec<Statement> {
        let harm = |measure| self.difference(measure).and_then(|difference| difference.harm);
        if length == Length::Short
            && let Some(&first) = measures.first()
        {
            let is_main = |measure| {
                measure == first
                    || measure == Measure::Rejected
                    || first == Measure::LostCommits && measure == Measure::Reprocessed
                    || harm(measure).is_some() && harm(measure) == harm(first)
            };
            let (main, others): (Vec<_>, Vec<_>) =
                measures.iter().partition(|measure| is_main(**measure));
            let minor = others.into_iter().find(|measure| {
                main.len() == 1
                    && *measure != Measure::AckTime
                    && (harm(first) != Some(Harm::Records) || *measure == Measure::Storage)
            });
            measures = main.into_iter().chain(minor).collect();
        }
        measures.into_iter().map(Statement::Differs).collect()
    }
}
