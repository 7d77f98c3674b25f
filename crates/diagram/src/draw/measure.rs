//! How wide a text will be, near enough to leave room for it.

/// Width in pixels at a font size.
pub(crate) fn width(text: &str, size: i32) -> i32 {
    let thousandths: i32 = text.chars().map(advance).sum();
    (thousandths * size + 999) / 1_000
}

/// A text in lines that fit into so many pixels, broken at spaces.
pub(crate) fn wrapped(text: &str, size: i32, room: i32) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if width(line, size) + width(word, size) + size / 3 <= room => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// Inserts spaces into words that are wider than a line, such as URLs.
pub(crate) fn break_long_words(text: &str, size: i32, room: i32) -> String {
    let (mut out, mut word) = (String::new(), 0);
    for c in text.chars() {
        word = if c.is_whitespace() { 0 } else { word + advance(c) };
        if word * size / 1_000 >= room {
            out.push(' ');
            word = advance(c);
        }
        out.push(c);
    }
    out
}

/// Thousandths of the font size, for a sans serif with Hangul.
fn advance(c: char) -> i32 {
    match c {
        ' ' | '.' | ',' | ':' | 'i' | 'l' | '·' | '|' | '(' | ')' | '{' | '}' | 'I' => 300,
        'f' | 'j' | 'r' | 't' | '-' => 420,
        'm' | 'w' | 'M' | 'W' => 860,
        'A'..='Z' => 660,
        '\u{0}'..='\u{7f}' => 570,
        '가'..='힣' => 930,
        // Kana, Hangul letters and Chinese characters.
        '\u{3000}'..='\u{9fff}' => 1_000,
        _ => 700,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_break_at_spaces() {
        assert_eq!(wrapped("one two  three", 10, 45), ["one two", "three"]);
        assert_eq!(wrapped("unbreakable", 10, 5), ["unbreakable"]);
        assert!(wrapped(" ", 10, 50).is_empty());
    }

    #[test]
    fn hangul_is_wider_than_latin() {
        assert!(width("ab", 10) < width("가나", 10));
        assert_eq!(width("", 10), 0);
    }
}
