//! The fields in the output of `kafka-topics.sh --describe`.

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Field {
    Topic,
    Partition,
    Leader,
    AddingReplicas,
    RemovingReplicas,
    Replicas,
    Isr,
    LastKnownElr,
    Elr,
    TopicId,
    PartitionCount,
    ReplicationFactor,
    Configs,
    Offline,
    LiveObservers,
    Observers,
    MarkedForDeletion,
}

/// A name comes before those that it ends with.
pub(super) const FIELDS: [(Field, &str); 17] = [
    (Field::Topic, "Topic:"),
    (Field::Partition, "Partition:"),
    (Field::Leader, "Leader:"),
    (Field::AddingReplicas, "Adding Replicas:"),
    (Field::RemovingReplicas, "Removing Replicas:"),
    (Field::Replicas, "Replicas:"),
    (Field::Isr, "Isr:"),
    (Field::LastKnownElr, "LastKnownElr:"),
    (Field::Elr, "Elr:"),
    (Field::TopicId, "TopicId:"),
    (Field::PartitionCount, "PartitionCount:"),
    (Field::ReplicationFactor, "ReplicationFactor:"),
    (Field::Configs, "Configs:"),
    (Field::Offline, "Offline:"),
    (Field::LiveObservers, "LiveObservers:"),
    (Field::Observers, "Observers:"),
    (Field::MarkedForDeletion, "MarkedForDeletion:"),
];

impl Field {
    pub(super) fn name(self) -> &'static str {
        FIELDS[self as usize].1
    }
}

/// Each field of a text, with the start and end of its name.
pub(super) fn field_names(text: &str) -> impl DoubleEndedIterator<Item = (Field, usize, usize)> {
    memchr::memchr_iter(b':', text.as_bytes()).filter_map(|colon| {
        let upto = &text[..=colon];
        let last_letter = |name: &str| name.bytes().nth_back(1);
        let mut candidates =
            FIELDS.iter().filter(|(_, name)| last_letter(name) == last_letter(upto));
        candidates.find_map(|&(field, name)| {
            // A line break can have replaced the space in these two.
            let before = match field {
                Field::AddingReplicas => {
                    upto.strip_suffix("Replicas:")?.trim_ascii_end().strip_suffix("Adding")
                }
                Field::RemovingReplicas => {
                    upto.strip_suffix("Replicas:")?.trim_ascii_end().strip_suffix("Removing")
                }
                _ => upto.strip_suffix(name),
            };
            Some((field, before?.len(), colon + 1))
        })
    })
}
