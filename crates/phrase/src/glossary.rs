//! The first sentence of those entries of the glossary that the playground shows too.

use crate::compose::messages;

messages! {
    question(term) = GlossaryQuestion;
    ack() = GlossaryAck;
    acks() = GlossaryAcks;
    replica() = GlossaryReplica;
    leader() = GlossaryLeader;
    controller() = GlossaryController;
    isr() = GlossaryIsr;
    high_watermark() = GlossaryHighWatermark;
    minimum() = GlossaryMinimum;
    unclean() = GlossaryUnclean;
    page_cache() = GlossaryPageCache;
    truncation() = GlossaryTruncation;
    epoch() = GlossaryEpoch;
    elr() = GlossaryElr;
}
