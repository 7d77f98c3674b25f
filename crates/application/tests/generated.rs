//! Random applications: a no holds in random everyday failures, and a change gives what it promises.

use std::rc::Rc;

use highwater_application::{Outcome, Report, SWITCHES, Verdict};
use highwater_assessment::assessment::Assessment;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_test_support::{Rand32, at_least, load_seeds, pick};

use crate::{patched, try_files};

/// Each setting with its client, Spring Boot's own property if there is one, and some values.
const SETTINGS: &[(&str, &str, &str, &[&str])] = &[
    ("producer", "acks", "acks", &["all", "-1", "1", "0"]),
    ("producer", "retries", "retries", &["0", "1", "3", "100000"]),
    ("producer", "enable.idempotence", "", &["true", "false"]),
    ("producer", "max.in.flight.requests.per.connection", "", &["1", "5"]),
    ("producer", "linger.ms", "", &["0", "20", "1000"]),
    ("producer", "request.timeout.ms", "", &["2000", "10000"]),
    ("producer", "delivery.timeout.ms", "", &["35000", "300000"]),
    ("consumer", "enable.auto.commit", "enable-auto-commit", &["true", "false"]),
    ("consumer", "auto.offset.reset", "auto-offset-reset", &["earliest", "latest"]),
    ("consumer", "max.poll.records", "max-poll-records", &["1", "10"]),
    ("consumer", "max.poll.interval.ms", "", &["20000"]),
    ("consumer", "session.timeout.ms", "", &["10000"]),
    ("consumer", "partition.assignment.strategy", "", &["CooperativeStickyAssignor"]),
    ("consumer", "group.instance.id", "", &["a"]),
];

struct Application {
    text: String,
    options: String,
    report: Report,
}

fn configuration(random: &mut Rand32) -> String {
    let format = random.rand_range(0..3);
    let mut text = ["spring:\n  kafka:\n", "", ""][format as usize].to_owned();
    for side in ["producer", "consumer"] {
        let key = if side == "producer" {
            ("key.serializer", "key-serializer")
        } else {
            ("group.id", "group-id")
        };
        let always = (side, key.0, key.1, &["x"][..]);
        text += &if format == 0 { format!("    {side}:\n") } else { String::new() };
        for (_, name, property, values) in
            SETTINGS.iter().filter(|it| it.0 == side).chain([&always])
        {
            let property = if property.is_empty() {
                format!("properties.{name}")
            } else {
                (*property).to_owned()
            };
            let value = pick(random, values);
            if *name == key.0 || random.rand_range(0..5) < 2 {
                text += &match format {
                    0 => format!("      {property}: {value}\n"),
                    1 => format!("spring.kafka.{side}.{property}={value}\n"),
                    _ => format!("{name}={value}\n"),
                };
            }
        }
    }
    text
}

/// `None` if a client would not start.
fn application(random: &mut Rand32) -> Option<Application> {
    let text = configuration(random);
    let topic = pick(
        random,
        &[
            "rf=3&min=2",
            "rf=3&min=2",
            "rf=3&min=1",
            "rf=2&min=1",
            "rf=2&min=2",
            "rf=1&min=1",
            "rf=3&min=1&unclean=on",
        ],
    );
    let mut options =
        format!("settings={topic}&kafka={}", pick(random, &["4.4", "4.4", "3.9", "3.6", "2.8"]));
    for switch in SWITCHES {
        let value = pick(random, switch.values);
        options.extend((random.rand_range(0..2) == 0).then(|| format!(" {}={value}", switch.name)));
    }
    match try_files(&[("", &text)], &options) {
        Ok(report) => Some(Application { text, options, report }),
        Err(error) => {
            assert!(error.contains("would not start"), "{error}\n{text}");
            None
        }
    }
}

