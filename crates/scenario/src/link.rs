//! Links: which scenario, under which settings, what was done to it, and the position.
//!
//! `two-crashes?gen=kip101&rf=3` is a link as people write it, `own-text?text=…` one with a whole scenario. One that
//! [`Link::write`] made has a seal in front, `h4x9/two-crashes?gen=hw&do=4ms.1:k1&at=12s.2`: four characters that stand for all
//! that follows. Whatever cuts such a link off or changes it changes what the seal would be, and as it stands in
//! front, it is never what was cut off. Without a seal nothing is checked.
//!
//! Links are written by strangers and cut by the tools that carry them. Nothing here panics, and nothing is passed over
//! in silence: what is not taken as it stands becomes a [`Note`]. Nothing here knows a page or an address.
//!
//! ```
//! # use std::rc::Rc;
//! # use highwater_scenario::{library, link::Link};
//! let mut link = Link::read("two-crashes?gen=kip101&rf=none&at=5ms");
//! assert_eq!(link.notes.len(), 1, "`rf=none` is left out");
//! let scenario = library::scenario(&link.slug).expect("it is in the library");
//! let (timeline, position) = link.play(Rc::new(scenario)).expect("it fits together");
//! assert!(timeline.time_at(position) <= 5);
//! ```

mod actions;
#[doc(hidden)]
pub mod compression;
mod page;
mod percent;
mod settings;
mod steps;

use std::hash::Hasher;
use std::rc::Rc;

use highwater_engine::digest::StableHasher;
use highwater_engine::mirror::Site;
use highwater_engine::start::ConfigError;
use percent::{decoded, encoded};

pub use actions::{USER_ACTIONS_MAX, repeat};
#[doc(hidden)]
pub use page::{Page, View};

use crate::model::Scenario;
use crate::settings::Setting;
use crate::settings::Settings;
use crate::setup::WrittenSetup;
use crate::timeline::{Place, Timeline};

/// The name of the run without a script.
pub const FREE_PLAY: &str = "free-play";
/// The name of a run whose scenario the link brings along.
pub const OWN_TEXT: &str = "own-text";

/// The longest text of a scenario that a link carries, in bytes: many a place cuts longer links off.
pub const TEXT_MAX: usize = 6_000;

/// What a link says.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Link {
    /// The scenario's name.
    pub slug: String,
    /// The settings.
    pub settings: Settings,
    /// The setup of a second run, which is shown as "Before".
    pub before: Option<WrittenSetup>,
    /// The setup that the table of failures compares with.
    pub pinned: Option<WrittenSetup>,
    /// The selected cluster of a pair.
    pub shown: Option<Site>,
    /// The number of the playground's step that the run belongs to.
    pub step: Option<usize>,
    /// The text of a scenario that the link brings along.
    pub text: Option<Rc<str>>,
    /// What was done to the run, as `Scenario::format_user_actions` writes it.
    pub actions: Rc<str>,
    /// Where the run opens, paused.
    pub at: Option<Place>,
    /// The name of the partition that is open, or `all`.
    pub partition: Option<Rc<str>>,
    /// What else the playground shows.
    pub page: Page,
    /// What was not taken as it stands; nothing in a link that is to be written.
    pub notes: Vec<Note>,
}

/// Something in a link that was not taken as it stands.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Note {
    /// The link is not as it was made: it was cut off, or something in it was changed.
    Damaged,
    /// A part of it, and what stands in its place: nothing where it was left out. Each is shortened, to be shown.
    Instead(String, String),
    /// Its compressed text expands past the limit.
    #[doc(hidden)]
    TooLong,
}

impl Note {
    /// A part that was left out.
    #[must_use]
    pub fn left_out(part: &str) -> Note {
        Note::instead(part, "")
    }

    /// A value that became another one.
    fn of_value(key: &str, given: &str, held: &str) -> Note {
        let part = |value| [key, "=", value].concat();
        Note::instead(&part(given), &part(held))
    }

    /// A part, and what was taken in its place.
    #[must_use]
    pub fn instead(part: &str, instead: &str) -> Note {
        Note::Instead(shown(part), shown(instead))
    }
}

