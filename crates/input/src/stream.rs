//! Decodes a file a few lines at a time, so that a large log need not be in memory.

use std::panic::RefUnwindSafe;
use std::{fmt, io};

use crate::encoding::{decode_lossy_as, utf16_unit};

/// How much is read at once. It is even, so that no UTF-16 code unit is split.
pub const BLOCK_BYTES: usize = 256 << 10;

/// Bytes that can be read several times.
pub trait Source: fmt::Debug + Sync + RefUnwindSafe {
    /// The number of bytes, which must not change.
    fn size(&self) -> usize;

    /// Fills a buffer with the bytes from an offset on. It does not extend past `size`.
    ///
    /// # Errors
    /// The bytes can't be read, or no longer exist.
    fn read_at(&self, offset: usize, buffer: &mut [u8]) -> io::Result<()>;
}

impl Source for Vec<u8> {
    fn size(&self) -> usize {
        self.len()
    }

    fn read_at(&self, offset: usize, buffer: &mut [u8]) -> io::Result<()> {
        buffer.copy_from_slice(&self[offset..][..buffer.len()]);
        Ok(())
    }
}

/// Passes the text to `visit` in chunks of whole lines, decoded as by [`decode_lossy`](crate::decode_lossy).
///
/// # Errors
/// The source can't be read, or `visit` fails. Nothing more is read then.
pub fn for_each_chunk<E: From<io::Error>>(
    source: &dyn Source,
    visit: &mut dyn FnMut(&str) -> Result<(), E>,
) -> Result<(), E> {
    let (mut pending, mut unit) = (Vec::new(), None);
    for offset in (0..source.size()).step_by(BLOCK_BYTES) {
        let start = pending.len();
        pending.resize(start + BLOCK_BYTES.min(source.size() - offset), 0);
        let block = &mut pending[start..];
        source.read_at(offset, block)?;
        if offset == 0 {
            unit = utf16_unit(block);
        }
        let lines_end = match unit {
            None => block.iter().rposition(|byte| *byte == b'\n').map(|at| at + 1),
            Some(unit) => {
                let is_break = |pair: &[u8; 2]| unit(*pair) == u16::from(b'\n');
                block.as_chunks().0.iter().rposition(is_break).map(|at| 2 * (at + 1))
            }
        };
        if let Some(end) = lines_end {
            visit(&decode_lossy_as(pending.drain(..start + end).as_slice(), unit))?;
        }
    }
    visit(&decode_lossy_as(&pending, unit))
}

/// The whole text.
///
/// # Errors
/// The source can't be read.
pub fn read_to_string(source: &dyn Source) -> io::Result<String> {
    let mut text = String::with_capacity(source.size());
    for_each_chunk(source, &mut |chunk| {
        text.push_str(chunk);
        io::Result::Ok(())
    })?;
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_block_can_end_at_any_byte_of_a_line() {
        // In UTF-16, each byte of the second character is that of a line feed.
        let end = "한\u{a0a}😀\r\nlast";
        for shift in 0..16 {
            let start = format!("\u{feff}a\r\n{}", "b".repeat(BLOCK_BYTES - 4 - shift));
            let text = start + end;
            let utf16 = |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
            for bytes in
                [text.clone().into_bytes(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)]
            {
                let mut chunks = Vec::new();
                for_each_chunk(&bytes, &mut |chunk| {
                    chunks.push(chunk.to_owned());
                    io::Result::Ok(())
                })
                .unwrap();
                assert!(chunks.concat() == text.replace(['\r', '\u{feff}'], ""), "{shift}");
                assert_eq!(chunks.pop().unwrap(), "last");
                assert!(chunks.iter().all(|chunk| chunk.ends_with('\n')), "{shift}");
            }
        }
    }
}
