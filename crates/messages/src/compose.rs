//! Putting a text together: what a language says under a key, with values in it.
//!
//! Only appends; the one look backwards is a particle's, at what has been written before it.

use std::borrow::Cow;
use std::rc::Rc;

use highwater_protocol::{ErrorCode, LeaderEpoch, Offset};

use crate::argument::Context;
use crate::keys::Key;
use crate::lang::Lang;
use crate::pack::{self, PackedText};
use crate::particle::Particle;
use crate::record_label;
use crate::tell::Sentence;

/// Something that a text is told.
#[derive(Clone)]
pub(crate) enum TextValue<'a> {
    /// A number, with commas between thousands.
    Number(u64),
    /// As it is.
    Text(Cow<'a, str>),
    /// One offset, or the first and the last one of several. The end is exclusive.
    Offsets(u32, u32),
    /// Records by name; several of one batch by its name and number.
    Records(&'a str, u32),
    /// Another text, without values.
    Said(Key),
}

impl TextValue<'_> {
    fn put(&self, out: &mut String, lang: Lang) {
        match *self {
            TextValue::Number(number) => out.push_str(&grouped(number)),
            TextValue::Text(ref text) => out.push_str(text),
            TextValue::Offsets(first, end) => {
                out.push_str(&grouped(first.into()));
                if first + 1 < end {
                    out.push('–');
                    out.push_str(&grouped((end - 1).into()));
                }
            }
            TextValue::Records(name, count) if count > 1 => {
                fill(
                    out,
                    lang,
                    entry(lang, Key::BatchOf).what,
                    &[record_label(name).into(), count.into()],
                );
            }
            TextValue::Records(name, _) => out.push_str(&record_label(name)),
            TextValue::Said(key) => out.push_str(said(lang, key)),
        }
    }
}

macro_rules! values_from {
    ($($from:ty: $value:ident => $made:expr;)*) => {
        $(impl<'a> From<$from> for TextValue<'a> {
            fn from($value: $from) -> TextValue<'a> {
                $made
            }
        })*
    };
}

values_from! {
    u8: number => TextValue::Number(number.into());
    u32: number => TextValue::Number(number.into());
    u64: number => TextValue::Number(number);
    Option<u32>: number => number.map_or("–".into(), TextValue::from);
    &'a str: text => TextValue::Text(Cow::Borrowed(text));
    String: text => TextValue::Text(Cow::Owned(text));
    &'a String: text => TextValue::Text(Cow::Borrowed(text));
    &u8: number => TextValue::Number((*number).into());
    &u32: number => TextValue::Number((*number).into());
    &u64: number => TextValue::Number(*number);
    Offset: offset => TextValue::Number(offset.0.into());
    &Offset: offset => TextValue::Number(offset.0.into());
    LeaderEpoch: epoch => TextValue::Number(epoch.0.into());
    &LeaderEpoch: epoch => TextValue::Number(epoch.0.into());
    ErrorCode: error => error.name().into();
    &ErrorCode: error => error.name().into();
    &'a Rc<str>: text => TextValue::Text(Cow::Borrowed(text));
    Key: key => TextValue::Said(key);
}

/// A number with commas between thousands.
#[must_use]
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3);
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// Adds a template with its values. In packed words `{0}` is the first value, `{0a}` that with a particle,
/// `{a}` a particle after what was written before.
pub(crate) fn fill(out: &mut String, lang: Lang, template: &str, values: &[TextValue<'_>]) {
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        out.push_str(before);
        let (mark, after) = after.split_once('}').unwrap_or((after, ""));
        for byte in mark.bytes() {
            if let Some(particle) = Particle::by_letter(byte) {
                out.push_str(particle.after(out));
            } else if let Some(value) = values.get(usize::from(byte.wrapping_sub(b'0'))) {
                value.put(out, lang);
            }
        }
        rest = after;
    }
    out.push_str(rest);
}

fn entry(lang: Lang, key: Key) -> PackedText<'static> {
    pack::entry(lang, key as usize)
}

/// What is said under a key that has no values.
pub(crate) fn said(lang: Lang, key: Key) -> &'static str {
    entry(lang, key).what
}

