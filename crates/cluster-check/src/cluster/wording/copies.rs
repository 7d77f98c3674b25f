//! The size and the time of a copy, and the throttles that limit it.

use highwater_cluster_input::paste::inventory::Rate;
use highwater_messages::{Lang, before, copies as text, grouped};
use highwater_protocol::catch_up::{Bottleneck, CatchUp, Limit, Throttle};

use super::lists::{about, first_few, ranges};
use super::units::{range, rate, size};
use crate::cluster::checks::{CheckedCopies, MAX_COPY_SECONDS};
use crate::cluster::copies::{Copies, Task, reported};
use crate::cluster::space::Fit;
use crate::cluster::{Analysis, CheckStatus, CopyEstimate};

impl Analysis {
    /// Why the disks of the replaced broker must be kept, or why a plan has nothing to copy from.
    pub(super) fn missing_sources(&self, copies: &Copies, lang: Lang) -> Vec<String> {
        let partitions = (!copies.without_source.is_empty())
            .then(|| self.partition_list(&copies.without_source, lang));
        let Some(id) = copies.replaced() else {
            return Vec::from_iter(partitions.map(|list| text::no_source(lang, list)));
        };
        let only_logs = (!copies.only_logs.is_empty())
            .then(|| text::only_log(lang, id, first_few(lang, &copies.only_logs, 3)));
        partitions
            .map(|list| text::last_copy(lang, id, list))
            .into_iter()
            .chain(only_logs)
            .collect()
    }

    pub(super) fn copy_evidence(&self, copies: &Copies, lang: Lang) -> Vec<String> {
        let down = Vec::from_iter(copies.down.iter().copied());
        let mut sentences = Vec::from_iter(about(lang, &down, text::waits_for));
        sentences.extend(stall(copies, lang));
        // An unknown rate is the reason why the time is not known.
        let mut throttle = self.set_throttle(copies, lang);
        sentences.extend(throttle.take_if(|_| copies.limits.unknown().is_some()));
        if copies.has_sizes {
            let (bytes, count) = (size(copies.bytes()), grouped(copies.arrivals.len() as u64));
            let amount = if copies.is_whole() { text::amount } else { text::least_amount };
            sentences.push(
                duration(copies, lang)
                    .filter(|_| down.is_empty())
                    .unwrap_or_else(|| amount(lang, bytes, count)),
            );
            sentences.extend((copies.copied > 0).then(|| text::copied(lang, size(copies.copied))));
            sentences.extend(throttle.take());
            sentences.push(limits(copies, lang));
            sentences.extend(suggestion(copies, lang));
            sentences.extend(
                copies
                    .lacks_write_rates
                    .then(|| text::stalls_at(lang, rate(copies.stalling_write_rate()))),
            );
        }
        if !copies.without_size.is_empty() {
            sentences
                .push(text::without_size(lang, self.partition_list(&copies.without_size, lang)));
            sentences.extend(throttle);
        }
        if !copies.without_source.is_empty() {
            sentences
                .push(text::no_source(lang, self.partition_list(&copies.without_source, lang)));
        }
        if sentences.is_empty() {
            sentences.push(if copies.is_partial {
                before::nothing_in_part(lang)
            } else {
                text::nothing(lang)
            });
        }
        sentences
    }

    /// Names a throttle that is set in the cluster, or one whose rate is unknown.
    pub(super) fn set_throttle(&self, copies: &Copies, lang: Lang) -> Option<String> {
        Some(match copies.limits.unknown().or(copies.limits.lowest())? {
            (Rate::BytesPerSecond(bytes), line) => {
                text::throttle_is_set(lang, rate(bytes.into()), self.place(line?, lang))
            }
            (Rate::Unknown, Some(line)) => text::unknown_throttle(lang, self.place(line, lang)),
            (Rate::Unknown, None) => text::unknown_argument(lang),
        })
    }

    /// What the throttles that are set do to a restarted broker.
    pub(super) fn throttle_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        let status = match status {
            CheckStatus::Warning => CheckStatus::Passed,
            CheckStatus::NotKnown => CheckStatus::NotChecked,
            other => other,
        };
        let worst = Vec::from_iter(
            self.throttled_restarts().filter(|(_, copies)| copies.copy_time() == status),
        );
        let Some((_, copies)) = worst.first() else {
            return vec![if status == CheckStatus::Passed {
                text::no_throttle(lang)
            } else {
                text::throttles_not_shown(lang)
            }];
        };
        let ids = first_few(lang, &ranges(&Vec::from_iter(worst.iter().map(|(id, _)| **id))), 8);
        let result = match status {
            CheckStatus::Passed | CheckStatus::Warning => {
                text::rejoins_slowly(lang, ids, rate(copies.write_rate()))
            }
            CheckStatus::NotChecked | CheckStatus::NotKnown => text::may_not_rejoin(lang, ids),
            CheckStatus::Failed => text::does_not_rejoin(lang, ids),
        };
        let mut sentences =
            vec![format!("{} {result}", self.set_throttle(copies, lang).unwrap_or_default())];
        sentences.extend(bottleneck(copies, lang));
        let topics = self
            .model
            .topics
            .iter()
            .enumerate()
            .filter(|(index, _)| self.model.may_be_throttled(*index));
        sentences.push(text::remove_throttle(
            lang,
            first_few(lang, &Vec::from_iter(topics.map(|(_, topic)| &topic.name)), 3),
        ));
        sentences.extend(copies.lacks_write_rates.then(|| text::add_write_rates(lang)));
        sentences
    }

    /// What a recommended plan says about its copy.
    pub(super) fn plan_copy_text(&self, plan: &CheckedCopies, lang: Lang) -> String {
        if plan.copies.has_sizes || plan.fails() {
            let (time, space) =
                (self.copy_evidence(&plan.copies, lang), self.space_evidence(plan, lang));
            let lacks_only_space = plan.fails() && plan.copies.copy_time() != CheckStatus::Failed;
            return if lacks_only_space { space } else { [time, space].concat() }.join(" ");
        }
        match plan.copies.stalling_write_rate() {
            writes @ ..1_000_000 => text::stalls_at(lang, rate(writes)),
            writes => before::throttle_stalls(lang, reported(writes) / 1_000_000),
        }
    }
}

