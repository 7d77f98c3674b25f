//! The statements that say what a scenario is and what cluster it begins with.
//!
//! Each function reads one line into a draft; what lines have to do with each other is looked at
//! in [`super::finish`].

use std::ops::RangeInclusive;
use std::rc::Rc;

use highwater_engine::config::ClusterConfig;
use highwater_engine::table::SmallMap;
use highwater_protocol::KafkaVersion;
use highwater_protocol::lag::Millis;

use super::OWN_CLUSTER;
use super::cluster;
use super::cursor::{Cursor, Parsed, Spot, words};
use super::guess;
use super::lexer::Tokens;
use super::topic::{self, TopicDraft};
use crate::concept::{Concept, Detail};
use crate::error::{Alternative, Kind, Problem, ScenarioError};
use crate::model::ClusterSetup;
use crate::script::Text;
use crate::settings::{Encoded, Field, MOST_BROKERS, Scope, Setting, Settings};

/// A statement that sets the cluster up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SetupHead {
    Scenario,
    Title,
    About,
    Contrast,
    Controls,
    Slider,
    Hide,
    Show,
    Cluster,
    OwnCluster,
    Topic,
    Assign,
    Preload,
    Group,
    Mirror,
}

pub(crate) const SETUP_HEADS: &[(&str, SetupHead)] = &[
    ("scenario", SetupHead::Scenario),
    ("title", SetupHead::Title),
    ("about", SetupHead::About),
    ("contrast", SetupHead::Contrast),
    ("controls", SetupHead::Controls),
    ("slider", SetupHead::Slider),
    ("hide", SetupHead::Hide),
    ("show", SetupHead::Show),
    ("cluster", SetupHead::Cluster),
    (OWN_CLUSTER, SetupHead::OwnCluster),
    ("topic", SetupHead::Topic),
    ("assign", SetupHead::Assign),
    ("preload", SetupHead::Preload),
    ("group", SetupHead::Group),
    ("mirror", SetupHead::Mirror),
];

/// One or more of these words, up to the end of the line.
fn choices<T: Copy>(cursor: &mut Cursor<'_>, names: &[(&'static str, T)]) -> Parsed<Vec<T>> {
    let mut chosen = vec![cursor.choice(names)?];
    while cursor.takes_comma() || cursor.peek_word().is_some() {
        chosen.push(cursor.choice(names)?);
    }
    cursor.end(Vec::new())?;
    Ok(chosen)
}

/// A value and the line that gave it.
pub(crate) struct Given<T> {
    pub(crate) value: T,
    pub(crate) line: u32,
}

/// What the lines read so far say.
pub(crate) struct Draft<'t> {
    pub(crate) slug: Option<Given<Rc<str>>>,
    pub(crate) title: Text,
    pub(crate) about: Text,
    pub(crate) contrast: Option<Given<[Settings; 2]>>,
    pub(crate) controls: Option<Given<Vec<Setting>>>,
    pub(crate) sliders: Vec<(Setting, RangeInclusive<u32>)>,
    pub(crate) hidden: Vec<Concept>,
    pub(crate) details: Vec<Detail>,
    pub(crate) cluster: Option<Given<ClusterSetup>>,
    pub(crate) is_own_cluster: bool,
    pub(crate) timings: SmallMap<Setting, Given<Millis>>,
    /// The name under which each of them was set.
    timing_names: SmallMap<Setting, &'static str>,
    texts_given: Vec<Given<(SetupHead, Option<Language>)>>,
    pub(crate) topics: Vec<TopicDraft>,
    /// Lines that refer to brokers and topics are read once those are known.
    pub(crate) references: Vec<(SetupHead, u32, &'t Tokens<'t>)>,
}

