//! Finds the plan in the output of `kafka-reassign-partitions.sh --generate`, or among prompts and fences.

use highwater_input::{clean, is_noise, unquote};

const CURRENT: &str = "Current partition replica assignment";
const PROPOSED: &str = "Proposed partition reassignment configuration";

/// How the lines of a command, a here-document and the output of `--execute` begin.
const AROUND_PLAN: [&str; 7] = [
    "--",
    "cat ",
    "EOF",
    "Warning: You must run",
    "The inter-broker throttle",
    "The replica-alter-dir throttle",
    "Successfully started",
];

/// The text with everything around the plan blanked, so that positions stay the same.
///
/// `None` if it has only the current assignment, which would pass as a harmless plan.
pub(super) fn plan_text(text: &str) -> Option<String> {
    let text = clean(text);
    let start = match text.find(PROPOSED) {
        Some(heading) => heading + PROPOSED.len(),
        None if text.contains(CURRENT) => return None,
        None => 0,
    };
    let mut plan: String = blanked(&text[..start]).collect();
    for line in text[start..].split_inclusive('\n') {
        let content = unquote(line);
        let is_json = content.trim_start().starts_with(['"', '}', ']']) || content.contains("\":");
        let is_command = content.contains("kafka-reassign-partitions")
            || AROUND_PLAN.iter().any(|start| content.trim_start().starts_with(start));
        let content = if (is_noise(content) || is_command) && !is_json { "" } else { content };
        plan.extend(blanked(&line[..line.len() - content.len()]));
        // A file without a final line break has the next prompt on its last line.
        match content.rfind('}').map(|end| content.split_at(end + 1)) {
            Some((json, rest)) if is_noise(rest) && !rest.contains('"') => {
                plan.extend(json.chars().chain(blanked(rest)))
            }
            _ => plan.push_str(content),
        }
    }
    Some(plan)
}

fn blanked(text: &str) -> impl Iterator<Item = char> {
    text.chars().map(|c| if c == '\n' { c } else { ' ' })
}
