//! What keeps an input from supporting an all-clear, although its partitions look whole.

use super::blocks::Quote;
use crate::snapshot::Absence;

/// One reason. Those from a log are in the order of their severity.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Doubt {
    /// ACLs hide this many partitions.
    HiddenPartitions(usize),
    /// ACLs may hide topics: this request, which would tell, has no answer.
    MayHideTopics(String, Absence),
    /// The input names partitions of these topics that it does not describe.
    Undescribed(Vec<String>),
    /// The command on this line prints only some topics or lines.
    Selection(Quote),
    /// The description lacks `__consumer_offsets`, which nearly every cluster has.
    MayBeFiltered,
    /// The input with this name is damaged, and was left out.
    Unread(String),
    /// The snapshot was taken this many seconds ago, or its time can't be read.
    OldSnapshot(Option<u64>),
    /// The leaders of this many partitions lack the listener that was used.
    MissingListener(usize),
    /// The broker that answered is behind the quorum.
    Behind,
    /// Reads did not agree.
    Differs,
    /// Neither the quorum nor a second broker confirmed the metadata.
    Unconfirmed,
    /// The cluster has a quorum, which could not be described.
    NoQuorum(Absence),
    /// There is no active controller.
    NoController,
    /// These brokers have replicas and seem to run, but don't fetch metadata.
    NotFetching(Vec<u32>),
    /// Reassignments may be in progress.
    NoReassignments(Absence),
    /// These brokers could not be reached, and nothing shows that they were still running.
    NotReached(Vec<u32>),
    /// On this line of a log, a node exits because it contradicts the quorum. Its restart can truncate committed metadata.
    QuorumConflict(Quote),
    /// This line of a log reports a fault, which may be newer than the partitions.
    LoggedFault(Quote),
    /// This line of a log reports that a broker started, which may be newer than the partitions.
    LoggedStart(Quote),
    /// This line of a log has an ISR without a broker that is described as in sync.
    LoggedIsr(Quote),
    /// This line of a log follows a change of leader, which may be newer than the partitions.
    LoggedLeaderChange(Quote),
    /// This line has an unknown command, which may have run after the partitions or the quorum were described.
    UnknownCommand(Quote),
    /// This line changes the cluster, and may be newer than the output that it concerns.
    ChangeCommand(Quote),
    /// The command on this line stopped a broker before the partitions were described, and they don't show that yet.
    StopNotShown(Quote),
    /// A reassignment plan begins on this line. Only a plan that is passed as such is checked.
    Plan(usize),
    /// Lines that were not read, and are not known to be harmless.
    NotUnderstood {
        /// The first error among them, or else the first of them.
        line: usize,
        /// Its quote.
        text: String,
        /// How many there are.
        count: usize,
    },
    /// This line may list the running brokers, and lacks these, which seem to run.
    MayListBrokers(usize, Vec<u32>),
    /// The input doesn't say which voter is behind, and that voter may be a broker that has stopped.
    UnnamedLaggingVoter,
}

impl Doubt {
    /// Whether a log shows an event that the partitions may lack.
    #[must_use]
    pub fn is_logged(&self) -> bool {
        matches!(
            self,
            Doubt::QuorumConflict(_)
                | Doubt::LoggedFault(_)
                | Doubt::LoggedStart(_)
                | Doubt::LoggedIsr(_)
                | Doubt::LoggedLeaderChange(_)
        )
    }

    /// Whether partitions may be missing.
    #[must_use]
    pub fn is_gap(&self) -> bool {
        self.is_hidden_by_acls()
            || matches!(self, Doubt::Undescribed(_) | Doubt::Selection(_) | Doubt::MayBeFiltered)
    }

    /// Whether ACLs may hide partitions.
    #[must_use]
    pub fn is_hidden_by_acls(&self) -> bool {
        matches!(self, Doubt::HiddenPartitions(_) | Doubt::MayHideTopics(..))
    }
}
