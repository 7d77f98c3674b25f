//! No output repeats the value of a setting that Highwater does not use, or a value in an unknown line.

use highwater_cluster_check::cluster::Options;
use highwater_cluster_check::files::Input;
use highwater_cluster_check::inputs::{Checked, check};
use highwater_messages::Lang;

use crate::generated::answer::Request;
use crate::generated::case::Case;
use crate::generated::failures::Failures;
use crate::generated::faults::Fault;
use crate::generated::print::request;
use crate::generated::random::{Random, seeds};
use crate::generated::sources::Source;
use crate::generated::state::History;

/// Every secret contains this.
const MARKER: &str = "qzx";
const SECRETS: [&str; 8] =
    ["qzx", "Qzx-7f3A", "7qzx", "qzx==", "a.qzx.b", "my qzx phrase", "p@ss:qzx", "QZX_9"];

/// No name suggests a secret, so a list of names can't pass the test.
const NAMES: [&str; 4] = ["acme.unlock", "license", "plugin.pin.code", "ldap_bind"];

/// `{name}` is a setting, and `{}` its value.
const LINES: &[&str] = &[
    "{name}={}",
    "{name} = {}",
    "{name}: {}",
    "{name} {}",
    "  user=\"admin\" {name}=\"{}\";",
    "\"{name}\": \"{}\",",
    "{\"{name}\": \"{}\"}",
    "{\"format\": \"highwater-snapshot\", \"version\": \"{}\"}",
    "{}",
    "the code is {}",
    "Authorization: Bearer {}",
    "https://admin:{}@registry.example/subjects",
    "min.insync.replicas=2,{name}={}",
    "isr 1 replicas 2 {name}={}",
    "Leader: 1 {name}={}",
    "1 {name}={}",
    "... {} (truncated)",
    "Error: login with {} failed",
    "org.apache.kafka.common.config.ConfigException: Invalid value {} for configuration {name}",
    "$ export ACME={}",
    "$ ACME={} ./deploy.sh",
    "$ ./login.sh {}",
    "$ mysql -u root -p{}",
    "$ docker exec -e ACME={} kafka-1 kill 1",
    "ops@bastion:~$ curl -u admin:{} https://manager.example | head",
    "$ kcat -b b:9092 -X {name}={} -L -t orders",
    "$ kafka-configs.sh --bootstrap-server b:9092 --alter --broker 1 --add-config min.insync.replicas=2,{name}={}",
    "$ ssh k1 cat /data/offsets --{name} {}\n0\n1\norders 0 5\n$ ssh k1 cat /data/offsets --{name} x{}\n0\n1\norders 0 6",
    "[2026-01-01 00:00:04,000] ERROR Login failed with {} (kafka.server.KafkaServer)",
    "[2026-01-01 00:00:04,000] WARN {} was refused (com.example.Plugin)",
    "[2026-01-01 00:00:04,000] INFO [BrokerServer id=1] shutting down, {name}={} (kafka.server.BrokerServer)",
    "[2026-01-01 00:00:04,000] INFO [Partition orders-0 broker=1] ISR updated to 1 {name}={} (kafka.cluster.Partition)",
    "[2026-01-01 00:00:04,000] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\njava.lang.IllegalArgumentException: bad value {}",
    "2026-01-01 00:00:04.000 ERROR 1 --- [main] com.example.Boot : no connection to jdbc:postgresql://db/app?{name}={}",
];

/// After the first text, each format takes a setting in the form of the second.
const SETTINGS: [(&str, &str); 7] = [
    ("\tConfigs: ", "{name}={},"),
    (" are:\n", "  {name}={} sensitive=false synonyms={STATIC_BROKER_CONFIG:{name}={}}\n"),
    ("listeners=PLAINTEXT://:9092\n", "{name}={}\n"),
    ("    environment:\n", "      KAFKA_{name}: \"{}\"\n"),
    ("    image: example/kafka\n", "    command: run --override {name}={}\n"),
    ("    listeners: []\n", "    {name}: \"{}\"\n"),
    (
        "\"min.insync.replicas\":",
        "{\"value\":\"2\",\"source\":\"DEFAULT_CONFIG\"},\"{name}\":{\"value\":\"{}\",\"source\":\"STATIC_BROKER_CONFIG\"},\"min.insync.replicas\":",
    ),
];

