//! Reads `kafka-get-offsets.sh` (`GetOffsetShell`), which prints `topic:partition:offset`.

use highwater_input::prefix::starts_with_date;

use super::blocks::is_name;
use super::reader::Reader;

/// The offset is empty if a partition has no record after the requested time.
fn parse(text: &str) -> Option<(&str, u32, Option<u64>)> {
    let (topic, rest) = text.split_once(':')?;
    let (partition, offset) = rest.split_once(':')?;
    let offset = if offset.is_empty() { None } else { Some(offset.parse().ok()?) };
    let is_time = topic.parse::<u8>().is_ok() || starts_with_date(topic) && topic.contains('T');
    (is_name(topic) && !is_time).then_some((topic, partition.parse().ok()?, offset))
}

impl Reader {
    /// Returns whether the line is such output.
    pub(super) fn offsets_line(&mut self, text: &str) -> bool {
        let Some((topic, partition, offset)) = parse(text) else { return false };
        self.paste.sources.insert("kafka-get-offsets.sh");
        self.paste.inventory.add_offset(topic, partition, self.line);
        self.offsets.extend(offset.map(|offset| ((topic.to_owned(), partition), offset)));
        true
    }
}
