//! The answer as Markdown, for a ticket or a chat.

use highwater_messages::{Lang, checks};

use crate::cluster::Report;
use crate::files::Explanation;
use crate::ranking::Harm;

/// The most sections of an explanation. A broker's log can be about thousands of partitions.
const MAX_SECTIONS: usize = 5;

/// A name such as `__consumer_offsets` must not become markup.
fn escaped(text: &str) -> String {
    let with_backslash = |c| "\\`*_[]<>&|~$#@".contains(c).then_some('\\').into_iter().chain([c]);
    text.chars().flat_map(with_backslash).collect()
}

/// An indented block can't be ended by its content.
fn code(command: &str) -> String {
    Vec::from_iter(command.lines().map(|line| format!("    {line}"))).join("\n")
}

/// The verdict, the checks and the next action, and the worst findings in other files.
#[must_use]
pub fn write(report: Option<&Report>, explanation: Option<&Explanation>, lang: Lang) -> String {
    let mut blocks = Vec::new();
    if let Some(report) = report {
        let (verdict, reasons) = report.sentences.split_at(report.sentences.len().min(1));
        blocks.push(format!("**{}** {}", escaped(&verdict.concat()), escaped(&reasons.join(" "))));
        let rows = report.checks.iter().map(|check| {
            let (status, evidence) = (check.status.label(lang), escaped(&check.evidence.join(" ")));
            format!("- {} ({status}): {evidence}", check.title)
        });
        blocks.push(Vec::from_iter(rows).join("\n"));
        if let Some(next) = &report.next {
            blocks.push(format!("**{}**: {}", checks::next(lang), escaped(&next.text)));
            blocks.extend(next.command.as_deref().map(code));
        }
        blocks.push(escaped(&report.input.lines.join(" ")));
    }
    let sections = explanation.into_iter().flat_map(|explanation| &explanation.sections);
    let sections = sections.filter(|section| report.is_none() || section.harm > Harm::Routine);
    for section in sections.take(MAX_SECTIONS) {
        blocks.push(format!("**{}**: {}", escaped(&section.source), escaped(&section.headline)));
        let findings = section.findings.iter().filter(|finding| finding.warning);
        let items = Vec::from_iter(findings.map(|finding| format!("- {}", escaped(&finding.text))));
        blocks.extend((!items.is_empty()).then(|| items.join("\n")));
    }
    blocks.join("\n\n") + "\n"
}
