//! The files of a real cluster: what its nodes read when they start, and where they keep and print things.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fmt::Write as _;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use highwater_engine::config::ClusterConfig;
use highwater_protocol::BrokerId;
use highwater_protocol::log_dirs::Dir;
use highwater_protocol::node_ids::NodeIds;

use crate::clients::Clients;
use crate::failure::{LabFailure, LabResult};
use crate::jars::Jars;
use crate::keepers::{self, Keepers};
use crate::members::MembersPlan;
use crate::network::Machine;
use crate::releases::Release;
use crate::room::run;
use crate::{features, voters};

/// Where the cluster's files are: in memory, and gone with the room.
pub(crate) const FOLDER: &str = "/run/lab";

/// The id of the controller's node; several are counted from here.
const CONTROLLER_ID: u32 = 100;

/// The id of the broker that is the controller with ZooKeeper; no script has so many.
pub(crate) const CONTROLLING_BROKER: BrokerId = BrokerId(99);

/// What a cluster is made of.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ClusterPlan {
    /// The brokers' release.
    pub(crate) release: Release,
    /// What its processes run on.
    pub(crate) jars: Jars,
    /// Who keeps the metadata.
    pub(crate) keeper: Keeper,
    /// The controllers, where there are several.
    pub(crate) controllers: Keepers,
    /// Whether the script changes who votes, or with which disk.
    pub(crate) changes_voters: bool,
    /// The consumers of its groups.
    pub(crate) members: BTreeMap<u8, MembersPlan>,
    /// Whether the consumer needs a machine of its own, to be disconnected independently of the producers.
    pub(crate) separates_consumer: bool,
    /// Node ids, racks and log directories.
    pub(crate) config: ClusterConfig,
    /// The mount option, if each log directory needs a file system of its own.
    pub(crate) disk_size: Option<&'static str>,
    /// The brokers.
    pub(crate) brokers: Vec<BrokerId>,
    /// Kafka's configurations, for every node.
    pub(crate) settings: BTreeMap<String, String>,
    /// Whether high watermarks are checkpointed often enough to be observed.
    pub(crate) has_current_checkpoints: bool,
}

/// Who keeps the metadata.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Keeper {
    /// A controller of KRaft, with this level of `eligible.leader.replicas.version`.
    Controller {
        /// The level.
        elr: u8,
    },
    /// ZooKeeper.
    ZooKeeper,
}

/// What every node reads when it starts.
pub(crate) fn write_settings(plan: &ClusterPlan) -> LabResult<()> {
    let write = |name: &str, text: &str| {
        fs::write(format!("{FOLDER}/{name}"), text)
            .map_err(LabFailure::while_to(format!("write {name}")))
    };
    write("log4j2.xml", LOG4J_2)?;
    write("log4j.properties", LOG4J_1)?;
    let brokers = plan.brokers.iter().copied().map(Machine::Broker);
    let keepers = plan.controllers.machines();
    for machine in brokers.chain(keepers).chain([Machine::ControllingBroker]) {
        write(&properties_of(machine), &properties(plan, machine))?;
    }
    Ok(())
}

fn properties(plan: &ClusterPlan, machine: Machine) -> String {
    let folder = folder_of(machine);
    let (address, ids) = (machine.address(), &plan.config.node_ids);
    let keeper = Machine::Keeper.address();
    let mut text = String::new();
    let mut set = |name: &str, value: &dyn std::fmt::Display| _ = writeln!(text, "{name}={value}");
    match (plan.keeper, machine) {
        (Keeper::ZooKeeper, Machine::Broker(_) | Machine::ControllingBroker) => {
            let id = if let Machine::Broker(id) = machine { id } else { CONTROLLING_BROKER };
            set("broker.id", &ids.get(id));
            set("zookeeper.connect", &format!("{keeper}:2181"));
            set("listeners", &format!("PLAINTEXT://{address}:9092"));
        }
        (Keeper::ZooKeeper, _) => {
            set("dataDir", &folder.display());
            set("tickTime", &1000);
            set("clientPort", &2181);
            set("clientPortAddress", &address);
            set("admin.enableServer", &false);
            return text;
        }
        (Keeper::Controller { .. }, _) => {
            let (name, with_id) = match plan.changes_voters {
                true => ("controller.quorum.bootstrap.servers", false),
                false => ("controller.quorum.voters", true),
            };
            let keepers = plan.controllers.machines().into_iter();
            let voters = keepers.map(|one| {
                let id = if with_id { format!("{}@", node_id(one, ids)) } else { String::new() };
                format!("{id}{}:9093", one.address())
            });
            set(name, &voters.collect::<Vec<_>>().join(","));
            set("controller.listener.names", &"CONTROLLER");
            set("listener.security.protocol.map", &"CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT");
            set("node.id", &node_id(machine, ids));
            if matches!(machine, Machine::Broker(_))
                && plan.controllers.machines().contains(&machine)
            {
                set("process.roles", &"broker,controller");
                set(
                    "listeners",
                    &format!("PLAINTEXT://{address}:9092,CONTROLLER://{address}:9093"),
                );
            } else if let Machine::Broker(_) = machine {
                set("process.roles", &"broker");
                set("listeners", &format!("PLAINTEXT://{address}:9092"));
            } else {
                set("process.roles", &"controller");
                set("listeners", &format!("CONTROLLER://{address}:9093"));
            }
        }
    }
    if let Machine::Broker(id) = machine {
        let dirs = (1..=plan.config.log_dirs).map(|dir| log_dir_link(id, dir));
        set("log.dirs", &dirs.collect::<Vec<_>>().join(","));
        if let Some(rack) = plan.config.rack_of_broker(id) {
            set("broker.rack", &plan.config.rack_name(rack));
        }
    } else {
        set("log.dirs", &folder.display());
    }
    // With ELR the scenario's minimum is cluster-wide, and the first active controller takes that value from its own file.
    let has_minimum =
        matches!(machine, Machine::Broker(_)) || plan.keeper != Keeper::Controller { elr: 0 };
    if has_minimum && plan.config.min_insync_replicas != 1 {
        set("min.insync.replicas", &plan.config.min_insync_replicas);
    }
    plan.settings.iter().for_each(|(name, value)| set(name, value));
    text
}

