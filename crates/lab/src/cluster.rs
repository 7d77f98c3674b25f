//! A cluster of real Kafka processes in this room.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Write as _;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::Duration;

use highwater_engine::command::Stop;
use highwater_engine::config::ClusterConfig;
use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;

use crate::broker_starts::BrokerStarts;
use crate::class_archive;
use crate::clients::Clients;
use crate::delay::SlowMachine;
use crate::disks::LogDirectory;
use crate::failure::{LabFailure, LabResult};
use crate::files::{self, CONTROLLING_BROKER, ClusterPlan, FOLDER, Keeper};
use crate::keepers::{Keepers, PROCESS_START};
use crate::members::MembersPlan;
use crate::metadata_loss::CommittedMetadata;
use crate::network::{self, Machine};
use crate::registrations::Registrations;
use crate::room::{run, wait_for};
use crate::zookeeper;

/// What a cluster may need to come up.
const START_LIMIT: Duration = Duration::from_secs(120);

/// What a process may need to end in order.
const STOP_LIMIT: Duration = Duration::from_secs(60);

/// After this time, a script continues while a controlled shutdown still waits.
const SHUTDOWN_LIMIT: Duration = Duration::from_secs(30);

/// The processes and what they write.
pub(crate) struct RealCluster {
    plan: ClusterPlan,
    pub(crate) target: Option<crate::target::Target>,
    processes: BTreeMap<Machine, Child>,
    disks: BTreeMap<BrokerId, LogDirectory>,
    slow: BTreeMap<BrokerId, SlowMachine>,
    /// The brokers whose controlled shutdown had not ended when the script continued.
    stopping: BTreeSet<BrokerId>,
    /// How often each consumer of the group was started.
    starts: BTreeMap<u8, u32>,
    /// What the controller had written when its log had this size.
    known: (u64, Registrations),
    pub(crate) broker_starts: BrokerStarts,
    pub(crate) committed: CommittedMetadata,
}

impl RealCluster {
    /// Makes the network, starts every node and the clients, and waits until all brokers are there.
    pub(crate) fn start(plan: ClusterPlan) -> LabResult<(RealCluster, Clients)> {
        fs::create_dir_all(FOLDER).map_err(LabFailure::while_to("make the cluster's folder"))?;
        let brokers = plan.brokers.clone();
        let mut keepers = plan.controllers.machines();
        keepers.retain(|machine| !matches!(machine, Machine::Broker(_)));
        let members = plan.members.keys().copied();
        let machines = keepers.iter().copied().chain([Machine::Clients]);
        let machines = machines.chain(plan.separates_consumer.then_some(Machine::Consumer));
        let machines = machines.chain(members.map(Machine::Member));
        let machines = machines.chain(plan.config.mirror.map(|_| Machine::Mirror));
        network::build(machines.chain(brokers.iter().copied().map(Machine::Broker)))?;
        files::create_log_dirs(&plan)?;
        crate::tiers::set_reachable(true)?;
        let dirs = |broker| (1..=plan.config.log_dirs).map(move |dir| files::log_dir(broker, dir));
        let disk = |broker| (broker, LogDirectory::at(dirs(broker).collect()));
        let mut cluster = RealCluster {
            disks: brokers.iter().copied().map(disk).collect(),
            processes: BTreeMap::new(),
            slow: BTreeMap::new(),
            stopping: BTreeSet::new(),
            starts: BTreeMap::new(),
            known: Default::default(),
            committed: CommittedMetadata::default(),
            broker_starts: BrokerStarts::default(),
            target: None,
            plan,
        };
        files::write_settings(&cluster.plan)?;
        let start_clients = |machine| {
            let java = cluster.plan.java(machine, &cluster.plan.jars.clients);
            Clients::start(java, files::printed(machine)?, &cluster.addresses())
        };
        let mut clients = start_clients(Machine::Clients)?;
        if cluster.plan.separates_consumer {
            clients.consumer = Some(Box::new(start_clients(Machine::Consumer)?));
        }
        files::format(&cluster.plan, &mut clients)?;
        keepers.into_iter().try_for_each(|keeper| cluster.launch(keeper))?;
        if cluster.plan.keeper == Keeper::ZooKeeper {
            thread::sleep(Duration::from_secs(3));
            cluster.launch(Machine::ControllingBroker)?;
            // Whoever comes first is the controller.
            wait_for(START_LIMIT, || {
                let known = cluster.registrations(&mut clients);
                known.is_ok_and(|known| known.active.contains(&CONTROLLING_BROKER))
            });
        }
        brokers.iter().copied().try_for_each(|broker| cluster.start_broker(broker))?;
        let mut missing = brokers;
        wait_for(START_LIMIT, || {
            thread::sleep(Duration::from_millis(80));
            if let Ok(known) = cluster.registrations(&mut clients) {
                missing.retain(|broker| !known.active.contains(broker));
            }
            missing.iter().all(|broker| !cluster.runs(*broker))
        });
        if let Some(&broker) = missing.first() {
            let said = files::last_words(Machine::Broker(broker));
            return Err(LabFailure::new(format!("a broker did not start:\n{said}")));
        }
        if cluster.plan.config.is_combined {
            cluster.elect_first_controller()?;
        }
        Ok((cluster, clients))
    }

