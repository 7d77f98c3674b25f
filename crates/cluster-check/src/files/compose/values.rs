//! Checks the value of a setting.

use std::ops::RangeInclusive;

use highwater_cluster_input::paste::blocks::compose::Value;
use highwater_cluster_input::paste::blocks::quote;
use highwater_messages::{Lang, files as text};

use crate::files::view::{Error, Parsed};
use crate::objection::expectation;

pub(super) fn number(
    value: &Value,
    name: &str,
    range: RangeInclusive<u32>,
    lang: Lang,
) -> Parsed<u32> {
    let number = value.text.parse().ok().filter(|number| range.contains(number));
    number.ok_or_else(|| {
        expected(value, text::expect_number(lang, name, range.start(), range.end()), lang)
    })
}

pub(super) fn expected(value: &Value, what: String, lang: Lang) -> Error {
    Error::new(value.line, expectation(what, &quote(&value.text), lang))
}
