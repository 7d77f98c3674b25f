//! From a cluster to a scene. It reads and never changes anything.

mod application;
mod cleanup;
mod clients;
mod consumers;
mod copies;
mod focus;
mod group;
mod guide;
mod lane;
mod lost_log;
mod messages;
mod past;
mod records;
mod tail;
mod writes;

use std::rc::Rc;

use highwater_engine::broker::{Broker, Process};
use highwater_engine::command::Stop;
use highwater_engine::event::Event;
use highwater_engine::host::DiskFault;
use highwater_engine::quorum::VoterNode;
use highwater_engine::{Cluster, PartitionId};
use highwater_messages::{generation, record_label};
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::{BrokerId, LeaderEpoch, RecordId};

use crate::model::{BrokerView, ControllerView, PartitionView, ProcessView, Scene, Span};

pub(crate) use clients::has_produced;
pub use focus::course;
pub(crate) use tail::TAIL;
pub use writes::find_record;

/// What is looked at besides the cluster.
#[derive(Clone, Copy, Debug, Default)]
pub struct View<'a> {
    /// The events of the last step: what they changed is marked.
    pub recent: &'a [&'a Event],
    /// Where logs and high watermarks end in this run, if it is known ([`course`]), so that the
    /// axis needs no change.
    pub course: &'a [u32],
    /// The first of the offsets that the reader wants to see one by one; `None` for those at which
    /// something ends.
    pub pan: Option<u32>,
}

impl Scene {
    /// What there is to see of a cluster.
    #[must_use]
    pub fn of(cluster: &Cluster, view: View<'_>) -> Scene {
        Scene::build(cluster, view, Extent::Whole)
    }

    /// The scene for a [`Diagram`](crate::diagram::Diagram), at a cost that does not grow with the logs.
    ///
    /// It has only the records near log ends, high watermarks and recent losses, and no `runs`. A lost
    /// record counts as lost even in a replica that still holds it.
    #[must_use]
    pub fn tail(cluster: &Cluster, recent: &[&Event]) -> Scene {
        Scene::build(cluster, View { recent, ..View::default() }, Extent::Tail)
    }

    fn build(cluster: &Cluster, view: View<'_>, extent: Extent) -> Scene {
        let span = span(cluster, view.course.last().copied().unwrap_or(0));
        let own = cluster.partitions().filter(|id| !cluster.config().is_internal(*id));
        let partitions: Vec<_> =
            own.filter_map(|id| partition(cluster, id, extent)).map(Rc::new).collect();
        let ends = focus::ends(cluster, &partitions);
        let near = focus::around(&ends, span.from);
        let course = focus::around(view.course, span.from);
        let looked = match (extent, view.pan) {
            (Extent::Whole, Some(from)) => vec![focus::from(from, span)],
            (Extent::Whole, None) => focus::looked(view.course, ends, span),
            (Extent::Tail | Extent::Detailed, _) => {
                tail::spans(cluster, &partitions, &course, view.pan)
            }
        };
        let look = Focus { spans: &looked, recent: view.recent, extent };
        let brokers = cluster
            .brokers()
            .iter()
            .map(|home| Rc::new(broker(cluster, home, &partitions, look)))
            .collect();
        Scene {
            at: cluster.now(),
            generation: cluster.kafka().generation(),
            partitions,
            brokers,
            messages: messages::all(cluster),
            cuts: cluster.cut_links().collect(),
            producer: Rc::new(clients::producer(cluster)),
            consumer: Rc::new(clients::consumer(cluster)),
            group: cluster.groups().next().map(|it| Rc::new(group::group(cluster, it, look.spans))),
            controllers: controllers(cluster),
            span,
            focus: course,
            near,
            pan: view.pan,
        }
    }

    /// The broker of this id.
    #[must_use]
    pub fn broker(&self, id: u8) -> Option<&BrokerView> {
        self.brokers.iter().find(|broker| broker.id == id).map(Rc::as_ref)
    }
}

fn record_name(cluster: &Cluster, record: RecordId) -> Rc<str> {
    record_label(&cluster.ledger().record_name(record)).into()
}