    /// Combined nodes cannot swap their names, so elections are forced until `c1` wins one.
    fn elect_first_controller(&mut self) -> LabResult<()> {
        const ATTEMPTS: usize = 30;
        // Longer than the quorum's fetch timeout.
        const PAUSE: Duration = Duration::from_secs(4);
        for _ in 0..ATTEMPTS {
            match self.active_controller() {
                Some(BrokerId(1)) => return Ok(()),
                Some(other) => {
                    let machine = self.plan.controllers.machine(other);
                    self.signal(machine, "-STOP")?;
                    thread::sleep(PAUSE);
                    self.signal(machine, "-CONT")?;
                }
                None => {}
            }
            thread::sleep(PAUSE);
        }
        Err(LabFailure::new(format!("c1 won none of {ATTEMPTS} elections")))
    }

    /// Sends a signal to a machine's process.
    pub(crate) fn signal(&self, machine: Machine, signal: &str) -> LabResult<()> {
        let process = self.processes.get(&machine);
        process.map_or(Ok(()), |process| run("kill", &[signal, &process.id().to_string()]))
    }

    pub(crate) fn plan(&self) -> &ClusterPlan {
        &self.plan
    }

    pub(crate) fn config(&self) -> &ClusterConfig {
        &self.plan.config
    }

    pub(crate) fn node_ids(&self) -> &NodeIds {
        &self.plan.config.node_ids
    }

    pub(crate) fn launch(&mut self, machine: Machine) -> LabResult<()> {
        writeln!(files::printed(machine)?, "{PROCESS_START}")
            .map_err(LabFailure::while_to("write to a log file"))?;
        if let Machine::Broker(broker) = machine {
            self.broker_starts.add(broker);
        }
        self.begin(machine, self.plan.server(machine))
    }

    /// Starts a consumer of the group.
    pub(crate) fn start_member(&mut self, id: u8) -> LabResult<()> {
        let Some(plan) = self.plan.members.get(&id).cloned() else { return Ok(()) };
        let start = self.starts.entry(id).or_default();
        *start += 1;
        let words = plan.words(id, *start, &self.addresses());
        let mut java = self.plan.java(Machine::Member(id), &self.plan.jars.clients);
        java.arg("Member").args(words);
        self.begin(Machine::Member(id), java)
    }

    /// Ends one.
    pub(crate) fn stop_member(&mut self, id: u8, how: Stop) -> LabResult<()> {
        self.end(Machine::Member(id), how)
    }

    /// The group of each consumer.
    pub(crate) fn members(&self) -> &BTreeMap<u8, MembersPlan> {
        &self.plan.members
    }

    /// The consumers of the group whose processes run.
    pub(crate) fn running_members(&mut self) -> BTreeSet<u8> {
        let all = self.processes.iter_mut();
        let running = all.filter_map(|(machine, process)| match machine {
            Machine::Member(id) if is_running(Some(process)) => Some(*id),
            _ => None,
        });
        running.collect()
    }

    fn begin(&mut self, machine: Machine, mut java: Command) -> LabResult<()> {
        let printed = files::printed(machine)?;
        let errors = printed.try_clone().map_err(LabFailure::while_to("open a log file"))?;
        let process = java
            .stdin(Stdio::null())
            .stdout(printed)
            .stderr(errors)
            .spawn()
            .map_err(LabFailure::while_to("start Java"))?;
        self.processes.insert(machine, process);
        Ok(())
    }

