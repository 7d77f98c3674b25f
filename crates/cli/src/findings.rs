//! What `app` and `before` print about the part of the answer that the other command has, and about the files.

use highwater_application::{Answer, FileAccount, FileStatus, Finding, Part};
use highwater_cluster_check::Harm;
use highwater_messages::{Lang, my_app as words};

use crate::source::shell_word;

/// The text above a command's own answer, which has the worse findings, and the text below it.
pub(crate) fn around(answer: &Answer, own: Part, lang: Lang) -> [String; 2] {
    let is_own = |it: &Finding| (it.part == Part::Application) == (own == Part::Application);
    let (worse, others) =
        answer.findings.split_at(answer.findings.iter().position(is_own).unwrap_or(0));
    let command = if own == Part::Application { "before" } else { "app" };
    let paragraph = |findings: &[Finding]| {
        let is_shown = |it: &&Finding| {
            !is_own(it)
                && (it.part == Part::Application
                    || it.harm > Harm::Routine && it.harm != Harm::NotKnown)
        };
        let lines =
            String::from_iter(findings.iter().filter(is_shown).map(|it| format!("{}\n", it.text)));
        let names = answer.files.iter().filter(|it| command == "app" || it.is_of_cluster);
        let call = call(command, names);
        (!lines.is_empty()).then(|| format!("{lines}{}\n", words::details_in(lang, call)))
    };
    let mut below = Vec::from_iter(paragraph(others));
    let refusal = answer
        .application
        .iter()
        .filter(|_| own != Part::Application)
        .find_map(|it| it.as_ref().err());
    below.extend(refusal.map(|it| format!("{}\n", it.message)));
    // The answer about a cluster has its own account of what its readers got.
    let is_listed = own == Part::Application
        || answer.application.is_some()
        || answer.files.iter().any(|it| it.status != FileStatus::Used);
    let files = String::from_iter(answer.files.iter().map(|it| format!("- {}\n", it.text)));
    below.extend(is_listed.then(|| format!("{}:\n{files}", words::files(lang))));
    [
        paragraph(worse).map(|it| it + "\n").unwrap_or_default(),
        below.iter().map(|it| format!("\n{it}")).collect(),
    ]
}

fn call<'a>(command: &str, files: impl Iterator<Item = &'a FileAccount>) -> String {
    let names = files.map(|it| if it.name.is_empty() { "-".into() } else { shell_word(&it.name) });
    format!("highwater {command} {}", Vec::from_iter(names).join(" "))
}

/// Names the commands that read the files, if none of them is for this command.
pub(crate) fn other_commands(answer: &Answer, own: &str) -> String {
    let of = |command| {
        answer
            .files
            .iter()
            .filter(move |it| it.command.as_deref() == Some(command) && !it.is_damaged)
    };
    let others =
        [("app", "an application"), ("before", "a cluster"), ("run", "a scenario")].into_iter();
    let others =
        others.filter(|(command, _)| of(own).next().is_none() && of(command).next().is_some());
    String::from_iter(others.map(|(command, subject)| {
        let files = of(command).take(if command == "run" { 1 } else { usize::MAX });
        format!("\nThe input has {subject}. For that, run:\n\n    {}", call(command, files))
    }))
}
