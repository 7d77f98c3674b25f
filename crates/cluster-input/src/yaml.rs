//! A YAML tree with line numbers and merge keys, which `yaml_rust2`'s own loader lacks.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::str::Chars;

use yaml_rust2::parser::Parser;
use yaml_rust2::{Event, ScanError};

const MAX_DEPTH: usize = 40;

/// The largest document with its aliases expanded, in bytes of text plus one for each node.
const MAX_SIZE: usize = 1 << 20;

/// A scalar, a sequence or a mapping; the fields of the other two are empty.
#[derive(Default)]
pub struct Yaml {
    pub line: usize,
    pub text: String,
    pub items: Vec<Rc<Yaml>>,
    pub entries: BTreeMap<String, Rc<Yaml>>,
}

impl Yaml {
    pub(crate) fn load(text: &str, first_line: usize) -> Result<Rc<Yaml>, ScanError> {
        Ok(Loader::new(text, first_line).next(0)?.unwrap_or_default())
    }

    /// Every document of a text.
    ///
    /// # Errors
    /// If it is not valid YAML, or too large.
    pub fn load_all(text: &str, first_line: usize) -> Result<Vec<Rc<Yaml>>, ScanError> {
        let (mut loader, mut documents) = (Loader::new(text, first_line), Vec::new());
        while loader.parser.peek()?.0 != Event::StreamEnd {
            documents.extend(loader.next(0)?);
        }
        Ok(documents)
    }

    pub(crate) fn get(&self, key: &str) -> Option<&Yaml> {
        self.entries.get(key).map(|value| &**value)
    }

    /// The scalars of this node and its children.
    pub(crate) fn joined(&self) -> String {
        let children = self.items.iter().chain(self.entries.values());
        children.fold(self.text.clone(), |text, child| text + " " + &child.text).trim().into()
    }
}

struct Loader<'a> {
    parser: Parser<Chars<'a>>,
    first_line: usize,
    lines: usize,
    /// Each with its expanded size.
    anchors: BTreeMap<usize, (Rc<Yaml>, usize)>,
    size: usize,
}

impl<'a> Loader<'a> {
    fn new(text: &'a str, first_line: usize) -> Loader<'a> {
        let (parser, lines) = (Parser::new_from_str(text), text.lines().count().max(1));
        Loader { parser, first_line, lines, anchors: BTreeMap::new(), size: 0 }
    }

    /// `None` at the end of a collection.
    fn next(&mut self, depth: usize) -> Result<Option<Rc<Yaml>>, ScanError> {
        let (event, at) = self.parser.next_token()?;
        if depth > MAX_DEPTH || self.size > MAX_SIZE {
            return Err(ScanError::new(
                at,
                "over 40 levels deep, or over 1 MiB with aliases expanded",
            ));
        }
        let size_before = self.size;
        // The parser puts an empty value at the end of the text on the line after it.
        let mut node =
            Yaml { line: self.first_line + at.line().min(self.lines) - 1, ..Yaml::default() };
        let anchor = match event {
            Event::StreamStart | Event::DocumentStart => return self.next(depth),
            Event::Alias(id) => {
                let (node, size) =
                    self.anchors.get(&id).ok_or_else(|| ScanError::new(at, "recursive alias"))?;
                self.size += size;
                return Ok(Some(Rc::clone(node)));
            }
            Event::Scalar(text, _, anchor, _) => {
                node.text = highwater_input::clean(&text);
                anchor
            }
            Event::SequenceStart(anchor, _) => {
                while let Some(item) = self.next(depth + 1)? {
                    node.items.push(item);
                }
                anchor
            }
            Event::MappingStart(anchor, _) => {
                node.entries = self.mapping(depth + 1)?;
                anchor
            }
            _ => return Ok(None),
        };
        self.size += node.text.len() + 1;
        let node = Rc::new(node);
        self.anchors.insert(anchor, (Rc::clone(&node), self.size - size_before));
        Ok(Some(node))
    }

    fn mapping(&mut self, depth: usize) -> Result<BTreeMap<String, Rc<Yaml>>, ScanError> {
        let (mut entries, mut merged) = (BTreeMap::new(), Vec::new());
        loop {
            let at = self.parser.peek()?.1;
            let Some(key) = self.next(depth)? else { break };
            let value = self.next(depth)?.unwrap_or_default();
            if key.text == "<<" {
                merged.extend(value.items.iter().chain([&value]).cloned());
            } else if entries.insert(key.text.clone(), value).is_some() {
                return Err(ScanError::new(at, "duplicate key"));
            }
        }
        for (key, value) in merged.iter().flat_map(|mapping| &mapping.entries) {
            entries.entry(key.clone()).or_insert_with(|| Rc::clone(value));
        }
        Ok(entries)
    }
}