fn controllers(cluster: &Cluster) -> Vec<ControllerView> {
    let active = cluster.active_controller().map(|voter| voter.id);
    let view = |node: &VoterNode| ControllerView {
        id: node.voter.id.0,
        is_up: node.is_up,
        is_active: active == Some(node.voter.id),
        votes: node.voter.votes(),
    };
    cluster.voters().iter().map(view).collect()
}

/// The offsets of all logs together. Brokers without a copy don't count.
fn span(cluster: &Cluster, reach: u32) -> Span {
    let logs = || {
        let copies = cluster.brokers().iter().flat_map(|broker| &broker.replicas);
        let own = copies.filter(|(id, _)| !cluster.config().is_internal(**id));
        own.map(|(_, copy)| &copy.log)
    };
    Span {
        from: logs().map(|log| log.start().0).min().unwrap_or(0),
        to: logs().map(|log| log.end().0).max().unwrap_or(0).max(reach),
    }
}

fn partition(cluster: &Cluster, id: PartitionId, extent: Extent) -> Option<PartitionView> {
    let registration = cluster.registration(id)?;
    let ids = |list: &[BrokerId]| list.iter().map(|broker| broker.0).collect();
    let is_known = !cluster.is_forgotten(id);
    Some(PartitionView {
        id: id.0,
        name: cluster.config().partition_name(id).into(),
        leader: registration.leader.filter(|_| is_known).map(|leader| leader.0),
        epoch: registration.leader_epoch.0,
        isr: ids(if is_known { &registration.isr } else { &[] }),
        elr: ids(if is_known { &registration.elr } else { &[] }),
        replicas: ids(&registration.replicas),
        min_isr: cluster.min_insync_replicas(id),
        first_epoch: first_epoch(cluster, id).0,
        guide: guide::of(cluster, id, extent),
    })
}

/// The earliest epoch that can carry a record here: it gets the first hue, whatever its number.
fn first_epoch(cluster: &Cluster, id: PartitionId) -> LeaderEpoch {
    let preloads = &cluster.config().preloads;
    preloads
        .iter()
        .filter(|preload| preload.partition == id)
        .map(|preload| preload.epoch)
        .min()
        .unwrap_or_default()
}

/// How much of each log a scene reads.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Extent {
    Whole,
    Tail,
    /// The records of the tail, and the rest as runs.
    Detailed,
}

/// Where to look closely, and at what.
#[derive(Clone, Copy)]
struct Focus<'a> {
    extent: Extent,
    /// The offsets whose records are looked at one by one.
    spans: &'a [Span],
    /// The events of the last step.
    recent: &'a [&'a Event],
}

fn broker(
    cluster: &Cluster,
    home: &Broker,
    partitions: &[Rc<PartitionView>],
    look: Focus<'_>,
) -> BrokerView {
    let is_lost = |partition: &Rc<PartitionView>| {
        look.extent != Extent::Whole && lost_log::has_lost_log(cluster, home, partition)
    };
    let lanes = partitions.iter().filter_map(|partition| {
        let lost = is_lost(partition).then(|| lost_log::lane(cluster, home, partition));
        lost.or_else(|| lane::of(cluster, home, partition, look)).map(Rc::new)
    });
    BrokerView {
        id: home.id.0,
        process: match home.process {
            _ if cluster.frozen_brokers().contains(home.id) => ProcessView::Frozen,
            Process::Down(_)
                if let Some((_, fault)) = cluster.hosts().disk_faults(home.id).next() =>
            {
                match fault {
                    DiskFault::Full => ProcessView::DiskFull,
                    DiskFault::Failed => ProcessView::DiskFailed,
                }
            }
            Process::Down(_) if look.extent != Extent::Whole && cluster.has_new_disk(home) => {
                ProcessView::DiskFailed
            }
            Process::Running => ProcessView::Running,
            Process::Starting => ProcessView::Starting,
            Process::ShuttingDown => ProcessView::ShuttingDown,
            Process::Down(Stop::Clean) => ProcessView::Stopped,
            Process::Down(Stop::Crash) => ProcessView::Crashed,
            Process::Down(Stop::PowerCut) => ProcessView::NoPower,
        },
        fenced: (cluster.standing(home.id) == BrokerStanding::Fenced)
            .then(|| generation::fenced(cluster.kafka())),
        slow: home.slow,
        lanes: lanes.collect(),
    }
}
