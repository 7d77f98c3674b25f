//! Where writes succeed again. The playground's timeline shows that, and a figure needs a scene for it.

use highwater_assessment::assessment::{OUTAGE_MS, outage_periods};
use highwater_protocol::lag::Millis;

use super::Storyboard;

/// So long after an outage, the producer has the acks of the writes that have waited.
const SETTLE_MS: Millis = 1_500;

impl Storyboard {
    /// For each outage of writes that ends, the time of its end and a position soon after it. Only a single run with traffic has any.
    #[must_use]
    pub fn recoveries(&self) -> Vec<(Millis, usize)> {
        let run = self.now();
        if self.before().is_some() || !run.is_live() {
            return Vec::new();
        }
        let end = run.last().now();
        let outages =
            outage_periods(&Vec::from_iter(run.service(end)), |service| service.write_outage);
        let next_starts = outages.iter().skip(1).map(|next| next.start).chain([end]);
        let ended = outages.iter().zip(next_starts).filter(|(outage, next_start)| {
            outage.end - outage.start >= OUTAGE_MS && outage.end + SETTLE_MS < *next_start
        });
        ended.map(|(outage, _)| (outage.end, run.position_at(outage.end + SETTLE_MS))).collect()
    }
}