/// The beginning of a text that may be long.
fn shown(text: &str) -> String {
    const LETTERS: usize = 40;
    match text.char_indices().nth(LETTERS) {
        Some((end, _)) => [&text[..end], "…"].concat(),
        None => text.to_owned(),
    }
}

impl Link {
    /// The link to a position of a run.
    #[must_use]
    pub fn to(slug: &str, timeline: &Timeline, at: usize) -> Link {
        let scenario = timeline.model();
        Link {
            slug: slug.to_owned(),
            settings: timeline.settings().in_force(scenario),
            actions: scenario.format_user_actions(timeline.user_actions()).into(),
            at: (at > 0).then(|| timeline.place_of(at)),
            ..Link::default()
        }
    }

    /// Whether two links differ only in where they look at their runs.
    #[must_use]
    pub fn has_run_of(&self, other: &Link) -> bool {
        let runs =
            |it: &Link| Link { at: None, partition: None, page: it.page.of_runs(), ..it.clone() };
        runs(self) == runs(other)
    }

    /// The link that plays the same runs from their start to their result.
    #[must_use]
    pub fn at_start(self) -> Link {
        Link { at: None, page: Page { view: None, is_running: false, ..self.page }, ..self }
    }

    /// Reads a link's part behind `#`.
    #[must_use]
    pub fn read(text: &str) -> Link {
        let mut link = Link::default();
        let (name, rest) = text.split_once('?').unwrap_or((text, ""));
        let slug = match name.split_once('/') {
            None => name,
            Some((seal, slug)) => {
                if seal_of(&text[seal.len() + 1..]).as_deref() != Some(seal) {
                    link.notes.push(Note::Damaged);
                }
                slug
            }
        };
        link.slug.push_str(slug);
        for (part, key, value) in pairs_of(rest) {
            if !decoded(value).is_some_and(|value| link.take(key, &value)) {
                link.notes.push(Note::left_out(part));
            }
        }
        link
    }

    /// Takes a part over; false if it can't be, or was there before.
    fn take(&mut self, key: &str, value: &str) -> bool {
        match key {
            "text" if self.text.is_none() => self.text = Some(value.into()),
            "z" if self.text.is_none() => match compression::expand(value) {
                Ok(text) => self.text = Some(text.into()),
                Err(note) if self.notes.contains(&note) => {}
                Err(note) => self.notes.push(note),
            },
            "do" if self.actions.is_empty() => self.actions = value.into(),
            "before" | "pin" => {
                let setup = if key == "pin" { &mut self.pinned } else { &mut self.before };
                let read = WrittenSetup::read(value).ok().filter(|_| setup.is_none());
                return read.map(|read| setup.insert(read)).is_some();
            }
            // Stored links have the cluster of that setup under a key of its own.
            "before-cluster" => {
                return self.before.as_mut().is_some_and(|before| before.take_cluster(value));
            }
            "show" if self.shown.is_none() => {
                self.shown = Site::ALL.into_iter().find(|it| it.name() == value);
                return self.shown.is_some();
            }
            "step" if self.step.is_none() => {
                self.step = value.parse().ok();
                return self.step.is_some();
            }
            "at" if self.at.is_none() => {
                self.at = Place::parse(value).filter(|at| *at != Place::Position(0));
                return Place::parse(value).is_some();
            }
            "partition" if self.partition.is_none() => self.partition = Some(value.into()),
            _ => return self.page.take(key, value) || self.settings.take(key, value),
        }
        true
    }

    /// The link's part behind `#`, sealed where it has more than a name. A text that is longer than [`TEXT_MAX`]
    /// is not in it.
    #[must_use]
    pub fn write(&self) -> String {
        self.write_with(self.text.as_deref().filter(|text| text.len() <= TEXT_MAX))
    }

    /// The same with its text, however long that is.
    #[must_use]
    pub fn write_whole(&self) -> String {
        self.write_with(self.text.as_deref())
    }

