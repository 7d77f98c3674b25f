//! What the tools print, compared letter by letter.

use std::rc::Rc;

use expect_test::expect;
use highwater_engine::command::{Command, Election, Stop};
use highwater_engine::config::{ClusterConfig, Controllers, PartitionId, Preload, TopicConfig};
use highwater_engine::{Cluster, Event, Node};
use highwater_kafka_output::checkpoint::{
    CheckpointError, clean_shutdown, leader_epochs, parse_epochs, parse_offsets,
    partition_metadata, print_epochs, print_offsets, recovery_points, replication_offsets,
};
use highwater_kafka_output::reassignment;
use highwater_kafka_output::{Filter, describe, describe_filtered, election, quorum, topics};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::{BrokerId, ErrorCode, Generation, LeaderEpoch};

const P0: PartitionId = PartitionId(0);

fn cluster(generation: Generation) -> Cluster {
    let ids = |order: [u8; 3]| order.into_iter().map(BrokerId).collect();
    Cluster::start(ClusterConfig {
        kafka: generation.into(),
        brokers: [1, 2, 3].map(BrokerId).to_vec(),
        topics: vec![TopicConfig {
            name: "epoch-test".into(),
            assignments: vec![ids([1, 2, 3]), ids([2, 3, 1])],
            min_insync_replicas: 2,
            unclean: None,
            retention: Default::default(),
            compaction_lag: Default::default(),
        }],
        preloads: vec![Preload {
            partition: P0,
            name: Rc::from("m"),
            count: 1,
            epoch: LeaderEpoch(0),
        }],
        fetch_records_max: 100,
        placement_seed: 17,
        ..ClusterConfig::default()
    })
    .expect("a valid configuration")
}

fn after(mut cluster: Cluster, commands: &[Command]) -> Cluster {
    let mut out: Vec<Event> = Vec::new();
    for command in commands {
        cluster.submit(command, &mut out).expect("accepted");
        while !cluster.is_quiet() {
            cluster.step(&mut out);
        }
    }
    cluster
}

