//! Which partition a record with a key goes to: the default partitioner of Kafka's producer.
//!
//! Source: `BuiltInPartitioner`, `Utils.murmur2`. [`crate::keyless`] has the rules for records without a key.

/// Kafka's hash of a key's bytes: MurmurHash2 with a seed of its own.
#[must_use]
pub fn murmur2(key: &[u8]) -> u32 {
    const FACTOR: u32 = 0x5bd1_e995;
    let mut hash = 0x9747_b28c ^ key.len() as u32;
    let (blocks, rest) = key.as_chunks::<4>();
    for block in blocks {
        let mixed = u32::from_le_bytes(*block).wrapping_mul(FACTOR);
        hash = hash.wrapping_mul(FACTOR) ^ (mixed ^ mixed >> 24).wrapping_mul(FACTOR);
    }
    if !rest.is_empty() {
        let tail = rest.iter().rev().fold(0, |tail, byte| tail << 8 | u32::from(*byte));
        hash = (hash ^ tail).wrapping_mul(FACTOR);
    }
    hash = (hash ^ hash >> 13).wrapping_mul(FACTOR);
    hash ^ hash >> 15
}

/// The partition of a key, of as many as the producer knows; it may know fewer than there are. `None` if it knows none.
#[must_use]
pub fn partition_of_key(key: &[u8], partitions: u32) -> Option<u32> {
    (murmur2(key) & 0x7fff_ffff).checked_rem(partitions)
}
