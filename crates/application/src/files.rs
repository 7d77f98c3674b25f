//! Divides the inputs into documents of keys and values, and leaves the rest for the readers of My cluster.

mod log;
mod properties;
mod yaml;

use std::rc::Rc;
use std::sync::LazyLock;

use highwater_input::{clean, is_fence};
use highwater_messages::{Lang, my_app as words};
use regex_lite::Regex;

use crate::settings::{Side, side_of_key};

/// The largest configuration file.
const MAX_FILE_BYTES: usize = 1 << 20;
/// The largest log that is searched for the values of a client.
pub const MAX_LOG_BYTES: usize = 32 << 20;

/// A file or a paste.
#[derive(Clone, Copy, Debug)]
pub struct Input<'a> {
    /// The path, or nothing for a paste.
    pub name: &'a str,
    pub text: &'a str,
}

/// What an input has of an application.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    Configuration,
    /// A log with `ProducerConfig values:` or `ConsumerConfig values:`.
    Log,
    /// A Kubernetes or Compose file with settings of Spring's clients, which is not read.
    Manifest,
}

/// A line of an input.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Place {
    pub(crate) input: usize,
    pub(crate) line: usize,
    pub(crate) file: Rc<str>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    Yaml,
    Properties,
    /// Environment variables.
    Environment,
    Log(Side),
}

/// A key with its value, which can be a secret.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Entry {
    pub(crate) key: String,
    /// The length of the part of the key that enclosing mappings give.
    pub(crate) inherited: usize,
    pub(crate) value: String,
    pub(crate) place: Place,
    pub(crate) format: Format,
    /// The last line of its file.
    pub(crate) last_line: usize,
}

/// A file, or a part of one between `---`, or the values that one client has logged.
pub(crate) struct Document {
    /// The file's name without its folder.
    pub(crate) name: String,
    pub(crate) format: Format,
    /// Whether Spring Boot reads it. Otherwise its keys are those of a client.
    pub(crate) is_spring: bool,
    pub(crate) entries: Vec<Entry>,
}

#[derive(Default)]
pub(crate) struct Files {
    pub(crate) documents: Vec<Document>,
    /// The cleaned text of each input that is not a log.
    pub(crate) texts: Vec<String>,
    /// The name and the lines of each input that may describe topics.
    pub(crate) others: Vec<(String, String)>,
    /// Whether a log shows that Spring runs the clients.
    pub(crate) has_spring_log: bool,
}

/// A file, or a part of a paste below the name of a file.
struct Section<'a> {
    name: &'a str,
    start: Place,
    lines: Vec<&'a str>,
}

/// A comment, a prompt or a caption that ends with the name of a configuration file.
static CAPTION: LazyLock<Regex> = LazyLock::new(|| {
    let name = r"(?:application[\w.-]*\.(?:ya?ml|properties)|(?:producer|consumer)\.properties)";
    Regex::new(&format!(r"^(?:[#$=/].*[\s/#]|.*\bcat (?:\S*/)?)?({name})(?: <==)?\s*$"))
        .expect("a valid pattern")
});

/// A shell prompt, or a line of `kafka-topics.sh --describe`.
static OF_TERMINAL: LazyLock<Regex> = LazyLock::new(|| {
    let pattern =
        r"^(?:\s*Topic: ?\S+\s.*Partition|[$%❯➜] |PS |\S+@[^\s=]+[$#] |\S*kafka-topics\S* --)";
    Regex::new(pattern).expect("a valid pattern")
});

/// A line of a Kubernetes or Compose file that configures Spring's clients.
static OF_SPRING_CLIENT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?i)^\s*spring:\s*$|spring[._]kafka[._](?:producer|consumer|listener|properties)")
        .expect("a valid pattern")
});

/// The number of the first such line, if a text is such a file.
fn line_in_manifest(text: &str) -> Option<usize> {
    let is_manifest =
        text.lines().any(|line| line.starts_with("apiVersion:") || line.trim_end() == "services:");
    let index = is_manifest.then(|| {
        text.lines().position(|line| is_content(line) && OF_SPRING_CLIENT.is_match(line))
    })??;
    Some(index + 1)
}

