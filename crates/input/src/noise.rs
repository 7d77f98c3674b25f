//! Recognizes what terminals, loggers and Markdown put around the text that matters.

/// Whether a line opens or closes a code block in Markdown or Jira.
#[must_use]
pub fn is_fence(line: &str) -> bool {
    let line = line.trim();
    ["```", "~~~", "{code", "{noformat"].iter().any(|mark| line.starts_with(mark))
}

/// Whether a line begins with a shell prompt.
#[must_use]
pub fn is_prompt(line: &str) -> bool {
    let line = line.trim();
    let is_windows = line.starts_with("PS ") || line.get(1..3) == Some(":\\");
    is_windows
        || line.starts_with(['$', '#', '%', '❯', '➜'])
        || line.split_whitespace().take(4).any(|word| word.ends_with(['$', '#', '%']))
}

/// Whether a line comes from a logger, the JVM or `kubectl`.
#[must_use]
pub fn is_log(line: &str) -> bool {
    const LEVELS: [&str; 7] = ["TRACE", "DEBUG", "INFO", "WARN", "WARNING", "Warning", "ERROR"];
    const STARTS: [&str; 6] =
        ["SLF4J", "log4j:", "Picked up ", "OpenJDK ", "Defaulted container", "Unable to use a TTY"];
    let mut words = line.split_whitespace().take(5);
    STARTS.iter().any(|start| line.trim_start().starts_with(start))
        || words.any(|word| LEVELS.contains(&word.trim_matches(['[', ']', ':'])))
}

/// Whether a line looks like a fence, a prompt or log output. Data can follow on the same line, so look for that first.
#[must_use]
pub fn is_noise(line: &str) -> bool {
    is_fence(line) || is_prompt(line) || is_log(line)
}

/// A line without the `>` of a quoted mail, the `service |` of Docker Compose, or what `journalctl`, `kubectl logs`,
/// `docker logs` and `grep` put before a log's own time.
#[must_use]
pub fn unquote(mut line: &str) -> &str {
    while let Some(rest) = line.trim_start().strip_prefix('>') {
        line = rest;
    }
    if let Some(rest) = after_journal_prefix(line) {
        return rest;
    }
    let is_name = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let line = line.trim_start_matches(is_name).trim_start().strip_prefix('|').unwrap_or(line);
    let line = line
        .strip_prefix("[pod/")
        .and_then(|it| it.split_once("] "))
        .map_or(line, |(_, rest)| rest);
    after_container_time(line).or_else(|| after_grep_prefix(line)).unwrap_or(line)
}

/// `[2026-12-28 …`
fn starts_with_date(text: &str) -> bool {
    matches!(text.as_bytes(), [b'[', b'2', _, _, _, b'-', _, _, b'-', ..])
}

/// `2026-12-28T10:00:00.123456789Z stdout F [2026-12-28 …`. It stays where it is a message's only time.
fn after_container_time(line: &str) -> Option<&str> {
    let (time, rest) = line.trim_start().split_once(' ')?;
    let is_time = matches!(time.as_bytes(), [b'2', _, _, _, b'-', _, _, b'-', _, _, b'T', ..]);
    let rest = rest.strip_prefix("stdout F ").or(rest.strip_prefix("stderr F ")).unwrap_or(rest);
    (is_time && (starts_with_date(rest) || rest.starts_with('\t'))).then_some(rest)
}

/// `server.log:12:[2026-12-28 …`
fn after_grep_prefix(line: &str) -> Option<&str> {
    let (prefix, rest) = line.split_at(line.find(['[', ' '])?);
    (prefix.ends_with([':', '-']) && starts_with_date(rest)).then_some(rest)
}

/// `Dec 28 10:00:00 host kafka-server-start.sh[12]: [2026-12-28 …`
fn after_journal_prefix(line: &str) -> Option<&str> {
    if !matches!(line.as_bytes(), [_, _, _, b' ', _, _, b' ', _, _, b':', _, _, b':', ..]) {
        return None;
    }
    let (prefix, rest) = line.split_once("]: ")?;
    let is_kafka = rest.starts_with('[') || prefix.contains(" kafka-server-st");
    (prefix.split_whitespace().count() == 5 && is_kafka).then_some(rest)
}
