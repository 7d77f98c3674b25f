//! The value of `sasl.jaas.config`: `Module required name="value" …;`. Source: `JaasConfig`.

use std::collections::BTreeMap;

/// The options of the login module.
pub(super) fn options(text: &str) -> Option<BTreeMap<String, String>> {
    let (_module, rest) = token(text)?;
    let (_flag, mut rest) = token(rest)?;
    let mut options = BTreeMap::new();
    while !is_end(rest) {
        let (name, after_name) = token(rest)?;
        let (value, after_value) = token(skip_comments(after_name).strip_prefix('=')?)?;
        options.insert(name, value);
        rest = after_value;
    }
    Some(options)
}

fn is_end(text: &str) -> bool {
    let text = skip_comments(text);
    skip_comments(text.strip_prefix(';').unwrap_or(text)).is_empty()
}

/// What follows any white space, `// …` and `/* … */`.
fn skip_comments(mut text: &str) -> &str {
    loop {
        text = text.trim_start();
        let end = match text.get(..2) {
            Some("//") => "\n",
            Some("/*") => "*/",
            _ => return text,
        };
        text = text[2..].split_once(end).map_or("", |(_, rest)| rest);
    }
}

/// A word or a quoted string, and what follows it.
fn token(text: &str) -> Option<(String, &str)> {
    let text = skip_comments(text);
    let Some(quote) = text.chars().next().filter(|c| matches!(c, '"' | '\'')) else {
        let end =
            text.find(|c: char| c.is_whitespace() || c == '=' || c == ';').unwrap_or(text.len());
        let comments = ["//", "/*"].into_iter().filter_map(|mark| text[..end].find(mark));
        let end = comments.min().unwrap_or(end);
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
    fn comments_are_skipped_outside_quotes() {
        let text =
            "/* a */ a.B required // x=1\n username=al/* b */password /**/ = \"/*p//\"; // c";
        assert_eq!(Vec::from_iter(options(text).unwrap().values()), ["/*p//", "al"]);
    }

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
