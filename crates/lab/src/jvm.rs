//! The command lines of a cluster's Java processes.

use std::path::Path;
use std::process::Command;

use crate::class_archive;
use crate::files::{self, ClusterPlan, FOLDER, Keeper};
use crate::network::Machine;

impl ClusterPlan {
    pub(crate) fn java(&self, machine: Machine, jars: &Path) -> Command {
        let plugins =
            self.jars.plugins.as_ref().map(|it| format!(":{}/*", it.display())).unwrap_or_default();
        let mut java = machine.command("java");
        java.args([
            "-Xmx320m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            // Its file in /tmp is named by a process id, which other rooms have as well.
            "-XX:-UsePerfData",
            "-Dzookeeper.preAllocSize=64",
            // The cluster's network has no DNS server, and each reverse lookup would wait five seconds for one.
            "-Djdk.net.hosts.file=/etc/hosts",
            // The JVM's own warnings would be mixed with the clients' replies.
            "-Xlog:disable",
            // Avoids full collections and compilation of code that only runs at start-up.
            "-XX:MetaspaceSize=128m",
            "-XX:CompileThresholdScaling=5",
        ])
        .arg(class_archive::option(jars, &self.release, machine))
        .arg(format!("-Dlog4j2.configurationFile={FOLDER}/log4j2.xml"))
        .arg(format!("-Dlog4j.configuration=file:{FOLDER}/log4j.properties"))
        .arg("-cp")
        .arg(format!("{}/*:{}{plugins}", jars.display(), self.jars.classes.display()));
        java
    }

    /// A broker, a controller, ZooKeeper or MirrorMaker.
    pub(crate) fn server(&self, machine: Machine) -> Command {
        let (program, jars) = match (machine, &self.jars.mirror) {
            (Machine::Mirror, Some(jars)) => ("org.apache.kafka.connect.mirror.MirrorMaker", jars),
            (Machine::Keeper, _) if self.keeper == Keeper::ZooKeeper => {
                ("org.apache.zookeeper.server.quorum.QuorumPeerMain", &self.jars.brokers)
            }
            _ => ("kafka.Kafka", &self.jars.brokers),
        };
        let mut java = self.java(machine, jars);
        java.arg(program).arg(format!("{FOLDER}/{}", files::properties_of(machine)));
        java
    }
}
