//! Applies a style sheet to an SVG file as presentation attributes.
//!
//! librsvg, resvg and office programs support neither custom properties nor `color-mix()`, so both are evaluated
//! here, for each element. At-rules and pseudo-classes are ignored: a file has no pointer and no media.

mod unused;
mod value;

use std::fmt::Write;

use highwater_diagram::svg;
use highwater_engine::table::SmallMap;
use highwater_protocol::sorting::SharedSort;
use roxmltree::{Document, Node};
use simplecss::{AttributeOperator, Element, PseudoClass, Selector};

pub use unused::without_unused_rules;
use value::Variables;

/// Prefixes of the properties that have no presentation attribute.
const CSS_ONLY: [&str; 3] = ["animation", "transition", "font-variant-"];

/// Rules in cascade order.
pub(crate) struct StyleSheet<'a>(Vec<Rule<'a>>);

struct Rule<'a> {
    selector: Selector<'a>,
    /// The class that the selector ends with. Checking it first rejects most elements quickly.
    class: Option<&'a str>,
    /// The selector without its last element.
    context: &'a str,
    declarations: Vec<(&'a str, &'a str)>,
}

impl<'a> StyleSheet<'a> {
    /// Splits the rules itself, because simplecss drops custom properties and nested functions.
    pub(crate) fn parse(css: &'a str) -> Self {
        let mut rules = Vec::new();
        let (mut selectors, mut declarations) = ("", Vec::new());
        for (_, token) in tokens(css).filter(|(depth, _)| *depth == 1) {
            if let Some(prelude) = token.strip_suffix('{') {
                selectors = prelude.trim();
                declarations.clear();
            } else if let Some((name, value)) = token.trim_end_matches([';', '}']).split_once(':') {
                declarations.push((name.trim(), value.trim()));
            }
            if token.ends_with('}') && !selectors.starts_with('@') {
                rules.extend(
                    selectors.split(',').filter_map(|text| Rule::new(text.trim(), &declarations)),
                );
            }
        }
        rules.sort_shared_by_key(|rule| rule.selector.specificity());
        StyleSheet(rules)
    }

    /// The classes that style other elements than their own, such as `a` in `.a .b`.
    pub(crate) fn context_classes(&self) -> Vec<&'a str> {
        let mut classes =
            Vec::from_iter(self.0.iter().flat_map(|rule| rule.context.split(['.', ' '])));
        classes.sort_shared();
        classes.dedup();
        classes
    }

    /// Adds attributes to every element that a rule matches. An attribute that the element has already is kept.
    pub(crate) fn apply(&self, source: &str) -> String {
        let document = Document::parse(source).expect("all text in a picture is escaped");
        let mut insertions = Vec::new();
        self.visit(document.root_element(), &Variables::new(), &mut insertions);
        let (mut out, mut copied) = (String::new(), 0);
        for (position, attributes) in insertions {
            out.push_str(&source[copied..position]);
            out.push_str(&attributes);
            copied = position;
        }
        out + &source[copied..]
    }

    fn visit(
        &self,
        node: Node<'_, '_>,
        inherited: &Variables<'a>,
        insertions: &mut Vec<(usize, String)>,
    ) {
        let classes: Vec<_> = node.attribute("class").unwrap_or("").split(' ').collect();
        let mut declared = SmallMap::new();
        for rule in &self.0 {
            if rule.class.is_none_or(|class| classes.contains(&class))
                && rule.selector.matches(&SvgElement(node))
            {
                declared.extend(rule.declarations.iter().copied());
            }
        }
        let (custom, properties): (Vec<_>, Vec<_>) = declared
            .iter()
            .map(|(name, value)| (*name, *value))
            .partition(|(name, _)| name.starts_with("--"));
        let variables = value::define(inherited, &custom);
        let mut attributes = String::new();
        for (name, value) in properties {
            if node.has_attribute(name) || CSS_ONLY.iter().any(|prefix| name.starts_with(prefix)) {
                continue;
            }
            if let Some(value) = value::evaluate(value, &variables) {
                let _ = write!(attributes, " {name}=\"");
                svg::escape(&mut attributes, &value.replace('"', "'"));
                attributes.push('"');
            }
        }
        let after_name = node.range().start + "<".len() + node.tag_name().name().len();
        insertions.push((
            node.attributes().next_back().map_or(after_name, |last| last.range().end),
            attributes,
        ));
        for child in node.children().filter(Node::is_element) {
            self.visit(child, &variables, insertions);
        }
    }
}

