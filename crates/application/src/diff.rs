//! Edits the user's files, and writes the edits as a diff. It has no lines of context, since those can hold a secret.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::sync::LazyLock;

use regex_lite::Regex;

use crate::files::{Entry, File, Files, Format, Place, is_spring_key};
use crate::settings::{ALL, Configuration, Kind, Resolved, Setting, side_of_key, uniform};

/// A comment that may hold a secret: it names one, or has a word that is long or mixes letters and digits.
static UNSAFE_COMMENT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?i)pass|pwd|secret|token|key|jaas|credential|비밀|암호|://|\S{24}|[a-z]{3}\d|\d[a-z]{3}|[a-z]\d+[a-z]|\d{6}").expect("a valid pattern")
});

/// The changed and the added lines, by the place of the line that is replaced, or after which lines are added.
#[derive(Default)]
pub(crate) struct Edits(BTreeMap<Place, Edit>);

/// Its lines have no endings.
#[derive(Default)]
struct Edit {
    replacement: Option<String>,
    /// The keys that have another value in the replacement.
    keys: Vec<String>,
    added: Vec<String>,
}

fn without_ending(line: &str) -> &str {
    line.trim_end_matches(['\r', '\n'])
}

/// The code of a line, and its comment.
fn split_comment(line: &str) -> (&str, &str) {
    line.find(" #").map_or((line, ""), |at| (line[..at].trim_end(), &line[at..]))
}

/// Whether a diff can show the line of an entry. That line has only this entry, other simulated settings and options for the JVM.
fn can_be_shown(files: &Files, entry: &Entry, line: &str) -> bool {
    let is_setting = |other: &Entry| {
        let has_value = |it: &&&Setting| {
            uniform(&other.key).ends_with(&uniform(it.name))
                && !matches!(it.kind, Kind::Name | Kind::Assignors | Kind::Deserializer)
                && it.kind.read(&other.value).is_some()
        };
        ALL.iter().any(|it| has_value(&it))
    };
    let is_variable = |other: &Entry| {
        let mut words = other.value.split_whitespace();
        (entry.format, other.format) == (Format::Embedded, Format::Environment)
            && (other.value.starts_with('{')
                || words.all(|it| it.starts_with("-X") || it.starts_with("-D") && it.contains('=')))
    };
    let mut others = files.all.iter().flat_map(File::entries).filter(|it| it.place == entry.place);
    others.all(|it| it == entry || is_setting(it) || is_variable(it))
        && !UNSAFE_COMMENT.is_match(split_comment(line).1)
}

impl Edits {
    /// Gives a setting a value in the source that wins. `None` if no line can be changed, or shown.
    pub(crate) fn set(
        &mut self,
        files: &Files,
        given: &Configuration,
        setting: &Setting,
        value: &str,
    ) -> Option<()> {
        match given.values.get(setting) {
            _ if given.is_logged(setting.side) => None,
            Some(old) => self.replace(files, old.resolved.as_ref()?, value),
            None => self.add(files, given, setting, value),
        }
    }

    fn replace(
        &mut self,
        files: &Files,
        Resolved { text, source, .. }: &Resolved,
        value: &str,
    ) -> Option<()> {
        let saved = without_ending(files.line(&source.place)?);
        can_be_shown(files, source, saved).then_some(())?;
        let edit = self.0.get(&source.place);
        if edit.is_some_and(|it| it.keys.contains(&source.key)) {
            return Some(());
        }
        let changed = edit.and_then(|it| it.replacement.as_deref());
        // A comment is about the old value.
        let (line, _) = split_comment(changed.unwrap_or(saved));
        let name = source.key.rsplit(['.', '[']).next()?.trim_end_matches(']');
        let (start, _) = line.match_indices(&source.value).find(|(at, _)| {
            line[..*at].trim_end_matches(|it| " \t:=\"'\\]".contains(it)).ends_with(name)
        })?;
        let start = start + source.value.rfind(text.as_str()).filter(|_| !text.is_empty())?;
        let new = [&line[..start], value, &line[start + text.len()..]].concat();
        let edit = self.0.entry(source.place.clone()).or_default();
        edit.keys.push(source.key.clone());
        edit.replacement = Some(new);
        Some(())
    }

