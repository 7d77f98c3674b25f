//! What a diagram shows of the applications: added groups, the state of members, and a panel for each feature in use.

use std::collections::BTreeSet;
use std::ops::Deref;
use std::rc::Rc;

use highwater_engine::Node;
use highwater_engine::capacity::Amount;
use highwater_engine::event::ElectedFrom;
use highwater_engine::metadata_loss::{MetadataCopy, MetadataLoss};
use highwater_engine::obstacle::RetryLimit;
use highwater_engine::table::SmallMap;
use highwater_engine::timeouts::RunningTimeout;
use highwater_messages::application::ApplicationLabel;
use highwater_protocol::{BrokerId, BrokerSet, PartitionId};

use crate::draw::Style;
use crate::model::{GroupView, PartitionView, Scene, Span};
use crate::records::{RecordProperties, TransactionState};

/// A short text and its tone.
pub(crate) type Chip = (ApplicationLabel, Style);

/// One line about something outside Kafka, such as a cache. Its most important chips come first.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ApplicationPanel {
    /// The group or topic that it is about, where that is not obvious.
    pub(crate) owner: Option<Rc<str>>,
    pub(crate) title: ApplicationLabel,
    pub(crate) chips: Vec<Chip>,
}

impl ApplicationPanel {
    pub(crate) fn new(title: ApplicationLabel, chips: Vec<Chip>) -> ApplicationPanel {
        ApplicationPanel { owner: None, title, chips }
    }

    pub(crate) fn of(self, owner: Option<Rc<str>>) -> ApplicationPanel {
        ApplicationPanel { owner, ..self }
    }
}

/// The controllers that run, against the number that a majority needs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct QuorumCount {
    pub(crate) running: usize,
    pub(crate) total: usize,
    pub(crate) majority: usize,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct AddedGroup {
    pub(crate) name: Rc<str>,
    pub(crate) view: GroupView,
}

/// The producer's last error, if no write to that partition has been acknowledged since.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ProducerError {
    /// Kafka's name for it; `None` if there is no connection.
    pub(crate) name: Option<&'static str>,
    /// `None` if the producer has given up.
    pub(crate) retry: Option<RetryLimit>,
}

/// Why a consumer retries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FetchError {
    /// The partition has no leader.
    NoLeader,
    /// The leader is down, or the link to it is cut.
    NoConnection,
}

