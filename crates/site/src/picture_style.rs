//! Shortens the style sheet that each of the site's picture files carries.

use std::collections::BTreeSet;

use highwater_figure::STYLE;
use highwater_scene::svg::escape;

/// Removes comments, indentation and the rules for absent classes from a file's copy of [`STYLE`].
pub(crate) fn without_unused_rules(svg: &str) -> String {
    let attributes = svg.split(" class=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let classes = attributes.flat_map(str::split_whitespace).collect();
    let [whole, used] = [STYLE, &used_rules(STYLE, &classes)].map(|css| {
        let mut escaped = String::new();
        escape(&mut escaped, css);
        escaped
    });
    svg.replacen(&whole, &used, 1)
}

/// Assumes the layout of [`STYLE`]: a comment has a line of its own, and a rule ends with an unindented brace.
fn used_rules(css: &str, classes: &BTreeSet<&str>) -> String {
    let can_match = |selector: &str| {
        let mut names =
            selector.split('.').skip(1).filter_map(|rest| rest.split([' ', '[']).next());
        names.all(|name| classes.contains(name))
    };
    let rules = css.split_inclusive("\n}").map(|rule| {
        rule.lines().map(str::trim).filter(|line| !line.starts_with("/*")).collect::<String>()
    });
    rules
        .filter(|rule| {
            rule.split_once('{').is_some_and(|(selectors, _)| selectors.split(',').any(can_match))
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_stays_if_one_of_its_selectors_can_match() {
        let css = "/* A note. */\n.a .b,\n.c[class] {\n  x: 1;\n}\n.a.b {\n  y: 2;\n}\n@media print {\n  .b {\n    z: 3;\n  }\n}\n";
        assert_eq!(
            used_rules(css, &["a", "c"].into()),
            ".a .b,.c[class] {x: 1;}@media print {.b {z: 3;}}"
        );
    }
}
