//! Says what became of each input.

use highwater_messages::{Lang, my_app as words};
use serde::{Deserialize, Serialize};

use crate::Report;
use crate::files::{Files, extension};
use crate::inputs::{Given, Kind};
use crate::settings::Use;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum FileStatus {
    Used,
    /// It has nothing about Kafka.
    Unrelated,
    NotRead,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FileAccount {
    /// The path, or nothing for a paste.
    pub name: String,
    pub status: FileStatus,
    /// Whether it has a known format and an error, which the user has to correct.
    pub is_damaged: bool,
    /// Whether the readers of a cluster got it.
    pub is_of_cluster: bool,
    /// The command that reads it, without `highwater`.
    pub command: Option<String>,
    /// A sentence with its name.
    pub text: String,
}

/// `of_cluster` has the indices of the inputs that the readers of a cluster got, and `damaged` those that they refused.
pub(crate) fn of(
    given: &[Given<'_>],
    files: Option<&Files>,
    report: Option<&Report>,
    of_cluster: &[usize],
    damaged: &[(usize, String)],
    lang: Lang,
) -> Vec<FileAccount> {
    use FileStatus::{NotRead, Unrelated, Used};
    let account = |(index, given): (usize, &Given<'_>)| {
        let name = given.input.name();
        let label = if name.is_empty() { words::pasted_text(lang) } else { name.to_owned() };
        let error = files.and_then(|it| it.errors.get(&index)).cloned().or_else(|| {
            let (_, message) = damaged.iter().find(|(other, _)| *other == index)?;
            Some(words::in_source(lang, &label, message))
        });
        let mut mentions = files.iter().flat_map(|it| &it.mentions);
        let usage = report.and_then(|it| it.uses.get(&index));
        let is_related = given.names_kafka()
            || usage == Some(&Use::Searched)
            || mentions.any(|it| it.place.input == index);

        let (status, sentence): (_, fn(Lang, String) -> String) = match (given.kind, usage) {
            (Kind::ClientLog, _) if of_cluster.contains(&index) => (Used, words::file_of_both),
            (_, Some(Use::Applied)) if given.of_cluster.is_some() => (Used, words::file_of_both),
            (_, Some(Use::Applied)) => (Used, words::file_of_application),
            (_, Some(Use::Inactive)) => (Used, words::file_not_loaded),
            (Kind::Configuration | Kind::ClientLog, None) if report.is_none() && is_related => {
                (Used, words::file_of_application)
            }
            (Kind::Scenario, _) => (NotRead, words::file_is_scenario),
            (Kind::Answer, _) => (NotRead, words::file_is_answer),
            _ if of_cluster.contains(&index)
                && (is_related || given.kind == Kind::Cluster || extension(name) != "md") =>
            {
                // The kind of a large file is only that of its beginning.
                match given.kind == Kind::Unknown && given.is_small() {
                    true => (NotRead, words::file_not_read),
                    false => (Used, words::file_of_cluster),
                }
            }
            _ if !is_related => (Unrelated, words::file_unrelated),
            (_, Some(Use::Read)) => (Used, words::file_without_settings),
            _ if files.is_some() => (NotRead, words::file_searched),
            _ => (NotRead, words::file_not_read),
        };
        FileAccount {
            name: name.to_owned(),
            status: if error.is_some() { NotRead } else { status },
            is_damaged: error.is_some(),
            is_of_cluster: of_cluster.contains(&index),
            command: given.kind.command().map(str::to_owned),
            text: error.unwrap_or_else(|| sentence(lang, label)),
        }
    };
    let mut all = Vec::from_iter(given.iter().enumerate().map(account));
    all.sort_by(|first, second| (&first.name, &first.text).cmp(&(&second.name, &second.text)));
    all
}
