//! The table of settings, and what a scenario says about its own use.

use std::rc::Rc;

use highwater_protocol::Generation;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::{Kind, Scope, Setting};
use highwater_scenario::{Settings, Timeline};

const CLUSTER: &str = "cluster brokers=3 generation=elr\n";

#[test]
fn the_last_value_of_each_setting_survives_formatting() {
    for setting in Setting::ALL {
        let row = setting.row();
        let value = match row.kind {
            _ if row.is_required() => continue,
            Kind::Number(_, most) => most.to_string(),
            // The formatter leaves out a default.
            Kind::Boolean if row.default_in(Generation::Elr).as_deref() == Some("true") => {
                "false".to_owned()
            }
            // A log counts its records in 32 bits.
            Kind::Long(_) if !row.text.ends_with(".ms") => u32::MAX.to_string(),
            Kind::Long(_) | Kind::Bytes(_) => i64::MAX.to_string(),
            Kind::SocketBuffer(..) => "-1".to_owned(),
            Kind::Release if *setting == Setting::Finalized => "4.3".to_owned(),
            Kind::Duration | Kind::Micros => "7s".to_owned(),
            Kind::List(example) => example.to_owned(),
            kind => kind.words().last().unwrap().to_string(),
        };
        let pair = format!("{}={value}", row.text);
        let setup = match row.scope {
            Scope::Cluster if setting.is_of_version() => {
                let release = match setting {
                    Setting::Metadata => "kafka=3.0",
                    Setting::Elr => "kafka=4.0",
                    Setting::Finalized => "kafka=4.4",
                    _ => "",
                };
                format!("cluster brokers=3 {release} {pair}\ntopic t rf=3")
            }
            Scope::Set if *setting == Setting::Writeback => {
                format!("cluster brokers=3 kafka=4.4 {pair}\ntopic t rf=3")
            }
            Scope::Cluster if *setting == Setting::ClientVersion => {
                format!("cluster brokers=3 kafka=4.4 {pair}\ntopic t rf=3")
            }
            Scope::Topic if *setting == Setting::FlushMs => {
                format!("{CLUSTER}set log.flush.scheduler.interval.ms=100\ntopic t rf=3 {pair}")
            }
            Scope::Cluster if matches!(setting, Setting::ControllerRacks | Setting::RackDelay) => {
                format!("{} controllers=3 broker.rack=a,b {pair}\ntopic t rf=3", CLUSTER.trim_end())
            }
            Scope::Cluster => format!("{} {pair}\ntopic t rf=3", CLUSTER.trim_end()),
            Scope::Mirror => format!("cluster brokers=9 kafka=4.4\ntopic t rf=3\nmirror {pair}"),
            Scope::Topic if row.text.starts_with("local.") => {
                format!("{CLUSTER}topic t rf=3 retention.ms=-1 remote.storage.enable=true {pair}")
            }
            Scope::Topic => format!("{CLUSTER}topic t rf=3 {pair}"),
            Scope::SetTopic => format!("{CLUSTER}topic t rf=3\nset t {pair}"),
            Scope::Produce => format!("{CLUSTER}topic t rf=3\nproduce m {pair}"),
            Scope::Set => format!("{CLUSTER}topic t rf=3\nset {pair}"),
            Scope::Group => format!("{CLUSTER}topic t rf=3\ngroup t {pair}"),
            Scope::App => format!("{CLUSTER}topic t rf=3\ngroup t\napp {pair}"),
        };
        let text = Scenario::parse(&format!("scenario s\n{setup}\n")).expect(&setup).to_string();
        assert!(text.split_whitespace().any(|word| word == pair), "no {pair} in\n{text}");
    }
}

#[test]
fn a_statement_or_the_former_name_makes_a_cluster_the_users_own() {
    let is_own = |name: &str, line: &str| {
        let text = format!("# A comment\nscenario {name}\n{CLUSTER}{line}topic t rf=3\n");
        let written = Scenario::parse(&text).unwrap().to_string().replace(name, "renamed");
        Scenario::parse(&written).unwrap().is_own_cluster()
    };
    assert!(is_own("staging", "own-cluster\n") && is_own("my-cluster", ""));
    assert!(!is_own("staging", ""));
}

#[test]
fn a_statement_or_the_former_comment_marks_the_users_actions() {
    let skipped = |marker: &str| {
        let text =
            format!("scenario s\n{CLUSTER}topic t rf=3\nwait 1s\n{marker}\nstop follower crash\n");
        let written = Scenario::parse(&text).unwrap().to_string();
        let scenario = Rc::new(Scenario::parse(&written).unwrap());
        let run = Timeline::run(scenario, Settings::read("rf=1").unwrap()).unwrap();
        run.skipped_user_actions().count()
    };
    assert_eq!(["user-actions", "# User actions", "# Other"].map(skipped), [1, 1, 0]);
}
