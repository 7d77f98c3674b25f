//! The lasting harm that an event does to a partition.

/// How much of what was acknowledged is lost.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum LostShare {
    /// None of it.
    Nothing,
    /// The records that were written last.
    Newest,
    /// What was there before, too.
    Everything,
}

/// What an incident comes to, once every broker is back and every copy is made.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Toll {
    /// How many records are lost.
    pub lost: LostShare,
    /// Nobody leads, though everybody is there.
    pub is_leaderless: bool,
    /// Replicas differ where they count as equal.
    pub is_diverged: bool,
    /// It never came to rest, so that nothing is known of what comes later.
    pub is_unsettled: bool,
}

impl Toll {
    pub(crate) const NOTHING: Toll = Toll {
        lost: LostShare::Nothing,
        is_leaderless: false,
        is_diverged: false,
        is_unsettled: false,
    };

    /// Whether it does any harm.
    #[must_use]
    pub fn is_harm(self) -> bool {
        self != Toll::NOTHING
    }

    /// Whether it costs nothing that the other doesn't.
    pub(crate) fn is_within(self, other: Toll) -> bool {
        self.lost <= other.lost
            && self.is_leaderless <= other.is_leaderless
            && self.is_diverged <= other.is_diverged
            && self.is_unsettled <= other.is_unsettled
    }
}
