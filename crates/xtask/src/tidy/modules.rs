//! Which modules of a crate use which, judged by the paths in their code. A method call has no path, and is not seen.

use std::collections::{BTreeMap, BTreeSet};

use super::code::is_word;

/// The segments after `crate`. The root has none.
pub(super) type Path<'a> = Vec<&'a str>;

/// For each module, the others whose items it names.
pub(super) type Uses<'a> = BTreeMap<Path<'a>, BTreeSet<Path<'a>>>;

/// Imports can refer to each other in code that doesn't compile.
const MAX_REEXPORTS: usize = 8;

/// Takes each module's code without comments and literals. An item counts for the module that defines it.
pub(super) fn uses<'a>(code: &BTreeMap<Path<'a>, &'a str>) -> Uses<'a> {
    let own_paths = |module: &Path<'a>, text: &'a str| -> Vec<Path<'a>> {
        paths(text).iter().filter_map(|path| absolute(module, path, code)).collect()
    };
    let named = code.iter().map(|(module, text)| (module.clone(), own_paths(module, text)));
    let modules = Modules { code, named: named.collect() };
    let uses = code.iter().map(|(module, text)| {
        let paths = without_reexports(text).flat_map(|part| own_paths(module, part));
        let owners = paths.map(|path| modules.owner(&path, MAX_REEXPORTS));
        (module.clone(), owners.filter(|owner| owner != module).collect())
    });
    uses.collect()
}

struct Modules<'m, 'a> {
    code: &'m BTreeMap<Path<'a>, &'a str>,
    /// The paths into the crate that each module has.
    named: BTreeMap<Path<'a>, Vec<Path<'a>>>,
}

impl<'a> Modules<'_, 'a> {
    /// The module that defines what a path names.
    fn owner(&self, path: &[&'a str], reexports: usize) -> Path<'a> {
        let length = (0..=path.len()).rfind(|end| self.code.contains_key(&path[..*end]));
        let (module, rest) = path.split_at(length.unwrap_or(0));
        let item = rest.first().filter(|item| reexports > 0 && !self.defines(module, item));
        let source = item.and_then(|item| {
            self.named.get(module)?.iter().find(|import| match import.split_last() {
                Some((&"*", from)) => self.defines(from, item),
                Some((name, _)) => name == item,
                None => false,
            })
        });
        source.map_or_else(|| module.to_vec(), |source| self.owner(source, reexports - 1))
    }

    fn defines(&self, module: &[&'a str], item: &str) -> bool {
        const KEYWORDS: [&str; 7] = ["struct", "enum", "trait", "type", "fn", "const", "static"];
        self.code.get(module).is_some_and(|code| {
            code.match_indices(item).any(|(start, _)| {
                let keyword =
                    code[..start].strip_suffix(' ').and_then(|it| it.rsplit([' ', '\n']).next());
                keyword.is_some_and(|it| KEYWORDS.contains(&it))
                    && !code[start + item.len()..].starts_with(is_word)
            })
        })
    }
}

/// A path as seen from the root; `None` if it leads into no other module.
fn absolute<'a>(
    module: &[&'a str],
    path: &[&'a str],
    all: &BTreeMap<Path<'a>, &str>,
) -> Option<Path<'a>> {
    match path {
        ["crate", rest @ ..] if !rest.is_empty() => Some(rest.to_vec()),
        ["super", _, ..] => {
            let levels = path.iter().take_while(|segment| **segment == "super").count();
            Some([&module[..module.len().checked_sub(levels)?], &path[levels..]].concat())
        }
        ["self", rest @ ..] => absolute(module, rest, all),
        [child, _, ..] if all.contains_key(&[module, &[child]].concat()) => {
            Some([module, path].concat())
        }
        _ => None,
    }
}

/// The code around each `pub use`, which only passes a name on.
fn without_reexports(code: &str) -> impl Iterator<Item = &str> {
    code.split(';').map(|part| &part[..part.find("pub use ").unwrap_or(part.len())])
}

/// Every path of the code. `a::{b, c}` is two.
fn paths(mut code: &str) -> Vec<Path<'_>> {
    let mut found = Vec::new();
    while let Some(start) = code.find(is_word) {
        code = read_paths(&code[start..], Vec::new(), &mut found);
    }
    found
}

/// Adds the paths that continue `prefix` at the start of the code, and returns the code after them.
fn read_paths<'a>(code: &'a str, mut prefix: Path<'a>, found: &mut Vec<Path<'a>>) -> &'a str {
    if let Some(mut rest) = code.strip_prefix('{') {
        loop {
            rest = rest.trim_start();
            if rest.is_empty() || rest.starts_with('}') {
                return rest.strip_prefix('}').unwrap_or(rest);
            }
            // This also skips `as name`.
            rest = read_paths(rest, prefix.clone(), found)
                .trim_start_matches(|c| c != ',' && c != '}');
            rest = rest.strip_prefix(',').unwrap_or(rest);
        }
    }
    let end =
        if code.starts_with('*') { 1 } else { code.find(|c| !is_word(c)).unwrap_or(code.len()) };
    let (segment, rest) = code.split_at(end);
    prefix.push(segment);
    if let Some(rest) = rest.strip_prefix("::") {
        return read_paths(rest, prefix, found);
    }
    found.push(prefix);
    rest
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The modules that `a::b` uses if it has this code.
    fn used_by(code: &str) -> Vec<String> {
        let modules = BTreeMap::from([
            (vec![], "pub use c::C; pub use d::*; pub struct Root;"),
            (vec!["a"], "pub struct A;"),
            (vec!["a", "b"], code),
            (vec!["a", "b", "child"], "pub fn f() {}"),
            (vec!["c"], "pub struct C;"),
            (vec!["d"], "pub enum D {}"),
        ]);
        uses(&modules)[&vec!["a", "b"]].iter().map(|module| module.join("::")).collect()
    }

    #[test]
    fn every_way_to_name_a_module_is_found() {
        assert_eq!(used_by("use crate::{a::{self as x, A}, c::C,};"), ["a", "c"]);
        assert_eq!(used_by("use super::A; fn g() { super::super::d::D::new() }"), ["a", "d"]);
        assert_eq!(used_by("fn g() { child::f() }"), ["a::b::child"]);
        assert_eq!(used_by("pub(crate) fn g(child: u8) { std::c::f::<u8>(child) }"), [""; 0]);
    }

    #[test]
    fn a_reexported_item_counts_for_the_module_that_defines_it() {
        assert_eq!(used_by("use crate::{C, D};"), ["c", "d"]);
        assert_eq!(used_by("use crate::Root; pub use crate::c::C;"), [""]);
    }
}