#[test]
fn a_stopped_leader_shows_in_the_description_and_in_the_epoch_file() {
    let one = BrokerId(1);
    let cluster = after(cluster(Generation::Elr), &[Command::Stop(one, Stop::Clean)]);
    expect![[r#"
        Topic: epoch-test	TopicId: 83FqbMWAcxbJHYrXZWGrBg	PartitionCount: 2	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: epoch-test	Partition: 0	Leader: 2	Replicas: 1,2,3	Isr: 2,3	Elr: 	LastKnownElr: 
        	Topic: epoch-test	Partition: 1	Leader: 2	Replicas: 2,3,1	Isr: 2,3	Elr: 	LastKnownElr: 
    "#]]
    .assert_eq(&describe(&cluster));
    let epochs = leader_epochs(&cluster, BrokerId(2), P0).expect("an epoch file");
    assert_eq!(epochs, "0\n2\n0 0\n1 1\n");
    assert_eq!(clean_shutdown(&cluster, one).as_deref(), Some("{\"version\":0,\"brokerEpoch\":1}"));
    assert_eq!(clean_shutdown(&cluster, BrokerId(2)), None);
    assert_eq!(replication_offsets(&cluster, one), "0\n2\nepoch-test 0 1\nepoch-test 1 0\n");
    assert_eq!(recovery_points(&cluster, one), "0\n2\nepoch-test 0 1\nepoch-test 1 0\n");
}

#[test]
fn old_releases_print_fewer_columns_and_keep_no_epochs() {
    let cluster = cluster(Generation::Hw);
    let text = describe(&cluster);
    assert!(!text.contains("TopicId") && !text.contains("Elr"), "{text}");
    assert_eq!(leader_epochs(&cluster, BrokerId(1), P0), None);
}

#[test]
fn filters_print_no_header_and_only_what_they_select() {
    let stops = [1, 2].map(|id| Command::Stop(BrokerId(id), Stop::Crash));
    let cluster = after(cluster(Generation::Elr), &stops);
    let lines = |filter| describe_filtered(&cluster, &[filter]).lines().count();
    assert_eq!(lines(Filter::UnderReplicated), 2);
    assert_eq!(lines(Filter::UnderMinIsr), 2);
    assert_eq!(lines(Filter::AtMinIsr), 0);
    assert_eq!(lines(Filter::Unavailable), 0);
    let text = describe_filtered(&cluster, &[Filter::UnderReplicated]);
    assert!(text.contains("Isr: 3\tElr: 2\tLastKnownElr: \n"), "{text}");
}

#[test]
fn a_topic_id_is_twenty_two_digits_and_its_own() {
    let id = topics::topic_id("a");
    assert_eq!(id.len(), 22);
    assert_ne!(id, topics::topic_id("b"));
}

#[test]
fn checkpoint_files_are_read_as_they_are_written() {
    let offsets = "0\n2\norders 0 57\norders 1 12\n";
    assert_eq!(print_offsets(&parse_offsets(offsets).expect("valid")), offsets);
    let epochs = "0\n2\n0 0\n3 5\n";
    assert_eq!(print_epochs(&parse_epochs(epochs).expect("valid")), epochs);
    assert_eq!(parse_epochs(""), Ok(Vec::new()));
}

#[test]
fn a_bad_checkpoint_file_is_refused_with_its_line() {
    let found = |text: &str| text.to_owned();
    assert_eq!(parse_epochs("1\n0\n"), Err(CheckpointError::Version { found: found("1") }));
    assert_eq!(parse_epochs("0\nx\n"), Err(CheckpointError::Count { found: found("x") }));
    assert_eq!(
        parse_epochs("0\n2\n0 0\n"),
        Err(CheckpointError::WrongCount { announced: 2, found: 1 })
    );
    let error = parse_offsets("0\n1\norders 0\n").expect_err("two fields");
    assert_eq!(error.to_string(), "line 3: expected topic, partition, offset, found \"orders 0\"");
}

#[test]
fn an_election_is_reported_as_the_tool_does() {
    let outcomes = [
        ("t-0".to_owned(), Ok(())),
        ("t-1".to_owned(), Ok(())),
        ("t-2".to_owned(), Err(ErrorCode::ElectionNotNeeded)),
        ("t-3".to_owned(), Err(ErrorCode::PreferredLeaderNotAvailable)),
    ];
    expect![[r#"
        Successfully completed leader election (PREFERRED) for partitions t-0, t-1
        Valid replica already elected for partitions t-2
        Error completing leader election (PREFERRED) for partition: t-3: org.apache.kafka.common.errors.PreferredLeaderNotAvailableException: The preferred leader was not available.
    "#]]
    .assert_eq(&election::outcome(Election::Preferred, &outcomes));
    let unknown = [("t-9".to_owned(), Err(ErrorCode::UnknownTopicOrPartition))];
    let text = election::outcome(Election::Unclean, &unknown);
    assert!(text.ends_with("UnknownTopicOrPartitionException: No such partition as t-9\n"));
}

#[test]
fn nothing_is_listed_where_nothing_moves() {
    let cluster = cluster(Generation::Elr);
    assert_eq!(reassignment::list(&cluster), "No partition reassignments found.\n");
}

#[test]
fn the_quorum_is_one_controller_that_the_brokers_observe() {
    let cluster = after(cluster(Generation::Elr), &[Command::Stop(BrokerId(1), Stop::Crash)]);
    expect![[r#"
        ClusterId:              ZW5ivQCM6oIstIPxBzNT0w
        LeaderId:               3000
        LeaderEpoch:            1
        HighWatermark:          29
        MaxFollowerLag:         0
        MaxFollowerLagTimeMs:   0
        CurrentVoters:          [{"id": 3000, "directoryId": "Dl3i-iJV89HKeYsnlL9Vzw", "endpoints": ["CONTROLLER://localhost:9093"]}]
        CurrentObservers:       [{"id": 1, "directoryId": "Qx4yCiww955lPhBPkgFq2g"}, {"id": 2, "directoryId": "PaLxjiRXs1sCkH85SVP7zw"}, {"id": 3, "directoryId": "Of6AqIBvdpn3XM2bahhmVQ"}]
    "#]].assert_eq(&quorum::status(&cluster).expect("a quorum"));
    expect![[r#"
        NodeId	DirectoryId           	LogEndOffset	Lag	LastFetchTimestamp	LastCaughtUpTimestamp	Status  	
        3000  	Dl3i-iJV89HKeYsnlL9Vzw	29          	0  	10135             	10135                	Leader  	
        1     	Qx4yCiww955lPhBPkgFq2g	6           	23 	0                 	0                    	Observer	
        2     	PaLxjiRXs1sCkH85SVP7zw	29          	0  	10135             	10135                	Observer	
        3     	Of6AqIBvdpn3XM2bahhmVQ	29          	0  	10135             	10135                	Observer	
    "#]].assert_eq(&quorum::replication(&cluster).expect("a quorum"));
}

/// As the active one of three sees it, the third being down since before a broker's death was written.
#[test]
fn several_controllers_are_voters_with_logs_of_their_own() {
    let mut config = cluster(Generation::Elr).config().clone();
    config.controllers = Controllers::Three;
    let cluster = Cluster::start(config).expect("a valid configuration");
    let crash = |id| Command::StopController(BrokerId(id), Stop::Crash);
    let cluster = after(cluster, &[crash(1), crash(3)]);
    assert_eq!((quorum::status(&cluster), quorum::replication(&cluster)), (None, None));
    let start = Command::StartController(BrokerId(1));
    let cluster = after(cluster, &[start, Command::Stop(BrokerId(1), Stop::Crash)]);
    expect![[r#"
        ClusterId:              ZW5ivQCM6oIstIPxBzNT0w
        LeaderId:               3002
        LeaderEpoch:            4
        HighWatermark:          42
        MaxFollowerLag:         43
        MaxFollowerLagTimeMs:   -1
        CurrentVoters:          [{"id": 3001, "directoryId": "6XCQZuT_hbCw5Utga1IQ3A", "endpoints": ["CONTROLLER://localhost:9093"]}, {"id": 3002, "directoryId": "Xp9iYD8f1KuPw-t1J5sD4Q", "endpoints": ["CONTROLLER://localhost:9093"]}, {"id": 3003, "directoryId": "0Z98mVWSCAX5jZCJFVSVBg", "endpoints": ["CONTROLLER://localhost:9093"]}]
        CurrentObservers:       [{"id": 1, "directoryId": "Qx4yCiww955lPhBPkgFq2g"}, {"id": 2, "directoryId": "PaLxjiRXs1sCkH85SVP7zw"}, {"id": 3, "directoryId": "Of6AqIBvdpn3XM2bahhmVQ"}]
    "#]].assert_eq(&quorum::status(&cluster).expect("a quorum"));
    expect![[r#"
        NodeId	DirectoryId           	LogEndOffset	Lag	LastFetchTimestamp	LastCaughtUpTimestamp	Status  	
        3002  	Xp9iYD8f1KuPw-t1J5sD4Q	42          	0  	15790             	15790                	Leader  	
        3001  	6XCQZuT_hbCw5Utga1IQ3A	42          	0  	15790             	15790                	Follower	
        3003  	0Z98mVWSCAX5jZCJFVSVBg	-1          	43 	-1                	-1                   	Follower	
        1     	Qx4yCiww955lPhBPkgFq2g	20          	22 	6000              	6000                 	Observer	
        2     	PaLxjiRXs1sCkH85SVP7zw	42          	0  	15790             	15790                	Observer	
        3     	Of6AqIBvdpn3XM2bahhmVQ	42          	0  	15790             	15790                	Observer	
    "#]].assert_eq(&quorum::replication(&cluster).expect("a quorum"));
}

#[test]
fn silent_observers_fall_behind_and_are_listed_for_five_minutes() {
    let mut cluster = cluster(Generation::Kip320);
    let cut = Command::CutLink(Node::Broker(BrokerId(1)), Node::Controller);
    for command in [cut, Command::Stop(BrokerId(3), Stop::Crash)] {
        cluster.submit(&command, &mut Vec::new()).unwrap();
    }
    let mut column_at = |time, column| -> Vec<String> {
        cluster.run_until(time, &mut Vec::new());
        let text = quorum::replication(&cluster).unwrap();
        text.lines().map(|row| row.split_whitespace().nth(column).unwrap().to_owned()).collect()
    };
    // There is no DirectoryId before 3.9.
    assert_eq!(column_at(4_000, 2), ["Lag", "0", "8", "0", "8"]);
    assert_eq!(column_at(299_000, 0), ["NodeId", "3000", "1", "2", "3"]);
    assert_eq!(column_at(300_000, 0), ["NodeId", "3000", "2"]);
}

#[test]
fn releases_before_kraft_have_no_quorum_and_the_first_ones_print_plain_ids() {
    for generation in [Generation::Hw, Generation::Kip101, Generation::Kip279] {
        let cluster = cluster(generation);
        assert_eq!((quorum::status(&cluster), quorum::replication(&cluster)), (None, None));
    }
    let status = quorum::status(&cluster(Generation::Kip320)).expect("a quorum");
    assert!(status.contains("\nCurrentVoters:          [3000]\n"), "{status}");
    assert!(status.ends_with("\nCurrentObservers:       [1,2,3]\n"), "{status}");
}

#[test]
fn only_topics_with_settings_of_their_own_are_overridden() {
    let cluster = cluster(Generation::Strict);
    let text = topics::describe_overrides(&cluster);
    assert_eq!(text, describe(&cluster).split_inclusive('\n').next().expect("a header"));
    let mut config = cluster.config().clone();
    config.topics[0].min_insync_replicas = 1;
    let plain = Cluster::start(config.clone()).expect("a valid configuration");
    assert_eq!(topics::describe_overrides(&plain), "");
    config.topics[0].unclean = Some(UncleanElection::Disabled);
    let plain = Cluster::start(config).expect("a valid configuration");
    let text = topics::describe_overrides(&plain);
    assert!(text.ends_with("\tConfigs: unclean.leader.election.enable=false\n"), "{text}");
}

#[test]
fn a_partition_names_its_topic_by_id() {
    let id = topics::topic_id("epoch-test");
    let file = partition_metadata(&cluster(Generation::Elr), P0);
    assert_eq!(file, Some(format!("version: 0\ntopic_id: {id}\n")));
    assert_eq!(partition_metadata(&cluster(Generation::Kip279), P0), None);
}

#[test]
fn retiring_a_broker_adds_to_a_reassignment_in_progress() {
    let retire = |cluster: &Cluster| {
        highwater_kafka_output::commands::of(cluster, &Command::RetireBroker(BrokerId(1))).unwrap()
    };
    let added = [4, 5].map(|id| Command::AddBroker(BrokerId(id), None));
    let mut cluster = after(cluster(Generation::ALL[Generation::ALL.len() - 1]), &added);
    assert!(retire(&cluster).contains("--execute\n"));
    let mut out: Vec<Event> = Vec::new();
    cluster
        .submit(&Command::Reassign(P0, [1, 2, 4].map(BrokerId).into_iter().collect()), &mut out)
        .unwrap();
    while !cluster.is_reassigning(P0) {
        assert!(!cluster.is_quiet());
        cluster.step(&mut out);
    }
    assert!(retire(&cluster).contains("--execute --additional\n"));
}
