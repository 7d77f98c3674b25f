//! The producers, the consumer and the operator of a real cluster: one Java process that is told what to do.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::time::Duration;

use highwater_engine::application::GroupName;
use highwater_protocol::{ErrorCode, PartitionId};

use crate::failure::{LabFailure, LabResult};

/// The process.
pub(crate) struct Clients {
    process: Child,
    questions: ChildStdin,
    replies: BufReader<ChildStdout>,
    /// The process of the consumer, if it has its own.
    pub(crate) consumer: Option<Box<Clients>>,
    /// The offsets stored with each group's snapshot.
    pub(crate) snapshots: BTreeMap<GroupName, BTreeMap<PartitionId, String>>,
}

/// What the cluster said to a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Reply {
    /// It was done; what there was to tell.
    Done(String),
    /// It was refused, with Kafka's name of the error and a message.
    Refused(String, String),
}

impl Reply {
    /// What there was to tell; nothing if it was refused.
    pub(crate) fn told(self) -> String {
        match self {
            Reply::Done(told) => told,
            Reply::Refused(..) => String::new(),
        }
    }
}

/// What a producer heard of a record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ProducerNews {
    /// Nothing yet.
    Pending,
    /// Success.
    Acked,
    /// An error.
    Failed(ErrorCode),
}

impl Clients {
    /// Starts the clients; `java` has the class path already, and `errors` takes what goes wrong inside.
    pub(crate) fn start(mut java: Command, errors: File, servers: &str) -> LabResult<Clients> {
        let mut process = java
            .args(["Clients", servers])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(errors)
            .spawn()
            .map_err(LabFailure::while_to("start the clients"))?;
        let gone = || LabFailure::new("the clients have no input or output");
        let questions = process.stdin.take().ok_or_else(gone)?;
        let replies = BufReader::new(process.stdout.take().ok_or_else(gone)?);
        Ok(Clients { process, questions, replies, consumer: None, snapshots: BTreeMap::new() })
    }

    /// Asks for something and takes the answer.
    pub(crate) fn ask(&mut self, words: &[&str]) -> LabResult<Reply> {
        if let (Some(consumer), ["consume" | "read" | "offset" | "receive-times", ..]) =
            (&mut self.consumer, words)
        {
            return consumer.ask(words);
        }
        writeln!(self.questions, "{}", words.join(" "))
            .map_err(LabFailure::while_to("tell the clients something"))?;
        let mut line = String::new();
        self.replies.read_line(&mut line).map_err(LabFailure::while_to("hear from the clients"))?;
        let text = unescaped(line.trim_end_matches('\n'));
        if let Some(told) = text.strip_prefix("ok ") {
            return Ok(Reply::Done(told.to_owned()));
        }
        match text.strip_prefix("error ").map(|error| error.split_once(' ').unwrap_or((error, "")))
        {
            Some((name, message)) => Ok(Reply::Refused(name.to_owned(), message.to_owned())),
            None if line.is_empty() => {
                let end =
                    self.process.wait().map_err(LabFailure::while_to("wait for the clients"))?;
                Err(LabFailure::new(format!("the clients are gone: {end}")))
            }
            None => Err(LabFailure::new(format!("the clients said `{text}`"))),
        }
    }

    /// Asks for something that can't be refused.
    pub(crate) fn demand(&mut self, words: &[&str]) -> LabResult<String> {
        match self.ask(words)? {
            Reply::Done(told) => Ok(told),
            Reply::Refused(name, message) => {
                Err(LabFailure::new(format!("`{}`: {name}: {message}", words.join(" "))))
            }
        }
    }

    /// What one of Kafka's own programs prints.
    pub(crate) fn tool(&mut self, class: &str, words: &[&str]) -> LabResult<String> {
        self.demand(&[&["tool", class], words].concat())
    }

    /// Asks for the Unix time at which each record was sent, acknowledged or received.
    pub(crate) fn times(&mut self, request: &str) -> LabResult<BTreeMap<String, Duration>> {
        let parse = |pair: &str| {
            let (record, micros) = pair.rsplit_once('=')?;
            Some((record.to_owned(), Duration::from_micros(micros.parse().ok()?)))
        };
        let times: Option<_> = self.demand(&[request])?.split_whitespace().map(parse).collect();
        times.ok_or_else(|| LabFailure::new(format!("the reply to `{request}` is malformed")))
    }

    /// What the producer heard of a record.
    pub(crate) fn heard(&mut self, record: &str) -> LabResult<ProducerNews> {
        let told = self.demand(&["heard", record])?;
        let mut words = told.split(' ');
        Ok(match (words.next(), words.next()) {
            (Some("acked"), _) => ProducerNews::Acked,
            (Some("failed"), Some(error)) => ProducerNews::Failed(
                ErrorCode::by_name(error).unwrap_or(ErrorCode::UnknownServerError),
            ),
            _ => ProducerNews::Pending,
        })
    }
}

/// A reply has one line; its own line breaks are written as `\n`.
fn unescaped(line: &str) -> String {
    let mut text = String::with_capacity(line.len());
    let mut letters = line.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => text.extend(letters.next().map(|next| if next == 'n' { '\n' } else { next })),
            other => text.push(other),
        }
    }
    text
}
