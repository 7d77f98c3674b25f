//! Whether a producer numbers its batches, so that leaders recognize repetitions (KIP-98). A value only.

/// Whether the producer numbers its batches (`enable.idempotence`).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Idempotence {
    /// It doesn't: a retry of a batch that was appended appends it again.
    #[default]
    Off,
    /// It does, for `acks=all`: a leader recognizes a retry.
    On,
}
