//! Statements that are completed when they run: roles, names, loops, and captions with a guard.

use std::rc::Rc;

use highwater_engine::Command;

use super::actions::ScriptHead;
use super::brokers::{alias, brokers};
use super::conditions::{begins_condition, condition};
use super::cursor::{Cursor, Parsed, Spot};
use super::names::Names;
use super::predict::subject;
use crate::captions::{VALUES, placeholders};
use crate::error::{Alternative, Problem};
use crate::roles::{Guard, Template, TemplateKind};
use crate::script::{Action, Text};

fn template(cursor: &Cursor<'_>, kind: TemplateKind, name: Option<Rc<str>>, from: usize) -> Action {
    let (selectors, source) = (cursor.selectors.clone(), cursor.source_from(from));
    Action::Template(Box::new(Template { kind, selectors, name, source }))
}

/// `[as NAME]`
fn remembered_as(cursor: &mut Cursor<'_>) -> Parsed<Option<Rc<str>>> {
    let is_named = !cursor.selectors.is_empty() && cursor.takes_word("as");
    is_named.then(|| alias(cursor)).transpose()
}

/// The action itself, or its template if its line has roles or goes on with `as NAME`.
pub(super) fn with_roles(cursor: &mut Cursor<'_>, action: Action) -> Parsed<Action> {
    let name = match &action {
        Action::Template(_) => return Ok(action),
        Action::Command(command) if !matches!(command, Command::Produce(_)) => {
            remembered_as(cursor)?
        }
        _ => None,
    };
    let is_plain = !cursor.has_roles && name.is_none();
    Ok(if is_plain { action } else { template(cursor, TemplateKind::Action(action), name, 0) })
}

/// `isolate BROKERS [from BROKERS] [as NAME]`, and `reconnect`
pub(super) fn isolation(
    cursor: &mut Cursor<'_>,
    names: &Names,
    kind: TemplateKind,
) -> Parsed<Action> {
    brokers(cursor, names, None)?;
    if cursor.takes_word("from") {
        brokers(cursor, names, None)?;
    }
    let name = remembered_as(cursor)?;
    Ok(template(cursor, kind, name, 0))
}

/// `let NAME = BROKERS` and `for NAME in BROKERS`
pub(super) fn binding(
    cursor: &mut Cursor<'_>,
    names: &Names,
    kind: TemplateKind,
) -> Parsed<Action> {
    let name = alias(cursor)?;
    if kind == TemplateKind::For {
        cursor.choice(&[("in", ())])?
    } else {
        cursor.equals()?
    }
    brokers(cursor, names, None)?;
    Ok(template(cursor, kind, Some(name), 0))
}

/// The name that a line gives, even if it has an error, so that its uses are not errors as well.
pub(super) fn declared_name(head: ScriptHead, mut cursor: Cursor<'_>) -> Option<Rc<str>> {
    if !(matches!(head, ScriptHead::Let | ScriptHead::For)
        || head == ScriptHead::Target && cursor.takes_word("let"))
    {
        cursor.skip_past("as");
    }
    alias(&mut cursor).ok()
}

/// `[always | if expected | if CONDITION]`
fn guard(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Option<Guard>> {
    Ok(if cursor.takes_word("always") {
        Some(Guard::Always)
    } else if !cursor.takes_word("if") {
        None
    } else if cursor.takes_word("expected") {
        Some(Guard::Expected)
    } else {
        Some(Guard::If(condition(cursor, names)?))
    })
}

/// `say [LANGUAGE] "…" [GUARD]`. Braces mark values only in a caption with a guard.
pub(super) fn say(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Action> {
    let column = cursor.fail(Problem::Unexpected).column;
    let (language, words) = super::text::read(cursor)?;
    let mut text = Text::default();
    text.set(language, Rc::clone(&words));
    let from = cursor.position();
    let Some(guard) = guard(cursor, names)? else { return Ok(Action::Say(text)) };
    let known = || VALUES.into_iter().chain(names.aliases.iter().map(|name| &**name));
    if let Some(text) = placeholders(&words).find(|name| !known().any(|it| it == *name)) {
        let accepted = known().map(|name| Alternative::Name(name.to_owned())).collect();
        return Err(cursor
            .fail_at(Spot { text, column }, Problem::UnknownValue)
            .accepting(accepted));
    }
    Ok(template(cursor, TemplateKind::Say(text, guard), None, from))
}

/// `predict SUBJECT [GUARD]`
pub(super) fn predict(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Action> {
    let begins_guard = |word: &str, next: Option<&str>| match word {
        "always" => !names.is_topic_or_batch(word),
        "if" => next.is_some_and(|next| next == "expected" || begins_condition(next)),
        _ => false,
    };
    let subject = cursor.up_to(begins_guard, |cursor| subject(cursor, names))?;
    Ok(match guard(cursor, names)? {
        Some(guard) => template(cursor, TemplateKind::Predict(subject, guard), None, 0),
        None => Action::Predict(subject),
    })
}

/// Adds a caption to the one before it, if that is the same caption in the other language.
pub(super) fn merge_translation(before: &mut Action, next: &Action) -> bool {
    let text = match (before, next) {
        (Action::Say(text), Action::Say(_)) => text,
        (Action::Template(before), Action::Template(next)) if before.source == next.source => {
            let TemplateKind::Say(text, _) = &mut before.kind else { return false };
            text
        }
        _ => return false,
    };
    match next.caption() {
        Some(Text { ko: Some(ko), en: None }) if text.ko.is_none() => text.ko = Some(Rc::clone(ko)),
        Some(Text { en: Some(en), ko: None }) if text.en.is_none() => text.en = Some(Rc::clone(en)),
        _ => return false,
    }
    true
}
