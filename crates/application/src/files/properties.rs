//! Reads Java properties, and environment variables, which have the same form.

use std::cell::RefCell;
use std::sync::LazyLock;

use highwater_messages::{Lang, my_app as words};
use jprop::{Element, ParserError, ParserPosition};
use regex_lite::Regex;

use super::{Entry, Format, Place};

/// What Java ignores and `jprop` does not: the backslash of an unknown escape, and tabs before a key.
static IGNORED: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"(?m)(\\[\\tnrfu=:#! \n])|\\|^[ \t]+").expect("a valid pattern"));

/// The entries of each document. Spring Boot begins a document at `#---`.
pub(super) fn read(
    text: &str,
    start: &Place,
    format: Format,
    lang: Lang,
) -> Result<Vec<Vec<Entry>>, String> {
    let place = |at: &ParserPosition| start.at(start.line + at.line as usize);
    let documents = RefCell::new(vec![Vec::new()]);
    let mut handler = |at: &ParserPosition, element| {
        let mut documents = documents.borrow_mut();
        match element {
            Element::Comment(text)
                if format == Format::Properties && text[1..].trim_end() == "---" =>
            {
                documents.push(Vec::new())
            }
            Element::Value(key, value) => {
                let (key, value) = match (format, value.split_once('=')) {
                    (Format::Environment, Some(variable)) if key == "export" => variable,
                    _ => (&*key, &*value),
                };
                let value = if format == Format::Environment {
                    unquoted(value.trim())
                } else {
                    value.trim()
                };
                let entry = Entry::new(key.to_owned(), value.to_owned(), place(at), format);
                documents.last_mut().expect("there is a first one").push(entry);
            }
            _ => {}
        }
        true
    };
    jprop::parse_str(IGNORED.replace_all(text, "$1"), &mut handler).map_err(|error| {
        let place = match error {
            ParserError::InvalidUnicodeEscapeCharacter(at, _)
            | ParserError::InvalidUnicodeValue(at, _)
            | ParserError::InvalidUnicodeSurrogateValue(at, ..) => place(&at),
            _ => start.at(start.line + text.lines().count() - 1),
        };
        words::invalid_escape(lang, place.text(lang))
    })?;
    Ok(documents.into_inner())
}

/// The value of a variable without its quotation marks and its comment.
fn unquoted(value: &str) -> &str {
    let quoted =
        ['"', '\''].into_iter().find_map(|quote| value.strip_prefix(quote)?.rsplit_once(quote));
    quoted.or(value.split_once(" #")).map_or(value, |(value, _)| value.trim())
}
