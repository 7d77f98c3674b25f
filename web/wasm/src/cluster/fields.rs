//! What the user has entered, and the request that it stands for.

use std::collections::BTreeSet;

use highwater_application::{CLIENT_VERSION, SWITCHES};
use highwater_cluster_check::cluster::Options;
use highwater_input::MAX_BYTES;
use highwater_messages::{Lang, cluster as text, copies};

use super::messages::{ApplicationOptions, Attachment, Check, InputError};

/// The planned change.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) enum Change {
    #[default]
    None,
    Restart,
    Plan,
    Minimum,
    Replace,
}

/// The form's values as they were typed. An empty one is not specified.
#[derive(Clone, PartialEq, Default)]
pub(super) struct Fields {
    pub(super) text: String,
    pub(super) attachments: Vec<Attachment>,
    pub(super) change: Change,
    pub(super) plan: String,
    pub(super) minimum: String,
    /// The node that is restarted or replaced.
    pub(super) node: String,
    pub(super) write_rates: String,
    pub(super) throttle: String,
    pub(super) bandwidth: String,
    pub(super) free_space: String,
    pub(super) kafka: String,
    pub(super) elr: String,
    pub(super) racks: String,
    pub(super) inherited_minimum: String,
    pub(super) inherited_unclean: String,
    pub(super) controllers: String,
    pub(super) separate_controllers: bool,
    pub(super) has_all_topics: bool,
    /// The time with which a snapshot is compared, in place of the clock's.
    pub(super) now: String,
    pub(super) excluded_faults: Vec<String>,
    pub(super) application: ApplicationOptions,
}

impl Fields {
    /// With a plan, the topic of `recordings/4.4.0/second-partition.elr.txt`.
    pub(super) fn example(change: Change) -> Fields {
        let (text, plan) = match change {
            Change::Plan => {
                (include_str!("examples/topic.txt"), include_str!("examples/plan.json"))
            }
            _ => (super::EXAMPLE, ""),
        };
        Fields {
            text: text.to_owned(),
            plan: plan.to_owned(),
            minimum: "3".to_owned(),
            node: "101".to_owned(),
            has_all_topics: true,
            change,
            ..Fields::default()
        }
    }

    pub(super) fn with_text(text: &str) -> Fields {
        Fields { text: text.to_owned(), ..Fields::default() }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.text.trim().is_empty() && self.attachments.is_empty()
    }

    /// How many more bytes the input can take.
    pub(super) fn room(&self) -> usize {
        let attached: usize = self.attachments.iter().map(|file| file.size).sum();
        MAX_BYTES.saturating_sub(self.text.len() + attached)
    }

    /// What the planned change still needs. Until it is given, the answer is about the current state.
    pub(super) fn missing_value(&self, lang: Lang) -> Option<String> {
        let (value, request): (_, fn(Lang) -> String) = match self.change {
            Change::None => return None,
            Change::Plan => (&self.plan, text::plan_required),
            Change::Minimum => (&self.minimum, text::minimum_required),
            Change::Restart | Change::Replace => (&self.node, text::node_required),
        };
        specified(value).is_none().then(|| text::until_then(lang, request(lang)))
    }

    /// Whether the change copies replicas, or a value for that is still entered.
    pub(super) fn has_rates(&self) -> bool {
        let values = [&self.write_rates, &self.throttle, &self.bandwidth, &self.free_space];
        matches!(self.change, Change::Plan | Change::Replace)
            || values.iter().any(|value| !value.is_empty())
    }

    /// Adds the files that are not attached yet.
    pub(super) fn attach(&mut self, mut files: Vec<Attachment>) {
        files.retain(|file| !self.attachments.iter().any(|old| old.is_same_file(file)));
        self.attachments.extend(files);
    }

