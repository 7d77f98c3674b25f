//! Suggestions for statements that people write, and that the language spells otherwise.

use super::actions::ScriptHead;
use super::cursor::Cursor;
use super::names::Names;
use crate::error::{Alternative, Kind, Problem, ScenarioError};
use crate::settings::Setting;

/// The verbs, and what stands before and after their brokers.
const VERBS: &[(&[&str], &str, &str)] = &[
    (&["kill", "crash", "fail", "down"], "stop", "crash"),
    (&["shutdown", "terminate", "halt"], "stop", "clean"),
    (&["power-cut", "power-off", "poweroff", "unplug"], "stop", "power-cut"),
    (&["reboot", "bounce"], "restart", "clean"),
];

/// `stop 0 crash` for `kill 0`, `kill -9 0` or `crash broker 0`.
pub(super) fn statement(mut cursor: Cursor<'_>) -> Option<String> {
    let verb = cursor.word(Kind::Slug).ok()?.text.to_ascii_lowercase();
    if ["//", "--"].contains(&&*verb) {
        let start = cursor.position();
        cursor.skip_rest();
        return Some(format!("# {}", cursor.source_from(start)));
    }
    if verb == "consumer" {
        return Some("consume from earliest".to_owned());
    }
    if verb == "fail" && cursor.takes_word("over") {
        return Some("failover".to_owned());
    }
    let (_, head, mode) = VERBS.iter().find(|(verbs, ..)| verbs.contains(&&*verb))?;
    while ["-9", "the", "broker"].iter().any(|filler| cursor.takes_word(filler)) {}
    let start = cursor.position();
    cursor.up_to(|word, _| matches!(word, "as" | "in"), Cursor::skip_rest);
    let (brokers, end) = (cursor.source_from(start), cursor.position());
    cursor.skip_rest();
    let brokers = if brokers.is_empty() { "leader" } else { &brokers };
    Some([*head, brokers, mode, &cursor.source_from(end)].join(" ").trim_end().to_owned())
}

/// Points from a setting that has no slider to the switch that it can have.
pub(super) fn explain_control(mut error: ScenarioError) -> ScenarioError {
    let mut rows = Setting::ALL.iter().map(|setting| setting.row());
    if let Some(row) = rows.find(|row| row.is_compared && error.found.as_deref() == Some(row.text))
    {
        error.problem = Problem::BelongsTo { statement: "contrast" };
        error.suggestion =
            row.kind.words().get(..2).map(|it| format!("contrast {}={}", row.text, it.join(",")));
    }
    error
}

/// Makes the error of a script's line lead the right way. The cursor is behind the line's first word.
pub(super) fn explain(
    head: ScriptHead,
    mut cursor: Cursor<'_>,
    names: &Names,
    mut error: ScenarioError,
) -> ScenarioError {
    let first = cursor.peek_word().map_or("", |spot| spot.text);
    match head {
        ScriptHead::Restart
            if names.member(&mut cursor.clone()).is_ok()
                || names.controller(&mut cursor.clone()).is_ok() =>
        {
            error.accepted = [format!("stop {first} clean"), format!("start {first}")]
                .map(Alternative::Name)
                .to_vec();
            (error.problem, error.suggestion) = (Problem::OnlyBrokersRestart, None);
        }
        ScriptHead::Stop | ScriptHead::Start if first == "controller" => {
            error.suggestion = Some("c1".to_owned())
        }
        ScriptHead::Expect | ScriptHead::Until if first == "lost" => {
            let start = cursor.position();
            cursor.skip_rest();
            let condition = match &*cursor.source_from(start).replace(' ', "") {
                "lost>0" | "lost>=1" => "not missing = none",
                "lost=0" => "missing = none",
                _ => return error,
            };
            let head = if head == ScriptHead::Expect { "expect" } else { "until" };
            error.suggestion = Some(format!("{head} {condition}"));
        }
        _ => {}
    }
    error
}
