//! A scenario's text in a link: UTF-8, compressed as zlib (RFC 1950), in base64url without padding.
//!
//! zlib ends with a checksum, so a truncated or altered text is never taken for a shorter scenario.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};

use super::Note;

/// The most characters that a compressed text may expand to. The editor holds as many.
pub const EXPANDED_MAX: usize = 250_000;

const LEVEL: u8 = 9;

/// The value of a link's `z`.
#[must_use]
pub fn compress(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(miniz_oxide::deflate::compress_to_vec_zlib(text.as_bytes(), LEVEL))
}

/// The text in such a value.
///
/// # Errors
/// It is damaged, or too long. Decompression stops at the limit.
pub fn expand(value: &str) -> Result<String, Note> {
    let compressed =
        URL_SAFE_NO_PAD.decode(value.trim_end_matches('=')).map_err(|_| Note::Damaged)?;
    let bytes = decompress_to_vec_zlib_with_limit(&compressed, EXPANDED_MAX * char::MAX_LEN_UTF8)
        .map_err(|error| {
        if error.status == TINFLStatus::HasMoreOutput { Note::TooLong } else { Note::Damaged }
    })?;
    let text = String::from_utf8(bytes).map_err(|_| Note::Damaged)?;
    if text.chars().count() > EXPANDED_MAX { Err(Note::TooLong) } else { Ok(text) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library;
    use crate::link::{Link, OWN_TEXT};

    fn link(text: &str) -> Link {
        Link { slug: OWN_TEXT.to_owned(), text: Some(text.into()), ..Link::default() }
    }

    #[test]
    fn a_link_has_half_the_length_and_the_same_text() {
        let link = link(&format!("{}wait 1s\n", library::text("minimum-in-sync").unwrap()));
        assert!(link.write().len() < 4_530 / 2, "{}", link.write().len());
        assert_eq!(Link::read(&link.write()), link);
    }

    #[test]
    fn the_output_of_another_zlib_is_read() {
        assert_eq!(
            expand("eJwrTk7NSyzKzFdIVFBWeDt1zqsdDQBLcgh5").as_deref(),
            Ok("scenario a # 한글")
        );
    }

    #[test]
    fn a_truncated_text_is_refused_wherever_it_ends() {
        let value = compress(&library::text("one-broker").unwrap());
        for end in 0..value.len() {
            let link = Link::read(&format!("own-text?z={}", &value[..end]));
            assert_eq!((link.text, link.notes), (None, vec![Note::Damaged]), "{end}");
        }
    }

    #[test]
    fn a_text_past_the_limit_is_refused() {
        let longest = link(&"가".repeat(EXPANDED_MAX));
        assert_eq!(Link::read(&longest.write_whole()), longest);
        for length in [EXPANDED_MAX + 1, 8 * EXPANDED_MAX] {
            assert_eq!(expand(&compress(&"a".repeat(length))), Err(Note::TooLong));
        }
    }
}
