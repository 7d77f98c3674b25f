//! Lists the mistakes of a scenario file, briefly enough for a terminal.

use highwater_scenario::ScenarioError;

/// The most characters of a wrong word that are quoted.
const FOUND_MAX: usize = 40;

/// One line for each mistake. A long list of accepted words is printed only once, and only if there is no suggestion.
pub(super) fn list(source: &str, errors: Vec<ScenarioError>) -> String {
    let (mut lines, mut long_lists) = (Vec::new(), Vec::new());
    for mut error in errors {
        if let Some(found) = &mut error.found
            && let Some((end, _)) = found.char_indices().nth(FOUND_MAX)
        {
            found.replace_range(end.., "…");
        }
        if error.accepts_many() {
            if error.suggestion.is_some() || long_lists.contains(&error.accepted) {
                error.accepted.clear();
            } else {
                long_lists.push(error.accepted.clone());
            }
        }
        lines.push(format!("{source}:{error}"));
    }
    lines.join("\n")
}
