//! Finds the given files at Spring Boot's locations. Source: `StandardConfigDataLocationResolver`.

use crate::files::{File, Files, Format, extension, file_name};

/// From the lowest precedence to the highest.
const EXTENSIONS: [&str; 3] = [".yaml", ".yml", ".properties"];

/// The folders that become the classpath.
const RESOURCES: [&str; 3] = ["src/main/resources/", "target/classes/", "BOOT-INF/classes/"];

/// Stands for every profile.
pub(super) const ANY: &str = "*";

/// Where the given files are, as the application sees them.
pub(super) struct Layout<'a> {
    /// Each file that a location can name, with its path, in the order of the paths.
    files: Vec<(String, &'a File)>,
    /// The files that have the name of another one, so that nothing shows their places.
    pub(super) twins: Vec<&'a File>,
    /// The names of the main files, without an extension.
    pub(super) names: Vec<String>,
    classpath: String,
    working_directory: String,
}

pub(super) fn stem(path: &str) -> &str {
    let name = file_name(path);
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}

fn folder(path: &str) -> &str {
    &path[..path.len() - file_name(path).len()]
}

/// A path without `.`, `..` and empty parts.
fn normal(path: &str) -> String {
    let mut parts = Vec::new();
    for part in folder(path).split('/').filter(|it| !["", "."].contains(it)) {
        match parts.last() {
            Some(last) if part == ".." && *last != ".." => _ = parts.pop(),
            _ => parts.push(part),
        }
    }
    parts.push(file_name(path));
    if path.starts_with('/') { "/" } else { "" }.to_owned() + &parts.join("/")
}

/// An asterisk stands for a part of one name.
fn matches(pattern: &str, path: &str) -> bool {
    let Some((head, tail)) = pattern.split_once('*') else { return pattern == path };
    let Some(rest) = path.strip_prefix(head) else { return false };
    let mut name = rest.char_indices().take_while(|(_, it)| *it != '/');
    name.any(|(index, it)| matches(tail, &rest[index + it.len_utf8()..]))
}