/// Whether every line is an environment variable.
fn has_only_variables<'a>(lines: impl Iterator<Item = &'a str>) -> bool {
    let is_variable = |line: &str| {
        let name = line
            .trim_start()
            .trim_start_matches("export ")
            .split_once('=')
            .map_or("", |(name, _)| name);
        !name.is_empty()
            && name.chars().all(|it| it.is_ascii_uppercase() || it.is_ascii_digit() || it == '_')
    };
    let mut content = lines.filter(|line| is_content(line)).peekable();
    content.peek().is_some() && content.all(is_variable)
}

fn file_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

/// The key of a line as it is written.
fn key_of(line: &str) -> &str {
    let line = line.trim_start().trim_start_matches("export ").trim_start_matches(['"', '\'']);
    line.split(['=', ':', ' ', '\t', '"', '\'']).next().unwrap_or(line)
}

fn is_spring_key(key: &str) -> bool {
    key == "spring" || key.starts_with("spring.") || key.starts_with("SPRING_")
}

fn is_content(line: &str) -> bool {
    let text = line.trim();
    !(text.is_empty() || text.starts_with(['#', '!']) || text.starts_with("---") || is_fence(text))
}

/// What an input has of an application, if anything.
#[must_use]
pub fn kind_of(Input { name, text }: Input<'_>) -> Option<Kind> {
    if text.len() <= MAX_LOG_BYTES && log::has_values(text) {
        return Some(Kind::Log);
    }
    if CAPTION.is_match(file_name(name)) {
        return Some(Kind::Configuration);
    }
    let text = clean(Some(text).filter(|text| text.len() <= MAX_FILE_BYTES)?);
    let lines = text.lines().filter(|line| is_content(line) && !line.contains("Partition"));
    let indent = |line: &str| line.len() - line.trim_start().len();
    let least = lines.clone().map(indent).min()?;
    // Below the first line of a paste, the lines of a copied block can be indented.
    let keys = lines.filter(|line| indent(line) == least || key_of(line) == "spring").map(key_of);
    let is_of_client = |key| side_of_key(key).is_some() && key != "compression.type";
    let is_of_server =
        |key| ["broker.id", "node.id", "log.dirs", "services", "apiVersion"].contains(&key);
    let has_client = keys.clone().any(|key| is_spring_key(key) || is_of_client(key));
    let kind = (has_client && !keys.clone().any(is_of_server)).then_some(Kind::Configuration);
    kind.or_else(|| line_in_manifest(&text).map(|_| Kind::Manifest))
}

impl Place {
    pub(crate) fn at(&self, line: usize) -> Place {
        Place { line, ..self.clone() }
    }

    pub(crate) fn text(&self, lang: Lang) -> String {
        match &*self.file {
            "" => words::line(lang, self.line),
            file => format!("{file}:{}", self.line),
        }
    }
}

