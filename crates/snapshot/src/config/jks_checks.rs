//! Checks that a JKS file must pass before the `jks` crate reads it.
//!
//! That crate allocates by the lengths in the file, so a damaged one can abort the process. Its own integrity check comes after that,
//! and works only with ASCII passwords.

use bytes::Buf;
use ring::digest::{Context, SHA1_FOR_LEGACY_USE_ONLY, SHA1_OUTPUT_LEN};

const PRIVATE_KEY_TAG: u32 = 1;

/// Whether the file is long enough for the lengths in its entries, and for the digest.
pub(super) fn is_complete(file: &[u8]) -> bool {
    after_entries(file).is_some_and(|rest| rest.len() >= SHA1_OUTPUT_LEN)
}

/// Whether the digest after the entries was computed from them with this password.
pub(super) fn has_password(file: &[u8], password: &str) -> bool {
    after_entries(file).is_some_and(|rest| {
        let mut digest = Context::new(&SHA1_FOR_LEGACY_USE_ONLY);
        digest.update(&utf16(password.as_bytes()));
        // The format's fixed salt.
        digest.update(b"Mighty Aphrodite");
        digest.update(&file[..file.len() - rest.len()]);
        rest.starts_with(digest.finish().as_ref())
    })
}

/// JKS takes a password as Java's characters.
pub(super) fn utf16(password: &[u8]) -> Vec<u8> {
    String::from_utf8_lossy(password).encode_utf16().flat_map(u16::to_be_bytes).collect()
}

fn after_entries(mut rest: &[u8]) -> Option<&[u8]> {
    let _magic = rest.try_get_u32().ok()?;
    let version = rest.try_get_u32().ok()?;
    for _ in 0..rest.try_get_u32().ok()? {
        let tag = rest.try_get_u32().ok()?;
        let _alias = string(&mut rest)?;
        let _created = rest.try_get_u64().ok()?;
        let mut certificates = 1;
        if tag == PRIVATE_KEY_TAG {
            let _key = array(&mut rest)?;
            certificates = rest.try_get_u32().ok()?;
        }
        for _ in 0..certificates {
            if version > 1 {
                let _type = string(&mut rest)?;
            }
            let _certificate = array(&mut rest)?;
        }
    }
    Some(rest)
}

fn string<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = usize::from(rest.try_get_u16().ok()?);
    rest.split_off(..length)
}

fn array<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = usize::try_from(rest.try_get_u32().ok()?).ok()?;
    rest.split_off(..length)
}
