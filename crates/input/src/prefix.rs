//! Separates a line from what mail programs, container runtimes and log viewers put before it.

use serde::Deserialize;

use crate::{clean, is_log};

/// A line, and what its prefixes say.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Prefixed<'a> {
    /// The service, pod, host or file that the line came from. Empty if no prefix names one.
    pub source: &'a str,
    /// When the container runtime or the journal received the line, as in RFC 3339 or as `2026-12-28 10:00:00 UTC`.
    pub time: Option<&'a str>,
    /// The line without its prefixes.
    pub text: &'a str,
}

/// A line without the `>` of a quoted mail, the `service |` of Docker Compose, or what `journalctl`, `kubectl logs`,
/// `docker logs`, stern and `grep` put before a log's own time.
#[must_use]
pub fn unquote(line: &str) -> &str {
    split(line).text
}

/// Reads the prefixes that [`unquote`] removes.
#[must_use]
pub fn split(mut line: &str) -> Prefixed<'_> {
    while let Some(rest) = line.trim_start().strip_prefix('>') {
        line = rest;
    }
    let mut parts = Prefixed { source: "", time: None, text: line };
    if let Some(found) = journal(line) {
        return found;
    }
    // Docker Compose prints the time before or after the service, depending on its version.
    parts.take_time();
    let readers = [compose, kubectl, stern];
    if let Some(found) = readers.iter().find_map(|read| read(parts.text)) {
        (parts.source, parts.text) = found;
        parts.take_time();
    }
    if let Some(found) = grep(parts.text) {
        (parts.source, parts.text) = found;
    }
    parts
}

impl Prefixed<'_> {
    fn take_time(&mut self) {
        if let Some((time, text)) = container_time(self.text) {
            (self.time, self.text) = (self.time.or(Some(time)), text);
        }
    }
}

/// Rewrites a line that Docker or stern has wrapped in JSON as a line with a prefix, which needs no unescaping.
pub(crate) fn from_json(line: &str) -> Option<String> {
    let key = line.trim_start().strip_prefix("{\"")?.split('"').next()?;
    let (prefix, message) = match key {
        "log" => docker_json(line)?,
        "message" | "namespace" | "pod" => stern_json(line)?,
        _ => return None,
    };
    let message = clean(message.trim_end());
    let end = if line.ends_with('\n') { "\n" } else { "" };
    (!message.contains('\n')).then(|| format!("{prefix}{message}{end}"))
}

/// The prefix of a CRI log file and the message, from a line of Docker's `json-file` driver.
fn docker_json(line: &str) -> Option<(String, String)> {
    #[derive(Deserialize)]
    struct Record<'a> {
        log: String,
        time: &'a str,
    }
    let Record { log, time } = serde_json::from_str(line).ok()?;
    Some((format!("{time} stdout F "), log))
}

/// The prefix of `kubectl logs` and the message, from a line of `stern -o json` or `stern -o extjson`.
fn stern_json(line: &str) -> Option<(String, String)> {
    #[derive(Deserialize)]
    struct Record<'a> {
        message: String,
        #[serde(default)]
        timestamp: &'a str,
        #[serde(default)]
        namespace: &'a str,
        #[serde(alias = "podName")]
        pod: &'a str,
        #[serde(alias = "containerName")]
        container: &'a str,
    }
    let Record { message, timestamp, namespace, pod, container } =
        serde_json::from_str(line).ok()?;
    let mut prefix = format!("[pod/{pod}.{namespace}/{container}] ");
    if starts_with_date(timestamp) {
        prefix.extend([timestamp, " "]);
    }
    Some((prefix, message))
}

/// Whether a text begins like `2026-12-28`.
#[must_use]
pub fn starts_with_date(text: &str) -> bool {
    matches!(text.as_bytes(), [b'2', _, _, _, b'-', _, _, b'-', ..])
}

/// Whether a text begins with a logger's time, in Kafka's layout or in Strimzi's.
fn starts_message(text: &str) -> bool {
    text.strip_prefix('[').is_some_and(starts_with_date) || starts_with_date(text) && is_log(text)
}

/// Whether a text is part of an exception or of a list of settings, which a logger prints without a time.
fn continues_message(text: &str) -> bool {
    let class = text.split([' ', ':', '\n']).next().unwrap_or_default();
    let is_word = |rest: &str| rest.starts_with(|c: char| c.is_alphanumeric() || ".\t".contains(c));
    text.strip_prefix('\t').is_some_and(is_word)
        || ["Caused by: ", " (kafka.", " (org.apache."].iter().any(|start| text.starts_with(start))
        || class.contains('.') && (class.ends_with("Exception") || class.ends_with("Error"))
}

