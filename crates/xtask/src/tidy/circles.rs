//! Circles of modules: files that can be understood only together.

use std::collections::BTreeSet;

use super::TidyFinding;
use super::code::code_only;
use super::modules::{self, Path, Uses};

/// The crates whose files may stand in circles of so many at most.
const CRATES: [&str; 2] = ["crates/engine/src/", "crates/before/src/"];

/// The most files of one circle.
const CIRCLE_MAX: usize = 3;

/// Every circle that is too large, given all files with their texts.
pub(super) fn check<'f>(files: impl Iterator<Item = (&'f str, &'f str)>) -> Vec<TidyFinding> {
    let files: Vec<_> = files.collect();
    CRATES.iter().flat_map(|folder| check_crate(folder, &files)).collect()
}

fn check_crate(folder: &str, files: &[(&str, &str)]) -> Vec<TidyFinding> {
    let own = files
        .iter()
        .filter_map(|(file, text)| Some((module(folder, file)?, *file, code_only(text))));
    let own: Vec<_> = own.collect();
    let code = own.iter().map(|(module, _, code)| {
        (module.clone(), code.split("\n#[cfg(test)]\nmod tests").next().unwrap_or(code))
    });
    let uses = modules::uses(&code.collect());
    let mut findings = Vec::new();
    for (module, file, _) in &own {
        let mut circle = reached(module, &uses);
        circle.retain(|other| reached(other, &uses).contains(module));
        // The first of its members tells of a circle.
        if CIRCLE_MAX < circle.len() && circle.first() == Some(&module) {
            let name =
                |path: &&Path<'_>| if path.is_empty() { "lib".to_owned() } else { path.join("::") };
            let names: Vec<String> = circle.iter().map(name).collect();
            findings.push(TidyFinding {
                path: (*file).to_owned(),
                line: 1,
                wrong: format!("a circle of {} files: {}", names.len(), names.join(", ")),
                right: format!(
                    "at most {CIRCLE_MAX}: values in modules of their own, handlers above"
                ),
            });
        }
    }
    findings
}

/// The module that a file of the crate is.
fn module<'f>(folder: &str, file: &'f str) -> Option<Path<'f>> {
    let name = file.strip_prefix(folder)?.strip_suffix(".rs")?;
    Some(if name == "lib" {
        Vec::new()
    } else {
        name.trim_end_matches("/mod").split('/').collect()
    })
}

fn reached<'u, 'f>(from: &'u Path<'f>, uses: &'u Uses<'f>) -> BTreeSet<&'u Path<'f>> {
    let (mut reached, mut next) = (BTreeSet::new(), vec![from]);
    while let Some(module) = next.pop() {
        let used = uses.get(module).into_iter().flatten();
        next.extend(used.filter(|used| !extends(used, module, uses) && reached.insert(*used)));
    }
    reached
}

/// A submodule that uses its parent holds a part of the parent's code, such as more methods of its type.
fn extends<'f>(child: &Path<'f>, parent: &Path<'f>, uses: &Uses<'f>) -> bool {
    let is_child =
        child.split_last().is_some_and(|(_, above)| !above.is_empty() && above == parent);
    is_child && uses.get(child).is_some_and(|used| used.contains(parent))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(folder: &str, files: &[(&str, &str)]) -> Vec<String> {
        let paths: Vec<_> = files.iter().map(|(name, _)| format!("{folder}{name}.rs")).collect();
        let findings = check(paths.iter().zip(files).map(|(path, (_, text))| (&**path, *text)));
        findings.into_iter().map(|finding| finding.wrong).collect()
    }

    #[test]
    fn a_circle_of_four_is_found_and_one_of_three_is_not() {
        let (a, b, c, d) =
            ("use crate::a::A;", "use crate::b::B;", "use crate::c::C;", "use crate::d::D;");
        for folder in CRATES {
            let four = found(folder, &[("a", b), ("b", c), ("c", d), ("d", a)]);
            assert_eq!(four, ["a circle of 4 files: a, b, c, d"]);
            assert_eq!(found(folder, &[("a", b), ("b", c), ("c", a), ("d", a)]), [""; 0]);
        }
    }

    #[test]
    fn a_circle_can_lead_through_the_root_and_through_submodules() {
        let files = [
            ("lib", "use a::A; pub struct Error;"),
            ("a/mod", "use b::B;"),
            ("a/b", "use super::{c::C};"),
            ("a/c", "use crate::{Error};"),
        ];
        assert_eq!(found(CRATES[1], &files), ["a circle of 4 files: lib, a, a::b, a::c"]);
    }

    #[test]
    fn submodules_that_extend_their_parent_are_no_circle() {
        let child = "use super::A; impl A {}";
        let parent = "use b::B; use c::C; use d::D; pub struct A;";
        let files = [("a", parent), ("a/b", child), ("a/c", child), ("a/d", child)];
        assert_eq!(found(CRATES[0], &files), [""; 0]);
    }
}
