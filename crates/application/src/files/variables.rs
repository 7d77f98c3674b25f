//! Recognizes environment variables, and reads the properties that a variable has in its value.
//! Source: `SpringApplicationJsonEnvironmentPostProcessor`, and the JVM's `-D`.

use highwater_messages::{Lang, my_app as words};

use super::paste::is_content;
use super::{Entry, File, Format, file_name, is_spring_key, yaml};

/// The variable whose value is JSON.
pub(crate) const JSON: &str = "SPRING_APPLICATION_JSON";

/// Whether every line is a variable. Some can be in lower case, as `no_proxy` is.
pub(crate) fn has_only_variables(path: &str, text: &str) -> bool {
    let names = text.lines().filter(|line| is_content(line)).map(|line| {
        let name = line.trim_start().trim_start_matches("export ").split_once('=');
        name.map_or("", |(name, _)| name)
    });
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|it| it.is_ascii_alphanumeric() || it == '_')
    };
    let is_usual = |name: &str| !name.contains(char::is_lowercase) || is_spring_key(name);
    names.clone().all(is_name)
        && (names.clone().any(is_usual) || file_name(path).starts_with(".env"))
}

/// A file for each variable that has properties. Its label is the variable's name.
pub(super) fn embedded(file: &File, lang: Lang) -> Result<Vec<File>, String> {
    let mut files = Vec::new();
    for variable in file.entries().filter(|it| it.format == Format::Environment) {
        let (start, format) = (variable.place.clone(), Format::Embedded);
        let is_json = variable.key.replace('.', "_").eq_ignore_ascii_case(JSON);
        let entries = if is_json {
            let documents = yaml::read(&variable.value, &start, format, lang).ok();
            let documents =
                documents.filter(|_| variable.value.is_empty() || variable.value.starts_with('{'));
            documents.ok_or_else(|| words::invalid_json(lang, start.text(lang)))?.concat()
        } else {
            let property = |word: &str| {
                let word = word.replace(['"', '\''], "");
                let (key, value) =
                    word.strip_prefix("-D").or(word.strip_prefix("--"))?.split_once('=')?;
                Some(Entry::new(key.to_owned(), value.to_owned(), start.clone(), format))
            };
            variable.value.split_whitespace().filter_map(property).collect()
        };
        files.extend((!entries.is_empty()).then(|| File {
            path: file.path.clone(),
            label: if is_json { JSON } else { &variable.key }.to_owned(),
            is_spring: entries.iter().any(|entry| is_spring_key(&entry.key)),
            documents: vec![entries],
            start,
            format,
            is_unnamed: file.is_unnamed,
        }));
    }
    Ok(files)
}
