//! What a user can do to the cluster, and the menus that offer it.

mod clients;
mod groups;
mod next_write;
mod sites;

use std::rc::Rc;

use highwater_engine::application::ApplicationCommand;
use highwater_engine::broker::Broker;
use highwater_engine::capacity::{Limit, LimitValue};
use highwater_engine::command::{Election, Produce, ProducerCommand, RecordKey};
use highwater_engine::consumer::{LogEdge, StartAt};
use highwater_engine::host::HostAction;
use highwater_engine::{Cluster, Command, Node, PartitionId, Stop};
use highwater_messages::outcome::duration;
use highwater_messages::{Label, Lang, Locale, hosts, moments, result};
use highwater_protocol::BrokerId;
use highwater_protocol::produce::Acks;
use highwater_protocol::read::Isolation;
use highwater_scenario::Settings;

pub use clients::{consumer_menu, key_partitions, producer_menu, traffic_plan};
pub use groups::grouped;
pub use next_write::leader_of_traffic;

pub(crate) use next_write::{crash_in_next_write, is_only_crash_in_write};

/// The delay of a slow broker, each way, in ms.
const SLOW_MS: u64 = 200;
/// The `retries` of a record that the user sends in a generation, whose default is 0.
const RETRIES: u32 = 2;
/// A throttle of twice the playground's traffic, so that catching up takes as long as the outage did.
const RECORDS_PER_MINUTE: u32 = 120;

/// An action whose command can depend on the state in which it is taken.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// This command.
    Do(Command),
    /// Crashes a process that runs, and starts one that doesn't.
    CrashOrStart(Node),
    /// Crashes a broker if it runs, and empties its disk.
    DestroyDisk(BrokerId),
    /// Crashes a leader when only it has the next record. This is added to the history.
    CrashInNextWrite(BrokerId),
    /// Cuts a link, or heals it if it is cut.
    ToggleLink(Node, Node),
    /// Sends a record with a new name.
    Produce,
    /// A statement that stands for several commands. It is added to the history, which is then replayed.
    Statement(highwater_scenario::Action),
    /// The same for a command that needs another set-up: room for a partition, or a consumer group.
    Extend(Command),
}

impl Action {
    /// Its commands in a state. A node that can't be stopped has none, nor has an action that is added to the history.
    #[must_use]
    pub fn commands(self, cluster: &Cluster, settings: &Settings) -> Vec<Command> {
        match self {
            Action::Do(command) => vec![command],
            Action::CrashOrStart(node) => match crash_and_start(node) {
                Some((_, start)) if cluster.check(&start).is_ok() => {
                    // A producer's application writes again when it starts.
                    let traffic = traffic_plan(cluster).filter(|_| node == Node::Producer);
                    [start].into_iter().chain(traffic.map(Command::from)).collect()
                }
                other => Vec::from_iter(other.map(|(crash, _)| crash)),
            },
            Action::DestroyDisk(id) => {
                let crash =
                    Some(Command::Stop(id, Stop::Crash)).filter(|it| cluster.check(it).is_ok());
                crash.into_iter().chain([Command::ReplaceDisk(id)]).collect()
            }
            Action::ToggleLink(a, b) if cluster.is_cut(a, b) => vec![Command::HealLink(a, b)],
            Action::ToggleLink(a, b) => vec![Command::CutLink(a, b)],
            Action::Produce => Vec::from_iter(one_record(cluster, settings).map(Command::Produce)),
            Action::Statement(_) | Action::Extend(_) | Action::CrashInNextWrite(_) => Vec::new(),
        }
    }
}

/// A record with the `acks` of the traffic, and its first key.
fn one_record(cluster: &Cluster, settings: &Settings) -> Option<Produce> {
    let plan = traffic_plan(cluster);
    let key = plan.and_then(|plan| plan.partitioning?.key(0));
    Some(Produce {
        acks: settings.acks().or(plan.map(|plan| plan.traffic.acks)).unwrap_or(Acks::All),
        retries: (!cluster.config().has_default_clients()).then_some(RETRIES),
        key: key.map(|name| RecordKey { name: name.into(), is_tombstone: false }),
        ..Produce::new(unused_name(cluster)?, PartitionId(0))
    })
}

