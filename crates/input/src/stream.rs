//! Decodes a file a few lines at a time, so that a large log need not be in memory.

use std::io::{BufRead, BufReader, Read};
use std::ops::ControlFlow;
use std::panic::RefUnwindSafe;
use std::{fmt, io};

use encoding_rs_io::DecodeReaderBytesBuilder;

use crate::normalize;

/// The least size of a chunk but the last.
pub const BLOCK_BYTES: usize = 256 << 10;

/// Takes a chunk of whole lines that end with `\n`, and says whether it wants more.
pub type Visit<'a> = &'a mut dyn FnMut(&str) -> ControlFlow<()>;

/// A file that can be read several times.
pub trait Source: fmt::Debug + Sync + RefUnwindSafe {
    /// The number of bytes, which must not change.
    fn size(&self) -> usize;

    /// Passes the text to `visit`.
    ///
    /// # Errors
    /// The bytes can't be read, or no longer exist.
    fn for_each_chunk(&self, visit: Visit<'_>) -> io::Result<()>;

    /// The text of a small file with the line endings that it was saved with, for a diff. `None` if a diff can't keep its encoding.
    fn saved_text(&self) -> Option<String> {
        None
    }
}

impl Source for Vec<u8> {
    fn size(&self) -> usize {
        self.len()
    }

    fn for_each_chunk(&self, visit: Visit<'_>) -> io::Result<()> {
        read_chunks(&mut &self[..], self.len(), visit)
    }

    fn saved_text(&self) -> Option<String> {
        (!self.contains(&0)).then(|| String::from_utf8_lossy(self).into_owned())
    }
}

/// Decodes `size` bytes as [`decode`](crate::decode) does.
///
/// A generic function would be compiled with its caller's lower optimization, and read several times as slowly.
///
/// # Errors
/// The reader fails, or ends too soon.
pub fn read_chunks(reader: &mut dyn Read, size: usize, visit: Visit<'_>) -> io::Result<()> {
    let mut bytes = reader.take(size as u64);
    let decoder = DecodeReaderBytesBuilder::new()
        .encoding(Some(encoding_rs::UTF_8))
        .bom_override(true)
        .build(&mut bytes);
    let (mut decoded, mut chunk) = (BufReader::new(decoder), Vec::new());
    while decoded.by_ref().take(BLOCK_BYTES as u64).read_to_end(&mut chunk)? > 0 {
        decoded.read_until(b'\n', &mut chunk)?;
        if visit(&normalize(str::from_utf8(&chunk).map_err(io::Error::other)?)).is_break() {
            return Ok(());
        }
        chunk.clear();
    }
    if bytes.limit() > 0 { Err(io::ErrorKind::UnexpectedEof.into()) } else { Ok(()) }
}

/// The whole text.
///
/// # Errors
/// The source can't be read.
pub fn read_to_string(source: &dyn Source) -> io::Result<String> {
    let mut text = String::with_capacity(source.size());
    source.for_each_chunk(&mut |chunk| {
        text.push_str(chunk);
        ControlFlow::Continue(())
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
                bytes
                    .for_each_chunk(&mut |chunk| {
                        chunks.push(chunk.to_owned());
                        ControlFlow::Continue(())
                    })
                    .unwrap();
                assert!(chunks.concat() == text.replace(['\r', '\u{feff}'], ""), "{shift}");
                assert!(chunks.pop().unwrap().ends_with("last"));
                assert!(chunks.iter().all(|chunk| chunk.ends_with('\n')), "{shift}");
            }
        }
    }
}