    /// Adds a setting beside the entry whose key is most like its own.
    fn add(
        &mut self,
        files: &Files,
        given: &Configuration,
        setting: &Setting,
        value: &str,
    ) -> Option<()> {
        // The line below an entry begins a new one only if that entry ends on its own line.
        let is_whole = |it: &&Entry| {
            let code =
                files.line(&it.place).map_or("", |line| split_comment(without_ending(line)).0);
            let has_key =
                code.contains(it.key[it.inherited.min(it.key.len())..].trim_start_matches('.'));
            it.format != Format::Embedded
                && has_key
                && code.trim_end_matches(['"', '\'', ' ']).ends_with(&it.value)
        };
        let entries = given.entries.iter().filter(is_whole);
        let plain = entries.clone().rfind(|it| side_of_key(&it.key) == Some(setting.side));
        let key = plain.map_or_else(|| setting.spring_key(), |_| setting.name.to_owned());
        let fits = |it: &&Entry| {
            is_spring_key(&it.key)
                && it.key.get(..it.inherited).is_some_and(|it| key.starts_with(it))
        };
        let shared = |it: &&Entry| {
            it.key.split('.').zip(key.split('.')).take_while(|(own, other)| own == other).count()
        };
        let entry = plain.or_else(|| entries.filter(fits).max_by_key(shared))?;
        let line = files.line(&entry.place)?;
        let new = match entry.format {
            Format::Yaml => format!(
                "{}{}: {value}",
                &line[..line.len() - line.trim_start().len()],
                &key[entry.inherited..]
            ),
            Format::Environment => {
                let export = if line.starts_with("export ") { "export " } else { "" };
                format!(
                    "{export}{}={value}",
                    key.replace('-', "").replace('.', "_").to_ascii_uppercase()
                )
            }
            _ => format!("{key}={value}"),
        };
        let added = &mut self.0.entry(entry.place.clone()).or_default().added;
        added.extend((!added.contains(&new)).then_some(new));
        Some(())
    }

    /// Each edit as its place, the number of lines that it removes there, and the lines that it inserts with their endings.
    fn hunks<'a>(&'a self, files: &'a Files) -> impl Iterator<Item = (Place, usize, Vec<String>)> {
        self.0.iter().map(|(place, Edit { replacement, added, .. })| {
            let old = files.line(place).unwrap_or_default();
            let ending = &old[without_ending(old).len()..];
            let first = files.line(&place.at(1)).unwrap_or_default();
            let between = if old.ends_with("\r\n") || ending.is_empty() && first.ends_with("\r\n") {
                "\r\n"
            } else {
                "\n"
            };
            let own = replacement.as_ref().map(|it| it.clone() + ending);
            let added = added.iter().map(|it| it.clone() + between);
            match own {
                // The last line of a file can lack its ending, so the new lines go above it.
                _ if ending.is_empty() => {
                    (place.clone(), usize::from(own.is_some()), added.chain(own).collect())
                }
                Some(own) => (place.clone(), 1, [own].into_iter().chain(added).collect()),
                None => (place.at(place.line + 1), 0, added.collect()),
            }
        })
    }

    /// The edited texts, by the index of the input.
    pub(crate) fn apply(&self, files: &Files) -> BTreeMap<usize, String> {
        let mut texts = BTreeMap::new();
        for (place, removed, new) in Vec::from_iter(self.hunks(files)).into_iter().rev() {
            let lines = || {
                Vec::from_iter(files.texts[&place.input].1.split_inclusive('\n').map(str::to_owned))
            };
            texts
                .entry(place.input)
                .or_insert_with(lines)
                .splice(place.line - 1..place.line - 1 + removed, new);
        }
        texts.into_iter().map(|(input, lines)| (input, lines.concat())).collect()
    }

    /// The edits in the unified format. The lines of a paste are counted within each of its files.
    pub(crate) fn write(&self, files: &Files) -> String {
        let (mut text, mut current, mut shift) = (String::new(), None, 0);
        for (edited, (place, removed, new)) in self.0.keys().zip(self.hunks(files)) {
            let has = |it: &&File| {
                it.format != Format::Embedded
                    && it.start.input == edited.input
                    && it.start.line <= edited.line
            };
            let Some(file) = files.all.iter().rfind(has) else { continue };
            if current.replace(&file.start) != Some(&file.start) {
                // `patch` takes a name with a space only if a tab ends it.
                let name = file.path.clone() + if file.path.contains(' ') { "\t" } else { "" };
                let _ = write!(text, "--- {name}\n+++ {name}\n");
                shift = 0;
            }
            let line = place.line + 1 - file.start.line;
            let _ = match (removed, new.len()) {
                (1, 1) => writeln!(text, "@@ -{line} +{} @@", line + shift),
                (1, count) => writeln!(text, "@@ -{line} +{},{count} @@", line + shift),
                (_, count) => writeln!(text, "@@ -{},0 +{},{count} @@", line - 1, line + shift),
            };
            let old = files.line(&place).filter(|_| removed > 0).map(|it| ('-', it));
            for (sign, line) in old.into_iter().chain(new.iter().map(|it| ('+', &**it))) {
                // A paste loses the last line feed of its file.
                let rest = match line.ends_with('\n') {
                    true => "",
                    false if file.start.file.is_empty() => "\n",
                    false => "\n\\ No newline at end of file\n",
                };
                let _ = write!(text, "{sign}{line}{rest}");
            }
            shift += new.len() - removed;
        }
        text
    }
}
