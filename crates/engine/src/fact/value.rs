//! What a fact carries, as values that can be written down without knowing the fact.

use std::rc::Rc;

use highwater_protocol::control::{LeaderRecoveryState, PreviousShutdown, UncleanElection};
use highwater_protocol::epoch_cache::EpochEnd;
use highwater_protocol::{
    BrokerEpoch, BrokerId, BrokerList, BrokerSet, ErrorCode, KafkaVersion, LeaderEpoch, Offset,
};

use crate::command::{Node, Stop};
use crate::config::PartitionId;
use crate::consumer::LogEdge;
use crate::idempotence::Idempotence;
use crate::ledger::BatchId;
use crate::mirror::Site;
use crate::verdict::Verdict;

/// A value of a fact.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value<'a> {
    /// There is none.
    Nothing,
    /// A number: an offset, an epoch, ms.
    Number(u64),
    /// Whether a setting is on.
    Switch(bool),
    /// A word that machines know.
    Word(&'a str),
    /// One of those who talk.
    Node(Node),
    /// A partition, which has a name in the configuration.
    Partition(PartitionId),
    /// A batch, which has a name in the ledger.
    Batch(BatchId),
    /// Brokers, in this order.
    Brokers(Vec<BrokerId>),
    /// Several values that belong together.
    Group(Vec<(&'static str, Value<'a>)>),
    /// A broken invariant.
    Verdict(&'a Verdict),
    /// A broker, or a controller if the fact is about controllers.
    Broker(BrokerId),
}

/// The name of a field for machines.
macro_rules! called {
    ($field:ident) => {
        stringify!($field)
    };
    ($field:ident $other:literal) => {
        $other
    };
}
pub(super) use called;

/// What can be a field of a fact.
pub(super) trait Field {
    fn value(&self) -> Value<'_>;

    fn partition(&self) -> Option<PartitionId> {
        None
    }

    fn batch(&self) -> Option<BatchId> {
        None
    }
}

macro_rules! fields {
    ($($type:ty: $field:ident => $value:expr;)*) => {
        $(impl Field for $type {
            fn value(&self) -> Value<'_> {
                let $field = self;
                $value
            }
        })*
    };
}

fields! {
    bool: is_on => Value::Switch(*is_on);
    u8: number => Value::Number((*number).into());
    u32: number => Value::Number((*number).into());
    u64: number => Value::Number(*number);
    Offset: offset => Value::Number(offset.0.into());
    LeaderEpoch: epoch => Value::Number(epoch.0.into());
    BrokerEpoch: epoch => Value::Number(epoch.0.into());
    BrokerId: broker => Value::Broker(*broker);
    BrokerList: brokers => Value::Brokers(brokers.to_vec());
    BrokerSet: brokers => Value::Brokers(brokers.iter().collect());
    Node: node => Value::Node(*node);
    Rc<str>: text => Value::Word(text);
    ErrorCode: error => Value::Word(error.name());
    LogEdge: edge => Value::Word(edge.name());
    KafkaVersion: kafka => kafka.finalized().map_or(Value::Nothing, |level| Value::Word(level.name()));
    Site: site => Value::Word(site.name());
    Stop: how => Value::Word(how.name());
    LeaderRecoveryState: state => Value::Word(state.name());
    UncleanElection: set => Value::Switch(*set == UncleanElection::Enabled);
    Idempotence: set => Value::Switch(*set == Idempotence::On);
    PreviousShutdown: previous => Value::Word(match previous {
        PreviousShutdown::Clean => "clean",
        PreviousShutdown::Unclean => "unclean",
    });
    EpochEnd: at => Value::Group(vec![("epoch", at.epoch.value()), ("end", at.end.value())]);
}

impl<T: Field> Field for Option<T> {
    fn value(&self) -> Value<'_> {
        self.as_ref().map_or(Value::Nothing, Field::value)
    }
}

impl Field for PartitionId {
    fn value(&self) -> Value<'_> {
        Value::Partition(*self)
    }

    fn partition(&self) -> Option<PartitionId> {
        Some(*self)
    }
}

impl Field for BatchId {
    fn value(&self) -> Value<'_> {
        Value::Batch(*self)
    }

    fn batch(&self) -> Option<BatchId> {
        Some(*self)
    }
}

impl Field for Verdict {
    fn value(&self) -> Value<'_> {
        Value::Verdict(self)
    }

    fn batch(&self) -> Option<BatchId> {
        match self {
            Verdict::AckedRecordLost(loss) => Some(loss.batch),
            Verdict::Diverged { .. }
            | Verdict::TombstoneMissed { .. }
            | Verdict::MetadataLost(_)
            | Verdict::ConsumedRecordLost { .. }
            | Verdict::HighWatermarkWentBack { .. }
            | Verdict::KeyOrderBroken { .. }
            | Verdict::TransactionEndedEarly { .. } => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use highwater_protocol::{BrokerId, Offset};

    use super::*;
    use crate::fact::Fact;

    #[test]
    fn fields_are_named_for_machines() {
        let (a, b) = (Node::Controller, Node::Broker(BrokerId(1)));
        let between = [("between", Value::Node(a)), ("between", Value::Node(b))];
        assert_eq!(Fact::LinkCut { a, b }.fields(), between);
        let set = Fact::MinInsyncReplicasSet { topic: "orders".into(), value: 2 };
        let (name, topic) = (Value::Word("min.insync.replicas"), Value::Word("orders"));
        assert_eq!(set.fields(), [("name", name), ("topic", topic), ("value", Value::Number(2))]);
        assert_eq!((set.name(), set.partition(), set.batch()), ("config-set", None, None));
    }

    #[test]
    fn a_fact_is_about_the_partition_and_the_batch_that_it_carries() {
        let (batch, partition) = (BatchId(3), PartitionId(4));
        let recognized =
            Fact::Recognized { batch, partition, broker: BrokerId(0), first: Offset(7) };
        assert_eq!((recognized.partition(), recognized.batch()), (Some(partition), Some(batch)));
    }
}