fn crash_and_start(node: Node) -> Option<(Command, Command)> {
    Some(match node {
        Node::Broker(id) => (Command::Stop(id, Stop::Crash), Command::Start(id)),
        Node::Voter(id) => (Command::StopController(id, Stop::Crash), Command::StartController(id)),
        Node::Member(id) => (Command::StopMember(id, Stop::Crash), Command::StartMember(id)),
        Node::Producer => {
            (Command::Producer(ProducerCommand::Crash), Command::Producer(ProducerCommand::Start))
        }
        _ => return None,
    })
}

/// The first of m1, m2, … that no record has had.
fn unused_name(cluster: &Cluster) -> Option<Rc<str>> {
    let ledger = cluster.ledger();
    let is_used = |name: &str| {
        // The records of a larger batch `m` are called m0, m1, …
        ledger.by_name(name).is_some()
            || ledger.batches().any(|(_, batch)| {
                let index = name.strip_prefix(&*batch.name).and_then(|rest| rest.parse().ok());
                batch.count > 1 && index.is_some_and(|index: u32| index < batch.count)
            })
    };
    (1..=u32::MAX).map(|number| format!("m{number}")).find(|name| !is_used(name)).map(Rc::from)
}

/// An entry of a menu.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MenuItem {
    /// Names it in the page, in every language.
    pub id: Option<String>,
    /// Its text.
    pub label: String,
    /// What it does.
    pub action: Action,
}

/// The menu of a broker.
#[must_use]
pub fn broker_menu(cluster: &Cluster, broker: &Broker, lang: Lang) -> Vec<MenuItem> {
    let (id, locale) = (broker.id, Locale::of(lang, cluster));
    let item = |name: &str, label: String, action| MenuItem {
        id: Some(format!("broker-{name}")),
        label,
        action,
    };
    let mut commands = if broker.has_process() {
        vec![
            ("stop-clean", Command::Stop(id, Stop::Clean)),
            ("crash", Command::Stop(id, Stop::Crash)),
            ("power-cut", Command::Stop(id, Stop::PowerCut)),
            ("restart", Command::Restart(id, Stop::Clean)),
        ]
    } else {
        vec![("start", Command::Start(id))]
    };
    if broker.slow == 0 {
        // With this delay each way, a follower can't stay in the ISR. It exceeds the short delay, so the two actions differ.
        let long = cluster.config().timings.replica_lag_time_max.div_ceil(2).max(SLOW_MS + 1);
        commands
            .extend([("slow", Command::Slow(id, SLOW_MS)), ("slow-long", Command::Slow(id, long))]);
    } else {
        commands.push(("slow", Command::Slow(id, 0)));
    }
    commands.push(("flush", Command::Flush(id)));
    commands
        .extend(host_actions(cluster, id).map(|action| (action.name(), Command::Host(id, action))));
    let fixed = |(name, command): (&str, Command)| {
        Some(item(name, menu_label(&command, lang)?, Action::Do(command)))
    };
    let mut items: Vec<MenuItem> = commands.into_iter().filter_map(fixed).collect();
    if leader_of_traffic(cluster) == Some(id) {
        items.push(item(
            "crash-in-write",
            moments::crash_in_write(lang),
            Action::CrashInNextWrite(id),
        ));
    }
    items.push(item("destroy-disk", result::destroy_disk(lang), Action::DestroyDisk(id)));
    items.extend(sites::items(cluster, id, lang));
    let others = cluster.brokers().iter().filter(|other| other.id != id).map(Broker::node);
    let clients = [
        cluster.has_traffic().then_some(Node::Producer),
        cluster.consumer().map(|_| Node::Consumer),
    ];
    items.extend(others.chain([Node::Controller]).chain(clients.into_iter().flatten()).map(
        |other| {
            let label = locale.link_menu_item(other, cluster.is_cut(broker.node(), other));
            let name = format!("link-{}", other.name(&locale.ids));
            item(&name, label, Action::ToggleLink(broker.node(), other))
        },
    ));
    let elect = Command::Elect(PartitionId(0), Election::Unclean);
    items.extend(
        fixed(("elect-unclean", elect)).filter(|_| !cluster.config().must_name(PartitionId(0))),
    );
    items
}

