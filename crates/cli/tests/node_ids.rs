//! Large broker ids change nothing in any output but the ids.
//!
//! The simulation numbers large ids from 0 and uses small ones as they are. The small ones here do not start at 0,
//! or a position that is printed instead of an id would look right.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::rc::Rc;

use highwater_assessment::{narration, notices};
use highwater_diagram::Mark;
use highwater_diagram::diagram::PictureSize;
use highwater_engine::Stop;
use highwater_figure::Figure;
use highwater_messages::Lang;
use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;
use highwater_queries::answers::Request;
use highwater_queries::session::Session;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::renumber::{first_partition_ids, renumber};
use highwater_scenario::{Timeline, history, library};
use highwater_test_support::sample;

type Ids = [u32; 6];

/// Both end in the same digits, which decide the Korean particles.
const SMALL: Ids = [11, 15, 21, 22, 23, 24];
const LARGE: Ids = [101, 205, 1001, 1002, 1003, 1004];

const SCENARIO: &str = "scenario x
cluster brokers=$A,$B,$C controllers=3 generation=elr
topic t rf=3 min.insync.replicas=2
consume from 0
produce m
predict hw $A
until leo $B = 1
reveal
say \"{leader} leads {isr}\"
until acked m
stop c2 crash
isolate $A
produce n acks=1
predict leader
until leader = $B
reveal
say \"{leader} leads {isr}\"
reconnect $A
until isr-settled
stop $C power-cut
until quiet
expect leader = $C
start $B
";

fn fill(text: &str, [a, b, c, ..]: Ids) -> String {
    text.replace("$A", &a.to_string()).replace("$B", &b.to_string()).replace("$C", &c.to_string())
}

/// Compares words and numbers, since columns and rules are as wide as their content.
#[track_caller]
fn assert_renamed(what: &str, output: impl Fn(Ids) -> String) {
    let [small, large] = [SMALL, LARGE].map(|ids| {
        let text = output(ids);
        let lines = text
            .lines()
            .filter(|line| !line.to_lowercase().contains("digest") && !line.contains("다이제스트"));
        let chars: Vec<char> = lines.flat_map(|line| line.chars().chain([' '])).collect();
        chars
            .chunk_by(|a, b| {
                (a.is_numeric(), a.is_alphabetic()) == (b.is_numeric(), b.is_alphabetic())
            })
            .filter(|word| word[0].is_alphanumeric())
            .map(String::from_iter)
            .collect::<Vec<_>>()
    });
    for (index, (a, b)) in small.iter().zip(&large).enumerate() {
        let is_renamed = || {
            SMALL
                .into_iter()
                .zip(LARGE)
                .any(|(from, to)| (a.parse(), b.parse()) == (Ok(from), Ok(to)))
        };
        let context = || large[index.saturating_sub(12)..large.len().min(index + 6)].join(" ");
        assert!(a == b || is_renamed(), "{what}: {b} for {a} in `{}`", context());
    }
    assert_eq!(small.len(), large.len(), "{what}");
    assert_ne!(small, large, "{what} names no broker");
}

