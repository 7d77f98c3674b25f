//! Texts about tiered storage.

use crate::compose::messages;

messages! {
    storage() = TierStorage;
    storage_short() = TierStorageShort;
    unreachable() = TierUnreachable;
    title() = TierTitle;
    hint(kept) = TierHint;
    needs_release() = TierNeedsRelease;
    stop() = TierStop;
    start() = TierStart;
    is_down() = TierIsDown;
    follower_waits(broker) = TierFollowerWaits;
    reads_wait() = TierReadsWait;
    rebuild(now, before) = TierRebuild;
    risk() = TierRisk;
    has_record() = TierHasRecord;
    has_lost_record() = TierHasLostRecord;
    lacks_record() = TierLacksRecord;
    not_covered() = TierNotCovered;
}
