//! The integration tests, as one binary.

mod answers;
mod changes;
mod forms;
mod generated;
mod recorded;
mod refusals;
mod secrets;

use highwater_application::{Input, Options, Outcome, Report, Verdict, check};
use highwater_messages::Lang;
use highwater_scenario::Settings;

/// `options` is `name=value` pairs, separated by spaces. Those with the name `settings` are as in a link.
fn try_files(files: &[(&str, &str)], options: &str) -> Result<Report, String> {
    let pairs = options.split_whitespace().map(|pair| pair.split_once('=').unwrap());
    let (settings, values): (Vec<_>, Vec<_>) = pairs.partition(|(name, _)| *name == "settings");
    let options = Options {
        overrides: settings
            .first()
            .map_or(Settings::NONE, |(_, text)| Settings::read(text).unwrap()),
        values: values
            .into_iter()
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect(),
        ..Options::default()
    };
    check(
        &Vec::from_iter(files.iter().map(|(name, text)| Input { name, text })),
        &options,
        Lang::En,
    )
}

#[track_caller]
fn pasted(text: &str, options: &str) -> Report {
    try_files(&[("", text)], options).unwrap()
}

/// A letter for each row: yes, no, `?` for not known, and `-` for a client that the files lack.
fn letters(report: &Report) -> String {
    String::from_iter(Outcome::ALL.map(|outcome| match report.verdict(outcome) {
        Verdict::Yes => 'y',
        Verdict::No => 'n',
        Verdict::NotKnown => '?',
        Verdict::NoClient => '-',
    }))
}

fn value<'a>(report: &'a Report, name: &str) -> &'a str {
    report
        .settings
        .iter()
        .find(|it| it.name == name)
        .and_then(|it| it.value.as_deref())
        .unwrap_or_default()
}

/// Applies a diff without lines of context.
fn patched(text: &str, diff: &str) -> String {
    let mut lines = Vec::from_iter(text.lines());
    let mut at = 0;
    for line in diff.lines().filter(|line| !line.starts_with("--- ") && !line.starts_with("+++ ")) {
        match line.split_at(1) {
            ("@", head) => {
                at = head
                    .split(['+', ','])
                    .nth(1 + usize::from(head.contains(",0")))
                    .unwrap()
                    .trim_end_matches([' ', '@'])
                    .parse::<usize>()
                    .unwrap()
                    - 1
            }
            ("-", old) => assert_eq!(lines.remove(at), old, "{diff}\n{text}"),
            (_, new) => {
                lines.insert(at, new);
                at += 1;
            }
        }
    }
    lines.join("\n") + "\n"
}
