//! The lines that are known to say nothing about a cluster's health. Any other line that is not read prevents an all-clear.

use highwater_input::prefix::starts_with_date;
use highwater_input::{is_fence, is_log, is_prompt};

use super::blocks::is_name;
use super::phrases::{Phrases, after_start};
use super::routine::{has_kafka_logger, has_warning, suggests_fault};
use super::{status_lines, tool_messages};

/// How the messages of the JVM, shells, `ssh`, `kubectl`, Docker, `journalctl` and Kafka's tools begin.
const NOISE_STARTS: &[&str] = &[
    "SLF4J",
    "log4j:WARN",
    "Picked up ",
    "NOTE: Picked up ",
    "OpenJDK 64-Bit Server VM warning: If the number of processors",
    "OpenJDK 64-Bit Server VM warning: Option",
    "OpenJDK 64-Bit Server VM warning: Sharing",
    "Error: JMX",
    "WARNING: An illegal reflective access",
    "WARNING: Illegal reflective access",
    "WARNING: Please consider reporting",
    "WARNING: Use --illegal-access",
    "WARNING: All illegal access",
    "WARNING: Due to limitations in metric names",
    "Warning: Permanently added",
    "Last login: ",
    "[sudo] password for ",
    "Switched to context ",
    "egrep: warning: egrep is obsolescent",
    "Defaulted container",
    "Defaulting container name",
    "Unable to use a TTY",
    "If you don't see a command prompt",
    "What's next",
    "Try Docker Debug",
    "Learn more at https://docs.docker.com",
    "-- Logs begin at ",
    "-- Journal begins at ",
    "Welcome to ZooKeeper",
    "JLine support is",
    "WATCHER::",
    "WatchedEvent state:SyncConnected",
    "[zk: ",
];

/// Warnings and errors about a tool's own set-up.
static NOISE_PHRASES: Phrases = Phrases::new(&[&[
    "was supplied but isn't a known config",
    "were supplied but are not used yet",
    "Reconfiguration failed: No configuration found",
    "`version` is obsolete",
    "[warning][os,container]",
]]);

/// How the settings of the file for `--command-config` begin.
const CLIENT_SETTINGS: &[&str] = &[
    "bootstrap.servers=",
    "client.id=",
    "request.timeout.ms=",
    "sasl.",
    "security.protocol=",
    "ssl.",
];

/// Whether a line is a client's setting, or continues `sasl.jaas.config`.
fn is_client_setting(line: &str) -> bool {
    let name = line.split_once('=').map(|(name, _)| name).filter(|name| !name.contains(' '));
    name.is_some_and(|name| {
        CLIENT_SETTINGS.iter().any(|start| line.starts_with(start))
            || ["username", "password"].contains(&name) && line.ends_with(['\\', ';'])
    })
}

/// Whether a line is a prompt with its command, markup, or a message that tools print on any cluster.
pub(super) fn is_noise(line: &str) -> bool {
    // A log has millions of lines, and no other kind of noise begins with a date.
    if starts_with_date(line.trim_start_matches('[')) {
        return is_typed(line) || NOISE_PHRASES.occur_in(line);
    }
    let words: Vec<&str> = line.split_ascii_whitespace().take(5).collect();
    let is_short_message = matches!(
        words[..],
        ["EOF" | "exit" | "logout"]
            | ["exit", "code" | "status", "0"]
            | ["real" | "user" | "sys", _]
            | ["Connecting", "to", _]
            | ["Connection", "to", _, "closed."]
            | ["==>", _, "<=="]
            // stern begins to follow a container.
            | ["+", _, "›", _] | ["+", _, _, "›", _]
    );
    // The first of a prompt's two lines, in Git Bash and Starship.
    let is_directory = match words[..] {
        [_, "MINGW64", ..] => true,
        [path] | [path, "on" | "via" | "took", ..] => path == "~" || path.starts_with("~/"),
        _ => false,
    };
    is_short_message
        || is_directory
        || is_fence(line)
        || is_typed(line)
        || !line.contains(char::is_alphanumeric)
        || is_client_setting(line)
        || is_logger_name(line)
        || is_attaching(line)
        || status_lines::is_healthy(line)
        || tool_messages::is_success(line)
        || NOISE_STARTS.iter().any(|start| after_start(line, start).is_some())
        || NOISE_PHRASES.occur_in(line)
}

/// `docker compose up` names the containers whose logs follow.
fn is_attaching(line: &str) -> bool {
    line.strip_prefix("Attaching to ").is_some_and(|names| names.split(", ").all(is_name))
}

/// The end of a message of several lines.
pub(super) fn is_logger_name(line: &str) -> bool {
    line.starts_with('(') && line.split_whitespace().count() <= 2 && has_kafka_logger(line)
}

/// Stricter than [`is_prompt`]: librdkafka's log, kcat's messages, a percentage and a remark after `#` look like prompts too.
pub(super) fn is_typed(line: &str) -> bool {
    // Most lines have no sign of a prompt, and these searches are quicker than the one for all signs.
    let has_sign = memchr::memchr3(b'$', b'#', b'%', line.as_bytes()).is_some()
        || line.contains('>')
        || !line.is_ascii();
    if !has_sign || !is_prompt(line) {
        return false;
    }
    let Some(at) = line.find(['$', '#', '%', '❯', '➜', '>']) else { return false };
    let (before, rest) = line.split_at(at);
    let is_message = match rest.strip_prefix('%') {
        Some(command) => {
            before
                .rsplit(' ')
                .next()
                .is_some_and(|word| word.starts_with(|c: char| c.is_ascii_digit()))
                || command
                    .trim_start()
                    .starts_with(|c: char| c.is_ascii_digit() || c.is_uppercase())
        }
        None => line.starts_with('#') && suggests_fault(line),
    };
    !is_message && !is_log(before) && !has_warning(rest)
}

/// Whether a line may come from some logger, although it resembles a command or a setting.
pub(super) fn may_be_logged(line: &str) -> bool {
    let is_time = |bytes: &[u8]| {
        matches!(bytes, [b':', b'0'..=b'5', b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9'])
    };
    is_log(line)
        || line.starts_with("{\"")
        || line.contains(" msg=")
        || line.as_bytes().windows(6).any(is_time)
        || suggests_fault(line)
}

/// Whether a line begins the settings that a broker or a client logs when it starts, or continues them.
pub(super) fn lists_settings(line: &str, was_listing: bool) -> bool {
    line.ends_with("Config values:") || was_listing && line.split_whitespace().nth(1) == Some("=")
}
