//! Released items that the product no longer uses. They are re-exported at their old paths.
//!
//! Released functions write a bare [`BrokerId`] with the ids that their caller has selected for the thread. Trait
//! implementations can't be deprecated, so the feature `_without-compat` leaves them out to show that nothing needs them.

use std::cell::RefCell;

use crate::control::ElrFeature;
use crate::control::configs::MetadataVersion;
use crate::error::ErrorCode;
use crate::generation::Generation;
use crate::ids::BrokerId;
use crate::node_ids::NodeIds;
use crate::version::KafkaVersion;

thread_local! {
    static SELECTED: RefCell<NodeIds> = RefCell::default();
}

/// Restores the previous ids when it is dropped.
#[must_use = "the ids apply only while this value lives"]
#[derive(Debug)]
pub struct Scope(NodeIds);

impl Drop for Scope {
    fn drop(&mut self) {
        SELECTED.set(self.0.clone());
    }
}

impl NodeIds {
    /// Displays brokers with these ids on this thread, until the result is dropped.
    #[deprecated(note = "use `NodeIds::get` to write a broker")]
    pub fn enter(&self) -> Scope {
        Scope(SELECTED.replace(self.clone()))
    }

    /// The same until others are selected, for a program that shows one cluster at a time.
    #[deprecated(note = "use `NodeIds::get` to write a broker")]
    pub fn select(&self) {
        SELECTED.set(self.clone());
    }

    /// The ids of this thread, for the `compat` modules of other crates.
    #[doc(hidden)]
    #[must_use]
    #[deprecated(note = "pass the ids as a value")]
    pub fn selected() -> NodeIds {
        SELECTED.with_borrow(NodeIds::clone)
    }
}

impl BrokerId {
    /// The inverse of [`BrokerId::node_id`].
    #[must_use]
    #[deprecated(note = "use `NodeIds::find`")]
    pub fn with_node_id(id: u32) -> Option<BrokerId> {
        SELECTED
            .with_borrow(|ids| (0..=u8::MAX).map(BrokerId).find(|broker| ids.get(*broker) == id))
    }

    /// Its `node.id` among the ids of this thread.
    #[must_use]
    #[deprecated(note = "use `NodeIds::get`")]
    pub fn node_id(self) -> u32 {
        SELECTED.with_borrow(|ids| ids.get(self))
    }
}

#[cfg(not(feature = "_without-compat"))]
mod display {
    use std::fmt;

    use super::SELECTED;
    use crate::control::LastKnownElr;
    use crate::ids::{BrokerId, BrokerSet};

    impl fmt::Display for BrokerId {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            write!(f, "{}", SELECTED.with_borrow(|ids| ids.get(*self)))
        }
    }

    impl fmt::Display for BrokerSet {
        /// `1,2,3`, as Kafka's tools print lists.
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str(&SELECTED.with_borrow(|ids| ids.join(self.iter())))
        }
    }

    impl fmt::Display for LastKnownElr {
        /// The list without brackets, as Kafka's tools print it: nothing, `2` or `-1`.
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str(&SELECTED.with_borrow(|ids| self.text(ids)))
        }
    }
}

#[expect(deprecated, reason = "released together")]
impl MetadataVersion {
    /// 3.6-IV2, the last one of 3.6.
    #[deprecated(note = "use `KafkaVersion`")]
    pub const IV2_3_6: MetadataVersion = MetadataVersion(14);
    /// 3.9-IV0.
    #[deprecated(note = "use `KafkaVersion`")]
    pub const IV0_3_9: MetadataVersion = MetadataVersion(21);
    /// 4.0-IV1: records can carry ELR fields.
    #[deprecated(note = "use `KafkaVersion`")]
    pub const IV1_4_0: MetadataVersion = MetadataVersion(23);
    /// 4.1-IV0: clusters formatted from here on have ELR on.
    #[deprecated(note = "use `KafkaVersion`")]
    pub const IV0_4_1: MetadataVersion = MetadataVersion(26);

    /// Whether a cluster that is formatted at this version has ELR.
    #[must_use]
    #[deprecated(note = "use `KafkaVersion`")]
    pub fn elr_of_new_cluster(self) -> ElrFeature {
        if self < MetadataVersion::IV0_4_1 { ElrFeature::Off } else { ElrFeature::On }
    }
}

/// Whether `eligible.leader.replicas.version` may be set to 1.
///
/// # Errors
/// `INVALID_UPDATE_VERSION` below metadata.version 4.0-IV1.
#[expect(deprecated, reason = "released together")]
#[deprecated(note = "use `KafkaVersion`")]
pub fn check_enable_elr(version: MetadataVersion) -> Result<(), ErrorCode> {
    if version < MetadataVersion::IV1_4_0 { Err(ErrorCode::InvalidUpdateVersion) } else { Ok(()) }
}

impl Generation {
    /// Whether timeouts have the defaults from before 2.5.
    #[must_use]
    #[deprecated(note = "use `KafkaVersion`")]
    pub fn has_early_timeouts(self) -> bool {
        !KafkaVersion::from(self).has_long_replica_lag_time()
    }
}
