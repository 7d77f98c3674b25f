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
    const STARTS: [&str; 6] =
        ["SLF4J", "log4j:", "Picked up ", "OpenJDK ", "Defaulted container", "Unable to use a TTY"];
    let line = line.trim_start();
    line.split_whitespace().take(5).any(is_level)
        || STARTS.iter().any(|start| line.starts_with(start))
}

/// Whether a word is the level of a logged line.
#[must_use]
pub fn is_level(word: &str) -> bool {
    matches!(
        word.trim_matches(|c| matches!(c, '[' | ']' | ':')),
        "TRACE" | "DEBUG" | "INFO" | "WARN" | "WARNING" | "Warning" | "ERROR"
    )
}

/// Whether a line looks like a fence, a prompt or log output. Data can follow on the same line, so look for that first.
#[must_use]
pub fn is_noise(line: &str) -> bool {
    is_fence(line) || is_prompt(line) || is_log(line)
}