/// A scene together with the state of the applications.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SceneSnapshot {
    pub(crate) scene: Scene,
    /// The partitions that are left out of the scene.
    pub(crate) other_partitions: Vec<Rc<PartitionView>>,
    /// Every broker, even if the scene leaves it out. Racks and combined controllers go by the place in this list.
    pub(crate) all_brokers: Vec<BrokerId>,
    pub(crate) replaced_disks: BrokerSet,
    /// How much metadata each controller has, once one has lost its disk.
    pub(crate) metadata_copies: Vec<(BrokerId, MetadataCopy)>,
    pub(crate) metadata_loss: Option<Rc<MetadataLoss>>,
    pub(crate) groups: Vec<AddedGroup>,
    pub(crate) members: SmallMap<u8, Chip>,
    /// The lag of each consumer that reads something.
    pub(crate) lags: SmallMap<Node, Amount>,
    /// Each running consumer with each of its partitions.
    pub(crate) assignments: Vec<(Node, u16)>,
    /// The consumers that can't fetch from one of their partitions.
    pub fetch_errors: SmallMap<Node, FetchError>,
    /// Where segments begin, by broker and partition, in the topics whose segments have a size.
    pub(crate) segments: SmallMap<(u8, u16), Vec<u32>>,
    /// The names of the drawn records that have no value.
    pub(crate) tombstones: BTreeSet<Rc<str>>,
    /// Whether the producer runs, if it has crashed or uses transactions.
    pub(crate) producer_is_up: Option<bool>,
    pub(crate) producer_error: Option<ProducerError>,
    pub writes: crate::writes::Writes,
    /// The offsets at which the scene has a cell for every record.
    pub(crate) spans: Vec<Span>,
    /// Where the committed records end, in each partition that has no acting leader.
    pub(crate) committed_ends: SmallMap<u16, u32>,
    /// The offset from which a log differs from its leader's, by broker and partition.
    pub(crate) divergences: SmallMap<(u8, u16), u32>,
    /// The LSO, while it keeps a `read_committed` consumer below the high watermark.
    pub(crate) blocking_lso: Option<u32>,
    /// The LSO of each partition's leader, in a version that has transactions.
    pub(crate) last_stable: SmallMap<u16, u32>,
    /// The high watermarks on disk, by broker and partition.
    pub(crate) checkpoints: SmallMap<(u8, u16), u32>,
    /// Where the producer and the consumer wait for a response, by partition. It can be a former leader.
    pub(crate) requests: SmallMap<(Node, u16), u8>,
    pub(crate) panels: Vec<ApplicationPanel>,
    pub(crate) copies: Vec<crate::copies::CopyRow>,
    /// Whether the producer and the group use this cluster.
    pub(crate) has_clients: bool,
    pub(crate) mirrored_offsets: SmallMap<u16, crate::copies::MirroredOffsets>,
    pub(crate) sizes: SmallMap<u8, crate::sizes::BrokerSizes>,
    pub(crate) consumers: crate::consumers::Consumers,
    /// The transactional records, by name.
    pub(crate) transactions: SmallMap<Rc<str>, TransactionState>,
    pub(crate) quorum: Option<QuorumCount>,
    pub(crate) uses_zookeeper: bool,
    /// The partitions with `unclean.leader.election.enable`.
    pub(crate) allows_unclean: Vec<PartitionId>,
    /// Where each controller's metadata log ends.
    pub(crate) metadata_ends: SmallMap<u8, u32>,
    /// Of several partitions, those that don't accept the producer's writes, and those that have lost a record.
    pub(crate) unwritable: Vec<u16>,
    pub(crate) with_losses: Vec<u16>,
    // The remaining fields are empty until `with_past` fills them in.
    pub(crate) exchanges: Vec<crate::exchange::Exchange>,
    /// The log end that the leader knows for each follower.
    pub(crate) known_ends: Vec<(u8, Option<u32>)>,
    pub(crate) timeouts: Vec<RunningTimeout>,
    /// The records of the leaders, by partition and offset.
    pub(crate) records: SmallMap<(u16, u32), RecordProperties>,
    /// The leader of each partition that has had an election since the previous moment.
    pub(crate) elections: SmallMap<u16, (u8, ElectedFrom)>,
    /// The running brokers outside an ISR whose last shutdown the controller found unclean.
    pub(crate) unclean_shutdowns: BrokerSet,
    /// Whether a broker has restarted since the previous moment without the controller noticing.
    pub(crate) has_missed_restart: bool,
}

impl SceneSnapshot {
    /// One partition on the brokers that have it. Consumers still list all their partitions.
    #[must_use]
    pub fn of_partition(self, id: u16) -> SceneSnapshot {
        self.of_partition_and(id, BrokerSet::default())
    }

    /// The same with some more brokers, whether or not they have the partition.
    #[must_use]
    pub fn of_partition_and(mut self, id: u16, brokers: BrokerSet) -> SceneSnapshot {
        self.other_partitions = self.scene.partitions.extract_if(.., |it| it.id != id).collect();
        self.scene.brokers.retain_mut(|broker| {
            Rc::make_mut(broker).lanes.retain(|lane| lane.partition == id);
            !broker.lanes.is_empty() || brokers.iter().any(|id| id.0 == broker.id)
        });
        let added = self.groups.iter_mut().map(|it| &mut it.view);
        for group in added.chain(self.scene.group.as_mut().map(Rc::make_mut)) {
            group.lanes.retain(|lane| lane.partition == id);
        }
        self
    }

    /// The same scene without the consumer groups.
    #[must_use]
    pub fn without_groups(mut self) -> SceneSnapshot {
        self.scene.group = None;
        SceneSnapshot { groups: Vec::new(), panels: Vec::new(), ..self }
    }

    /// The same scene with every link between brokers drawn whole.
    #[must_use]
    pub fn without_broker_cuts(mut self) -> SceneSnapshot {
        self.scene.cuts.retain(|link| !matches!(link, (Node::Broker(_), Node::Broker(_))));
        self
    }
}

impl Deref for SceneSnapshot {
    type Target = Scene;

    fn deref(&self) -> &Scene {
        &self.scene
    }
}
