//! Shortens the style sheet that each of the site's picture files carries.

use std::collections::BTreeSet;

use highwater_diagram::svg::escape;

use super::tokens;
use crate::STYLE;

/// Removes comments, indentation and the rules for absent classes from a file's copy of [`STYLE`].
#[must_use]
pub fn without_unused_rules(svg: &str) -> String {
    let attributes = svg.split(" class=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let classes = attributes.flat_map(str::split_whitespace).collect();
    let [whole, used] = [STYLE, &used_rules(STYLE, &classes)].map(|css| {
        let mut escaped = String::new();
        escape(&mut escaped, css);
        escaped
    });
    svg.replacen(&whole, &used, 1)
}

fn used_rules(css: &str, classes: &BTreeSet<&str>) -> String {
    let can_match = |selector: &str| {
        let mut names =
            selector.split('.').skip(1).filter_map(|rest| rest.split([' ', '[', ':']).next());
        names.all(|name| classes.contains(name))
    };
    let (mut used, mut is_used) = (String::new(), false);
    for (depth, token) in tokens(css) {
        if let (1, Some(selectors)) = (depth, token.strip_suffix('{')) {
            is_used = selectors.split(',').any(can_match);
        }
        if is_used {
            used.push_str(token.trim());
        }
    }
    used
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_stays_if_one_of_its_selectors_can_match() {
        let css = "/* A note\n} of two lines. */\n.a .b,\n.c[class] {\n  x: 1;\n}\n.a.b {\n  y: 2;\n}\n@media print {\n  .b {\n    z: 3;\n  }\n}\n";
        assert_eq!(
            used_rules(css, &["a", "c"].into()),
            ".a .b,\n.c[class] {x: 1;}@media print {.b {z: 3;}}"
        );
    }
}
