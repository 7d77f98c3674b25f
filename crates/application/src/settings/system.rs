//! The property sources that come before every file: the user's values, variables, and the properties in variables.

use super::properties::{Properties, Rank, Source};
use crate::choices::{Stop, Values};
use crate::files::{Entry, File, Files, Format, JSON, Place, file_name};

/// The variables that the JVM reads by itself, from the highest precedence to the lowest. Any other one needs a script that passes it on.
const OF_JVM: [&str; 3] = ["_JAVA_OPTIONS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS"];

/// The user's values as entries, which take precedence as the arguments of an application do.
pub(super) fn chosen(values: &Values) -> Vec<Entry> {
    let last = values.pairs.iter().enumerate().filter(|(index, (name, value))| {
        !value.trim().is_empty() && values.pairs[index + 1..].iter().all(|(later, _)| later != name)
    });
    Vec::from_iter(last.map(|(_, (name, value))| {
        Entry::new(name.clone(), value.trim().to_owned(), Place::default(), Format::Option)
    }))
}

pub(super) fn properties<'a>(
    files: &'a Files,
    chosen: &'a [Entry],
    values: &'a Values,
) -> Result<Properties<'a>, Stop> {
    let with_format = |format| files.all.iter().filter(move |file| file.format == format);
    let imports = files
        .all
        .iter()
        .flat_map(File::entries)
        .filter(|it| it.name.starts_with("spring.config.import"));
    let environments = with_format(Format::Environment).filter_map(|file| {
        // A file that Spring imports is not the environment, unless it has variables that only work there.
        let is_imported =
            imports.clone().any(|it| it.value.contains(&format!("{}[", file_name(&file.path))));
        let source = Source {
            entries: &file.documents[0],
            rank: Rank::Environment,
            group: &file.label,
            is_doubtful: is_imported,
        };
        (!is_imported || file.is_spring).then_some(source)
    });
    let environment = Properties { sources: environments.collect(), values };
    let mut embedded = Vec::from_iter(with_format(Format::Embedded));
    embedded.sort_by_key(|file| OF_JVM.iter().position(|name| *name == file.label));
    let mut sources =
        vec![Source { entries: chosen, rank: Rank::Chosen, group: "", is_doubtful: false }];
    for file in embedded {
        let has_name =
            |entry: &Entry| entry.key.replace('.', "_").eq_ignore_ascii_case(&file.label);
        let winner = environment.choose(environment.all().filter(|(_, entry)| has_name(entry)))?;
        let Some((_, variable)) = winner.filter(|(_, it)| it.place == file.start) else { continue };
        let (rank, group, is_doubtful) = match &*file.label {
            JSON => (Rank::Json, JSON, false),
            name if OF_JVM.contains(&name) => (Rank::Jvm, OF_JVM[2], false),
            name if variable.value.contains("--spring") => (Rank::Arguments, name, true),
            name => (Rank::Jvm, name, true),
        };
        sources.push(Source { entries: &file.documents[0], rank, group, is_doubtful });
    }
    sources.extend(environment.sources);
    sources.sort_by_key(|source| source.rank);
    Ok(Properties { sources, values })
}
