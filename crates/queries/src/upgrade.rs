//! What changes between two releases: every failure under both, and the rules that make the difference.

mod figures;
mod path;
mod stages;
mod trial;

use std::cmp::Ordering;

use highwater_assessment::document::{Answer, Block, Line};
use highwater_assessment::remarks;
use highwater_kafka_output::commands::alter_cluster;
use highwater_messages::{Lang, assessment, releases as words};
use highwater_protocol::KafkaVersion;
use highwater_protocol::version::Rule;
use highwater_scenario::Settings;
use highwater_scenario::failures::Failure;

use path::Step;
use stages::Stages;
use trial::Trial;

/// The failures of one section, grouped by the rules that explain them.
#[derive(Default)]
struct Section(Vec<(Vec<Rule>, Vec<Line>)>);

impl Section {
    fn add(&mut self, causes: Vec<Rule>, title: &str, figures: &[String]) {
        let line = Line::text(format!("{title}: {}", figures.join(", ")));
        match self.0.iter_mut().find(|(known, _)| *known == causes) {
            Some((_, lines)) => lines.push(line),
            None => self.0.push((causes, vec![line])),
        }
    }

    fn blocks(&self, to: KafkaVersion, lang: Lang) -> Vec<Block> {
        let list = |(causes, items): &(Vec<Rule>, Vec<Line>)| {
            let causes: Vec<_> =
                causes.iter().map(|rule| words::change(lang, *rule, to.has(*rule))).collect();
            let cause =
                if causes.is_empty() { words::several_changes(lang) } else { causes.join(" ") };
            Block::List { head: words::cause(lang, cause), items: items.clone() }
        };
        self.0.iter().map(list).collect()
    }
}

/// The playground's failures under two releases, and the rules that differ. Both versions are releases.
#[must_use]
pub fn upgrade(from: KafkaVersion, to: KafkaVersion, settings: &Settings, lang: Lang) -> Answer {
    upgrade_with_progress(from, to, settings, lang, &mut |_, _| {})
}

/// As [`upgrade`]. Before each failure, `on_progress` gets how many of how many failures are done.
pub fn upgrade_with_progress(
    from: KafkaVersion,
    to: KafkaVersion,
    settings: &Settings,
    lang: Lang,
    on_progress: &mut dyn FnMut(usize, usize),
) -> Answer {
    let (steps, settings) = (path::steps(from, to), settings.without_version());
    let [mut more_loss, mut less_loss, mut availability] = <[Section; 3]>::default();
    let (mut same_loss, mut not_compared, mut differing) = (Vec::new(), Vec::new(), 0);
    let failures = || Failure::COMPARED.iter().chain(Failure::OTHERS);
    let mut stages = Stages::of(from, to);
    for (done, failure) in failures().enumerate() {
        on_progress(done, failures().count());
        let scenario = failure.scenario();
        let trial = Trial { scenario: &scenario, settings, from };
        let (Some(before), Some(after)) = (trial.play(from), trial.play(to)) else { continue };
        let title = lang.pick(scenario.title().korean(), scenario.title().english());
        if let Some(stages) = &mut stages {
            stages.add(&trial, title, [&before, &after], lang);
        }
        let comparison = figures::compare(&before, &after);
        let (loss, harm) =
            (figures::loss(&comparison, lang), figures::harm_to_records(&comparison));
        match harm {
            _ if let Some(reason) = comparison.not_comparable => {
                let text = format!("{title}: {} {}", reason.text(lang), loss.join(", "));
                not_compared.push(Block::Text(Line::text(text.trim_end())));
            }
            Ordering::Equal if loss.is_empty() => {}
            Ordering::Equal => {
                same_loss.push(Block::Text(Line::text(format!("{title}: {}", loss.join(", ")))))
            }
            order => {
                let section = if order.is_gt() { &mut more_loss } else { &mut less_loss };
                let differ = |old: &_, new: &_| {
                    figures::harm_to_records(&figures::compare(old, new)).is_ne()
                };
                section.add(trial.causes(&steps, (before, after), &differ), title, &loss);
            }
        }
        let outages = figures::availability(&comparison, lang);
        if !outages.is_empty() {
            let differ = |old: &_, new: &_| {
                !figures::availability(&figures::compare(old, new), lang).is_empty()
            };
            availability.add(trial.causes(&steps, (before, after), &differ), title, &outages);
        }
        differing += usize::from(harm.is_ne() || !outages.is_empty());
    }
    let causes = [&more_loss, &less_loss, &availability].into_iter().flat_map(|it| &it.0);
    let causes: Vec<Rule> = causes.flat_map(|(rules, _)| rules.clone()).collect();
    let (decisive, mut others): (Vec<Step>, Vec<Step>) =
        steps.iter().partition(|step| causes.contains(&step.rule));
    // It comes and goes with ZooKeeper, and would read as a change of its value.
    others.retain(|step| step.rule != Rule::LongZooKeeperSession || from.mode() == to.mode());

    let mut blocks =
        vec![Block::Text(Line::text(words::summary(lang, differing, failures().count())))];
    let is_downgrade = !from.uses_zookeeper() && to.release() < from.finalized();
    blocks.extend(is_downgrade.then(|| Block::Text(Line::text(words::is_downgrade(lang)))));
    let older = settings.with_kafka(if from.release() <= to.release() { from } else { to });
    let java = remarks::old_java_producer(&Failure::NONE.scenario(), &older, lang);
    blocks.extend(java.map(|text| Block::Text(Line::text(text))));
    for (heading, section) in [
        (words::elr_hazards(lang), elr_hazards(from, to, lang)),
        (words::more_loss(lang), more_loss.blocks(to, lang)),
        (words::less_loss(lang), less_loss.blocks(to, lang)),
        (words::same_loss(lang), same_loss),
        (words::availability(lang), availability.blocks(to, lang)),
        (assessment::not_compared(lang), not_compared),
        (words::stages(lang), stages.map_or_else(Vec::new, |stages| stages.blocks(lang))),
        (words::decisive_rules(lang), rules(&decisive, to, lang)),
        (words::other_rules(lang), rules(&others, to, lang)),
    ] {
        blocks.extend((!section.is_empty()).then_some(Block::Heading(heading)));
        blocks.extend(section);
    }
    blocks.push(Block::Note(Line::text(words::scope(lang))));
    Answer { title: words::title(lang, from.label(), to.label()), blocks, endangered: Vec::new() }
}

/// The hazards of an upgrade that enables ELR. The failures don't show them, because each takes an operator's action.
fn elr_hazards(from: KafkaVersion, to: KafkaVersion, lang: Lang) -> Vec<Block> {
    if from.has_elr() || !to.has_elr() {
        return Vec::new();
    }
    let operations = [
        words::elr_restart(lang),
        words::elr_broker_down(lang),
        words::elr_one_replica(lang),
        words::elr_outage(lang),
    ];
    vec![
        Block::Text(Line::text(words::elr_minimum(lang))),
        Block::Code { text: alter_cluster("min.insync.replicas=N"), copy: None },
        Block::List { head: words::elr_operations(lang), items: operations.map(Line::text).into() },
    ]
}

/// Each rule under the release that changes it, with its source.
fn rules(steps: &[Step], to: KafkaVersion, lang: Lang) -> Vec<Block> {
    let term = |step: &Step| {
        let change = words::change(lang, step.rule, to.has(step.rule));
        (step.release.label(), Line::text(format!("{change} ({})", step.rule.source())))
    };
    Vec::from_iter((!steps.is_empty()).then(|| Block::Terms(steps.iter().map(term).collect())))
}
