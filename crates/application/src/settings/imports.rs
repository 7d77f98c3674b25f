//! Loads Spring Boot's files and their imports in its order: first without profiles, and then with them.
//! Source: `ConfigDataEnvironment`, `ConfigDataEnvironmentContributor`, `ConfigDataImporter`.

use std::ptr;

use super::locations::{ANY, Layout, stem};
use super::profiles::{self, Profiles};
use super::properties::{Properties, Rank, Source};
use super::{side_of_key, system};
use crate::choices::{Stop, Values};
use crate::doubts::{Cause, Doubt};
use crate::files::{Entry, File, Files, Format, file_name};

const IMPORT: &str = "spring.config.import";

/// What Spring Boot makes of the files.
pub(super) struct Loaded<'a> {
    pub(super) properties: Properties<'a>,
    /// The sources that can choose profiles.
    pub(super) early: Vec<Source<'a>>,
    /// The files that are Spring's, whether it loads them or not.
    pub(super) known: Vec<&'a File>,
    pub(super) profiles: Profiles,
    /// The imports and the profiles for which no file was given.
    pub(super) missing: Vec<Doubt>,
    /// The names of the placeholders on which the profiles and the imports depend.
    pub(super) placeholders: Vec<String>,
}

/// A document, or a list of locations at which the search begins.
#[derive(Default)]
struct Node<'a> {
    file: Option<&'a File>,
    source: Option<Source<'a>>,
    is_active: bool,
    /// The profile in the name of its file, where no location has selected the file.
    profile: Option<&'a str>,
    /// Whether it was loaded for a profile, and still has to move above the importer's other documents.
    is_of_profile: bool,
    locations: Option<Vec<String>>,
    /// What it imports with the profiles, and without them. Both take precedence over it, and each begins with the highest.
    children: [Vec<usize>; 2],
}

struct Loader<'a> {
    layout: Layout<'a>,
    system: Properties<'a>,
    nodes: Vec<Node<'a>>,
    /// From the highest precedence to the lowest.
    roots: Vec<usize>,
    loaded: Vec<&'a File>,
    /// The group of the sources whose order follows from the locations.
    group: &'a str,
    missing: Vec<Doubt>,
    placeholders: Vec<String>,
}

fn has(files: &[&File], file: &File) -> bool {
    files.iter().any(|it| ptr::eq(*it, file))
}

pub(super) fn load<'a>(
    files: &'a Files,
    chosen: &'a [Entry],
    values: &'a Values,
    lacks_folders: bool,
) -> Result<Loaded<'a>, Stop> {
    let system = system::properties(files, chosen, values)?;
    let names = profiles::names_in(&system, &system.list("spring.config.name")?, &mut Vec::new())?;
    let names = names.filter(|it| !it.is_empty()).unwrap_or_else(|| vec!["application".to_owned()]);
    let layout = Layout::new(files, names, lacks_folders);
    let is_main = |file: &File| file.format != Format::Embedded && layout.is_main(&file.path);
    let has_client_keys = |file: &File| file.entries().any(|it| side_of_key(&it.key).is_some());
    let mut known = Vec::from_iter(
        files.all.iter().filter(|it| matches!(it.format, Format::Environment | Format::Embedded)),
    );
    if !files.all.iter().any(|file| file.is_spring || is_main(file) && !has_client_keys(file)) {
        let (profiles, missing, placeholders) = Default::default();
        return Ok(Loaded {
            early: system.sources.clone(),
            properties: system,
            known,
            profiles,
            missing,
            placeholders,
        });
    }
    let candidates = Vec::from_iter(files.all.iter().filter(|it| it.is_spring || is_main(it)));
    let at_default =
        Vec::from_iter(layout.default_locations().iter().flat_map(|it| layout.reachable(it, None)));
    let main = at_default.iter().find(|it| layout.profile_of(&it.path).is_none()).copied();
    let group = main.or(at_default.first().copied()).map_or("application", |it| &it.label);
    let (nodes, roots, loaded, missing, placeholders) = Default::default();
    let mut loader = Loader { layout, system, nodes, roots, loaded, group, missing, placeholders };

    let is_default_replaced = loader.add_roots()?;
    loader.visit_roots(None)?;
    known.extend(loader.reachable(&candidates));
    known.extend(
        at_default.into_iter().filter(|_| is_default_replaced && loader.missing.is_empty()),
    );
    // Nothing shows where these are, or whether the application has them at all.
    for file in candidates.iter().filter(|it| !has(&known, it)).copied().collect::<Vec<_>>() {
        let is_doubtful = main.is_some() && !has(&loader.layout.twins, file);
        loader.add_stray(file, is_doubtful)?;
        known.push(file);
    }

    let named = Vec::from_iter(known.iter().map(|file| (*file, loader.profile_of(file, &known))));
    let early = loader.properties();
    let profiles = Profiles::new(&early, &named, &mut loader.placeholders)?;
    loader.visit_roots(Some(&profiles.active))?;
    loader.missing.extend(profiles.missing.iter().cloned());
    known.extend(&loader.loaded);
    let properties = loader.properties();
    Ok(Loaded {
        properties,
        early: early.sources,
        known,
        profiles,
        missing: loader.missing,
        placeholders: loader.placeholders,
    })
}