impl<'a> Rule<'a> {
    fn new(selector: &'a str, declarations: &[(&'a str, &'a str)]) -> Option<Self> {
        let is_name = |text: &&str| text.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
        let class = selector.rsplit_once('.').map(|(_, class)| class).filter(is_name);
        Some(Rule {
            selector: Selector::parse(selector)?,
            class,
            context: selector.rsplit_once(' ').map_or("", |(context, _)| context),
            declarations: declarations.to_vec(),
        })
    }
}

/// Splits a style sheet after each brace and semicolon. A token has the depth of the block that it opens, closes or is in.
fn tokens(css: &str) -> impl Iterator<Item = (i32, &str)> {
    let mut open_blocks = 0;
    outside_comments(css).flat_map(|text| text.split_inclusive(['{', ';', '}'])).map(move |token| {
        let depth = open_blocks + i32::from(token.ends_with('{'));
        open_blocks = depth - i32::from(token.ends_with('}'));
        (depth, token)
    })
}

fn outside_comments(css: &str) -> impl Iterator<Item = &str> {
    css.split("*/").map(|text| text.split_once("/*").map_or(text, |(before, _)| before))
}

struct SvgElement<'a, 'input>(Node<'a, 'input>);

impl Element for SvgElement<'_, '_> {
    fn parent_element(&self) -> Option<Self> {
        self.0.parent_element().map(Self)
    }

    fn prev_sibling_element(&self) -> Option<Self> {
        self.0.prev_sibling_element().map(Self)
    }

    fn has_local_name(&self, name: &str) -> bool {
        self.0.tag_name().name() == name
    }

    fn attribute_matches(&self, name: &str, operator: AttributeOperator<'_>) -> bool {
        self.0.attribute(name).is_some_and(|value| operator.matches(value))
    }

    fn pseudo_class_matches(&self, _: PseudoClass<'_>) -> bool {
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn specificity_and_the_nearest_variable_win() {
        let css = "/* a { b */ .a{--c:red} .b{--c:var(--d);--d:blue} g path{fill:var(--c)} path,x{fill:green}\
                   @media print{g g path{fill:black}} path:hover{fill:pink}";
        assert_eq!(
            StyleSheet::parse(css)
                .apply(r#"<g class="b"><g class="a"><path/></g><path d=""/></g>"#),
            r#"<g class="b"><g class="a"><path fill="red"/></g><path d="" fill="blue"/></g>"#
        );
    }

    /// Fails when the diagram's style sheet begins to use something that picture files would lose.
    #[test]
    fn every_value_of_the_style_sheet_is_supported() {
        let rules = StyleSheet::parse(crate::STYLE).0;
        let declarations = || rules.iter().flat_map(|rule| &rule.declarations);
        let variables = declarations().map(|(name, _)| (*name, "#123".to_owned())).collect();
        for (name, text) in declarations() {
            let value = value::evaluate(text, &variables);
            assert!(
                value.is_some_and(|value| !value.replace("url(", "").contains(['(', '!'])),
                "{name}: {text}"
            );
        }
        for unsupported in [":not(", ":is(", ":has(", ":where(", "-child", " ~ "] {
            assert!(!crate::STYLE.contains(unsupported), "{unsupported}");
        }
    }
}
