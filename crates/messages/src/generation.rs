//! Protocol generations as a reader is told of them.

use highwater_protocol::{Generation, KafkaVersion};

use crate::compose::said;
use crate::keys::Key;
use crate::label::Label;
use crate::lang::Lang;

/// A name short enough for a button.
#[must_use]
pub fn short(lang: Lang, generation: Generation) -> &'static str {
    match generation {
        Generation::Hw => said(lang, Key::GenerationHw),
        Generation::Kip101 => "KIP-101",
        Generation::Kip279 => "KIP-279",
        Generation::Kip320 => "KIP-320",
        Generation::Strict => said(lang, Key::GenerationStrict),
        Generation::Elr => "ELR",
    }
}

/// What the controller calls a broker that it doesn't count on: fencing came with KRaft.
#[must_use]
pub fn fenced(kafka: impl Into<KafkaVersion>) -> Label {
    if kafka.into().uses_zookeeper() { Label::NoSession } else { Label::Fenced }
}