fn fill(pattern: &str, random: &mut Random) -> String {
    pattern.replace("{name}", random.pick(&NAMES)).replace("{}", random.pick(&SECRETS))
}

/// Everything that the command, its files and the page can show.
fn outputs(request: &Request, lang: Lang) -> String {
    let inputs = Vec::from_iter(request.files.iter().map(|(name, text)| Input::new(name, text)));
    let options: Options = serde_json::from_value(request.options.clone()).expect("options");
    let (analysis, explanation) = match check(&inputs, &options, lang, &mut |_| {}) {
        Ok(Checked::Files(explanation)) => (None, Some(explanation)),
        Ok(Checked::Topics { analysis, explanation }) => (Some(analysis), explanation),
        Err(error) => return error.to_string(),
    };
    let mut text = serde_json::to_string(&explanation).expect("an explanation");
    match analysis {
        Some(Ok(analysis)) => {
            let report = analysis.report(lang);
            text += &serde_json::to_string(&report).expect("a report");
            text.extend(analysis.scenario(0, lang));
        }
        Some(Err(refusal)) => text += &refusal.error.say(lang),
        None => {}
    }
    text
}

fn check_request(case: &Case, request: &Request, place: &str, failures: &mut Failures) {
    let text = outputs(request, Lang::ALL[case.seed % 2]).to_lowercase();
    if let Some(at) = text.find(MARKER) {
        let around = &text[text.floor_char_boundary(at.saturating_sub(150))..at + MARKER.len()];
        failures.add(case, &format!("repeats {place}"), &format!("{request}--- output\n{around}"));
    }
}

#[test]
fn a_value_in_an_unknown_line_is_never_repeated() {
    let mut failures = Failures::default();
    for seed in seeds(24) {
        let (case, random) = (Case::generate(seed), &mut Random::new(seed));
        let whole = request(&case, &History::of(&case));
        for pattern in LINES {
            let (mut request, line) = (whole.clone(), fill(pattern, random) + "\n");
            match seed % 4 {
                0 => request.files = vec![("alone.txt", line)],
                1 => request.files.push(("other.txt", line)),
                _ => {
                    let index = random.pick(&Vec::from_iter(0..request.files.len()));
                    let text = &mut request.files[index].1;
                    let ends = text.match_indices('\n').map(|(at, _)| at + 1);
                    text.insert_str(random.pick(&Vec::from_iter(ends.chain([0]))), &line);
                }
            }
            check_request(&case, &request, pattern, &mut failures);
        }
    }
    failures.assert_none();
}

#[test]
fn the_value_of_an_unused_setting_is_never_repeated() {
    let (mut failures, mut used) = (Failures::default(), [false; SETTINGS.len()]);
    for seed in seeds(Fault::ALL.len()) {
        let (mut case, random) = (Case::generate(seed), &mut Random::new(seed));
        case.sources.minimum = random.pick(&[Source::Properties, Source::Compose, Source::Strimzi]);
        let whole = request(&case, &History::of(&case));
        for (index, (anchor, pattern)) in SETTINGS.into_iter().enumerate() {
            let mut request = whole.clone();
            request.files.iter_mut().for_each(|(_, text)| {
                *text = text.replace(anchor, &format!("{anchor}{}", fill(pattern, random)));
            });
            let marked = |text: &str| text.to_lowercase().contains(MARKER);
            let Some(file) = request.files.iter().find(|(_, text)| marked(text)).cloned() else {
                continue;
            };
            used[index] = true;
            check_request(&case, &request, pattern, &mut failures);
            check_request(&case, &Request { files: vec![file], ..request }, pattern, &mut failures);
        }
    }
    failures.assert_none();
    let has_all_seeds = highwater_test_support::runs_all() && seeds(0) == (0..0);
    assert!(
        used.contains(&true) && !(has_all_seeds && used.contains(&false)),
        "unused formats: {used:?}"
    );
}
