//! How long a voter waits. Source: `QuorumState.randomElectionTimeoutMs`.

use super::{Ballot, ELECTION_TIMEOUT, FETCH_TIMEOUT, Voter, VoterRole};
use crate::control::random::{MockRandom, RandomSource};
use crate::lag::Millis;

impl Voter {
    /// How long it waits until [`Voter::time_out`], if nothing that it hopes for happens before. Kafka draws most of these
    /// times at random; here they are spread evenly, so that no two voters have the same.
    #[must_use]
    pub fn patience(&self) -> Millis {
        let (count, epoch) = (self.voters.ids().len() as u32, self.epoch.0);
        // Ids have gaps once a voter was removed, so a voter's rank counts.
        let rank = self.voters.ids().iter().position(|id| id == self.id);
        let number = rank.map_or(u32::from(self.id.0), |rank| rank as u32 + 1);
        let place = (number + epoch) % count.max(1);
        self.patience_with(ELECTION_TIMEOUT * Millis::from(place) / Millis::from(count.max(1)))
    }

    /// [`Voter::patience`] on links with this round trip.
    ///
    /// If a round trip is longer than the space between two voters' times, they can split the vote, and even spacing
    /// repeats that for ever. Once every voter has had every place in vain, the time is drawn as in Kafka, with the voter
    /// and its epoch as the seed.
    #[doc(hidden)]
    #[must_use]
    pub fn patience_on(&self, round_trip: Millis) -> Millis {
        // A pre-vote keeps its epoch, so a time that is too short for it would repeat. Kafka soon draws a longer one.
        if ELECTION_TIMEOUT <= round_trip
            && matches!(self.role, VoterRole::Campaigning { ballot: Ballot::Pre, .. })
        {
            return self.patience_with(ELECTION_TIMEOUT - 1);
        }
        let count = self.voters.ids().len() as u32;
        let may_tie = ELECTION_TIMEOUT <= round_trip * Millis::from(count);
        if !may_tie || self.epoch.0 <= self.last().0.0 + count {
            return self.patience();
        }
        // Neighbouring seeds give related numbers, which the square takes apart.
        let seed = u64::from(self.epoch.0) << 8 | u64::from(self.id.0);
        let mut random = MockRandom(seed.wrapping_mul(seed));
        self.patience_with(random.next_int(ELECTION_TIMEOUT as u32).into())
    }

    fn patience_with(&self, spread: Millis) -> Millis {
        match self.role {
            VoterRole::Leader { .. } => FETCH_TIMEOUT * 3 / 2,
            // Its last fetch was answered up to half a second ago.
            VoterRole::Follower { .. } => FETCH_TIMEOUT - spread / 2,
            _ => ELECTION_TIMEOUT + spread,
        }
    }
}