impl Files {
    pub(crate) fn read(inputs: &[Input<'_>], lang: Lang) -> Result<Files, String> {
        let mut files = Files::default();
        for (index, input @ Input { name, text }) in inputs.iter().enumerate() {
            let start = Place { input: index, line: 1, file: (*name).into() };
            let has_extension =
                [".yml", ".yaml", ".properties"].iter().any(|it| name.ends_with(it));
            // Kubernetes manifests and the properties of a broker describe the cluster.
            let is_of_cluster =
                || ["apiVersion:", "log.dirs", "services:"].iter().any(|it| text.contains(it));
            let kind = kind_of(*input)
                .or((has_extension && !is_of_cluster() || has_only_variables(text.lines()))
                    .then_some(Kind::Configuration));
            let (mut own, mut other) = (String::new(), String::new());
            match kind {
                Some(Kind::Log) => {
                    files.documents.extend(log::read(text, &start));
                    files.has_spring_log |= log::is_of_spring(text);
                    let lines = text.lines().map(|line| {
                        if line.contains("PartitionCount") || line.contains("Isr:") {
                            line
                        } else {
                            ""
                        }
                    });
                    other = Vec::from_iter(
                        lines.filter(|line| line.trim_start().starts_with("Topic:")),
                    )
                    .join("\n");
                }
                Some(Kind::Configuration) if text.len() > MAX_FILE_BYTES => {
                    return Err(words::too_large(lang, name));
                }
                Some(Kind::Configuration) => {
                    own = clean(text);
                    for section in sections(&own, &start, &mut other) {
                        files.documents.extend(section.documents(lang)?);
                    }
                }
                Some(Kind::Manifest) => {
                    let line = line_in_manifest(&clean(text)).unwrap_or(1);
                    return Err(words::in_manifest(lang, start.at(line).text(lang)));
                }
                None => other.push_str(text),
            }
            files.texts.push(own);
            files.others.extend((!other.trim().is_empty()).then(|| ((*name).to_owned(), other)));
        }
        Ok(files)
    }

    /// The text of the line of an entry.
    pub(crate) fn line(&self, place: &Place) -> &str {
        self.texts[place.input].lines().nth(place.line - 1).unwrap_or_default()
    }
}

/// Divides a paste into its files. `other` gets the description of topics, on the same lines.
fn sections<'a>(text: &'a str, start: &'a Place, other: &mut String) -> Vec<Section<'a>> {
    let mut all =
        vec![Section { name: file_name(&start.file), start: start.clone(), lines: Vec::new() }];
    let is_paste = matches!(&*start.file, "" | "-");
    for (line, number) in text.lines().zip(1..) {
        let name = is_paste.then(|| CAPTION.captures(line)?.get(1)).flatten();
        let is_of_terminal = OF_TERMINAL.is_match(line);
        if let Some(name) = name {
            all.push(Section { name: name.as_str(), start: start.at(number), lines: Vec::new() });
        } else if is_of_terminal && line.trim_start().starts_with("Topic:") {
            other.push_str(line);
        }
        other.push('\n');
        let is_blank = name.is_some() || is_of_terminal || is_fence(line);
        all.last_mut().expect("there is a first one").lines.push(if is_blank { "" } else { line });
    }
    all
}

impl Section<'_> {
    fn format(&self) -> Format {
        let mut content = self.lines.iter().filter(|line| is_content(line));
        let opens_mapping =
            |line: &&str| line.split(" #").next().is_some_and(|it| it.trim_end().ends_with(':'));
        let has_equals = |line: &&str| {
            line.split_once(key_of(line))
                .is_some_and(|(_, rest)| rest.trim_start().starts_with('='))
        };
        match self.name.rsplit('.').next() {
            Some("yml" | "yaml") => Format::Yaml,
            Some("properties") => Format::Properties,
            _ if has_only_variables(self.lines.iter().copied())
                || content
                    .clone()
                    .any(|line| key_of(line).starts_with("SPRING_") && has_equals(line)) =>
            {
                Format::Environment
            }
            _ if content.clone().next().is_some_and(opens_mapping) => Format::Yaml,
            _ if content.any(has_equals) => Format::Properties,
            _ => Format::Yaml,
        }
    }

    fn documents(&self, lang: Lang) -> Result<Vec<Document>, String> {
        // Maven replaces `@name@` when it builds the application.
        static FILTERED: LazyLock<Regex> =
            LazyLock::new(|| Regex::new(r"@([\w.-]+)@").expect("a valid pattern"));
        let text = self.lines.join("\n") + "\n";
        let (text, format) = (FILTERED.replace_all(&text, "$${$1}"), self.format());
        let template = Entry {
            key: String::new(),
            inherited: 0,
            value: String::new(),
            place: self.start.clone(),
            format,
            last_line: (self.start.line + self.lines.len()).saturating_sub(1),
        };
        let documents = match format {
            Format::Yaml => yaml::read(&text, &template, lang)?,
            _ => properties::read(&text, &template, lang)?,
        };
        let is_spring = format == Format::Environment
            || documents.iter().flatten().any(|entry| is_spring_key(&entry.key))
            || self.name.starts_with("application")
                && !documents.iter().flatten().any(|it| side_of_key(&it.key).is_some());
        let document =
            |entries| Document { name: self.name.to_owned(), format, is_spring, entries };
        Ok(documents.into_iter().map(document).collect())
    }
}