/// What a broker's menu calls a command, unless that names another node.
#[must_use]
pub fn menu_label(command: &Command, lang: Lang) -> Option<String> {
    let label = match command {
        Command::Stop(_, Stop::Clean) => Label::StopClean,
        Command::Stop(_, Stop::Crash) => Label::StopCrash,
        Command::Stop(_, Stop::PowerCut) => Label::StopPower,
        Command::Restart(_, Stop::Clean) => Label::Restart,
        Command::Start(_) => Label::Start,
        Command::Slow(_, 0) => Label::MakeFast,
        Command::Slow(_, ms) => {
            return Some(format!("{} ({})", Label::MakeSlow.text(lang), duration(lang, *ms)));
        }
        Command::ReplaceDisk(_) => return Some(result::destroy_disk(lang)),
        Command::Flush(_) => Label::Flush,
        Command::Host(_, action) => return Some(hosts::menu_item(lang, *action)),
        Command::Elect(_, Election::Unclean) => Label::ElectUnclean,
        _ => return None,
    };
    Some(label.text(lang).to_owned())
}

/// What can be done to a broker's machine now.
fn host_actions(cluster: &Cluster, id: BrokerId) -> impl Iterator<Item = HostAction> {
    let last_dir = cluster.config().log_dirs;
    let throttle = match traffic_plan(cluster).and_then(|it| it.bytes) {
        _ if cluster.hosts().is_throttled(id) => HostAction::Throttle(None),
        Some(rate) => HostAction::Limit(
            Limit::FollowerThrottle,
            Some(LimitValue { bytes: 2 * rate, topic: None }),
        ),
        None => HostAction::Throttle(Some(RECORDS_PER_MINUTE)),
    };
    [HostAction::Freeze, HostAction::Resume, HostAction::FillDisk(1)]
        .into_iter()
        .chain((last_dir > 1).then_some(HostAction::FailDisk(last_dir)))
        .chain([HostAction::RepairDisk, throttle])
        .filter(move |action| cluster.check(&Command::Host(id, *action)).is_ok())
}

/// The actions for clients and controllers, which have no menu in the picture.
#[must_use]
pub fn client_menu(cluster: &Cluster, lang: Lang) -> Vec<MenuItem> {
    let from = StartAt::Edge(LogEdge::Earliest);
    let consume = Command::Consume(PartitionId(0), from, Isolation::ReadUncommitted);
    let fixed = [
        ("produce", Label::Produce, Action::Produce),
        ("consume", Label::StartConsumer, Action::Do(consume)),
    ];
    let fixed = fixed.map(|(id, label, action)| MenuItem {
        id: Some(id.to_owned()),
        label: label.text(lang).to_owned(),
        action,
    });
    let commands = client_commands(cluster, lang).into_iter();
    let others =
        commands.map(|(label, command)| MenuItem { id: None, label, action: Action::Do(command) });
    fixed.into_iter().chain(others).collect()
}

/// The commands for racks, group members and controllers that the cluster accepts now, with their labels.
pub(crate) fn client_commands(cluster: &Cluster, lang: Lang) -> Vec<(String, Command)> {
    let mut actions = Vec::new();
    for (rack, name) in cluster.config().distinct_racks() {
        let from = StartAt::Edge(LogEdge::Earliest);
        let command =
            Command::ConsumeInRack(PartitionId(0), from, Isolation::ReadUncommitted, rack);
        actions.push((hosts::consume_in_rack(lang, name), command));
    }
    for member in cluster.members() {
        let id = member.id.consumer;
        // A pause for a full queue ends by itself.
        let (label, command) = if member.reading.values().any(|it| it.is_paused) {
            (hosts::resume_member(lang, id), ApplicationCommand::Resume(id))
        } else {
            (hosts::pause_member(lang, id), ApplicationCommand::Pause(id))
        };
        actions.push((label, Command::Application(command)));
    }
    for id in cluster.voters().iter().map(|node| node.voter.id) {
        actions
            .push((hosts::replace_controller_disk(lang, id.0), Command::ReplaceControllerDisk(id)));
    }
    actions.retain(|(_, command)| cluster.check(command).is_ok());
    actions
}
