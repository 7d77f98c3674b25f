//! Writes the content of each group of an animation once. Most groups are the same in consecutive layers.

use std::collections::BTreeMap;
use std::fmt::Write;

use roxmltree::{Document, Node};

use crate::presentation::StyleSheet;

/// Shorter content takes hardly more bytes than a reference to it.
const MIN_BYTES: usize = 100;

/// Replaces each group of a diagram whose content is repeated with a `<use>`, and leaves out empty groups.
pub(super) fn reuse_groups(layers: &str, style: &StyleSheet<'_>) -> String {
    let source = format!("<g>{layers}</g>");
    let document = Document::parse(&source).expect("all text in a picture is escaped");
    let mut context_classes = style.context_classes();
    // The rules that move the messages select them by their place in this group.
    context_classes.push("ways");
    let mut writer =
        Writer { context_classes, contents: BTreeMap::new(), defined: 0, out: String::new() };
    writer.count(document.root_element());
    writer.write_children(document.root_element());
    writer.out
}

#[derive(Clone, Copy)]
enum Content {
    Single,
    Repeated,
    /// It was written with this number in its id.
    Defined(usize),
}

struct Writer<'a> {
    /// See [`StyleSheet::context_classes`].
    context_classes: Vec<&'a str>,
    contents: BTreeMap<&'a str, Content>,
    defined: usize,
    out: String,
}

impl<'a> Writer<'a> {
    /// The content of a group, if a `<use>` can stand for it. A selector does not see the ancestors of a `<use>`, and
    /// the reused content has only `.diagram` around it.
    fn reusable(&self, node: Node<'_, 'a>) -> Option<&'a str> {
        let [_, content, _] = split(node).filter(|_| node.tag_name().name() == "g")?;
        let classes = || {
            node.ancestors()
                .filter_map(|group| group.attribute("class"))
                .flat_map(str::split_whitespace)
        };
        let is_reusable = content.len() >= MIN_BYTES
            && classes().any(|class| class == "diagram")
            && classes().all(|class| class == "diagram" || !self.context_classes.contains(&class));
        is_reusable.then_some(content)
    }

    fn count(&mut self, parent: Node<'_, 'a>) {
        for node in parent.children() {
            let content = self.reusable(node).map(|text| {
                *self
                    .contents
                    .entry(text)
                    .and_modify(|known| *known = Content::Repeated)
                    .or_insert(Content::Single)
            });
            if !matches!(content, Some(Content::Repeated)) {
                self.count(node);
            }
        }
    }

    fn write_children(&mut self, parent: Node<'_, 'a>) {
        for node in parent.children() {
            match (node.tag_name().name(), split(node)) {
                ("g", None) => {}
                ("g" | "svg", Some(parts)) => self.write_group(node, parts),
                _ => self.out.push_str(&node.document().input_text()[node.range()]),
            }
        }
    }

    fn write_group(&mut self, node: Node<'_, 'a>, [start_tag, content, end_tag]: [&'a str; 3]) {
        match self.reusable(node).map(|text| self.contents[text]) {
            Some(Content::Defined(id)) => {
                let _ = write!(self.out, r##"<use href="#p{id}""##);
                for name in ["class", "transform"] {
                    if let Some(value) =
                        node.attribute(name).filter(|value| !matches!(*value, "" | "diagram"))
                    {
                        let _ = write!(self.out, r#" {name}="{value}""#);
                    }
                }
                self.out.push_str("/>");
            }
            Some(Content::Repeated) => {
                self.defined += 1;
                self.contents.insert(content, Content::Defined(self.defined));
                let _ =
                    write!(self.out, r#"{start_tag}<g id="p{}" class="diagram">"#, self.defined);
                self.write_children(node);
                let _ = write!(self.out, "</g>{end_tag}");
            }
            Some(Content::Single) | None => {
                self.out.push_str(start_tag);
                self.write_children(node);
                self.out.push_str(end_tag);
            }
        }
    }
}

/// The start tag, content and end tag of an element that has content.
fn split<'a>(node: Node<'_, 'a>) -> Option<[&'a str; 3]> {
    let (start, end) = (node.first_child()?.range().start, node.last_child()?.range().end);
    let ranges = [node.range().start..start, start..end, end..node.range().end];
    Some(ranges.map(|range| &node.document().input_text()[range]))
}