    /// Starts a broker's process.
    pub(crate) fn start_broker(&mut self, broker: BrokerId) -> LabResult<()> {
        if self.stopping.contains(&broker) {
            self.stop_broker(broker, Stop::Clean)?;
        }
        self.launch(Machine::Broker(broker))
    }

    /// Starts a controlled shutdown, and returns at once.
    pub(crate) fn request_shutdown(&mut self, broker: BrokerId) -> LabResult<()> {
        self.stopping.insert(broker);
        self.signal(Machine::Broker(broker), "-TERM")
    }

    /// Starts a controlled shutdown, and waits until the broker has exited, has to retry, or has waited long for the controller.
    pub(crate) fn begin_shutdown(&mut self, broker: BrokerId) -> LabResult<()> {
        let machine = Machine::Broker(broker);
        let failed_attempts = || {
            let log = fs::read_to_string(files::printed_by(machine)).unwrap_or_default();
            log.matches("Remaining partitions to move").count()
        };
        let before = failed_attempts();
        self.request_shutdown(broker)?;
        wait_for(SHUTDOWN_LIMIT, || !self.runs(broker) || failed_attempts() > before);
        if !self.runs(broker) {
            return self.stop_broker(broker, Stop::Clean);
        }
        Ok(())
    }

    /// Ends a broker's process, and waits until it has ended.
    pub(crate) fn stop_broker(&mut self, broker: BrokerId, how: Stop) -> LabResult<()> {
        let has_shut_down = self.stopping.remove(&broker) && !self.runs(broker);
        let how = if has_shut_down { Stop::Clean } else { how };
        if self.runs(broker) {
            self.end(Machine::Broker(broker), how)?;
        }
        if how != Stop::Clean {
            // What its kernel still has to send would be heard once a cut connection is healed. Not every kernel can forget it.
            let _ = Machine::Broker(broker).command("ss").args(["-K", "-t", "-a"]).output();
        }
        let disk = self.disks.get_mut(&broker);
        match (how, disk) {
            (Stop::Clean, Some(disk)) => disk.flush(),
            (Stop::PowerCut, Some(disk)) => disk.lose_power()?,
            _ => {}
        }
        Ok(())
    }

    /// Gives a stopped broker empty log directories. With KRaft they are formatted, which gives them new directory ids.
    pub(crate) fn replace_disk(
        &mut self,
        broker: BrokerId,
        clients: &mut Clients,
    ) -> LabResult<()> {
        if self.stopping.contains(&broker) {
            self.stop_broker(broker, Stop::Clean)?;
        }
        self.save_committed_metadata(Machine::Broker(broker), clients)?;
        if let Some(disk) = self.disks.get_mut(&broker) {
            disk.erase().map_err(LabFailure::while_to("erase a disk"))?;
        }
        // A directory that had failed works again.
        for dir in 1..=self.plan.config.log_dirs {
            files::link_log_dir(broker, dir, &files::log_dir(broker, dir))?;
        }
        if self.uses_zookeeper() {
            return Ok(());
        }
        files::format_again(&self.plan, Machine::Broker(broker), clients)
    }

    /// Ends the process of one of several controllers. Its whole log is left, as in the scenario.
    pub(crate) fn stop_controller(&mut self, called: BrokerId, how: Stop) -> LabResult<()> {
        self.end(self.plan.controllers.machine(called), how)
    }

    /// Starts it.
    pub(crate) fn start_controller(&mut self, called: BrokerId) -> LabResult<()> {
        self.launch(self.plan.controllers.machine(called))
    }

    /// Which of several controllers is active, by the script's name.
    pub(crate) fn active_controller(&mut self) -> Option<BrokerId> {
        let processes = &mut self.processes;
        self.plan.controllers.active(|machine| is_running(processes.get_mut(&machine)))
    }

    /// The controllers as the script names them.
    pub(crate) fn controllers(&mut self) -> &mut Keepers {
        &mut self.plan.controllers
    }

