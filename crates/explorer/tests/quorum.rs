//! How many controllers may fail: computed, not assumed.

use highwater_explorer::quorum::{QuorumStep, tolerated_failures};

/// An even number is no better than the odd one below it.
#[test]
fn a_fourth_controller_helps_nobody() {
    assert_eq!(tolerated_failures(4).tolerated, 1);
}

mod large {
    use super::*;

    #[test]
    fn a_minority_of_controllers_may_fail_and_one_more_is_too_many() {
        for (count, most) in [(1, 0), (3, 1), (5, 2)] {
            let found = tolerated_failures(count);
            assert_eq!(found.tolerated, most, "{count} controllers");
            // Nothing but failures is needed.
            assert_eq!(found.fatal.len(), usize::from(most) + 1, "{:?}", found.fatal);
            assert!(found.fatal.iter().all(|step| matches!(step, QuorumStep::Fail(_))));
        }
    }
}
