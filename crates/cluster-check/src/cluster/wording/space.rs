//! Disk space and offline log directories in words.

use highwater_cluster_input::paste::blocks::excerpt;
use highwater_messages::{Lang, copies as text};
use highwater_protocol::sorting::SharedSort;

use super::lists::{first_few, ranges};
use super::units::{rate, size, time};
use crate::cluster::checks::CheckedCopies;
use crate::cluster::space::{Fit, Space, Volume};
use crate::cluster::{Analysis, CheckStatus};

impl Analysis {
    pub(super) fn space_evidence(&self, checked: &CheckedCopies, lang: Lang) -> Vec<String> {
        let (status, copies) = (checked.disk_space(), &checked.copies);
        let worst = if status == CheckStatus::Failed {
            checked.spaces.first()
        } else {
            checked.relevant_spaces().next()
        };
        let Some(worst) = worst else { return vec![text::no_free_space(lang)] };
        let mut sentences = vec![match status {
            CheckStatus::NotChecked if copies.has_unchecked_directory => {
                text::unchecked_directory(lang)
            }
            CheckStatus::NotChecked if worst.fit == Fit::Yes || !copies.is_whole() => {
                text::unbounded(lang)
            }
            _ => self.space_text(worst, lang),
        }];
        let at_risk = checked
            .spaces
            .iter()
            .filter(|space| space.is_at_risk())
            .map(|space| space.volume.broker);
        let mut others = Vec::from_iter(at_risk.filter(|id| *id != worst.volume.broker));
        others.sort_shared();
        others.dedup();
        sentences.extend(
            (!others.is_empty())
                .then(|| text::also_short(lang, first_few(lang, &ranges(&others), 8))),
        );
        if status == CheckStatus::Passed {
            sentences.extend(self.first_to_fill(checked, u128::MAX, lang));
            let lacks_growth = copies.lacks_write_rates
                || checked.spaces.iter().all(|space| space.volume.growth.is_none());
            sentences.extend(lacks_growth.then(|| text::unknown_growth(lang)));
        }
        sentences
    }

    /// The volume that its growth fills first, if that takes less than so many seconds.
    pub(super) fn first_to_fill(
        &self,
        checked: &CheckedCopies,
        within: u128,
        lang: Lang,
    ) -> Option<String> {
        let growing = checked
            .spaces
            .iter()
            .filter_map(|space| Some((space.volume.seconds_left()?, &space.volume)));
        let (seconds, volume) = growing.min_by_key(|(seconds, _)| *seconds)?;
        (seconds < within).then(|| self.fills(volume, lang))
    }

    fn fills(&self, volume: &Volume, lang: Lang) -> String {
        let left = time(volume.seconds_left().unwrap_or(0), lang);
        text::fills(
            lang,
            self.volume_name(volume, lang),
            left,
            size(volume.free),
            rate(volume.growth.unwrap_or(0)),
        )
    }

    pub(super) fn space_text(&self, space: &Space, lang: Lang) -> String {
        let Space { fit, volume, needed, grown } = space;
        let (name, free) = (self.volume_name(volume, lang), size(volume.free));
        let used =
            volume.used_permille().map(|permille| format!("{}.{}", permille / 10, permille % 10));
        let sentence = match (fit, needed.map(size), used) {
            (Fit::Unknown, ..) if volume.is_declared => text::declared_space(lang, name, free),
            (Fit::Unknown, Some(needed), _) => text::unknown_space(lang, name, needed),
            (Fit::Unknown, None, _) if self.volumes.0.is_empty() => text::no_free_space(lang),
            (Fit::Unknown, None, _) => text::no_free_space_of(lang, name),
            (Fit::Yes, Some(needed), _) => text::fits(lang, name, needed, free),
            (Fit::Yes, None, Some(used)) => text::fullest(lang, name, used, free),
            (Fit::Yes, None, None) => text::typed_space(lang, free),
            (Fit::NearlyFull, _, used) => {
                text::nearly_full(lang, name, used.unwrap_or_default(), free)
            }
            (Fit::Fills, ..) => self.fills(volume, lang),
            (Fit::Tight, needed, _) => {
                text::may_not_fit(lang, name, needed.unwrap_or_default(), free)
            }
            (Fit::No, needed, _) => {
                text::does_not_fit(lang, name, needed.unwrap_or_default(), free)
            }
        };
        match volume.growth.filter(|_| needed.is_some() && *grown > 0) {
            Some(growth) => {
                format!("{sentence} {}", text::own_growth(lang, size(*grown), rate(growth)))
            }
            None => sentence,
        }
    }

    /// The broker's id, with the directories if the broker has other volumes too.
    fn volume_name(&self, Volume { broker, directories, .. }: &Volume, lang: Lang) -> String {
        if !(1..self.model.directories(*broker).len()).contains(&directories.len()) {
            return broker.to_string();
        }
        let names = Vec::from_iter(
            directories.iter().map(|index| self.directory_name(*broker, *index, lang)),
        );
        text::with_directories(lang, broker, names.join(", "))
    }

    fn directory_name(&self, broker: u32, index: usize, lang: Lang) -> String {
        self.model.directories(broker)[index]
            .path
            .as_deref()
            .map_or_else(|| text::unnamed_directory(lang, index + 1), excerpt)
    }

    pub(super) fn offline_directories(
        &self,
        except: Option<u32>,
        lang: Lang,
    ) -> impl Iterator<Item = String> {
        self.model.failed_directories().filter(move |(broker, ..)| except != Some(*broker)).map(
            move |(broker, index, (line, error))| {
                let error = error.trim_start_matches("org.apache.kafka.common.errors.");
                text::offline_directory(
                    lang,
                    self.directory_name(broker, index, lang),
                    broker,
                    error,
                    self.place(*line, lang),
                )
            },
        )
    }
}
