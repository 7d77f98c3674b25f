//! A consumer that can't read: it doesn't know a leader, or has no offset and may not choose one (`auto.offset.reset=none`).

use super::GroupConsumer;
use crate::event::Fact;
use crate::group::GroupConfig;
use crate::image::MetadataImage;
use crate::turn::Turn;

impl GroupConsumer {
    /// Whether polling throws: nothing is committed for a partition, or its offset is not in the log any more. The
    /// application doesn't catch that, and closes its consumer. Source: `SubscriptionState.resetInitializingPositions`.
    pub(super) fn throws(&mut self, group: &GroupConfig, turn: &mut Turn<'_>) -> bool {
        let lost = self.reading.iter().find(|(_, reading)| reading.position.is_none());
        let Some((partition, reading)) = lost.filter(|_| group.never_resets) else {
            return false;
        };
        let (member, partition, at) = (self.id.consumer, *partition, reading.outside);
        turn.fact(Fact::PositionUnknown { member, partition, at: at.unwrap_or_default() });
        self.abort(turn);
        true
    }

    /// Asks who leads, and tries again soon.
    pub(super) fn look_for_leaders(&mut self, turn: &mut Turn<'_>) {
        self.try_again(turn);
        self.metadata.refresh(&|_| 1, turn);
    }

    /// A former leader that is isolated never responds to a fetch, so the consumer fetches from the new one.
    pub(super) fn on_metadata(&mut self, image: &MetadataImage, turn: &mut Turn<'_>) {
        for (partition, _) in self.metadata.on_answer(image, turn) {
            if let Some(reading) = self.reading.get_mut(&partition) {
                turn.leave_isolated_broker(&mut reading.waits_for);
            }
        }
    }

    pub(super) fn try_again(&mut self, turn: &Turn<'_>) {
        self.again = Some(turn.now + turn.config.timings.retry_backoff);
    }
}