    fn write_with(&self, text: Option<&str>) -> String {
        let mut pairs = self.settings.pairs();
        for (key, setup) in [("before", &self.before), ("pin", &self.pinned)] {
            pairs.extend(setup.as_ref().map(|setup| (key, setup.write_in_link())));
        }
        pairs.extend(self.shown.map(|it| ("show", it.name().to_owned())));
        pairs.extend(self.step.map(|number| ("step", number.to_string())));
        pairs.extend(text.map(text_pair));
        if !self.actions.is_empty() {
            pairs.push(("do", encoded(&self.actions)));
        }
        pairs.extend(self.partition.as_deref().map(|name| ("partition", encoded(name))));
        pairs.extend(self.page.pairs());
        pairs.extend(self.at.map(|at| ("at", at.to_string())));
        if pairs.is_empty() {
            return self.slug.clone();
        }
        let link = [&*self.slug, "?", &joined(&pairs)].concat();
        [&*seal_of(&link).unwrap_or_default(), "/", &link].concat()
    }

    /// Plays a scenario with the link's settings and actions, and returns the run and the position at which it opens.
    /// What can't be applied is added to the notes.
    ///
    /// # Errors
    /// Those of [`Timeline::play`].
    pub fn play(&mut self, scenario: Rc<Scenario>) -> Result<(Timeline, usize), ConfigError> {
        for setting in [Setting::Metadata, Setting::Elr, Setting::Finalized] {
            if let Some(value) = self.settings.get(setting)
                && self
                    .settings
                    .checked_kafka(&scenario)
                    .is_err_and(|error| error.concerns(setting))
            {
                let part = format!("{}={}", setting.key(), setting.row().write_in_link(value));
                self.notes.push(Note::left_out(&part));
                self.settings = self.settings.with(setting, None);
            }
        }
        let wanted = self.settings.pairs();
        self.settings = self.settings.in_force(&scenario);
        for ((key, wanted), (_, held)) in wanted.iter().zip(self.settings.pairs()) {
            if *wanted != held {
                self.notes.push(Note::of_value(key, wanted, &held));
            }
        }
        self.convert_steps(&scenario)?;
        let mut timeline = Timeline::run(scenario, self.settings)?;
        let note = repeat(&mut timeline, &self.actions);
        let position = self.at.map_or(0, |at| timeline.reach(at));
        self.settings = self.settings.over(timeline.settings());
        let cannot_start = |setup: &mut WrittenSetup| {
            let setup = setup.beside(timeline.model());
            setup.settings.checked_kafka(&setup.scenario).is_err()
        };
        // An action has a position in only one run, so two runs have their actions in their text.
        let is_unfit = |before: &mut WrittenSetup| {
            !timeline.follows_script()
                || note.is_some()
                || before.cluster.is_some() && !timeline.model().has_changeable_cluster()
                || cannot_start(before)
        };
        let unfit = [
            ("before", self.before.take_if(is_unfit)),
            ("previous", self.page.previous.take_if(is_unfit)),
            ("pin", self.pinned.take_if(cannot_start)),
            ("own", self.page.own.take_if(cannot_start)),
        ];
        for (key, setup) in unfit {
            self.notes.extend(setup.map(|it| Note::left_out(&format!("{key}={}", it.write()))));
        }
        self.notes.extend(note);
        // A place that Highwater wrote is not reported, because a corrected run may end a little sooner.
        let end = Place::Time(timeline.last().now());
        if let Some(at @ Place::Time(_)) =
            self.at.filter(|at| end.time() < at.time() && !timeline.is_live())
        {
            self.notes.push(Note::of_value("at", &at.to_string(), &end.to_string()));
        }
        Ok((timeline, position))
    }
}

/// The key and the value for a text. A short one stays readable, since compression would gain little.
fn text_pair(text: &str) -> (&'static str, String) {
    const PLAIN_MAX: usize = 500;
    let plain = encoded(text);
    if plain.len() <= PLAIN_MAX || text.chars().count() > compression::EXPANDED_MAX {
        ("text", plain)
    } else {
        ("z", compression::compress(text))
    }
}

