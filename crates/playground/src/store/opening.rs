//! Opening scenarios: from the library, from a link, from the reader's text, or none at all.

use std::rc::Rc;

use highwater_protocol::KafkaVersion;
use highwater_scenario::Settings;
use highwater_scenario::library::{self, LibraryEntry};
use highwater_scenario::link::{FREE_PLAY, Link, Note, OWN_TEXT};
use highwater_scenario::model::Scenario;
use highwater_scenario::outcome::user_partitions;
use highwater_scenario::{Timeline, WrittenSetup, failures};
use highwater_storyboard::runs::{Before, Drawn};

use super::{Choices, Notice, Source, Store};
use crate::challenge::Challenge;
use crate::intent::{Intent, Panel, Partitions};

/// The former address of the editor.
pub const WRITE: &str = "write";

/// In a link, in place of a partition's name.
pub(super) const ALL_PARTITIONS: &str = "all";

/// A scenario that was opened.
pub(super) struct Opened {
    pub(super) choices: Choices,
    /// The run of those choices.
    pub(super) timeline: Timeline,
    pub(super) notice: Option<Notice>,
    /// What could be taken of the link, and the position of its place.
    pub(super) link: Link,
    pub(super) position: usize,
    pub(super) partitions: Option<Partitions>,
}

/// The scenario of the library whose text is needed for what a link asks for, if any is.
#[must_use]
pub fn wanted(link: &Link) -> Option<&'static LibraryEntry> {
    library::entry(&link.slug)
}

/// Opens what a link asks for, given the text that it needs; or the default; or, if there is no text to
/// play, no script at all. The controls of an embedded page show the settings of its run.
pub(super) fn open(asked: &Link, file: Option<&str>, is_embedded: bool) -> Opened {
    let entry = wanted(asked);
    let (source, text) = match entry {
        Some(entry) => {
            let text = file.map(|file| entry.text_of(file).into());
            (Source::Library(entry.slug.to_owned()), text)
        }
        None if asked.slug == OWN_TEXT => (Source::OwnText, asked.text.clone()),
        None if asked.slug == FREE_PLAY => (Source::FreePlay, Some(library::FREE_PLAY.into())),
        None => {
            let slug =
                failures::slugs().find(|slug| *slug == asked.slug).unwrap_or(failures::HEALTHY);
            (Source::Library(slug.to_owned()), failures::text(slug).map(Rc::from))
        }
    };
    let mut link = asked.clone();
    if let Source::Library(slug) = &source
        && *slug != asked.slug
    {
        // Whatever else was asked for belongs to that run, and to no other.
        let settings = Settings::of_kafka(KafkaVersion::latest());
        link = Link { notes: link.notes, settings, pinned: link.pinned, ..Link::default() };
        if *asked != Link::default() && asked.slug != WRITE {
            link.notes.push(instead(asked, slug));
        }
    }
    if let Some(text) = text
        && let Ok(scenario) = Scenario::parse(&text)
        && let Ok((timeline, position)) = link.play(Rc::new(scenario))
    {
        let partitions = open_partitions(&mut link, &timeline);
        let notice = (!link.notes.is_empty()).then(|| Notice::BrokenLink(link.notes.clone()));
        let compared = |setup: &Option<WrittenSetup>, drawn| {
            Some(Before { setup: setup.as_ref()?.beside(timeline.model()), drawn })
        };
        let (plain, page) = (Choices::of(source, text, &timeline), &link.page);
        let own = page.own.as_ref().filter(|_| !is_embedded);
        let choices = Choices {
            before: compared(&link.before, Drawn::Always)
                .or_else(|| compared(&page.previous, Drawn::IfDifferent)),
            site: link.shown,
            cluster: own.and_then(|own| own.cluster.clone()).or(plain.cluster),
            is_finding: page.is_finding,
            is_made_by_hand: page.is_running,
            own_settings: own.map(|own| own.settings).filter(|own| *own != Settings::NONE),
            ..plain
        };
        return Opened { choices, timeline, notice, link, position, partitions };
    }
    // A test reads the text of free play, so this ends.
    let free_play = Link { slug: FREE_PLAY.to_owned(), pinned: link.pinned, ..Link::default() };
    let mut opened = open(&free_play, None, is_embedded);
    opened.notice = Some(match entry {
        Some(_) => Notice::NotFetched,
        None => {
            link.notes.push(instead(asked, FREE_PLAY));
            Notice::BrokenLink(link.notes)
        }
    });
    opened
}

