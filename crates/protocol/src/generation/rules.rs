//! The rules that a generation assumes. Each is looked up in the table of [`crate::version`].

use super::{Generation, IsrChange, QuickRestart, Truncation};
use crate::epoch_cache::AssignRule;
use crate::error::ErrorCode;
use crate::group::assign::Assignor;
use crate::lag::Millis;
use crate::version::KafkaVersion;

macro_rules! delegate {
    ($($method:ident($($argument:ident: $type:ty)?) -> $result:ty;)*) => {$(
        #[doc = concat!("[`KafkaVersion::", stringify!($method), "`] of this generation.")]
        #[inline]
        #[must_use]
        pub fn $method(self $(, $argument: $type)?) -> $result {
            KafkaVersion::from(self).$method($($argument)?)
        }
    )*};
}

impl Generation {
    delegate! {
        truncation() -> Truncation;
        assign_rule() -> AssignRule;
        isr_change() -> IsrChange;
        quick_restart() -> QuickRestart;
        error_name(error: ErrorCode) -> &'static str;
        invalid_record_error() -> ErrorCode;
        assignor(wanted: Assignor) -> Assignor;
        default_replica_lag_time() -> Millis;
        default_broker_session_timeout() -> Millis;
        has_epoch_cache() -> bool;
        writes_epoch_at_election() -> bool;
        fences_fetch() -> bool;
        uses_zookeeper() -> bool;
        has_pre_vote() -> bool;
        checks_quorum() -> bool;
        fencing_ends_session() -> bool;
        changes_voters() -> bool;
        has_group_shares() -> bool;
        checks_broker_epoch() -> bool;
        gates_high_watermark() -> bool;
        caps_min_isr() -> bool;
        keeps_epoch_on_shrink() -> bool;
        has_elr() -> bool;
        restarts_fetcher_on_epoch() -> bool;
        cuts_to_shorter_leader() -> bool;
        equal_end_is_caught_up() -> bool;
        guards_latest_offset() -> bool;
        survives_log_dir_failure() -> bool;
        fetches_from_followers() -> bool;
        has_transactions() -> bool;
        verifies_transactions() -> bool;
        bumps_epoch_per_transaction() -> bool;
        grows_client_backoff() -> bool;
        tells_timeouts_apart() -> bool;
        names_leader_in_errors() -> bool;
        unclean_election_default() -> bool;
        has_static_members() -> bool;
        validates_positions() -> bool;
    }
}