    pub(crate) fn end(&mut self, machine: Machine, how: Stop) -> LabResult<()> {
        let Some(process) = self.processes.get_mut(&machine) else { return Ok(()) };
        match how {
            Stop::Clean => run("kill", &["-TERM", &process.id().to_string()])?,
            Stop::Crash | Stop::PowerCut => {
                process.kill().map_err(LabFailure::while_to("kill a process"))?
            }
        }
        if !wait_for(STOP_LIMIT, || process.try_wait().is_ok_and(|ended| ended.is_some())) {
            process.kill().map_err(LabFailure::while_to("kill a process"))?;
            let name = machine.name();
            return Err(LabFailure::new(format!("{name} didn't end within a minute")));
        }
        Ok(())
    }

    /// Whether a broker's process runs.
    pub(crate) fn runs(&mut self, broker: BrokerId) -> bool {
        is_running(self.processes.get_mut(&Machine::Broker(broker)))
    }

    /// Delays what a broker exchanges with the others, each way; no time ends it.
    pub(crate) fn slow_down(&mut self, broker: BrokerId, delay: Duration) -> LabResult<()> {
        if let Some(before) = self.slow.remove(&broker) {
            before.end()?;
        }
        if !delay.is_zero() {
            let others = self.plan.brokers.iter().filter(|other| **other != broker);
            let others: Vec<Machine> = others.copied().map(Machine::Broker).collect();
            let slow = SlowMachine::begin(Machine::Broker(broker), &others, delay)?;
            self.slow.insert(broker, slow);
        }
        Ok(())
    }

    /// Writes something that a controller watches for.
    pub(crate) fn write_to_zookeeper(&self, path: &str, data: &str) -> LabResult<()> {
        let server = format!("{}:2181", Machine::Keeper.address());
        let output = self
            .plan
            .java(Machine::Clients, &self.plan.jars.brokers)
            .args(["org.apache.zookeeper.ZooKeeperMain", "-server", &server, "create", path, data])
            .stdin(Stdio::null())
            .output()
            .map_err(LabFailure::while_to("start ZooKeeper's client"))?;
        if output.status.success() {
            return Ok(());
        }
        let said = String::from_utf8_lossy(&output.stderr);
        Err(LabFailure::new(format!("can't write {path}: {said}")))
    }

    /// Speeds up later clusters of this release. They also work without the archive.
    pub(crate) fn archive_classes(&self) {
        if let Err(failure) = class_archive::build(&self.plan.jars.brokers, &self.plan.release) {
            eprintln!("warning: {failure}");
        }
    }

    /// Whether ZooKeeper keeps the metadata.
    pub(crate) fn uses_zookeeper(&self) -> bool {
        self.plan.keeper == Keeper::ZooKeeper
    }

    /// Whether high watermarks are checkpointed often enough to be observed.
    pub(crate) fn has_current_checkpoints(&self) -> bool {
        self.plan.has_current_checkpoints
    }

    /// The brokers' addresses, as clients want them.
    pub(crate) fn addresses(&self) -> String {
        files::servers(&self.plan.brokers)
    }

    /// Every broker, running or not.
    pub(crate) fn brokers(&self) -> Vec<BrokerId> {
        self.plan.brokers.clone()
    }

    /// A broker's disk.
    pub(crate) fn disk(&mut self, broker: BrokerId) -> Option<&mut LogDirectory> {
        self.disks.get_mut(&broker)
    }

    /// Everything that was written about partitions and brokers up to now.
    pub(crate) fn registrations(&mut self, clients: &mut Clients) -> LabResult<&Registrations> {
        if self.plan.keeper == Keeper::ZooKeeper {
            self.known = (0, zookeeper::read(&files::folder_of(Machine::Keeper), self.node_ids()));
            return Ok(&self.known.1);
        }
        let segments = crate::segments::segments(&self.plan.controllers.metadata());
        let size = |file: &PathBuf| fs::metadata(file).map_or(0, |file| file.len());
        let size = segments.iter().map(size).sum();
        if self.known.0 != size {
            let files: Vec<String> =
                segments.iter().map(|file| file.display().to_string()).collect();
            let words = ["--cluster-metadata-decoder", "--files", &files.join(",")];
            // The controller may be in the middle of a batch; then the next look finds more.
            if let Ok(dump) = clients.tool(self.plan.release.dump_tool(), &words) {
                self.known = (size, Registrations::read(&dump, self.node_ids()));
            }
        }
        Ok(&self.known.1)
    }
}

fn is_running(process: Option<&mut Child>) -> bool {
    process.is_some_and(|process| process.try_wait().is_ok_and(|ended| ended.is_none()))
}