impl<'a> Layout<'a> {
    pub(super) fn new(files: &'a Files, names: Vec<String>, lacks_folders: bool) -> Layout<'a> {
        let readable =
            files.all.iter().filter(|it| !matches!(it.format, Format::Log(_) | Format::Embedded));
        let mut files = Vec::from_iter(readable.map(|file| (normal(&file.path), file)));
        let (classpath, working_directory, twins) = Default::default();
        let mut layout = Layout { files: Vec::new(), twins, names, classpath, working_directory };
        let main = files.iter().filter(|(path, file)| !file.is_unnamed && layout.is_main(path));
        let in_resources = main.clone().find_map(|(path, _)| {
            RESOURCES
                .iter()
                .find_map(|it| path.find(it).map(|at| (&path[..at + it.len()], &path[..at])))
        });
        let roots = main.map(|(path, _)| {
            let folder = folder(path);
            let above = folder
                .trim_end_matches('/')
                .rsplit_once('/')
                .map_or("", |(above, _)| &folder[..=above.len()]);
            let root = [folder, above].into_iter().find_map(|it| it.strip_suffix("config/"));
            let root = root.filter(|it| it.is_empty() || it.ends_with('/')).unwrap_or(folder);
            (root.matches('/').count(), layout.profile_of(path).is_some(), root)
        });
        let root = roots.min().map_or("", |(.., root)| root);
        let (classpath, working_directory) = in_resources.unwrap_or((root, root));
        (layout.classpath, layout.working_directory) =
            (classpath.to_owned(), working_directory.to_owned());
        for (path, _) in files.iter_mut().filter(|(_, file)| file.is_unnamed) {
            path.insert_str(0, &layout.classpath);
        }
        files.sort_by(|(first, _), (second, _)| first.cmp(second));
        for (path, file) in files {
            let is_twin = |(other, _): &(String, _)| {
                *other == path
                    || lacks_folders && layout.is_main(other) && stem(other) == stem(&path)
            };
            match layout.files.iter().any(is_twin) {
                true => layout.twins.push(file),
                false => layout.files.push((path, file)),
            }
        }
        layout
    }

    /// Whether a path has the name of a main file, with or without a profile.
    pub(super) fn is_main(&self, path: &str) -> bool {
        EXTENSIONS.iter().any(|it| it[1..] == *extension(path))
            && (self.names.iter().any(|name| name == stem(path)) || self.profile_of(path).is_some())
    }

    /// The profile of a file such as `application-prod.yml`.
    pub(super) fn profile_of<'p>(&self, path: &'p str) -> Option<&'p str> {
        self.names.iter().find_map(|name| stem(path).strip_prefix(name)?.strip_prefix('-'))
    }

    /// The groups of default locations, from the lowest precedence to the highest. Source: `ConfigDataEnvironment`.
    pub(super) fn default_locations(&self) -> &'static [&'static str] {
        const ALL: &[&str] =
            &["classpath:/;classpath:/config/", "file:./;file:./config/;file:./config/*/"];
        &ALL[usize::from(self.classpath == self.working_directory)..]
    }

    /// The files at one location, from the lowest precedence to the highest. A location without a scheme is beside its importer.
    pub(super) fn find(
        &self,
        location: &str,
        importer: Option<&File>,
        profile: Option<&str>,
    ) -> Vec<&'a File> {
        let location =
            location.trim().trim_start_matches("optional:").trim_start_matches("resource:");
        let location = location.replace('\\', "/");
        let beside =
            self.files.iter().find(|(_, it)| importer.is_some_and(|file| std::ptr::eq(*it, file)));
        let (bases, path) = match location.split_once(':') {
            _ if location.matches('*').count() > 1 => return Vec::new(),
            Some(("classpath", path)) => (vec![&*self.classpath], path.trim_start_matches('/')),
            Some(("file", path)) if path.starts_with('/') => (vec![""], path),
            // The user can have given the paths from the application's working directory.
            Some(("file", path)) => (vec![&*self.working_directory, ""], path),
            Some(_) => return Vec::new(),
            None if location.starts_with('/') => (vec![""], &*location),
            None => (vec![beside.map_or(&*self.classpath, |(path, _)| folder(path))], &*location),
        };
        let is_default =
            self.default_locations().iter().any(|it| it.split(';').any(|it| it == location));
        let bases = &bases[..if is_default { 1 } else { bases.len() }];
        let mut folders =
            Vec::from_iter(bases.iter().map(|base| normal(&[base, folder(path)].concat())));
        // The user has no absolute path of the server, and a browser tells no folder.
        let is_flat = self.files.iter().all(|(path, _)| !path.contains('/'));
        let is_unique = |it: &(String, &File)| !self.is_main(&it.0) || !self.is_at_default(&it.0);
        if !is_default && (path.starts_with('/') || is_flat) {
            let named = self
                .files
                .iter()
                .filter(|it| is_unique(it) && self.has_name(path, file_name(&it.0)));
            let mut elsewhere = Vec::from_iter(named.map(|(path, _)| folder(path).to_owned()));
            elsewhere.dedup();
            folders.extend(elsewhere.pop().filter(|_| elsewhere.is_empty()));
        }
        let has_file = |folder: &&String| {
            [None, Some(ANY)].into_iter().any(|it| !self.in_folder(folder, path, it).is_empty())
        };
        folders
            .iter()
            .find(has_file)
            .map(|it| self.in_folder(it, path, profile))
            .unwrap_or_default()
    }

    fn is_at_default(&self, path: &str) -> bool {
        let mut bases = [&self.classpath, &self.working_directory].into_iter();
        bases.any(|base| {
            ["", "config/", "config/*/"]
                .iter()
                .any(|it| matches(&format!("{base}{it}"), folder(path)))
        })
    }

    fn has_name(&self, location: &str, name: &str) -> bool {
        let mut patterns = [None, Some(ANY)].into_iter().flat_map(|it| self.names_at(location, it));
        patterns.any(|pattern| matches(&pattern, name))
    }

    /// The names of the files that a location stands for. A hint such as `[.properties]` is no part of a name.
    fn names_at(&self, location: &str, profile: Option<&str>) -> Vec<String> {
        let suffix = profile.map(|it| format!("-{it}")).unwrap_or_default();
        match file_name(location) {
            "" => {
                let with = |name| EXTENSIONS.map(|ending| format!("{name}{suffix}{ending}"));
                self.names.iter().flat_map(with).collect()
            }
            name if let Some((name, _)) = name.split_once('[') => vec![format!("{name}{suffix}")],
            name => vec![format!("{}{suffix}.{}", stem(name), extension(name))],
        }
    }

    fn in_folder(&self, folder: &str, location: &str, profile: Option<&str>) -> Vec<&'a File> {
        let patterns =
            self.names_at(location, profile).into_iter().map(|name| format!("{folder}{name}"));
        let found =
            patterns.flat_map(|it| self.files.iter().filter(move |(path, _)| matches(&it, path)));
        found.map(|(_, file)| *file).collect()
    }
}