impl<'t> Draft<'t> {
    pub(crate) fn new() -> Draft<'t> {
        Draft {
            slug: None,
            title: Text::default(),
            about: Text::default(),
            contrast: None,
            controls: None,
            sliders: Vec::new(),
            hidden: Vec::new(),
            details: Vec::new(),
            cluster: None,
            is_own_cluster: false,
            timings: SmallMap::new(),
            timing_names: SmallMap::new(),
            texts_given: Vec::new(),
            topics: Vec::new(),
            references: Vec::new(),
        }
    }

    /// Reads the rest of a line that begins with `head`.
    pub(crate) fn read(
        &mut self,
        head: SetupHead,
        mut cursor: Cursor<'t>,
        tokens: &'t Tokens<'t>,
    ) -> Parsed<()> {
        match head {
            SetupHead::Scenario => self.scenario(cursor),
            SetupHead::Title | SetupHead::About => self.text(head, cursor),
            SetupHead::Contrast => self.read_contrast(cursor),
            SetupHead::Controls => self.read_controls(cursor),
            SetupHead::Slider => self.read_slider(cursor),
            SetupHead::Hide => {
                choices(&mut cursor, Concept::NAMES).map(|it| self.hidden.extend(it))
            }
            SetupHead::Show => {
                choices(&mut cursor, Detail::NAMES).map(|details| self.details.extend(details))
            }
            SetupHead::Cluster => self.read_cluster(cursor),
            SetupHead::OwnCluster => cursor.end(Vec::new()).map(|()| self.is_own_cluster = true),
            SetupHead::Topic => topic::read(cursor).map(|topic| self.topics.push(topic)),
            SetupHead::Assign | SetupHead::Preload | SetupHead::Group | SetupHead::Mirror => {
                self.references.push((head, cursor.line, tokens));
                Ok(())
            }
        }
    }

    fn scenario(&mut self, mut cursor: Cursor<'_>) -> Parsed<()> {
        if let Some(before) = &self.slug {
            return Err(cursor.fail(Problem::Repeated { before: before.line }));
        }
        let spot = cursor.word(Kind::Slug)?;
        let letter = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        if !spot.text.chars().all(letter) || 64 < spot.text.len() {
            return Err(wrong(&cursor, spot, Kind::Slug));
        }
        cursor.end(Vec::new())?;
        self.slug = Some(Given { value: Rc::from(spot.text), line: cursor.line });
        Ok(())
    }

    /// `"…"`, `ko "…"` or `en "…"`, once each.
    fn text(&mut self, head: SetupHead, mut cursor: Cursor<'_>) -> Parsed<()> {
        let here = cursor.fail(Problem::Unexpected);
        let (language, words) = super::text::read(&mut cursor)?;
        cursor.end(Vec::new())?;
        let given = (head, language);
        if let Some(before) = self.texts_given.iter().find(|text| text.value == given) {
            return Err(here.with_problem(Problem::Repeated { before: before.line }));
        }
        self.texts_given.push(Given { value: given, line: cursor.line });
        let text = if head == SetupHead::Title { &mut self.title } else { &mut self.about };
        text.set(language, words);
        Ok(())
    }

    /// `rf,min,unclean`.
    fn read_controls(&mut self, mut cursor: Cursor<'_>) -> Parsed<()> {
        if let Some(before) = &self.controls {
            return Err(cursor.fail(Problem::Repeated { before: before.line }));
        }
        let controls =
            choices(&mut cursor, &Setting::control_names()).map_err(guess::explain_control)?;
        self.controls = Some(Given { value: controls, line: cursor.line });
        Ok(())
    }

    /// `rf from 3 to 5`
    fn read_slider(&mut self, mut cursor: Cursor<'_>) -> Parsed<()> {
        let setting = cursor
            .choice(&[("rf", Setting::ReplicationFactor), ("min", Setting::MinInsyncReplicas)])?;
        cursor.choice(&[("from", ())])?;
        let least = cursor.number(1, MOST_BROKERS)?;
        cursor.choice(&[("to", ())])?;
        self.sliders.push((setting, least..=cursor.number(least, MOST_BROKERS)?));
        cursor.end(Vec::new())
    }

    /// `generation=hw,kip101` or `generation=hw generation=kip101`: one setting and two values of it.
    fn read_contrast(&mut self, mut cursor: Cursor<'_>) -> Parsed<()> {
        if let Some(before) = &self.contrast {
            return Err(cursor.fail(Problem::Repeated { before: before.line }));
        }
        let setting = cursor.compared_setting()?;
        cursor.equals()?;
        let first = cursor.side(setting)?;
        if !cursor.takes_comma() {
            let no_comma = cursor.unexpected(vec![Alternative::Word(",")]);
            if cursor.peek_word().is_none()
                || cursor.optional_choice(&[(setting.row().text, ())]).is_none()
            {
                return Err(no_comma);
            }
            cursor.equals()?;
        }
        let here = cursor.fail(Problem::Repeated { before: cursor.line });
        let second = cursor.side(setting)?;
        if first == second {
            return Err(here);
        }
        cursor.end(Vec::new())?;
        self.contrast = Some(Given { value: [first, second], line: cursor.line });
        Ok(())
    }

    fn read_cluster(&mut self, mut cursor: Cursor<'_>) -> Parsed<()> {
        if let Some(before) = &self.cluster {
            return Err(cursor
                .fail(Problem::Repeated { before: before.line })
                .accepting(vec![Alternative::Word("mirror")]));
        }
        let value = cluster::read(&mut cursor)?;
        self.cluster = Some(Given { value, line: cursor.line });
        Ok(())
    }

    /// Puts the settings of brokers and of the producer from the `set` lines into the cluster's configuration, and reports those that its version lacks.
    pub(crate) fn configure(
        &self,
        config: &mut ClusterConfig,
        kafka: KafkaVersion,
        errors: &mut Vec<ScenarioError>,
    ) {
        for (setting, given) in &self.timings {
            let row = setting.row();
            let Field::Config(get, set) = row.field else {
                let (found, accepted) = (self.timing_names[setting], row.name_in(kafka));
                if kafka.release().is_some() && accepted != Some(found) {
                    let error = ScenarioError::new(given.line, 1, Problem::NotInVersion(kafka));
                    let accepted = accepted.map(Alternative::Word).into_iter().collect();
                    errors.push(error.found(Some(found)).accepting(accepted));
                }
                continue;
            };
            let problem = match &self.cluster {
                Some(cluster) if get(config) != get(&ClusterConfig::default()) => {
                    Some(Problem::Repeated { before: cluster.line })
                }
                _ => (!(row.is_in)(kafka)).then_some(Problem::NotInVersion(kafka)),
            };
            errors.extend(
                problem.map(|it| ScenarioError::new(given.line, 1, it).found(Some(row.text))),
            );
            set(config, given.value.encode_long());
        }
    }

    /// `set replica.lag.time.max.ms=30000`, behind the `set`.
    pub(crate) fn timing(&mut self, mut cursor: Cursor<'_>) -> Parsed<()> {
        let spot = cursor.word(Kind::TopicName)?;
        let known = Setting::accepted_by(Scope::Set);
        let Some(&(name, setting)) = known.iter().find(|(name, _)| *name == spot.text) else {
            return Err(cursor
                .fail_at(spot, Problem::Unexpected)
                .accepting(words(&known))
                .of_setting_name());
        };
        if let Some(before) = self.timings.get(&setting) {
            return Err(cursor.fail_at(spot, Problem::Repeated { before: before.line }));
        }
        cursor.equals()?;
        let value = cursor.value_as(setting)?;
        cursor.end(Vec::new())?;
        self.timings.insert(setting, Given { value, line: cursor.line });
        self.timing_names.insert(setting, name);
        Ok(())
    }
}

impl Text {
    pub(crate) fn put(&mut self, language: Language, words: Rc<str>) {
        match language {
            Language::Korean => self.ko = Some(words),
            Language::English => self.en = Some(words),
        }
    }
}

/// The language of a text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Language {
    Korean,
    English,
}

pub(crate) fn in_a_language(cursor: &mut Cursor<'_>) -> Parsed<(Language, Rc<str>)> {
    let language = cursor.choice(&[("ko", Language::Korean), ("en", Language::English)])?;
    Ok((language, cursor.quoted()?))
}

pub(crate) fn wrong(cursor: &Cursor<'_>, spot: Spot<'_>, kind: Kind) -> ScenarioError {
    cursor.fail_at(spot, Problem::Unexpected).accepting(vec![Alternative::Kind(kind)])
}

pub(crate) fn missing(cursor: &Cursor<'_>, setting: &'static str) -> ScenarioError {
    cursor.fail(Problem::MissingSetting { setting }).accepting(vec![Alternative::Word(setting)])
}