impl<'a> Layout<'a> {
    /// The files that a group of locations has under any profiles.
    fn reachable(&self, group: &str, importer: Option<&File>) -> Vec<&'a File> {
        let find = |profile| group.split(';').flat_map(move |it| self.find(it, importer, profile));
        find(None).chain(find(Some(ANY))).collect()
    }
}

impl<'a> Loader<'a> {
    /// Returns whether `spring.config.location` replaces the default locations.
    fn add_roots(&mut self) -> Result<bool, Stop> {
        let mut lists = Vec::new();
        for key in [IMPORT, "spring.config.additional-location", "spring.config.location"] {
            let entries = self.system.list(key)?;
            lists.push((self.locations(&entries, None)?, entries.is_empty()));
        }
        let [(imports, _), (additional, _), (mut main, has_defaults)] =
            lists.try_into().expect("three keys");
        main.extend(
            self.layout
                .default_locations()
                .iter()
                .filter(|_| has_defaults)
                .map(ToString::to_string),
        );
        let single = main.into_iter().chain(additional).rev().map(|location| vec![location]);
        for locations in [imports].into_iter().chain(single) {
            self.roots.push(self.nodes.len());
            self.nodes.push(Node {
                is_active: true,
                locations: Some(locations),
                ..Node::default()
            });
        }
        Ok(!has_defaults)
    }

    fn add_stray(&mut self, file: &'a File, is_doubtful: bool) -> Result<(), Stop> {
        if self.system.values.ignores(&file.label) {
            return Ok(());
        }
        for node in self.add_file(file, (&file.label, is_doubtful), false) {
            self.nodes[node].profile = self.layout.profile_of(&file.path);
            self.nodes[node].is_active &= self.nodes[node].profile.is_none();
            self.roots.push(node);
            self.visit(node, None)?;
        }
        Ok(())
    }

    /// The nodes of its documents, the last one first.
    fn add_file(
        &mut self,
        file: &'a File,
        (group, is_doubtful): (&'a str, bool),
        is_of_profile: bool,
    ) -> Vec<usize> {
        self.loaded.push(file);
        Vec::from_iter(file.documents.iter().rev().map(|entries| {
            let source = Some(Source { entries, rank: Rank::Files, group, is_doubtful });
            let is_active = !profiles::has_condition(entries);
            self.nodes.push(Node {
                file: Some(file),
                source,
                is_active,
                is_of_profile,
                ..Node::default()
            });
            self.nodes.len() - 1
        }))
    }

    /// The active sources so far.
    fn properties(&self) -> Properties<'a> {
        let (mut properties, mut waiting) = (self.system.clone(), self.roots.clone());
        let mut sources = Vec::new();
        // This walks from the lowest precedence to the highest.
        while let Some(node) = waiting.pop().map(|index| &self.nodes[index]) {
            sources.extend(node.source.filter(|_| node.is_active));
            waiting.extend(node.children.iter().flatten());
        }
        properties.sources.extend(sources.into_iter().rev());
        properties
    }

    /// The locations in some entries. Those without a file are noted as missing.
    fn locations(
        &mut self,
        entries: &[&Entry],
        importer: Option<&File>,
    ) -> Result<Vec<String>, Stop> {
        let (properties, mut all) = (self.properties(), Vec::new());
        for entry in entries {
            let text = properties.resolve(entry)?.map_or_else(
                |_| entry.value.clone(),
                |resolved| {
                    self.placeholders.extend(resolved.placeholders);
                    resolved.text
                },
            );
            for group in text.split(',').map(str::trim).filter(|it| !it.is_empty()) {
                let is_missing = |it: &&str| {
                    let found = self.layout.reachable(it, importer);
                    let is_default = self
                        .layout
                        .default_locations()
                        .concat()
                        .contains(it.trim_start_matches("optional:"));
                    !is_default
                        && if it.ends_with('/') {
                            found.is_empty()
                        } else {
                            self.layout.find(it, importer, None).is_empty()
                        }
                };
                let missing = group.split(';').filter(is_missing);
                let missing = missing
                    .map(|it| Doubt::in_text(Cause::MissingFile, &shown(it), entry.place.clone()));
                self.missing.extend(Vec::from_iter(missing));
                all.push(group.to_owned());
            }
        }
        Ok(all)
    }

