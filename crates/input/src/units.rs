//! Sizes and rates as people type them.

use bytesize::ByteSize;

/// `M` can be decimal or binary, and `Mb` or `mb` can be bits.
const UNITS: [&str; 10] = ["B", "kB", "KB", "MB", "GB", "TB", "KiB", "MiB", "GiB", "TiB"];
const MAX: ByteSize = ByteSize::tb(1_000);

/// The bytes of `500GB` or `1.5 TiB`; `None` without an unambiguous unit, and above 1,000 TB.
#[must_use]
pub fn parse_size(text: &str) -> Option<u64> {
    let unit =
        text.trim().trim_start_matches(|c: char| c.is_ascii_digit() || c == '.').trim_start();
    let size: ByteSize = text.trim().parse().ok()?;
    (UNITS.contains(&unit) && size <= MAX).then_some(size.as_u64())
}

/// The bytes per second of `50MB/s`.
#[must_use]
pub fn parse_rate(text: &str) -> Option<u64> {
    parse_size(text.trim().strip_suffix("/s")?)
}

/// In decimal units: `1.5 GB`, `50 MB`.
#[must_use]
pub fn format_size(bytes: u64) -> String {
    ByteSize(bytes).display().si().to_string().replace(".0 ", " ")
}

/// The shortest text that [`parse_size`] reads as exactly so many bytes: `1500kB`, `1GiB`.
#[must_use]
pub fn exact_size(bytes: u64) -> String {
    let in_unit = |unit| {
        parse_size(&format!("1{unit}"))
            .filter(|it| bytes.is_multiple_of(*it))
            .map(|it| format!("{}{unit}", bytes / it))
    };
    UNITS.into_iter().filter_map(in_unit).min_by_key(String::len).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_unit_must_be_unambiguous() {
        assert_eq!(
            [" 1.5 MB/s", "2KiB/s", "0B/s"].map(parse_rate),
            [1_500_000, 2_048, 0].map(Some)
        );
        for text in
            ["50", "50/s", "50MB", "50M/s", "50Mb/s", "1,5MB/s", "-1MB/s", "MB/s", "1001TB/s"]
        {
            assert_eq!(parse_rate(text), None, "{text}");
        }
    }
}
