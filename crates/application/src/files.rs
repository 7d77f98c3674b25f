//! Reads the inputs of an application into files of keys and values, and searches all other inputs for mentions.

pub(crate) mod log;
pub(crate) mod paste;
mod properties;
mod variables;
mod yaml;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::rc::Rc;
use std::sync::LazyLock;

use highwater_input::clean;
use highwater_messages::{Lang, my_app as words};
use regex_lite::Regex;

use crate::doubts::{Cause, Doubt};
use crate::inputs::{Given, Kind};
use crate::mentions::{Scope, Search};
use crate::settings::{Side, relaxed};
use paste::{Section, is_content, key_of};
pub(crate) use variables::{JSON, has_only_variables};

/// A line of an input.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Place {
    pub(crate) file: Rc<str>,
    /// The index of the input.
    pub(crate) input: usize,
    /// From 1. An option has none.
    pub(crate) line: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    Yaml,
    Properties,
    /// Environment variables.
    Environment,
    /// JSON or the JVM's options, in the value of a variable.
    Embedded,
    Log(Side),
    /// A value that the user has chosen.
    Option,
}

/// A key with its value, which can be a secret.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Entry {
    pub(crate) key: String,
    /// The key as Spring Boot compares it, unless it is a variable.
    pub(crate) name: String,
    /// The length of the part of the key that enclosing mappings give.
    pub(crate) inherited: usize,
    pub(crate) value: String,
    pub(crate) place: Place,
    pub(crate) format: Format,
}

/// A file, a part of a paste, the content of a variable, or the values that one client has logged.
#[derive(Clone)]
pub(crate) struct File {
    /// With `/` between its folders. A paste without a caption gets the usual name of its format.
    pub(crate) path: String,
    /// What options call it.
    pub(crate) label: String,
    pub(crate) start: Place,
    pub(crate) format: Format,
    /// Whether it has a key of Spring Boot.
    pub(crate) is_spring: bool,
    /// Whether its name is only assumed.
    pub(crate) is_unnamed: bool,
    /// Its parts between `---`.
    pub(crate) documents: Vec<Vec<Entry>>,
}

#[derive(Clone, Default)]
pub(crate) struct Files {
    /// In the order of their names.
    pub(crate) all: Vec<File>,
    /// The text of each small input that is not a log, by index. A configuration has the line endings with which it was saved.
    pub(crate) texts: BTreeMap<usize, (Place, Rc<str>)>,
    /// What the texts mention. A reader that uses an input explains its mentions.
    pub(crate) mentions: Vec<Doubt>,
    /// The error of each configuration that can't be read, by index.
    pub(crate) errors: BTreeMap<usize, String>,
    /// Whether a log shows that Spring runs the clients.
    pub(crate) has_spring_log: bool,
}

pub(crate) fn file_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

pub(crate) fn extension(path: &str) -> &str {
    file_name(path).rsplit_once('.').map_or("", |(_, extension)| extension)
}

pub(crate) fn is_spring_key(key: &str) -> bool {
    let rest = key.get(..6).filter(|it| it.eq_ignore_ascii_case("spring")).map(|_| &key[6..]);
    rest.is_some_and(|rest| rest.starts_with(['.', '_']) || key == "spring")
}

impl Place {
    pub(crate) fn at(&self, line: usize) -> Place {
        Place { line, ..self.clone() }
    }

    pub(crate) fn text(&self, lang: Lang) -> String {
        match &*self.file {
            _ if self.line == 0 => words::chosen(lang),
            "" => words::line(lang, self.line),
            file => format!("{file}:{}", self.line),
        }
    }
}

impl Entry {
    pub(crate) fn new(key: String, value: String, place: Place, format: Format) -> Entry {
        Entry { name: relaxed(&key), key, inherited: 0, value, place, format }
    }
}

impl File {
    pub(crate) fn entries(&self) -> impl Iterator<Item = &Entry> + Clone {
        self.documents.iter().flatten()
    }
}