fn highwater(file: &str, text: &str, call: &str) -> String {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(file);
    std::fs::write(&file, text).unwrap();
    let mut words = call.split(' ');
    let mut command = Command::new(env!("CARGO_BIN_EXE_highwater"));
    let output = command.args(words.next()).arg(file).args(words).output().unwrap();
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

/// The texts and marks of an SVG file, without coordinates.
fn svg_text(svg: &str) -> String {
    let texts = svg.split('>').filter_map(|part| Some(part.split_once("</text")?.0));
    let marks = svg.split("data-mark=\"").skip(1).filter_map(|rest| rest.split('"').next());
    texts.chain(marks).collect::<Vec<_>>().join("\n")
}

#[test]
fn commands_read_and_print_the_configured_ids() {
    for call in [
        "run --trace --lang en",
        "run --trace --lang ko --rf 5",
        "run --json",
        "check",
        "sweep --json",
        "describe",
        "describe --show files",
        "describe --show quorum-replication --generation kip320",
        "why --mark hw-$B-0",
        "why --mark isr-$C-0",
        "record n",
        "record rec-0-0-$B",
        "inspect",
        "inspect broker-$B",
        "inspect cache-$C-0",
        "danger",
        "compare hw,elr --all",
    ] {
        assert_renamed(call, |ids| {
            let output = highwater("ids.hw", &fill(SCENARIO, ids), &fill(call, ids));
            assert!(!output.contains("ms there is no"), "{output}");
            output
        });
    }
    assert_renamed("svg", |ids| {
        svg_text(&highwater("ids.hw", &fill(SCENARIO, ids), "svg --scene 2"))
    });
    assert_renamed("an error", |ids| {
        highwater("ids.hw", &(fill(SCENARIO, ids) + "start 0"), "run")
    });
    let by_position = highwater("ids.hw", &fill(SCENARIO, LARGE), "inspect broker-0");
    assert!(by_position.contains("there is no `broker-0`"), "{by_position}");
}

fn play(text: &str, settings: &str) -> Timeline {
    Timeline::run(Rc::new(Scenario::parse(text).unwrap()), Settings::read(settings).unwrap())
        .unwrap()
}

fn answers(text: &str, run: &Timeline, questions: impl Iterator<Item = String>) -> String {
    let (mut session, fingerprint) = (Session::new(), run.fingerprint());
    let actions = &run.model().format_user_actions(run.user_actions());
    session
        .respond(&Request::Run {
            lang: Lang::En,
            settings: String::new(),
            actions: actions.to_owned(),
            fingerprint,
            scenario: text.to_owned(),
        })
        .unwrap();
    let mut ask = |request: Request| match session.respond(&request) {
        Ok(highwater_queries::answers::FromAnswers::Answered(answer)) => {
            answer.html.replace('<', "\n<")
        }
        other => panic!("{other:?}"),
    };
    let changed = ask(Request::Changed { from: "rf=1".to_owned() });
    questions
        .map(|question| ask(Request::Ask { position: run.len(), question: question.to_owned() }))
        .chain([changed])
        .collect()
}

#[test]
fn the_worker_answers_about_a_shared_run_with_the_configured_ids() {
    for question in [
        "table",
        "unmet",
        "danger",
        "broker-$B",
        "hw-$A-0",
        "epoch-$B-0",
        "rec-0-0-$A",
        "compare hw,elr",
    ] {
        assert_renamed(question, |ids| {
            let text = fill(SCENARIO, ids);
            let mut run = play(&text, "");
            let broker = run.model().brokers()[0];
            run.act(run.len(), highwater_engine::Command::Stop(broker, Stop::Crash)).unwrap();
            let actions = run.model().format_user_actions(run.user_actions());
            let answer = answers(&text, &run, [fill(question, ids)].into_iter());
            // The pictures of a comparison have coordinates.
            let lines = answer.lines().filter_map(|line| Some(line.split_once('>')?.1));
            lines
                .chain([&*actions, &history::write(&text, &run).unwrap()])
                .collect::<Vec<_>>()
                .join("\n")
        });
    }
}

/// These are what figures, the editor and the npm package call.
#[test]
fn figures_and_reports_use_the_ids_of_their_cluster() {
    assert_renamed("figure", |ids| {
        let figure = Figure::parse(&fill(SCENARIO, ids), Settings::NONE).unwrap();
        let (take, lang) = (figure.take().unwrap(), Lang::En);
        let run = take.timeline();
        let mark = Mark::HighWatermark { broker: run.model().brokers()[1].0, partition: 0 };
        let mut parts = vec![
            figure.sequence(lang),
            format!(
                "{:?}",
                (notices::errors_by_line(run, lang), highwater_report::applicable_failures(run))
            ),
            highwater_report::pretty(
                &highwater_report::sweep_positions(run.model(), &Settings::NONE).unwrap(),
            ),
        ];
        for scene in 0..take.scenes().len() {
            let size = PictureSize { width: 1_200, height: 500 };
            parts.extend([
                take.text(scene, lang),
                svg_text(&figure.picture((scene, 0), size, false, lang)),
            ]);
            parts.extend(take.warning(scene, lang));
            parts.extend(take.why(scene, mark, lang).map(|it| it.sentences.join(" ")));
            parts.extend(take.question(scene, lang).map(|it| it.text + &it.choices.join(" ")));
            parts.extend(take.judge(scene, 0, lang).map(|it| it.text));
        }
        parts.join("\n")
    });
}

fn node_ids(ids: &[u32]) -> NodeIds {
    let (brokers, all) = NodeIds::assign(ids.to_vec());
    all.subset(brokers.into_iter().collect())
}

#[test]
fn the_whole_library_is_told_and_explained_with_other_ids() {
    for slug in sample(library::slugs()) {
        assert_renamed(slug, |ids| {
            let text = renumber(&library::text(slug).unwrap(), &node_ids(&ids)).expect(slug);
            let (run, mut kinds) = (play(&text, ""), BTreeSet::new());
            let events = run.events().filter(|event| kinds.insert(event.fact.name()));
            let explained = answers(
                &text,
                &run,
                events.map(|event| highwater_assessment::why_event(event.id.0)),
            );
            let steps = (0..run.len())
                .step_by(20)
                .map(|from| narration::between(&run, from, run.len().min(from + 20), Lang::Ko));
            steps.chain([explained]).collect()
        });
    }
}

#[test]
fn a_finding_gets_the_ids_of_the_replicas() {
    for (brokers, replicas, leader) in
        [("1,2,3", "3,2", 2), ("101,205,1001", "205,1001", 205), ("4,5", "5", 5)]
    {
        let rf = replicas.split(',').count();
        let setup = |brokers: &str| {
            format!("scenario x\ncluster brokers={brokers} generation=elr\ntopic t rf={rf}\n")
        };
        let source = Scenario::parse(&format!("{}assign t = {replicas}", setup(brokers))).unwrap();
        let ids = first_partition_ids(&source, &Settings::NONE);
        assert_eq!(ids.get(BrokerId(0)), leader);
        let text = renumber(&(setup(&rf.to_string()) + "expect leader = 0"), &ids).unwrap();
        assert!(text.contains(&format!("leader = {leader}")), "{text}");
        assert_eq!(highwater_report::applicable_failures(&play(&text, "")), []);
    }
}

#[test]
fn every_node_of_a_quorum_is_listed_once() {
    for (roles, expected) in [("broker", "3003 3004 3001 3002"), ("broker,controller", "3001 3002")]
    {
        let text = format!(
            "scenario x\ncluster brokers=3001,3002 controllers=2 process.roles={roles} generation=elr\ntopic t rf=1"
        );
        let table = highwater("ids-quorum.hw", &text, "describe --show quorum-replication");
        let ids: Vec<_> =
            table.lines().skip(1).filter_map(|row| row.split_whitespace().next()).collect();
        assert_eq!(ids.join(" "), expected);
    }
}

/// Apache Kafka's `TopicCommand` has no `Offline` column.
#[test]
fn an_offline_replica_stays_assigned_and_leaves_the_isr() {
    let text = "scenario x\ncluster brokers=101,205 log.dirs=2 generation=elr\ntopic t partitions=2 rf=2\nfail-disk 205 dir=2\nwait 5s";
    assert_eq!(
        highwater("ids-offline.hw", text, "describe --show under-replicated-partitions"),
        "\tTopic: t\tPartition: 1\tLeader: 101\tReplicas: 205,101\tIsr: 101\tElr: \tLastKnownElr: \n"
    );
}

#[test]
fn a_counterexample_has_the_configured_ids_and_plays() {
    let text = "scenario x\ncluster brokers=$A,$B,$C generation=kip320\ntopic t rf=2";
    let explore = |ids, option| {
        highwater("ids-explore.hw", &fill(text, ids), &format!("explore --quiet {option}"))
    };
    for option in ["--lang en", "--json", "--scenario"] {
        assert_renamed(option, |ids| explore(ids, option));
    }
    let report: serde_json::Value = serde_json::from_str(&explore(LARGE, "--json")).unwrap();
    assert!(report.to_string().contains(r#""step":"power-cut 101""#), "{report}");
    let run = play(&explore(LARGE, "--scenario"), "");
    assert_eq!((highwater_report::applicable_failures(&run), run.outcome().lost), (vec![], 1));
}

#[test]
fn a_crashed_controller_stays_an_observer_for_five_minutes() {
    let text = "scenario x\ncluster brokers=1 controllers=3 generation=elr\ntopic t rf=1
        remove-controller c3\nwait 5s\nstop c3 crash\nwait 6min";
    for (at, is_listed) in [("60s", true), ("310s", false)] {
        let table = highwater(
            "ids-observer.hw",
            text,
            &format!("describe --show quorum-replication --at {at}"),
        );
        assert_eq!(
            table.lines().any(|row| row.starts_with("3003") && row.contains("Observer")),
            is_listed,
            "{table}"
        );
    }
}
