//! The actions in the menus of the producer and the consumers.

use highwater_engine::application::ApplicationCommand;
use highwater_engine::group::GroupConfig;
use highwater_engine::traffic::{Partitioning, TrafficPlan};
use highwater_engine::{Cluster, Command, Node, PartitionId, Stop};
use highwater_messages::outcome::duration;
use highwater_messages::{Label, Lang, Locale, menus as words};
use highwater_protocol::lag::Millis;
use highwater_scenario::own_cluster::default_group;

use super::{Action, MenuItem};

const LISTED_KEYS_MAX: u32 = 100;

/// What a slow consumer needs for a record, so that it can't keep up with even one partition.
const SLOW_MS: Millis = 2_000;
/// The name of the second group.
const SECOND_GROUP: &str = "audit";

fn item(id: &str, label: String, action: Action) -> MenuItem {
    MenuItem { id: Some(id.to_owned()), label, action }
}

/// The traffic that the producer's menu changes: that to the first partition or its topic.
#[must_use]
pub fn traffic_plan(cluster: &Cluster) -> Option<TrafficPlan> {
    cluster.traffic().plan(PartitionId(0))
}

/// Each key with the partition that it goes to: `key-1 → orders-2`.
#[must_use]
pub fn key_partitions(cluster: &Cluster, partitioning: Partitioning) -> Vec<String> {
    let Partitioning::Keys(count) = partitioning else { return Vec::new() };
    let is_known = |id: &PartitionId| cluster.producer().metadata.leader(*id).is_some();
    let known = cluster.topic_partitions(PartitionId(0)).filter(is_known).count() as u32;
    let line = |index| {
        let partition = PartitionId(partitioning.partition(index, known) as u16);
        Some(format!(
            "{} → {}",
            partitioning.key(index)?,
            cluster.config().partition_name(partition)
        ))
    };
    (0..count.min(LISTED_KEYS_MAX)).filter(|_| known > 0).filter_map(line).collect()
}

/// The buttons of the producer's menu.
#[must_use]
pub fn producer_menu(cluster: &Cluster, lang: Lang) -> Vec<MenuItem> {
    let is_up = cluster.producer().is_up();
    let send = item("producer-send", Label::Produce.text(lang).to_owned(), Action::Produce);
    let label = Locale::of(lang, cluster).power_button(Node::Producer, is_up);
    let power = item("producer-power", label, Action::CrashOrStart(Node::Producer));
    is_up.then_some(send).into_iter().chain([power]).collect()
}

/// The buttons of a consumer's menu. The single consumer can become a group if its cluster `is_changeable`.
#[must_use]
pub fn consumer_menu(
    cluster: &Cluster,
    node: Node,
    is_changeable: bool,
    lang: Lang,
) -> Vec<MenuItem> {
    let add = |action| item("consumer-add", words::consumer_add(lang), action);
    let add_group = |action| item("consumer-add-group", words::consumer_add_group(lang), action);
    let Some(first) = cluster.groups().next() else {
        let added = [
            add(Action::Extend(Command::StartMember(2))),
            add_group(Action::Extend(second_group(2, default_group()))),
        ];
        let all = added.into_iter().chain(of_running(cluster, (1, 0), Action::Extend, lang));
        return all.filter(|_| is_changeable).collect();
    };
    let accepted =
        |command: Command| cluster.check(&command).is_ok().then_some(Action::Do(command));
    let stopped = || first.members().filter(|it| !it.has_process()).map(|it| it.id.consumer);
    let mut items =
        Vec::from_iter(stopped().find_map(|id| accepted(Command::StartMember(id))).map(add));
    items.extend(
        stopped().find_map(|id| accepted(second_group(id, *first.config()))).map(add_group),
    );
    match cluster.members().iter().find(|it| node == Node::Member(it.id.consumer)) {
        Some(member) if member.is_up => {
            items.extend(of_running(cluster, (member.id.consumer, member.slow), Action::Do, lang))
        }
        Some(_) => {
            let label = Locale::of(lang, cluster).power_button(node, false);
            items.push(item("consumer-power", label, Action::CrashOrStart(node)));
        }
        None => {}
    }
    items
}

/// Slows down, closes or crashes a member that needs so much longer for each record.
fn of_running(
    cluster: &Cluster,
    (id, slow): (u8, Millis),
    action: fn(Command) -> Action,
    lang: Lang,
) -> [MenuItem; 3] {
    let (speed, extra) = match slow {
        0 => (words::consumer_slow(lang, duration(lang, SLOW_MS)), SLOW_MS),
        _ => (Label::MakeFast.text(lang).to_owned(), 0),
    };
    let crash = Locale::of(lang, cluster).power_button(Node::Member(id), true);
    [
        item("consumer-slow", speed, action(Command::SlowMember(id, extra))),
        item(
            "consumer-remove",
            words::consumer_remove(lang),
            action(Command::StopMember(id, Stop::Clean)),
        ),
        item("consumer-power", crash, action(Command::StopMember(id, Stop::Crash))),
    ]
}

fn second_group(member: u8, like: GroupConfig) -> Command {
    let config = Box::new(GroupConfig { consumers: 0, ..like });
    Command::Application(ApplicationCommand::AddGroup(SECOND_GROUP.into(), vec![member], config))
}