impl Files {
    /// The order of the inputs does not matter.
    pub(crate) fn read(given: &[Given<'_>], lang: Lang) -> Files {
        let mut sorted = Vec::from_iter(given.iter().enumerate());
        sorted.sort_by_key(|(_, it)| (it.input.name(), &it.text));
        sorted.dedup_by_key(|(_, it)| (it.input.name(), &it.text, it.input.size()));
        let mut files = Files::default();
        for same_name in sorted.chunk_by(|(_, a), (_, b)| a.input.name() == b.input.name()) {
            for (number, (index, given)) in (1..).zip(same_name) {
                let name = given.input.name();
                let label =
                    if number == 1 { name.to_owned() } else { format!("{name} ({number})") };
                files.add(given, &Place { file: label.into(), input: *index, line: 1 }, lang);
            }
        }
        files
    }

    fn add(&mut self, given: &Given<'_>, start: &Place, lang: Lang) {
        let name = given.input.name();
        let mut logged = BTreeSet::new();
        match given.kind {
            Kind::Answer => return,
            Kind::ClientLog => {
                self.all.extend(log::read(&given.text, start, &mut logged));
                self.has_spring_log |= log::is_of_spring(&given.text);
            }
            Kind::Configuration if !given.is_small() => {
                return self.refuse(start, words::too_large(lang, name));
            }
            Kind::Configuration | Kind::Values => {
                let text = given.input.saved_text().unwrap_or_else(|| given.text.clone());
                match parse(name, &text, start, lang) {
                    Ok(files) => self.all.extend(files),
                    Err(error) if given.kind == Kind::Configuration => {
                        return self.refuse(start, error);
                    }
                    // A template of Helm is not YAML, and is only searched.
                    Err(_) => {}
                }
                self.texts.insert(start.input, (start.clone(), text.into()));
            }
            _ if given.is_small() => {
                self.texts.insert(start.input, (start.clone(), given.text.as_str().into()));
            }
            _ => {}
        }
        let scope = match given.kind {
            Kind::Cluster | Kind::ClientLog if extension(name) != "sh" => Scope::Output,
            _ if given.names_kafka() => Scope::AboutKafka,
            _ => Scope::Text,
        };
        let mut search = Search::new(start, scope, &logged);
        // An input that can't be decoded is reported by the readers of a cluster.
        let _ = given.input.read(&mut |chunk| {
            search.add(chunk);
            ControlFlow::Continue(())
        });
        self.mentions.extend(search.found);
    }

    fn refuse(&mut self, start: &Place, error: String) {
        self.errors.insert(start.input, error);
        self.mentions.push(Doubt::in_text(Cause::DamagedFile, &start.file, start.clone()));
    }

    /// Takes note of the inputs that the readers of a cluster have refused, since one of them can describe the topic.
    pub(crate) fn add_damaged(&mut self, given: &[Given<'_>], damaged: &[(usize, String)]) {
        for (index, _) in damaged {
            let place = Place { file: given[*index].input.name().into(), input: *index, line: 1 };
            self.mentions.push(Doubt::in_text(Cause::DamagedFile, &place.file.clone(), place));
        }
    }

    /// The same files with other texts for some configurations.
    pub(crate) fn with_texts(&self, texts: &BTreeMap<usize, String>) -> Option<Files> {
        let mut files = self.clone();
        files.all.retain(|file| !texts.contains_key(&file.start.input));
        for (input, text) in texts {
            let (start, old) = files.texts.get_mut(input)?;
            let first = self.all.iter().find(|file| file.start.input == *input)?;
            let name = if is_paste(&start.file) { "" } else { &first.path };
            files.all.extend(parse(name, text, start, Lang::En).ok()?);
            *old = text.as_str().into();
        }
        files.all.sort_by(|first, second| first.start.cmp(&second.start));
        Some(files)
    }

    /// The line of a configuration as it was saved, with its ending.
    pub(crate) fn line(&self, place: &Place) -> Option<&str> {
        self.texts.get(&place.input)?.1.split_inclusive('\n').nth(place.line.checked_sub(1)?)
    }
}

fn is_paste(name: &str) -> bool {
    matches!(name, "" | "-" | "stdin")
}

fn parse(name: &str, text: &str, start: &Place, lang: Lang) -> Result<Vec<File>, String> {
    let text = clean(text);
    let text = paste::divide(&text).map_or(text, |[own, _]| own);
    let mut files = Vec::new();
    for section in paste::sections(&text, Some(name).filter(|name| !is_paste(name))) {
        let file = section.read(start, lang)?;
        let embedded = variables::embedded(&file, lang)?;
        files.extend([file].into_iter().chain(embedded));
    }
    Ok(files)
}

impl Section<'_> {
    fn format(&self, text: &str) -> Format {
        let mut content = self.lines.iter().filter(|line| is_content(line));
        let opens_mapping =
            |line: &&str| line.split(" #").next().is_some_and(|it| it.trim_end().ends_with(':'));
        let has_equals = |line: &&str| {
            line.split_once(key_of(line))
                .is_some_and(|(_, rest)| rest.trim_start().starts_with('='))
        };
        let is_variable = |line: &&str| key_of(line).starts_with("SPRING_") && has_equals(line);
        let name = self.name.unwrap_or_default();
        match extension(name) {
            "yml" | "yaml" => Format::Yaml,
            "properties" => Format::Properties,
            "env" => Format::Environment,
            _ if has_only_variables(name, text) || content.clone().any(is_variable) => {
                Format::Environment
            }
            _ if content.clone().next().is_some_and(opens_mapping) => Format::Yaml,
            _ if content.any(has_equals) => Format::Properties,
            _ => Format::Yaml,
        }
    }

    fn read(&self, input: &Place, lang: Lang) -> Result<File, String> {
        // Maven replaces `@name@` when it builds the application.
        static FILTERED: LazyLock<Regex> =
            LazyLock::new(|| Regex::new(r"@([\w.-]+)@").expect("a valid pattern"));
        let text = self.lines.join("\n") + "\n";
        let (format, start) = (self.format(&text), input.at(self.first_line));
        let text =
            if text.contains('@') { FILTERED.replace_all(&text, "$${$1}") } else { text.into() };
        let documents = match format {
            Format::Yaml => yaml::read(&text, &start, format, lang)?,
            _ => properties::read(&text, &start, format, lang)?,
        };
        let is_spring = documents.iter().flatten().any(|entry| is_spring_key(&entry.key));
        let path = self.name.unwrap_or(match format {
            Format::Environment => ".env",
            Format::Yaml => "application.yml",
            _ if is_spring => "application.properties",
            _ => "client.properties",
        });
        let label = if is_paste(&start.file) { path } else { &start.file }.to_owned();
        let (path, is_unnamed) = (path.replace('\\', "/"), self.name.is_none());
        Ok(File { path, label, start, format, is_spring, is_unnamed, documents })
    }
}
