//! Divides a paste into its configuration files, and into the lines that are about the cluster.

use std::sync::LazyLock;

use highwater_input::{is_fence, is_log};
use regex_lite::Regex;

/// The usual names of an application's configuration files.
pub(crate) const FILE_NAME: &str =
    r"(?:application[\w.-]*\.(?:ya?ml|properties)|(?:producer|consumer)\.properties)";

/// A comment, a prompt or a caption that ends with the path of a configuration file.
static CAPTION: LazyLock<Regex> = LazyLock::new(|| {
    let pattern =
        format!(r"^(?:[#$=/].*?|.*\bcat )??((?:[\w.-]+/)*{FILE_NAME}|[\w.-]*\.env)(?: <==)?\s*$");
    Regex::new(&pattern).expect("a valid pattern")
});

static PROMPT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"^(?:[$%❯➜] |PS |\S+@[^\s=]+[$#] |\S*kafka-[\w.-]+ --)").expect("a valid pattern")
});

/// A key that begins with a small letter, or a variable. Kafka's tools print neither at the start of a line.
static KEY: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"^(?:export )?(?:["'\[]*[a-z][\w.\[\]"'-]*(?:\s*=|:\s|:$)|[A-Z][A-Z\d_]*=)"#)
        .expect("a valid pattern")
});

/// A file, or a part of a paste below the name of a file.
pub(super) struct Section<'a> {
    pub(super) name: Option<&'a str>,
    pub(super) first_line: usize,
    pub(super) lines: Vec<&'a str>,
}

/// The key of a line as it is written.
pub(crate) fn key_of(line: &str) -> &str {
    let line = line.trim_start().trim_start_matches("export ").trim_start_matches(['"', '\'']);
    line.split(['=', ':', ' ', '\t', '"', '\'']).next().unwrap_or(line)
}

pub(crate) fn is_content(line: &str) -> bool {
    let text = line.trim();
    !(text.is_empty() || text.starts_with(['#', '!']) || text.starts_with("---") || is_fence(text))
}

fn caption(line: &str) -> Option<&str> {
    let has_name = [".y", ".properties", ".env"].iter().any(|it| line.contains(it));
    Some(has_name.then(|| CAPTION.captures(line)?.get(1))??.as_str())
}

/// Whether a line begins a variable, or else a key of YAML or properties. `None` if it can be either, or neither.
fn is_variable(line: &str) -> Option<bool> {
    let key = KEY.is_match(line).then(|| key_of(line))?;
    let is_key = key.contains('.') || line.trim_start_matches(key).starts_with(':');
    (is_key || !key.contains(char::is_lowercase)).then_some(!is_key)
}

fn is_description(line: &str) -> bool {
    line.trim_start().starts_with("Topic:") && line.contains("Partition")
}

/// The lines of the configuration and those about the cluster, each with the others left empty. `None` if there are none of the latter.
pub(crate) fn divide(text: &str) -> Option<[String; 2]> {
    let is_of_cluster = |line: &str| {
        is_description(line)
            || ["GROUP ", "NodeId", "ClusterId:"].iter().any(|it| line.starts_with(it))
            || line.starts_with(|it: char| it == '[' || it.is_ascii_digit()) && is_log(line)
    };
    text.lines().any(is_of_cluster).then_some(())?;
    let (mut parts, mut is_own) = ([String::new(), String::new()], true);
    for line in text.lines() {
        // An indented line, a comment and an empty line belong with the line above.
        is_own = if is_description(line) {
            false
        } else if caption(line).is_some() || KEY.is_match(line) || line.trim() == "spring:" {
            true
        } else {
            is_own && (line.starts_with([' ', '\t', '-']) || !is_content(line))
        };
        parts[usize::from(!is_own)] += line;
        parts.iter_mut().for_each(|part| part.push('\n'));
    }
    Some(parts)
}

/// A file with a name is one section. The lines of a section count from the first one that its file has.
pub(super) fn sections<'a>(text: &'a str, name: Option<&'a str>) -> Vec<Section<'a>> {
    let mut all = vec![Section { name, first_line: 1, lines: Vec::new() }];
    let mut has_variables = None;
    for (line, number) in text.lines().zip(1..) {
        if let Some(caption) = name.is_none().then(|| caption(line)).flatten() {
            all.push(Section { name: Some(caption), first_line: number + 1, lines: Vec::new() });
            has_variables = None;
            continue;
        }
        // Variables and keys need no caption between them.
        let kind = name.is_none().then(|| is_variable(line)).flatten();
        if kind.is_some() && has_variables.is_some() && kind != has_variables {
            all.push(Section { name: None, first_line: number, lines: Vec::new() });
        }
        has_variables = kind.or(has_variables);
        let section = all.last_mut().expect("there is a first one");
        let line = if is_fence(line) || PROMPT.is_match(line) { "" } else { line };
        if name.is_none() && line.is_empty() && section.lines.is_empty() {
            section.first_line += 1;
        } else {
            section.lines.push(line);
        }
    }
    all.retain(|it| it.name.is_some() || it.lines.iter().any(|line| is_content(line)));
    all
}
