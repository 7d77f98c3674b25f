//! The value of `sasl.jaas.config`: `Module required name="value" …;`. Source: `JaasConfig`.

use std::collections::BTreeMap;

/// The options of the login module.
pub(super) fn options(text: &str) -> Option<BTreeMap<String, String>> {
    let (_module, rest) = token(text)?;
    let (_flag, mut rest) = token(rest)?;
    let mut options = BTreeMap::new();
    while !matches!(rest.trim(), "" | ";") {
        let (name, after_name) = token(rest)?;
        let (value, after_value) = token(after_name.trim_start().strip_prefix('=')?)?;
        options.insert(name, value);
        rest = after_value;
    }
    Some(options)
}

/// A word or a quoted string, and what follows it.
fn token(text: &str) -> Option<(String, &str)> {
    let text = text.trim_start();
    let Some(quote) = text.chars().next().filter(|c| matches!(c, '"' | '\'')) else {
        let end =
            text.find(|c: char| c.is_whitespace() || c == '=' || c == ';').unwrap_or(text.len());
        return (end > 0).then(|| (text[..end].to_owned(), &text[end..]));
    };
    let (mut value, mut chars) = (String::new(), text[1..].chars());
    loop {
        value.push(match chars.next()? {
            c if c == quote => return Some((value, chars.as_str())),
            '\\' => match chars.next()? {
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                escaped => escaped,
            },
            c => c,
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_can_be_quoted_or_bare() {
        let all =
            options(r#"a.B required username = al-1 password="a\"b\\c; d='e'" x='';"#).unwrap();
        assert_eq!(Vec::from_iter(all.values()), [r#"a"b\c; d='e'"#, "al-1", ""]);
        for damaged in [
            "",
            "a.B",
            "a.B required password",
            "a.B required password=\"a",
            "a.B required a=b; c.D",
        ] {
            assert_eq!(options(damaged), None, "{damaged}");
        }
    }
}