/// Kafka's id of a node.
pub(crate) fn node_id(machine: Machine, ids: &NodeIds) -> u32 {
    let is_free = |id: &u32| (0..=BrokerId::MAX.0).all(|broker| ids.get(BrokerId(broker)) != *id);
    let controller = |index| (CONTROLLER_ID..).filter(is_free).nth(index).unwrap_or(CONTROLLER_ID);
    match machine {
        Machine::Broker(id) => ids.get(id),
        Machine::Voter(id) => controller(id.0.into()),
        _ => controller(0),
    }
}

/// Where the data of a log directory is.
pub(crate) fn log_dir(broker: BrokerId, dir: Dir) -> PathBuf {
    let first = folder_of(Machine::Broker(broker));
    if dir == 1 { first } else { first.with_extension(dir.to_string()) }
}

/// The symbolic link to it that `log.dirs` lists.
pub(crate) fn log_dir_link(broker: BrokerId, dir: Dir) -> String {
    format!("{FOLDER}/disk{dir}-{}", Machine::Broker(broker).name())
}

/// Creates or replaces that link.
pub(crate) fn link_log_dir(broker: BrokerId, dir: Dir, target: &Path) -> LabResult<()> {
    run("ln", &["-sfn", &target.to_string_lossy(), &log_dir_link(broker, dir)])
}

/// Creates the brokers' empty log directories.
pub(crate) fn create_log_dirs(plan: &ClusterPlan) -> LabResult<()> {
    for &broker in &plan.brokers {
        for dir in 1..=plan.config.log_dirs {
            let folder = log_dir(broker, dir);
            fs::create_dir(&folder).map_err(LabFailure::while_to("create a log directory"))?;
            if let Some(size) = plan.disk_size {
                run("mount", &["-t", "tmpfs", "-o", size, "tmpfs", &folder.to_string_lossy()])?;
            }
            link_log_dir(broker, dir, &folder)?;
        }
    }
    Ok(())
}

/// Gives KRaft nodes their directories. Kafka's program makes the first controller's; the others differ by two ids.
pub(crate) fn format(plan: &ClusterPlan, clients: &mut Clients) -> LabResult<()> {
    let Keeper::Controller { .. } = plan.keeper else { return Ok(()) };
    let keepers = plan.controllers.machines();
    let Some((&first, others)) = keepers.split_first() else { return Ok(()) };
    let ids = &plan.config.node_ids;
    format_node(plan, first, &["--initial-controllers", &voters::initial(&keepers, ids)], clients)?;
    let made = folder_of(first);
    others.iter().try_for_each(|machine| format_like(&made, *machine, ids))?;
    plan.brokers.iter().try_for_each(|&id| {
        let broker = Machine::Broker(id);
        for dir in 2..=plan.config.log_dirs {
            let directory_id = directory_id(broker).replace('x', &format!("x{dir}")).split_off(1);
            write_meta_properties(&made, &log_dir(id, dir), broker, &directory_id, ids)?;
        }
        if keepers.contains(&broker) {
            return Ok(());
        }
        format_like(&made, broker, ids)?;
        // Who votes is a matter of the controllers.
        let metadata = folder_of(broker).join(keepers::METADATA);
        let is_there = fs::exists(&metadata).unwrap_or(false);
        if is_there { fs::remove_dir_all(metadata) } else { Ok(()) }
            .map_err(LabFailure::while_to("give a broker its disk"))
    })
}

