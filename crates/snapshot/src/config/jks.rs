//! Reads Java's JKS format. Nothing is allocated by a length in the file before the file is known to be that long.

use bytes::Buf;
use pkcs8::der::{AnyRef, Decode};
use ring::digest::{Digest, SHA1_FOR_LEGACY_USE_ONLY, SHA1_OUTPUT_LEN, digest};

const PRIVATE_KEY_TAG: u32 = 1;
const CERTIFICATE_TAG: u32 = 2;

pub(super) struct File<'a> {
    pub(super) entries: Vec<Entry>,
    /// Everything before the digest.
    content: &'a [u8],
    digest: &'a [u8],
}

/// A trusted certificate, or a key with its chain.
pub(super) struct Entry {
    pub(super) alias: Vec<u8>,
    pub(super) encrypted_key: Option<Vec<u8>>,
    pub(super) certificates: Vec<Vec<u8>>,
}

impl File<'_> {
    /// `None` if it is truncated or damaged.
    pub(super) fn parse(bytes: &[u8]) -> Option<File<'_>> {
        let mut rest = bytes;
        let _magic = rest.try_get_u32().ok()?;
        let version = rest.try_get_u32().ok().filter(|it| matches!(it, 1 | 2))?;
        let count = rest.try_get_u32().ok()?;
        let entries = (0..count).map(|_| entry(&mut rest, version)).collect::<Option<_>>()?;
        let content = &bytes[..bytes.len() - rest.len()];
        Some(File { entries, content, digest: rest.get(..SHA1_OUTPUT_LEN)? })
    }

    /// Whether the digest was computed from the entries with this password.
    pub(super) fn has_password(&self, password: &str) -> bool {
        const SALT: &[u8] = b"Mighty Aphrodite";
        hash(password, &[SALT, self.content].concat()).as_ref() == self.digest
    }
}

impl Entry {
    /// The key in PKCS #8; `None` if the password is wrong. It is stored as a salt, the key XORed with repeated hashes of the
    /// salt, and a hash of the key.
    pub(super) fn key(&self, password: &str) -> Option<Vec<u8>> {
        let fields = Vec::<AnyRef<'_>>::from_der(self.encrypted_key.as_ref()?).ok()?;
        let [_algorithm, data] = fields[..] else { return None };
        let (salt, rest) = data.value().split_first_chunk::<SHA1_OUTPUT_LEN>()?;
        let (encrypted, check) = rest.split_last_chunk::<SHA1_OUTPUT_LEN>()?;
        let (mut key, mut mask) = (Vec::new(), hash(password, salt));
        for block in encrypted.chunks(SHA1_OUTPUT_LEN) {
            key.extend(block.iter().zip(mask.as_ref()).map(|(a, b)| a ^ b));
            mask = hash(password, mask.as_ref());
        }
        (hash(password, &key).as_ref() == check).then_some(key)
    }
}

/// JKS takes a password as Java's characters.
fn hash(password: &str, data: &[u8]) -> Digest {
    let bytes = password.encode_utf16().flat_map(u16::to_be_bytes).chain(data.iter().copied());
    digest(&SHA1_FOR_LEGACY_USE_ONLY, &Vec::from_iter(bytes))
}

fn entry(rest: &mut &[u8], version: u32) -> Option<Entry> {
    let tag = rest.try_get_u32().ok()?;
    let alias = string(rest)?.to_vec();
    let _created = rest.try_get_u64().ok()?;
    let (encrypted_key, count) = match tag {
        PRIVATE_KEY_TAG => (Some(array(rest)?.to_vec()), rest.try_get_u32().ok()?),
        CERTIFICATE_TAG => (None, 1),
        _ => return None,
    };
    let mut certificates = Vec::new();
    for _ in 0..count {
        if version > 1 {
            let _type = string(rest)?;
        }
        certificates.push(array(rest)?.to_vec());
    }
    Some(Entry { alias, encrypted_key, certificates })
}

fn string<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = usize::from(rest.try_get_u16().ok()?);
    rest.split_off(..length)
}

fn array<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = usize::try_from(rest.try_get_u32().ok()?).ok()?;
    rest.split_off(..length)
}
