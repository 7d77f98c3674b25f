//! Puts an analysis into words. It decides nothing.

mod checks;
mod copies;
mod document;
mod doubts;
mod findings;
mod headline;
mod input;
mod lists;
mod next;
mod recommendations;
mod releases;
mod sections;
mod space;
mod tools;
mod units;
mod voters;

use highwater_kafka_output::commands::BOOTSTRAP_SERVER as SERVER;
use highwater_messages::{Lang, before as text};

use super::{Analysis, OpenQuestion, Report, Unknown};
pub use doubts::absence_text;

impl Analysis {
    /// The answer in a language.
    #[must_use]
    pub fn report(&self, lang: Lang) -> Report {
        let (brokers, racks, rolling_restart) =
            (self.brokers(), self.racks(), self.rolling_restart());
        let checks = Vec::from_iter(
            self.checks().into_iter().map(|(name, status)| self.check(name, status, lang)),
        );
        let sentences = self.headline(&checks, &brokers, lang);
        let sections = self.sections(&checks, &brokers, &racks, &rolling_restart, lang);
        let recommendations = self.recommendations(lang);
        Report {
            input: self.input_summary(lang),
            headline: sentences.join(" "),
            sentences,
            next: self.next_action(&checks, &sections, &recommendations, lang),
            passes: checks.iter().all(|check| check.status.passes()),
            main_finding: self.main_finding(&checks),
            generations: self.simulator.generations().iter().map(ToString::to_string).collect(),
            unknowns: self
                .unknowns()
                .into_iter()
                .map(|unknown| self.open_question(unknown, lang))
                .collect(),
            sections,
            findings: self.groups.iter().map(|group| self.finding(group, lang)).collect(),
            recommendations,
            assumptions: self.assumptions(lang),
            copy: self.copied.estimate(),
            checks,
            brokers,
            racks,
            rolling_restart,
        }
    }

    fn open_question(&self, unknown: Unknown, lang: Lang) -> OpenQuestion {
        let tools = self.tools();
        let (features, topics) = (tools.describe_version(), tools.describe_topics());
        let only =
            if let [only] = &self.model.topics[..] { Some(only.name.as_str()) } else { None };
        let configs = tools.describe_configs(only);
        let needs_members =
            self.groups.iter().any(|group| !group.claim.condition.stale_elr.is_empty());
        let (text, command) = match unknown {
            Unknown::Version => (text::unknown_version(lang), features),
            Unknown::Elr if needs_members => (text::unknown_elr_members(lang), topics),
            Unknown::Elr => (text::unknown_elr(lang), features),
            Unknown::MinIsr => ("min.insync.replicas".to_owned(), configs),
            Unknown::Unclean if self.model.has_separate_controllers => (
                text::unknown_controller_unclean(lang),
                tools.describe_controller(self.model.quorum.controller),
            ),
            Unknown::Unclean => ("unclean.leader.election.enable".to_owned(), configs),
            Unknown::Unflushed => {
                (text::unknown_shutdown(lang), "ls LOG_DIR/.kafka_cleanshutdown".to_owned())
            }
            Unknown::Quorum => (text::unknown_quorum(lang), tools.describe_quorum()),
            Unknown::Isr => (text::unknown_isr(lang), tools.describe_isr()),
            Unknown::Partitions => (text::unknown_partitions(lang), topics),
        };
        OpenQuestion { unknown, text, command }
    }
}