/// One fault of one broker or client, and its repair.
fn failure(random: &mut Rand32) -> String {
    let broker = pick(random, &["first-broker", "first-broker", "second-broker", "third-broker"]);
    let how = pick(random, &["crash", "clean", "power-cut"]);
    let [moment, long] =
        [random.rand_range(1..1_500), pick(random, &[300, 2_000, 12_000, 40_000, 130_000])]
            .map(|ms| format!("wait {ms}ms"));
    let busy = format!("slow g1 {}ms\n{moment}", pick(random, &[0, 300, 2_000]));
    match random.rand_range(0..10) {
        0 => format!(
            "slow {broker} 400ms\n{moment}\nstop {broker} {how}\nslow {broker} 0ms\nuntil down {broker}\n{long}\nstart {broker}"
        ),
        1 => format!("stop {broker} crash\nreplace-disk {broker}\n{long}\nstart {broker}"),
        2 => format!("isolate {broker}\n{long}\nreconnect {broker}"),
        3 => format!("slow {broker} {}ms\n{long}\nslow {broker} 0ms", random.rand_range(1..3_000)),
        4 => format!("cut {broker} producer\n{long}\nheal {broker} producer"),
        5 => "stop producer crash".to_owned(),
        6 => format!(
            "{busy}\nstop g1 {}\nslow g1 0ms\n{long}\nstart g1",
            pick(random, &["crash", "clean"])
        ),
        7 => format!("{busy}\nstart g2\n{long}\nstop g1 clean"),
        8 => format!("slow g1 400s\n{long}\nslow g1 0ms"),
        _ => format!("stop {broker} {how}\nuntil down {broker}\n{long}\nstart {broker}"),
    }
}

#[test]
fn a_no_holds_in_random_everyday_failures() {
    let mut checked = 0;
    for seed in load_seeds(42) {
        let random = &mut Rand32::new(seed);
        let Some(Application { text, options, report }) = application(random) else { continue };
        for _ in 0..8 {
            let setup = report
                .setup
                .replace("traffic 1/s", &format!("traffic {}/s", pick(random, &[1, 3, 8])));
            // The group has committed before the failure, as the answer assumes.
            let script = format!(
                "{setup}wait {}ms\n{}\nwait 70s\n",
                random.rand_range(3_000..9_000),
                failure(random)
            );
            let run = Assessment::play(
                &Rc::new(Scenario::parse(&script).expect(&script)),
                Settings::NONE,
            )
            .unwrap();
            for outcome in Outcome::ALL.into_iter().filter(|it| report.verdict(*it) == Verdict::No)
            {
                assert!(
                    !outcome.happens_in(&run),
                    "seed {seed}: {outcome:?}\n{text}{options}\n{script}"
                );
                checked += 1;
            }
        }
    }
    assert!(checked >= at_least(300), "{checked}");
}

#[test]
fn a_change_gives_the_promised_answer() {
    let mut checked = 0;
    for seed in load_seeds(28) {
        let Some(Application { text, options, report }) =
            application(&mut Rand32::new(seed + 1_000_000))
        else {
            continue;
        };
        let Some(change) = report.change else { continue };
        let (settings, switches) = options.split_once(' ').unwrap_or((&options, ""));
        let topic = change
            .topic
            .join("&")
            .replace("replication.factor", "rf")
            .replace("min.insync.replicas", "min");
        let topic =
            Settings::read(&topic.replace("unclean.leader.election.enable=false", "unclean=off"))
                .unwrap();
        let settings = topic.over(&Settings::read(&settings["settings=".len()..]).unwrap()).write();
        let after = try_files(
            &[("", &patched(&text, &change.diff))],
            &format!("settings={settings} {switches}"),
        )
        .unwrap();
        for (outcome, promised) in change.outcomes {
            assert_eq!(
                after.outcomes[&outcome].possible, promised,
                "seed {seed}: {outcome:?}\n{text}{options}\n{}",
                change.diff
            );
        }
        checked += 1;
    }
    assert!(checked >= at_least(12), "{checked}");
}