/// The partitions that a link has open. An unknown name is added to its notes.
fn open_partitions(link: &mut Link, timeline: &Timeline) -> Option<Partitions> {
    let (name, cluster) = (link.partition.as_deref()?, timeline.last());
    if name == ALL_PARTITIONS {
        return Some(Partitions::All);
    }
    let id = user_partitions(cluster).find(|id| cluster.config().partition_name(*id) == name);
    if id.is_none() {
        link.notes.push(Note::left_out(&format!("partition={name}")));
    }
    id.map(Partitions::One)
}

/// Says that another scenario is shown than the one that was asked for.
fn instead(asked: &Link, slug: &str) -> Note {
    Note::instead(&["#", &asked.slug].concat(), &["#", slug].concat())
}

impl Store {
    pub(super) fn open(&mut self, intent: Intent) {
        match intent {
            Intent::Brought(link, Some(file)) => self.show(&link, Some(&file)),
            Intent::Brought(link, None) if wanted(&link).is_none() => self.show(&link, None),
            Intent::Brought(_, None) => self.notice = Some(Notice::NotFetched),
            Intent::OpenFreePlay => {
                let settings = Settings::of_kafka(KafkaVersion::latest());
                self.show(&Link { slug: FREE_PLAY.to_owned(), settings, ..Link::default() }, None);
            }
            _ => {}
        }
    }

    /// Shows what a link or the picker asks for. The failures are played on its cluster if that is the user's own.
    fn show(&mut self, link: &Link, file: Option<&str>) {
        self.leave_run();
        let opened = open(link, file, self.options.embed);
        self.start(Opened { choices: opened.choices.or_beside_usual(), ..opened }, link);
    }

    pub(super) fn open_challenge(&mut self, id: &str) {
        let Some(challenge) = Challenge::by_id(id) else { return };
        let mut link = Link::read(challenge.start);
        link.settings = link.settings.over(&Settings::of_kafka(KafkaVersion::latest()));
        self.challenge = Some((challenge, false));
        self.show(&link, None);
    }

    /// Shows a failure or an incident. The other failures are then played on `cluster`.
    pub(super) fn show_on_cluster(&mut self, link: &Link, cluster: Option<Rc<Scenario>>) {
        self.leave_run();
        let mut opened = open(link, None, self.options.embed);
        opened.choices.cluster = cluster;
        self.start(opened, link);
    }

    /// Undo and the browser's Back button both return to a run that is replaced.
    fn leave_run(&mut self) {
        self.undo_stack.push(self.snapshot());
        self.replaced = Some(self.link());
        self.has_tools = true;
    }

    fn start(&mut self, opened: Opened, asked: &Link) {
        let (link, position) = (opened.link.clone(), opened.position);
        self.take_pin(&link);
        self.take(opened);
        self.look_over(asked);
        self.resume(&link, position);
    }

    /// Shows a scenario that somebody wrote, or that was found.
    pub(super) fn show_text(&mut self, text: Rc<str>) {
        let link = Link { slug: OWN_TEXT.to_owned(), text: Some(text), ..Link::default() };
        self.show(&link, None);
    }

    /// Shows a link's text that is no scenario, with what is wrong with it.
    pub(super) fn look_over(&mut self, link: &Link) {
        if let Some(text) = &link.text
            && self.choices.source != Source::OwnText
        {
            self.invalid_text = Some(Rc::clone(text));
            self.panel = Some(Panel::Scenario);
        }
    }

    /// Puts another scenario in the place of the present one.
    pub(super) fn take(&mut self, opened: Opened) {
        (self.choices, self.runs.now) = (opened.choices, opened.timeline);
        self.notice = opened.notice;
        self.forget_search();
        self.guesses.forget();
        self.last_set = None;
        self.plays_finding = false;
        self.menu = None;
        (self.pan, self.opened, self.has_opened_replicas) = (None, opened.partitions, false);
        self.position = 0;
        self.derive();
    }
}
