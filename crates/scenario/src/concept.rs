//! What a figure can leave out, for readers who have not been told about it yet.

/// A part of the picture that `hide` names.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Concept {
    /// Who leads and who follows.
    Leader,
    /// The ISR.
    Isr,
    /// The high watermark, and with it which records are committed.
    HighWatermark,
    /// `min.insync.replicas`, beside the ISR.
    MinIsr,
    /// Leader epochs, and the colours that stand for them.
    Epoch,
    /// The ELR.
    Elr,
    /// Which records are not on disk yet, and a stopped broker's checkpoint.
    Flush,
}

impl Concept {
    /// Each with its name in a scenario.
    pub(crate) const NAMES: &[(&str, Concept)] = &[
        ("leader", Concept::Leader),
        ("isr", Concept::Isr),
        ("hw", Concept::HighWatermark),
        ("min", Concept::MinIsr),
        ("epoch", Concept::Epoch),
        ("elr", Concept::Elr),
        ("flush", Concept::Flush),
    ];
}
