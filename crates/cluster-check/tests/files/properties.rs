//! `server.properties` in each form that Kafka reads.

use highwater_cluster_check::cluster::Options;
use highwater_cluster_check::files::Input;
use highwater_cluster_check::inputs::{Checked, check};
use highwater_cluster_input::paste::blocks;
use highwater_cluster_input::paste::blocks::Block;
use highwater_cluster_input::paste::blocks::compose::Format;
use highwater_messages::Lang;

use super::sections;

const SETTINGS: [(&str, &str); 11] = [
    ("listeners", "PLAINTEXT://:9092, CONTROLLER://:9093"),
    ("process.roles", "broker,controller"),
    ("node.id", "1"),
    ("controller.quorum.voters", "1@a:9093,2@b:9093,3@c:9093"),
    ("listener.name.INTERNAL.plain.sasl.jaas.config", "a.PlainLoginModule required user=\"a\";"),
    ("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty"),
    ("ssl.endpoint.identification.algorithm", ""),
    ("log.dirs", "C:\\\\Kafka data\\\\"),
    ("broker.rack", "zone a"),
    ("default.replication.factor", "3"),
    ("min.insync.replicas", "3"),
];

fn file(separator: &str) -> String {
    SETTINGS.map(|(key, value)| format!("{key}{separator}{value}\n")).concat()
}

/// The settings of each `server.properties` in a text.
fn read(text: &str) -> Vec<Vec<(String, String)>> {
    let mut all = Vec::new();
    for block in blocks::read(&[Input::new("", text)]) {
        if let Block::Cluster { file, .. } = block
            && file.format == Format::Properties
        {
            let settings = file.services.into_iter().map(|service| service.settings.into_iter());
            all.extend(settings.map(|it| it.map(|(key, value)| (key, value.text)).collect()));
        }
    }
    all
}

fn expected() -> Vec<Vec<(String, String)>> {
    let given = SETTINGS.iter().filter(|(_, value)| !value.is_empty());
    let mut settings =
        Vec::from_iter(given.map(|(key, value)| (key.to_string(), value.to_string())));
    settings.sort();
    vec![settings]
}

#[test]
fn every_separator_gives_the_same_settings_and_the_same_explanation() {
    for separator in ["=", " = ", ":", ": ", " : ", " ", "\t", "    "] {
        let text = file(separator);
        assert_eq!(read(&text), expected(), "`{separator}`");
        assert_eq!(sections(&text), sections(&file("=")), "`{separator}`");
        assert_eq!(read(&text.replace('\n', "\n  ! note\n  ")), expected(), "`{separator}`");
    }
    let separators = ["=", ": ", " "].into_iter().cycle();
    let mixed =
        SETTINGS.iter().zip(separators).map(|((key, value), it)| format!("{key}{it}{value}\n"));
    assert_eq!(read(&String::from_iter(mixed)), expected());
}

#[test]
fn the_lines_around_a_file_are_no_settings() {
    for line in [
        "kafka-server-stop.sh --node-id 2",
        "kafka-1.example.com:9092 (id: 1 rack: a) -> (",
        "orders.v1:0:120",
        "java.net.ConnectException: Connection refused",
        "broker.id is not set",
    ] {
        assert_eq!(read(&format!("{line}\n{}{line}\n", file(" "))), expected(), "{line}");
        assert!(read(line).is_empty(), "{line}");
    }
}

#[test]
fn a_caption_separates_two_files() {
    for caption in ["server-2.properties", "server-2.properties:", "kafka-2.example.com"] {
        let files = read(&format!("broker.id 1\n{caption}\nbroker.rack b\nbroker.id 2\n"));
        assert_eq!(Vec::from_iter(files.iter().map(Vec::len)), [1, 2], "{caption}");
    }
}

#[test]
fn a_mapping_of_yaml_is_no_properties_file() {
    assert!(
        read("kafka:\n  config:\n    log.dirs: /data\n    min.insync.replicas: 2\n").is_empty()
    );
    for (caption, separator) in [("server.properties:", ": "), ("data:", "=")] {
        let indented = format!("{caption}\n{}", file(separator)).replace('\n', "\n  ");
        assert_eq!(read(&indented), expected(), "{caption}");
    }
}

#[test]
fn the_rack_of_such_a_file_applies_to_the_topics() {
    let topic = "Topic: t PartitionCount: 1 ReplicationFactor: 3 Configs:\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n";
    let findings = |properties: &str| {
        let inputs = [Input::new("topics.txt", topic), Input::new("server.properties", properties)];
        let checked = check(&inputs, &Options::default(), Lang::En, &mut |_| {});
        let Ok(Checked::Topics { analysis, .. }) = checked else { panic!("no topics") };
        analysis.unwrap().report(Lang::En).findings
    };
    assert!(findings(&file("=")).iter().any(|it| it.rack.as_deref() == Some("zone a")));
    for separator in [": ", " "] {
        assert_eq!(findings(&file(separator)), findings(&file("=")), "`{separator}`");
    }
}