    /// Keeps the choices that still apply after the input has changed. Another application's input starts without any.
    pub(super) fn review_choices(&mut self, old: &Fields) {
        let [before, now] = [&old.text, &self.text].map(|it| BTreeSet::from_iter(it.lines()));
        let is_text_kept = now.difference(&before).count() <= 1 || before.is_subset(&now);
        let (kept, removed): (Vec<_>, Vec<_>) =
            old.attachments.iter().partition(|it| self.attachments.contains(it));
        let added = self.attachments.iter().filter(|it| !kept.contains(it));
        let is_continued =
            is_text_kept && (!kept.is_empty() || !before.is_empty() && !now.is_empty());
        self.has_all_topics &= is_continued && removed.is_empty();

        // A chosen value would hide what a changed line or file says about it, so the page asks again.
        let is_in_change = |name: &str| {
            let word = name.rsplit(['.', '_', '-']).next().unwrap_or(name).to_lowercase();
            let has_word = |text: &str| text.to_lowercase().contains(&word);
            let mut files = added.clone().chain(removed.iter().copied());
            before.symmetric_difference(&now).any(|line| has_word(line))
                || files.any(|it| has_word(&it.name) || it.text.to_lower_case().includes(&word, 0))
        };
        let is_switch =
            |name: &str| name == CLIENT_VERSION || SWITCHES.iter().any(|it| it.name == name);
        let values = &mut self.application.values;
        values.retain(|(name, _)| is_continued && (is_switch(name) || !is_in_change(name)));
    }

    pub(super) fn request(&self, down: &[u32], lang: Lang) -> Result<Check, InputError> {
        if self.is_empty() {
            return Err(InputError::new("description", text::input_required(lang)));
        }
        let mut options = Options::default();
        match self.change {
            Change::None => options.without.clone_from(&self.excluded_faults),
            _ if self.missing_value(lang).is_some() => {}
            Change::Plan => options.plan = Some(self.plan.clone()),
            Change::Minimum => options.set_min_isr = Some(minimum("minimum", &self.minimum, lang)?),
            Change::Restart => options.restart = Some(self.node(lang)?),
            Change::Replace => options.replace = Some(self.node(lang)?),
        }
        [options.throttle, options.bandwidth, options.free_space] =
            [&self.throttle, &self.bandwidth, &self.free_space]
                .map(|it| specified(it).map(str::to_owned));
        options.write_rates.clone_from(&self.write_rates);
        options.kafka = specified(&self.kafka).map(str::to_owned);
        options.elr = self.elr.parse().ok();
        options.unclean = self.inherited_unclean.parse().ok();
        options.min_isr = specified(&self.inherited_minimum)
            .map(|value| minimum("inherited-minimum", value, lang))
            .transpose()?;
        options.racks.clone_from(&self.racks);
        options.controllers = self.voters(lang)?;
        let clock = || js_sys::Date::new_0().to_iso_string().into();
        options.now = Some(specified(&self.now).map_or_else(clock, str::to_owned));
        options.has_all_topics = self.has_all_topics;
        options.down = down.to_vec();
        let (text, attachments) = (self.text.clone(), self.attachments.clone());
        let address = crate::prefs::href();
        let page = address.split(['?', '#']).next().unwrap_or_default();
        let site = page[..page.rfind('/').map_or(0, |at| at + 1)].to_owned();
        Ok(Check { lang, text, attachments, options, application: self.application.clone(), site })
    }

    fn node(&self, lang: Lang) -> Result<u32, InputError> {
        self.node
            .trim()
            .parse()
            .map_err(|_| InputError::new("brokers", copies::invalid_broker(lang)))
    }

    fn voters(&self, lang: Lang) -> Result<Option<Vec<u32>>, InputError> {
        if self.separate_controllers {
            return Ok(Some(Vec::new()));
        }
        let invalid = |word| InputError::new("controllers", text::invalid_controllers(lang, word));
        let words = self.controllers.split(',').flat_map(str::split_whitespace);
        let ids: Vec<u32> =
            words.map(|word| word.parse().map_err(|_| invalid(word))).collect::<Result<_, _>>()?;
        Ok((!ids.is_empty()).then_some(ids))
    }
}

fn specified(value: &str) -> Option<&str> {
    Some(value.trim()).filter(|value| !value.is_empty())
}

fn minimum(field: &str, value: &str, lang: Lang) -> Result<u8, InputError> {
    let number = value.trim().parse().ok().filter(|number| *number > 0);
    number.ok_or_else(|| InputError::new(field, text::invalid_minimum(lang)))
}