/// The parts of `a=1&b=2`, each with its key and its value.
fn pairs_of(text: &str) -> impl Iterator<Item = (&str, &str, &str)> {
    text.split('&').filter(|part| !part.is_empty()).map(|part| {
        let (key, value) = part.split_once('=').unwrap_or((part, ""));
        (part, key, value)
    })
}

/// Pairs as one text, `a=1&b=2`.
fn joined(pairs: &[(&'static str, String)]) -> String {
    let mut out = String::new();
    for (key, value) in pairs {
        if !out.is_empty() {
            out.push('&');
        }
        out.push_str(key);
        out.push('=');
        out.push_str(value);
    }
    out
}

/// Four characters that stand for a link. A tool that writes some characters as `%3B` changes nothing in it.
fn seal_of(link: &str) -> Option<String> {
    // Without vowels there are no words.
    const LETTERS: &[u8; 30] = b"0123456789bcdfghjkmnpqrstvwxyz";
    let mut hasher = StableHasher::new(0);
    hasher.write(decoded(link)?.as_bytes());
    let mut rest = hasher.finish() as u32 as usize;
    let letter = |_| {
        let letter = LETTERS[rest % LETTERS.len()];
        rest /= LETTERS.len();
        char::from(letter)
    };
    Some((0..4).map(letter).collect())
}

#[cfg(test)]
mod tests {
    use highwater_protocol::Generation;

    use super::*;

    #[test]
    fn a_link_by_hand_needs_no_seal_and_what_is_wrong_with_it_is_named() {
        let link = Link::read("two-crashes?gen=kip101&at=5");
        let overrides = Settings::of_generation(Generation::Kip101);
        let slug = "two-crashes".to_owned();
        assert_eq!(
            link,
            Link { slug, settings: overrides, at: Some(Place::Position(5)), ..Link::default() }
        );
        let wrong = ["gen=zz", "rf=12", "at=-1", "unclean", "x=1", "text=%E0%A4%A", "=", "at=99x"];
        let link = Link::read(&format!("two-crashes?{}&&at=0", wrong.join("&")));
        assert_eq!(link.notes, wrong.map(Note::left_out));
        assert_eq!(Link { notes: Vec::new(), ..link }.write(), "two-crashes");
    }

    #[test]
    fn a_sealed_link_that_is_cut_anywhere_says_so() {
        let text = "scenario x\ntitle ko \"50% & 물음표?\"\n";
        let link = Link {
            slug: "own-text".to_owned(),
            text: Some(text.into()),
            actions: "4:k1;9:p메시지".into(),
            at: Some(Place::StepAt(12_000, 2)),
            partition: Some("orders-1".into()),
            ..Link::default()
        };
        let written = link.write();
        assert!(written.is_ascii());
        assert_eq!(Link::read(&written), link);
        // Some tools write more characters so than they must.
        assert_eq!(Link::read(&written.replace(':', "%3a").replace(';', "%3B")), link);
        for end in 5..written.len() {
            assert_eq!(Link::read(&written[..end]).notes[0], Note::Damaged, "{}", &written[..end]);
        }
    }

    #[test]
    fn a_second_run_is_read_as_it_was_written() {
        for before in ["", "kafka=4.4&rf=2&unclean=on"] {
            let link = Link {
                before: Some(WrittenSetup::read(before).unwrap()),
                pinned: Some(WrittenSetup::read(before).unwrap()),
                ..Link::read("disk-dies?acks=1")
            };
            assert_eq!(Link::read(&link.write()), link);
        }
        assert_eq!(Link::read("disk-dies?before=rf=0").notes, [Note::left_out("before=rf=0")]);
    }

    #[test]
    fn seals_stay_what_they_are() {
        // Links that are out in the world must open for good.
        let link = Link::read("two-crashes?gen=hw&at=12");
        assert_eq!(link.write(), "k35n/two-crashes?gen=hw&at=12");
    }

    #[test]
    fn long_parts_are_shortened_to_be_shown() {
        let Note::Instead(part, _) = Note::left_out(&"가".repeat(99)) else { panic!("a part") };
        assert_eq!(part.chars().count(), 41);
    }
}