/// Formats a node's replaced disk, which gets a new directory id.
pub(crate) fn format_again(
    plan: &ClusterPlan,
    machine: Machine,
    clients: &mut Clients,
) -> LabResult<()> {
    format_node(plan, machine, &["--no-initial-controllers"], clients)
}

/// Runs `kafka-storage.sh format`. Only a controller of a dynamic quorum gets `quorum_options`.
fn format_node(
    plan: &ClusterPlan,
    machine: Machine,
    quorum_options: &[&str],
    clients: &mut Clients,
) -> LabResult<()> {
    let properties = format!("{FOLDER}/{}", properties_of(machine));
    let levels = features::format_options(plan);
    let mut words = vec!["format", "-t", CLUSTER_ID, "-c", &properties];
    words.extend(levels.iter().map(String::as_str));
    if plan.changes_voters && plan.controllers.machines().contains(&machine) {
        words.extend(quorum_options);
    }
    clients.tool("kafka.tools.StorageTool", &words).map(drop)
}

/// The id of a node's first disk: sixteen bytes in Base64, 22 letters.
pub(crate) fn directory_id(machine: Machine) -> String {
    format!("{:A>21}A", format!("{}x", machine.name()))
}

fn format_like(made: &Path, machine: Machine, ids: &NodeIds) -> LabResult<()> {
    let folder = folder_of(machine);
    run("cp", &["-rT", &made.display().to_string(), &folder.display().to_string()])?;
    write_meta_properties(made, &folder, machine, &directory_id(machine), ids)
}

fn write_meta_properties(
    template: &Path,
    folder: &Path,
    machine: Machine,
    directory_id: &str,
    ids: &NodeIds,
) -> LabResult<()> {
    let file = folder.join("meta.properties");
    let text = fs::read_to_string(template.join("meta.properties"))
        .map_err(LabFailure::while_to("read meta.properties"))?;
    let own = text.lines().map(|line| match line.split_once('=') {
        Some(("node.id", _)) => format!("node.id={}\n", node_id(machine, ids)),
        Some(("directory.id", _)) => format!("directory.id={directory_id}\n"),
        _ => format!("{line}\n"),
    });
    fs::write(&file, own.collect::<String>()).map_err(LabFailure::while_to("write meta.properties"))
}

/// The end of what a machine's programs printed, for when something went wrong.
pub(crate) fn last_words(machine: Machine) -> String {
    const LINES: usize = 20;
    let text = fs::read_to_string(printed_by(machine)).unwrap_or_default();
    let all: Vec<&str> = text.lines().collect();
    all[all.len().saturating_sub(LINES)..].join("\n")
}

/// What the machines' programs printed, by name.
fn printed_files() -> Vec<(OsString, PathBuf)> {
    let entries = fs::read_dir(FOLDER).into_iter().flatten().flatten();
    let files = entries.map(|entry| (entry.file_name(), entry.path()));
    files.filter(|(_, path)| path.extension().is_some_and(|extension| extension == "log")).collect()
}

/// Saves the report of a run and the output of every process.
pub(crate) fn save_output(folder: &Path, report: &str) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    fs::write(folder.join("play.txt"), report)?;
    for (machine, file) in printed_files() {
        fs::copy(file, folder.join(machine))?;
    }
    Ok(())
}

/// Any id will do.
pub(crate) const CLUSTER_ID: &str = "aGlnaHdhdGVyIGxhYg0000";

const LOG4J_2: &str = "<Configuration><Appenders><Console name=\"out\" target=\"SYSTEM_ERR\">\
    <PatternLayout pattern=\"%d %p %c{1} %m%n\"/></Console></Appenders>\
    <Loggers><Root level=\"INFO\"><AppenderRef ref=\"out\"/></Root></Loggers></Configuration>\n";

const LOG4J_1: &str = "log4j.rootLogger=INFO, out\n\
    log4j.appender.out=org.apache.log4j.ConsoleAppender\n\
    log4j.appender.out.target=System.err\n\
    log4j.appender.out.layout=org.apache.log4j.PatternLayout\n\
    log4j.appender.out.layout.ConversionPattern=%d %p %c{1} %m%n\n";

pub(crate) fn servers(brokers: &[BrokerId]) -> String {
    let one = |id: &BrokerId| format!("{}:9092", Machine::Broker(*id).address());
    brokers.iter().map(one).collect::<Vec<_>>().join(",")
}

pub(crate) fn folder_of(machine: Machine) -> PathBuf {
    Path::new(FOLDER).join(format!("data-{}", machine.name()))
}

pub(crate) fn properties_of(machine: Machine) -> String {
    format!("{}.properties", machine.name())
}

/// Where a machine's programs print to.
pub(crate) fn printed(machine: Machine) -> LabResult<File> {
    let file = File::options().create(true).append(true).open(printed_by(machine));
    file.map_err(LabFailure::while_to("open a log file"))
}

pub(crate) fn printed_by(machine: Machine) -> PathBuf {
    Path::new(FOLDER).join(format!("{}.log", machine.name()))
}