impl CheckedCopies {
    pub(super) fn estimate(&self) -> Option<CopyEstimate> {
        let (copies, finishes) = (&self.copies, self.copies.finishes());
        let (least, most) = match copies.catch_up() {
            CatchUp::Within { least, most } => {
                (Some(least), (finishes == Some(true)).then_some(most))
            }
            CatchUp::AtLeast(least, _) => (Some(least), None),
            CatchUp::Never(_) => (None, None),
        };
        let is_too_large = self.spaces.iter().any(|space| space.fit == Fit::No);
        copies.has_sizes.then(|| CopyEstimate {
            bytes: reported(copies.bytes()),
            throttle: copies.limits.throttle().map(|rate| reported(rate.into())),
            sufficient_throttle: (copies.is_whole() && !copies.lacks_write_rates)
                .then(|| reported(copies.sufficient_throttle())),
            min_seconds: least.map(reported),
            max_seconds: most.map(reported),
            finishes,
            fits: (is_too_large || self.disk_space() == CheckStatus::Passed)
                .then_some(!is_too_large),
        })
    }
}

pub(super) fn duration(copies: &Copies, lang: Lang) -> Option<String> {
    let CatchUp::Within { least, most } = copies.catch_up() else { return None };
    let (bytes, is_too_long) = (size(copies.bytes()), least > MAX_COPY_SECONDS);
    let [least, most] = range(least, most, lang);
    let is_known = copies.is_whole() && copies.limits.unknown().is_none() && !is_too_long;
    copies.has_sizes.then(|| match copies.lacks_write_rates {
        _ if !copies.is_whole() => text::partly_known(lang, bytes, least),
        false if is_known => text::within(lang, bytes, least, most),
        true if is_known && copies.write_rate() == 0 => {
            text::without_writes(lang, bytes, least, most)
        }
        _ => text::at_least(lang, bytes, least),
    })
}

fn limits(copies: &Copies, lang: Lang) -> String {
    let bandwidth = rate(copies.limits.bandwidth.unwrap_or(0));
    let limits = match copies.limits.throttle() {
        Some(throttle) => text::throttled(lang, rate(throttle.into()), bandwidth),
        None => text::unthrottled(lang, bandwidth),
    };
    match copies.write_rate() {
        0 => limits,
        writes => format!("{limits} {}", text::writes(lang, rate(writes))),
    }
}

/// A throttle for a copy that has none, or one that is too low.
fn suggestion(copies: &Copies, lang: Lang) -> Option<String> {
    let is_wanted = copies.copy_time() == CheckStatus::Failed
        || copies.limits.lowest().is_none() && copies.task != Task::Running;
    if !is_wanted || !copies.is_whole() || copies.lacks_write_rates {
        return None;
    }
    let (throttle, CatchUp::Within { least, most }) = copies.suggestion() else { return None };
    let [least, most] = range(least, most, lang);
    Some(text::if_throttled(lang, rate(throttle), least, most))
}

fn stall(copies: &Copies, lang: Lang) -> Option<String> {
    let is_certain = matches!(copies.catch_up(), CatchUp::Never(_));
    let verdict = if is_certain { text::never_finishes(lang) } else { text::may_not_finish(lang) };
    let verdict = if copies.task == Task::Running { text::never_catch_up(lang) } else { verdict };
    Some(format!("{verdict} {}", bottleneck(copies, lang)?))
}

fn bottleneck(copies: &Copies, lang: Lang) -> Option<String> {
    let (CatchUp::AtLeast(_, Bottleneck { broker, limit, writes })
    | CatchUp::Never(Bottleneck { broker, limit, writes })) = copies.catch_up()
    else {
        return None;
    };
    let sentence = match limit {
        Limit::Throttle(Throttle::Leader) => text::leader_throttle,
        Limit::Throttle(Throttle::Follower) => text::follower_throttle,
        Limit::Throttle(Throttle::Directory) => text::directory_throttle,
        Limit::Sending | Limit::Receiving => text::bandwidth,
    };
    Some(sentence(lang, broker, rate(writes), rate(copies.limits.capacity(broker, limit)?.rate)))
}