/// `2026-12-28T10:00:00.123456789Z …`, with `stdout F` in a CRI log file. A logger's own time stays in the line.
fn container_time(line: &str) -> Option<(&str, &str)> {
    const STREAMS: [&str; 4] = ["stdout F", "stderr F", "stdout P", "stderr P"];
    let line = line.trim_start();
    if !starts_with_date(line) || line.as_bytes().get(10) != Some(&b'T') {
        return None;
    }
    let (time, rest) = line.split_once([' ', '\n']).unwrap_or((line, ""));
    if let Some(rest) = STREAMS.iter().find_map(|stream| rest.strip_prefix(stream)) {
        return Some((time, rest.strip_prefix(' ').unwrap_or(rest)));
    }
    let fraction = time.split_once('.').map_or("", |(_, fraction)| fraction);
    let has_nanoseconds = fraction.bytes().take_while(u8::is_ascii_digit).count() == 9;
    (has_nanoseconds || starts_message(rest) || continues_message(rest)).then_some((time, rest))
}

/// `kafka-1  | …`, or `kafka.1.x7c1qk2v9m3d@node-1    | …` from `docker service logs`.
fn compose(line: &str) -> Option<(&str, &str)> {
    let end =
        line.find(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_' | '.' | '@'))?;
    Some((&line[..end], line[end..].trim_start().strip_prefix('|')?))
}

/// `[pod/kafka-1/kafka] …`
fn kubectl(line: &str) -> Option<(&str, &str)> {
    line.strip_prefix("[pod/")?.split_once("] ")
}

/// `kafka-1 kafka …`, possibly after a namespace. Only the text after the names tells them from other words.
fn stern(line: &str) -> Option<(&str, &str)> {
    fn name(text: &str) -> Option<(&str, &str)> {
        let end = text.find(|c| !matches!(c, 'a'..='z' | '0'..='9' | '-' | '.'))?;
        Some((&text[..end], text[end..].strip_prefix(' ').filter(|_| end > 0)?))
    }
    [line, name(line)?.1].into_iter().find_map(|start| {
        let (_pod, rest) = name(start)?;
        let (_container, rest) = name(rest)?;
        let source = &line[..line.len() - rest.len() - 1];
        // The time of `--timestamps=short` has neither a year nor a zone.
        let rest = match rest.as_bytes() {
            [_, _, b'-', _, _, b' ', _, _, b':', _, _, b':', _, _, b' ', ..] => &rest[15..],
            _ => rest,
        };
        let is_logged =
            starts_message(rest) || continues_message(rest) || container_time(rest).is_some();
        is_logged.then_some((source, rest))
    })
}

/// `server.log:12:[2026-12-28 …`
fn grep(line: &str) -> Option<(&str, &str)> {
    let (prefix, rest) = line.split_at(line.find(['[', ' '])?);
    let place = prefix.strip_suffix([':', '-']).filter(|_| starts_message(rest))?;
    let without_number = place.trim_end_matches(|c: char| c.is_ascii_digit());
    Some((without_number.trim_end_matches([':', '-']), rest))
}

/// `Dec 28 10:00:00 host kafka-server-start.sh[12]: [2026-12-28 …`, with or without the host.
fn journal(line: &str) -> Option<Prefixed<'_>> {
    /// `journalctl` replaces a tab with these spaces.
    const TAB: &str = "        ";
    let (time, rest) = journal_time(line)?;
    let (first, after_first) = rest.split_once(' ')?;
    let (source, rest) = if first.ends_with("]:") { ("", rest) } else { (first, after_first) };
    let (program, text) = rest.split_once(' ').filter(|(program, _)| program.ends_with("]:"))?;
    let is_logged = text.starts_with('[')
        || text.starts_with(TAB)
        || starts_message(text)
        || continues_message(text)
        || program.starts_with("kafka-server-st");
    is_logged.then_some(Prefixed { source, time, text })
}

/// The time in a `short` output mode of `journalctl`, if that time has a year, and the rest of the line.
fn journal_time(line: &str) -> Option<(Option<&str>, &str)> {
    let split_after = |start: usize| {
        let end = start + line.get(start..)?.find(' ')?;
        Some((&line[..end], &line[end + 1..]))
    };
    match line.as_bytes() {
        // `short` and `short-precise`: `Dec 28 10:00:00`
        [_, _, _, b' ', _, _, b' ', _, _, b':', _, _, b':', ..] => {
            Some((None, split_after("Dec 28 ".len())?.1))
        }
        // `short-iso` and `short-iso-precise`: `2026-12-28T10:00:00+09:00`
        [b'2', _, _, _, b'-', _, _, b'-', _, _, b'T', ..] => {
            split_after(0).map(|(time, rest)| (Some(time), rest))
        }
        // `short-full` and `with-unit`: `Mon 2026-12-28 10:00:00 UTC`
        [b'A'..=b'Z', _, _, b' ', b'2', _, _, _, b'-', _, _, b'-', _, _, b' ', ..] => {
            let (time, rest) = split_after("Mon 2026-12-28 10:00:00 ".len())?;
            Some((Some(&time["Mon ".len()..]), rest))
        }
        _ => None,
    }
}
