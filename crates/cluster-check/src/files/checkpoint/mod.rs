//! The checkpoint files of a log directory, grouped into those that can be compared.

mod divergence;
mod epochs;
mod offsets;

use std::collections::{BTreeMap, BTreeSet};

use highwater_cluster_input::paste::blocks::checkpoint::{File, Source};
use highwater_messages::{Lang, files as text};
use highwater_protocol::sorting::InsertAll;

use crate::files::view::Section;

pub(crate) fn sections(files: &[&File], lang: Lang) -> Vec<Section> {
    let (epochs, offsets): (Vec<&File>, Vec<&File>) =
        files.iter().partition(|file| file.is_epochs());
    let named: BTreeSet<_> = epochs.iter().filter_map(|file| file.source.partition()).insert_all();
    let only = named.first().copied().filter(|_| named.len() == 1);
    let mut groups = BTreeMap::<_, Vec<&File>>::new();
    for file in epochs {
        groups.entry((false, file.source.partition().or(only))).or_default().push(file);
    }
    for file in offsets {
        groups.entry((true, file.source.offset_file())).or_default().push(file);
    }
    let sections = groups.into_iter().map(|((is_offsets, name), files)| {
        let labels = labels(files.iter().map(|file| &file.source), lang);
        let build = if is_offsets { offsets::section } else { epochs::section };
        let mut section = build(name, &files, &labels, lang);
        if files.iter().any(|file| !file.has_header) {
            section.assumptions.push(text::no_header(lang));
        }
        section
    });
    sections.collect()
}

/// The first kind of label that tells the files apart, or else numbers.
fn labels<'a>(sources: impl Iterator<Item = &'a Source>, lang: Lang) -> Vec<String> {
    let all: Vec<_> = sources.map(Source::labels).collect();
    let column = |index: usize| all.iter().map(move |labels| labels[index]);
    let is_distinct = |index: &usize| {
        column(*index).filter(|label| !label.is_empty()).insert_all::<BTreeSet<_>>().len()
            == all.len()
    };
    match (0..4).find(is_distinct) {
        Some(index) => column(index).map(str::to_owned).collect(),
        None => (1..=all.len()).map(|number| text::numbered(lang, number)).collect(),
    }
}
