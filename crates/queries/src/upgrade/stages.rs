//! The two stages of a rolling upgrade: new binaries at the old level, and finalizing.

use highwater_assessment::assessment::Assessment;
use highwater_assessment::document::{Block, Line};
use highwater_kafka_output::commands;
use highwater_messages::{Lang, releases as words};
use highwater_protocol::KafkaVersion;
use highwater_protocol::version::Release;

use super::figures;
use super::trial::Trial;

pub(super) struct Stages {
    /// The old cluster, the cluster before finalizing, and the finalized cluster.
    versions: [KafkaVersion; 3],
    /// The failures that each stage changes.
    failures: [Vec<Line>; 2],
}

impl Stages {
    /// `None` unless the upgrade raises the level, and the new binaries support the old one.
    pub(super) fn of(from: KafkaVersion, to: KafkaVersion) -> Option<Stages> {
        let level = match (from.uses_zookeeper(), to.uses_zookeeper()) {
            (false, true) => return None,
            // The migration to KRaft happens as late as it can, at that release's level.
            (true, false) => Release::LAST_WITH_ZOOKEEPER,
            _ => from.finalized()?,
        };
        let unfinalized = to.with_finalized(level, Some(from.has_elr())).ok()?;
        (level < to.finalized()?)
            .then(|| Stages { versions: [from, unfinalized, to], failures: Default::default() })
    }

    /// Plays a failure before finalizing, given its results on the old and on the finalized cluster.
    pub(super) fn add(
        &mut self,
        trial: &Trial<'_>,
        title: &str,
        [old, new]: [&Assessment; 2],
        lang: Lang,
    ) {
        let Some(unfinalized) = trial.play(self.versions[1]) else { return };
        for (lines, [before, after]) in
            self.failures.iter_mut().zip([[old, &unfinalized], [&unfinalized, new]])
        {
            let comparison = figures::compare(before, after);
            let mut changes =
                Vec::from_iter(comparison.not_comparable.map(|reason| reason.text(lang)));
            if changes.is_empty() && figures::harm_to_records(&comparison).is_ne() {
                changes = figures::loss(&comparison, lang);
            }
            changes.extend(figures::availability(&comparison, lang));
            if !changes.is_empty() {
                lines.push(Line::text(format!("{title}: {}", changes.join(", "))));
            }
        }
    }

    pub(super) fn blocks(self, lang: Lang) -> Vec<Block> {
        let Stages { versions: [from, unfinalized, to], failures: [before, after] } = self;
        let rules = unfinalized
            .differences(to)
            .map(|rule| Line::text(words::change(lang, rule, to.has(rule))));
        let list = |head, items: Vec<Line>| Block::List {
            head,
            items: if items.is_empty() { vec![Line::text(words::no_change(lang))] } else { items },
        };
        let mut blocks = Vec::new();
        if from != unfinalized {
            blocks.push(list(words::before_finalizing(lang, unfinalized.label()), before));
        }
        blocks.push(list(words::after_finalizing(lang, to.label()), after));
        blocks.push(list(words::finalized_rules(lang), rules.collect()));
        if unfinalized.finalize(to.finalized()) == Ok(to) {
            blocks.push(Block::Code { text: commands::finalize(to), copy: None });
        }
        blocks
    }
}
