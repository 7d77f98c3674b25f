//! What the trials at one position add up to, and how certain that is.

#![expect(clippy::float_arithmetic, reason = "statistics about runs do not affect any run")]

use highwater_messages::outcome::duration;
use highwater_messages::{Lang, capacity, grouped, tradeoffs};
use highwater_protocol::lag::Millis;

use super::Trial;

/// The quantile of the normal distribution for an interval of 95 %.
const Z: f64 = 1.96;

/// The result at one position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Estimate {
    /// How many incidents were played.
    pub incidents: u32,
    /// How many lost records.
    pub with_loss: u32,
    /// How many records they lost in all.
    pub lost: u64,
    /// The size of those records; 0 without a load.
    pub lost_bytes: u64,
    /// How many had no verdict.
    pub undecided: u32,
    /// The 95 % Wilson interval of the share with a loss, in whole percent and rounded outwards. Its upper end counts undecided
    /// incidents as losses.
    pub loss_interval: (u32, u32),
    /// The mean time without writes.
    pub without_writes: Millis,
    /// Half the width of that mean's 95 % interval.
    pub without_writes_margin: Millis,
}

impl Estimate {
    /// Adds up trials; `None` if there are none.
    pub fn of(trials: impl Iterator<Item = Trial> + Clone) -> Option<Estimate> {
        let count = |is_so: fn(&Trial) -> bool| trials.clone().filter(is_so).count() as u32;
        let incidents = Some(count(|_| true)).filter(|count| *count > 0)?;
        let (with_loss, undecided) = (count(Trial::has_loss), count(|it| it.is_undecided));
        let lost = trials.clone().map(|it| it.lost).sum();
        let lost_bytes = trials.clone().map(|trial| trial.lost_bytes).fold(0, u64::saturating_add);
        let (low, _) = wilson(with_loss, incidents);
        let (_, high) = wilson(with_loss + undecided, incidents);

        let (size, times) = (f64::from(incidents), trials.map(|it| it.without_writes as f64));
        let mean = times.clone().sum::<f64>() / size;
        let squares: f64 = times.map(|time| (time - mean) * (time - mean)).sum();
        let variance = squares / (size - 1.0).max(1.0);
        Some(Estimate {
            incidents,
            with_loss,
            lost,
            lost_bytes,
            undecided,
            loss_interval: ((low * 100.0).floor() as u32, ((high * 100.0).ceil() as u32).min(100)),
            without_writes: mean.round() as Millis,
            without_writes_margin: (Z * (variance / size).sqrt()).round() as Millis,
        })
    }

    /// The share with a loss. Any loss is more than `0%`.
    #[must_use]
    pub fn share_text(&self) -> String {
        match (self.with_loss * 100 + self.incidents / 2) / self.incidents {
            0 if self.with_loss > 0 => "<1%".to_owned(),
            percent => format!("{percent}%"),
        }
    }

    /// The interval of that share.
    #[must_use]
    pub fn interval_text(&self) -> String {
        format!("{}–{}%", self.loss_interval.0, self.loss_interval.1)
    }

    /// What all incidents together have lost.
    #[must_use]
    pub fn loss_text(&self, lang: Lang) -> String {
        match self.lost_bytes {
            0 => tradeoffs::records_lost(lang, grouped(self.lost)),
            // A size stays on one line.
            bytes => {
                capacity::bytes_lost_in_all(lang, capacity::size(bytes).replace(' ', "\u{a0}"))
            }
        }
    }

    /// The mean time without writes and its margin, both in seconds or both in minutes.
    #[must_use]
    pub fn outage_text(&self, lang: Lang) -> String {
        let (mean, margin) =
            (self.without_writes, self.without_writes_margin.next_multiple_of(1_000));
        // A cell has no room for two numbers of three digits.
        let (unit, margin) = if mean < capacity::LONG_MS && margin < 100_000 {
            (1_000, duration(lang, margin))
        } else {
            (60_000, capacity::minutes(lang, margin.div_ceil(60_000)))
        };
        format!("{}±{margin}", (mean + unit / 2) / unit)
    }
}

fn wilson(successes: u32, trials: u32) -> (f64, f64) {
    let (successes, trials) = (f64::from(successes), f64::from(trials));
    let center = successes + Z * Z / 2.0;
    let spread = Z * (successes * (trials - successes) / trials + Z * Z / 4.0).sqrt();
    ((center - spread) / (trials + Z * Z), (center + spread) / (trials + Z * Z))
}
