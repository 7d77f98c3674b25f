//! Texts in stored links say with a name and a comment what `own-cluster` and `user-actions` say now.

use crate::model::Scenario;

/// The name that stands for `own-cluster`.
pub(crate) const NAME: &str = "my-cluster";
/// The comment that stands for `user-actions`.
pub(crate) const COMMENT: &str = "# User actions";

/// Gives a scenario what its text says in the former way.
pub(super) fn convert(text: &str, scenario: &mut Scenario) {
    scenario.is_own_cluster |= scenario.slug() == NAME;
    if let Some(line) = comment_line(text) {
        scenario.mark_user_actions_after(line);
    }
}

/// The line of the comment.
pub(crate) fn comment_line(text: &str) -> Option<u32> {
    text.lines().zip(1..).find_map(|(line, number)| (line == COMMENT).then_some(number))
}
