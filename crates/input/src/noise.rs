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

/// A line without the `>` of a quoted mail, the `service |` of Docker Compose, or what `journalctl` puts before a log's own time.
#[must_use]
pub fn unquote(mut line: &str) -> &str {
    while let Some(rest) = line.trim_start().strip_prefix('>') {
        line = rest;
    }
    if let Some(rest) = after_journal_prefix(line) {
        return rest;
    }
    let is_name = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    line.trim_start_matches(is_name).trim_start().strip_prefix('|').unwrap_or(line)
}

/// `Dec 28 10:00:00 host kafka-server-start.sh[12]: [2026-12-28 …`
fn after_journal_prefix(line: &str) -> Option<&str> {
    if !matches!(line.as_bytes(), [_, _, _, b' ', _, _, b' ', _, _, b':', _, _, b':', ..]) {
        return None;
    }
    let (prefix, rest) = line.split_once("]: ")?;
    (prefix.split_whitespace().count() == 5 && rest.starts_with('[')).then_some(rest)
}