/// What is said under a key. Called by [`text!`], which counts the values.
pub(crate) fn say(context: impl Context, key: Key, values: &[TextValue<'_>]) -> String {
    let lang = context.lang();
    template(lang, entry(lang, key).what, values)
}

/// What is said under a key, and why. Called by [`sentence!`], which counts the values.
pub(crate) fn say_and_why(context: impl Context, key: Key, values: &[TextValue<'_>]) -> Sentence {
    let lang = context.lang();
    let PackedText { what, why } = entry(lang, key);
    Sentence { what: template(lang, what, values), why: template(lang, why, values) }
}

/// A text that is the same in every language but for its values.
pub(crate) fn template(lang: Lang, template: &str, values: &[TextValue<'_>]) -> String {
    let mut out = String::with_capacity(template.len() + 4 * values.len());
    fill(&mut out, lang, template, values);
    out
}

/// Runs in the compiler, for [`assert_entry!`].
#[track_caller]
pub(crate) const fn check_entry(key: Key, has_why: bool, values: &str) {
    assert!(has_why || !key.has_why(), "it has a why in crates/catalog/en.txt: use sentence!");
    assert!(!has_why || key.has_why(), "it has no why in crates/catalog/en.txt: use text!");
    assert!(
        takes(key, values),
        "crates/catalog/en.txt names other values for this key, or in another order"
    );
}

/// Whether a key is given these values.
const fn takes(key: Key, given: &str) -> bool {
    let (named, given) = (key.values().as_bytes(), given.as_bytes());
    // What is given ends in a comma and a space.
    let len = given.len().saturating_sub(2);
    if named.len() != len {
        return false;
    }
    let mut at = 0;
    while at < len {
        if named[at] != given[at] {
            return false;
        }
        at += 1;
    }
    true
}

/// A text by its key, with its values by name: `text!(lang, Parked { follower })`. That these are the key's
/// values, and that it has no why that would be lost, is checked when this is compiled.
macro_rules! text {
    ($lang:expr, $key:ident $({ $($name:ident $(: $value:expr)?),* $(,)? })?) => {{
        $crate::compose::assert_entry!($key, false, $($($name)*)?);
        $crate::compose::with_values!($crate::compose::say, $lang, $key, $($($name $(: $value)?),*)?)
    }};
}
pub(crate) use text;

/// A sentence and why by its key: `sentence!(lang, Reset { from, to })`.
macro_rules! sentence {
    ($lang:expr, $key:ident $({ $($name:ident $(: $value:expr)?),* $(,)? })?) => {{
        $crate::compose::assert_entry!($key, true, $($($name)*)?);
        $crate::compose::with_values!($crate::compose::say_and_why, $lang, $key, $($($name $(: $value)?),*)?)
    }};
}
pub(crate) use sentence;

/// Defines a public function for each key: `name(value) = Key;`. Values are inserted as they display, so the id of a
/// real broker gets no thousands separator.
macro_rules! messages {
    ($($(#[$attribute:meta])* $name:ident($($value:ident),*) = $key:ident;)*) => {
        $($crate::compose::assert_entry!($key, false, $($value)*);)*
        $crate::compose::unchecked_messages! { $($(#[$attribute])* $name($($value),*) = $key;)* }
    };
}
pub(crate) use messages;

/// The same for rows that the build script derives from the catalog, whose checks would only slow the compiler.
macro_rules! unchecked_messages {
    ($($(#[$attribute:meta])* $name:ident($($value:ident),*) = $key:ident;)*) => {$(
        $(#[$attribute])*
        #[doc = concat!("The catalog entry `", stringify!($key), "`.")]
        #[must_use]
        pub fn $name(lang: $crate::Lang, $($value: impl std::fmt::Display),*) -> String {
            $crate::compose::with_values!($crate::compose::say, lang, $key, $($value: &$value.to_string()),*)
        }
    )*};
}
pub(crate) use unchecked_messages;

/// Fails the build unless the catalog agrees on whether a key has a why, and on the names of its values.
macro_rules! assert_entry {
    ($key:ident, $has_why:literal, $($name:ident)*) => {
        const _: () = $crate::compose::check_entry(
            $crate::keys::Key::$key,
            $has_why,
            concat!($(stringify!($name), ", "),*),
        );
    };
}
pub(crate) use assert_entry;

/// Calls what says a key with the values that it has.
macro_rules! with_values {
    ($say:path, $lang:expr, $key:ident, $($name:ident $(: $value:expr)?),*) => {{
        let context = $lang;
        $say(
            context,
            $crate::keys::Key::$key,
            &[$($crate::argument::Argument::resolve($crate::compose::by_name!($name, $crate::compose::value!($name $($value)?)), context),)*],
        )
    }};
}
pub(crate) use with_values;

/// A value's name says whether it is a broker or a controller.
macro_rules! by_name {
    (broker, $value:expr) => {
        $crate::argument::IntoBroker::into_broker($value)
    };
    (leader, $value:expr) => {
        $crate::argument::IntoBroker::into_broker($value)
    };
    (follower, $value:expr) => {
        $crate::argument::IntoBroker::into_broker($value)
    };
    (controller, $value:expr) => {
        $crate::argument::IntoController::into_controller($value)
    };
    ($other:ident, $value:expr) => {
        $value
    };
}
pub(crate) use by_name;

/// A value that is called like its variable, or has an expression of its own.
macro_rules! value {
    ($name:ident) => {
        $name
    };
    ($name:ident $value:expr) => {
        $value
    };
}
pub(crate) use value;

#[cfg(test)]
mod tests {
    use super::*;

    fn ko(text: &str, values: &[TextValue<'_>]) -> String {
        template(Lang::Ko, text, values)
    }

    #[test]
    fn particles_look_at_what_was_written() {
        let values = [3_u8.into(), 2_u32.into(), "{1, 2}".into()];
        assert_eq!(ko("브로커 {0a} m{1c} {2e}", &values), "브로커 3이 m2를 {1, 2}로");
        assert_eq!(ko("“{0}”{f}고", &["끝".into()]), "“끝”이라고");
    }

    #[test]
    fn values_are_put_in_any_order_and_repeated() {
        assert_eq!(ko("{1} {0} {1}", &["a".into(), "b".into()]), "b a b");
    }

    #[test]
    fn what_can_not_be_read_is_left_out() {
        assert_eq!(ko("a{7}b{x}c{}d{", &["v".into()]), "abcd");
    }

    #[test]
    fn ranges_name_their_last_offset() {
        assert_eq!(ko("{0}", &[TextValue::Offsets(2, 3)]), "2");
        assert_eq!(ko("{0}", &[TextValue::Offsets(100, 200)]), "100–199");
    }

    #[test]
    fn thousands_are_grouped() {
        assert_eq!(grouped(7), "7");
        assert_eq!(grouped(30_000), "30,000");
        assert_eq!(grouped(1_234_567), "1,234,567");
    }

    #[test]
    fn several_records_are_counted() {
        let records = [TextValue::Records("m", 100)];
        assert_eq!(ko("{0c}", &records), "m 레코드 100건을");
        assert_eq!(template(Lang::En, "{0}", &records), "m (100 records)");
    }
}