    /// The files that any profile or any document could load.
    fn reachable(&self, candidates: &[&'a File]) -> Vec<&'a File> {
        let (properties, mut all) = (self.properties(), Vec::new());
        for node in &self.nodes {
            all.extend(
                node.locations.iter().flatten().flat_map(|it| self.layout.reachable(it, node.file)),
            );
        }
        for file in candidates {
            for entry in file.entries().filter(|it| it.name.starts_with(IMPORT)) {
                let resolved = properties.resolve(entry).ok().and_then(Result::ok);
                let groups = resolved.iter().flat_map(|it| it.text.split(','));
                let found = groups.flat_map(|it| self.layout.reachable(it, Some(file)));
                all.extend(found.filter(|it| !ptr::eq(*it, *file)));
            }
        }
        all
    }

    /// The profile of a file such as `application-prod.yml`, or of `kafka-prod.yml` beside an imported `kafka.yml`.
    fn profile_of(&self, file: &'a File, known: &[&File]) -> Option<&'a str> {
        let of_import =
            |other: &&File| stem(&file.path).strip_prefix(stem(&other.path))?.strip_prefix('-');
        let is_read = matches!(file.format, Format::Yaml | Format::Properties);
        self.layout
            .profile_of(&file.path)
            .or_else(|| known.iter().find_map(of_import))
            .filter(|_| is_read)
    }

    fn visit_roots(&mut self, profiles: Option<&[String]>) -> Result<(), Stop> {
        self.roots.clone().into_iter().try_for_each(|root| self.visit(root, profiles))
    }

    /// Loads what a node imports. A file is loaded once, by the importer with the highest precedence.
    fn visit(&mut self, index: usize, profiles: Option<&[String]>) -> Result<(), Stop> {
        let earlier = self.nodes[index].children[1].clone();
        earlier.iter().try_for_each(|child| self.visit(*child, profiles))?;
        let Node { file, source, profile, .. } = self.nodes[index];
        if let Some(source) = source {
            let fits = profile
                .is_none_or(|name| profiles.is_some_and(|all| all.iter().any(|it| it == name)));
            let is_active =
                fits && profiles::is_active(source.entries, profiles, || self.properties())?;
            self.nodes[index].is_active = is_active;
            if is_active && self.nodes[index].locations.is_none() {
                let own = Source { is_doubtful: false, ..source };
                let entries = Properties { sources: vec![own], ..self.system }.list(IMPORT)?;
                self.nodes[index].locations = Some(self.locations(&entries, file)?);
            }
        }
        let locations = self.nodes[index].locations.clone().unwrap_or_default();
        if locations.is_empty() {
            return Ok(());
        }
        let mut found = Vec::new();
        for group in &locations {
            for profile in
                [None].into_iter().chain(profiles.into_iter().flatten().map(|it| Some(&**it)))
            {
                let files = group.split(';').flat_map(|it| self.layout.find(it, file, profile));
                found.extend(files.map(|file| (file, profile.is_some())));
            }
        }
        let (group, mut children) =
            (source.map_or((self.group, false), |it| (it.group, it.is_doubtful)), Vec::new());
        for (file, is_of_profile) in found.into_iter().rev() {
            if !has(&self.loaded, file) {
                children.extend(self.add_file(file, group, is_of_profile));
            }
        }
        let mut all =
            if profiles.is_some() { self.take_profile_files(&earlier) } else { Vec::new() };
        all.extend(&children);
        self.nodes[index].children[usize::from(profiles.is_none())] = all;
        children.into_iter().try_for_each(|child| self.visit(child, profiles))
    }

    /// Removes the profile's variants of what some documents import, which go above those documents' own variants.
    fn take_profile_files(&mut self, documents: &[usize]) -> Vec<usize> {
        let mut taken = Vec::new();
        for &document in documents {
            let mut children = std::mem::take(&mut self.nodes[document].children[0]);
            taken.extend(
                children.extract_if(.., |it| std::mem::take(&mut self.nodes[*it].is_of_profile)),
            );
            self.nodes[document].children[0] = children;
        }
        taken
    }
}

/// The name of a location in the answer. The address of a server can have a password.
fn shown(location: &str) -> String {
    let location = location.trim().trim_start_matches("optional:");
    let path =
        ["file:", "classpath:"].iter().find_map(|it| location.strip_prefix(it)).unwrap_or(location);
    let path = path.split('[').next().unwrap_or(path).trim_start_matches("./");
    let is_plain = |it: char| it.is_alphanumeric() || "._-/*".contains(it);
    match path.split_once(':') {
        _ if path.chars().all(is_plain) => path.to_owned(),
        Some((scheme, _)) if scheme.chars().all(is_plain) => scheme.to_owned(),
        _ => file_name(path).chars().filter(|it| is_plain(*it)).take(60).collect(),
    }
}
