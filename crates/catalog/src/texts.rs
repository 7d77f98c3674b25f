//! The files of the catalogs.

use crate::WordMistake;

/// The English help of each word of the scenario language, as JSON.
pub const REFERENCE_EN: &str = include_str!("../reference/en.json");

/// A catalog is `en.txt` or `ko.txt`, followed by the file of that name in each of these folders.
macro_rules! catalogs {
    ($($folder:literal),*) => {
        /// English, whose keys name the values that there are.
        pub const EN: &str = concat!($(include_str!(concat!("../", $folder, "en.txt"))),*);

        /// Korean.
        pub const KO: &str = concat!($(include_str!(concat!("../", $folder, "ko.txt"))),*);

        const FILES: &[(&str, &str)] = &[$(
            (concat!($folder, "en.txt"), include_str!(concat!("../", $folder, "en.txt"))),
            (concat!($folder, "ko.txt"), include_str!(concat!("../", $folder, "ko.txt"))),
        )*];
    };
}

catalogs!(
    "",
    "applications/",
    "assessment/",
    "before/",
    "budget/",
    "checks/",
    "cli/",
    "cluster/",
    "consumers/",
    "copies/",
    "capacity/",
    "metadata/",
    "tiers/",
    "mirror/",
    "decisions/",
    "moments/",
    "author/",
    "glossary/",
    "files/",
    "hosts/",
    "logs/",
    "menus/",
    "my-app/",
    "picture/",
    "playground/",
    "producer/",
    "releases/",
    "result/",
    "site/",
    "snapshot/",
    "status/",
    "tradeoffs/"
);

/// The English files that only My cluster, the command line and the site's build use. `cargo xtask tidy` keeps other pages from using them.
pub(crate) fn cluster_files() -> impl Iterator<Item = &'static str> {
    const NAMES: [&str; 9] = [
        "before/en.txt",
        "checks/en.txt",
        "cli/en.txt",
        "copies/en.txt",
        "files/en.txt",
        "logs/en.txt",
        "my-app/en.txt",
        "site/en.txt",
        "snapshot/en.txt",
    ];
    FILES.iter().filter(|(name, _)| NAMES.contains(name)).map(|(_, text)| *text)
}

/// The English file of causes, which only a storyboard has.
pub(crate) fn storyboard_files() -> impl Iterator<Item = &'static str> {
    FILES.iter().filter(|(name, _)| *name == "decisions/en.txt").map(|(_, text)| *text)
}

impl WordMistake {
    /// The error with its file and its line there, given the catalog: `en.txt` or `ko.txt`.
    #[must_use]
    pub fn located(&self, catalog: &str) -> String {
        let mut line = self.line;
        for (name, text) in FILES.iter().filter(|(name, _)| name.ends_with(catalog)) {
            if line <= text.lines().count() {
                return format!("{name}, line {line}: {}", self.right);
            }
            line -= text.lines().count();
        }
        format!("the end of {catalog}: {}", self.right)
    }
}
