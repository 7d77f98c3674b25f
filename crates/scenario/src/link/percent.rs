//! The percent-encoding of the values in a link.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// The characters that would end a value, or that an address would not keep.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~')
    .remove(b':')
    .remove(b';')
    .remove(b',')
    .remove(b'+')
    .remove(b'=');

pub(super) fn encoded(value: &str) -> String {
    utf8_percent_encode(value, ENCODED).collect()
}

/// `None` for invalid UTF-8, and for a `%` without two digits, which shows that the link was cut or damaged.
pub(super) fn decoded(text: &str) -> Option<String> {
    let has_digits =
        |escape: &str| escape.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2;
    if !text.split('%').skip(1).all(has_digits) {
        return None;
    }
    Some(percent_decode_str(text).decode_utf8().ok()?.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_text_is_decoded_as_it_was_encoded() {
        let text: String = (0..0x11_0000).step_by(97).filter_map(char::from_u32).collect();
        assert_eq!(decoded(&encoded(&text)), Some(text.clone()));
        assert_eq!(decoded(&text.replace('%', "")), Some(text.replace('%', "")));
        for none in ["%", "a%2", "%zz", "%ff", "%80", "%E0%A4", "%E0%A4%A", "%E0aa", "%ED%A0%80"] {
            assert_eq!(decoded(none), None, "{none}");
        }
    }
}
