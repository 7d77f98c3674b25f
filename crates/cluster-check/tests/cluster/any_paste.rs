//! What holds for any bytes as a paste. The fuzz target runs this, too.

use highwater_cluster_input::paste;
use highwater_input::decode;

pub(crate) fn any(bytes: &[u8]) {
    let text = decode(bytes);
    match paste::read(&text) {
        Ok(paste) => {
            for partition in paste.topics.iter().flat_map(|topic| &topic.described.partitions) {
                assert!(
                    partition
                        .isr
                        .iter()
                        .chain(&partition.leader)
                        .all(|id| partition.replicas.contains(id))
                );
            }
            // A line with an omission in it is read, and also listed as a gap.
            let mut unread =
                paste.skipped.iter().filter(|line| line.reason != paste::SkipReason::Gap);
            assert!(unread.all(|line| !line.text.starts_with("Topic:")));
            assert_eq!(paste::read(&text.replace('\n', "\r\n")), Ok(paste));
        }
        Err(error) => {
            assert!((1..=text.split('\n').count() + 1).contains(&error.line));
            assert!(error.found.chars().count() <= 61 && !error.found.contains(char::is_control));
        }
    }
}
