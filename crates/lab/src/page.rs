//! A recording as a page: what the cluster wrote beside what the engine says.

use std::fmt::Write as _;
use std::rc::Rc;

use highwater_messages::{Lang, site};
use highwater_protocol::KafkaVersion;
use highwater_scenario::failures::Failure;
use highwater_scenario::link::Link;
use highwater_scenario::{conformance, library};

use crate::engine;
use crate::releases::number;
use crate::resolve::without_roles;
use crate::totals::Totals;
use crate::witness::Witness;

/// Of what was played on several releases the newest recording, with the other releases.
#[must_use]
pub fn newest(recordings: &[Witness]) -> Vec<(&Witness, Vec<&str>)> {
    // The last number of a version has one digit, so its text tells which is older.
    let age = |one: &Witness| (number(&one.played.kafka), one.played.kafka.clone());
    let is_older = |one: &Witness, other: &Witness| {
        one.played.name() == other.played.name() && age(one) < age(other)
    };
    let newest = recordings.iter().filter(|one| !recordings.iter().any(|it| is_older(one, it)));
    let older = |newest| recordings.iter().filter(move |one| is_older(one, newest));
    newest.map(|one| (one, older(one).map(|it| it.played.kafka.as_str()).collect())).collect()
}

/// What the engine does with the scenario and settings of a recording.
///
/// # Errors
/// If the scenario or generation is unknown, or the scenario cannot be run.
pub fn replay(real: &Witness) -> Result<Witness, String> {
    let played = &real.played;
    let link = Link::read(&played.scenario);
    let scenario = library::scenario(&link.slug).or_else(|| conformance::scenario(&link.slug));
    let scenario = scenario.or_else(|| Failure::named(&link.slug).map(Failure::scenario));
    let scenario = scenario.ok_or_else(|| format!("no valid scenario `{}`", link.slug))?;
    let kafka = KafkaVersion::by_name(&played.generation)
        .ok_or_else(|| format!("unknown generation `{}`", played.generation))?;
    let run = engine::run(&Rc::new(scenario), kafka, link.settings, played.is_second)?;
    engine::record(&Rc::new(without_roles(&run)), kafka)
}

/// The title of a recording's page.
#[must_use]
pub fn title(Witness { played, .. }: &Witness) -> String {
    format!("{} · Apache Kafka {}", played.name().replace('.', " · "), played.kafka)
}

/// The tables of a recording's page, as HTML; `others` are releases with the same result.
#[must_use]
pub fn comparison(real: &Witness, engine: &Witness, others: &[&str]) -> String {
    let (played, mut html) = (&real.played, String::new());
    paragraphs(&mut html, |lang| site::recorded_on(lang, &played.date));
    if !others.is_empty() {
        paragraphs(&mut html, |lang| site::same_on(lang, &others.join(", ")));
    }
    let kafka = format!("Apache Kafka {}", played.kafka);
    for (partition, states) in &real.states {
        let said = engine.states.iter().find(|(name, _)| name == partition);
        let said = said.map_or(&[][..], |(_, states)| states);
        table(&mut html, partition, &kafka, &states.join("\n"), &said.join("\n"));
    }
    let group = (!real.group.is_empty()).then_some(("group", &real.group, &engine.group));
    let tables = if Totals::read(real).is_some() {
        vec![("totals", &real.heard, &engine.heard)]
    } else {
        vec![("logs", &real.logs, &engine.logs), ("producer", &real.heard, &engine.heard)]
    };
    for (name, real, engine) in tables.into_iter().chain(group) {
        let text = |pairs: &[(String, String)]| {
            pairs
                .iter()
                .map(|(name, value)| format!("{name}: {value}"))
                .collect::<Vec<_>>()
                .join("\n")
        };
        table(&mut html, name, &kafka, &text(real), &text(engine));
    }
    if !real.describe.is_empty() {
        let name = "kafka-topics.sh --describe";
        table(&mut html, name, &kafka, &real.describe.join("\n"), &engine.describe.join("\n"));
    }
    let _ = writeln!(html, "<p><a href=\"../#{0}\">▶ {0}</a>", escaped(&played.scenario));
    html
}

fn escaped(text: &str) -> String {
    let mut html = String::new();
    highwater_diagram::svg::escape(&mut html, text);
    html
}

/// The same paragraph in each language.
fn paragraphs(html: &mut String, text: impl Fn(Lang) -> String) {
    for lang in Lang::ALL {
        let _ = writeln!(html, "<p lang=\"{}\">{}", lang.tag(), escaped(&text(lang)));
    }
}

fn table(html: &mut String, name: &str, kafka: &str, real: &str, engine: &str) {
    let _ = writeln!(
        html,
        "<h2>{name}</h2><table><tr><th>{kafka}<th>Highwater<tr><td>{}<td>{}</table>",
        escaped(real),
        escaped(engine)
    );
}

/// The styles that show the mark of those scenarios that were played, with Kafka's version.
#[must_use]
pub fn marks(recordings: &[Witness]) -> String {
    let mut css = String::new();
    for (Witness { played, .. }, _) in newest(recordings) {
        let link = format!("[href$=\"/{}.html\"]", played.name());
        let _ =
            writeln!(css, "{link}{{display:inline}}{link}::after{{content:\" {}\"}}", played.kafka);
    }
    css
}
