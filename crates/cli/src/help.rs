//! The overview that `highwater --help` prints. Each command has its examples beside its arguments.

use clap::Command;
use textwrap::{Options, WordSplitter};

/// The commands under each heading. Any other command is listed under "Other commands".
const GROUPS: [(&str, &[&str]); 4] = [
    ("Check a real cluster", &["before", "snapshot"]),
    ("Run scenarios", &["list", "run", "check", "svg"]),
    (
        "Compare settings and releases",
        &["compare", "sweep", "failures", "stress", "upgrade", "explore"],
    ),
    ("Explain a run", &["describe", "why", "record", "inspect", "danger", "windows"]),
];

/// Wraps the help of a command and its subcommands, and groups the list of commands, which clap can't.
pub(crate) fn with_overview(command: Command, width: usize) -> Command {
    let row = |subcommand: &Command| {
        let about = subcommand.get_about().map(ToString::to_string).unwrap_or_default();
        row(subcommand.get_name(), &about, width)
    };
    let mut groups = String::new();
    for (heading, names) in GROUPS {
        groups += &format!("{heading}:\n");
        groups.extend(names.iter().filter_map(|name| command.find_subcommand(name)).map(row));
        groups += "\n";
    }
    let is_grouped = |name| GROUPS.iter().any(|(_, names)| names.contains(&name));
    groups += "Other commands:\n";
    groups.extend(
        command.get_subcommands().filter(|subcommand| !is_grouped(subcommand.get_name())).map(row),
    );
    groups += &self::row("help", "Print the options and examples of a command", width);
    let template = format!(
        "{{about}}\n\n{{usage-heading}} {{usage}}\n\n{groups}\nOptions:\n{{options}}{{after-help}}"
    );
    command.term_width(width).help_template(template)
}

fn row(name: &str, about: &str, width: usize) -> String {
    let name = format!("  {name:<12} ");
    let indent = " ".repeat(name.len());
    let options = Options::new(width)
        .initial_indent(&name)
        .subsequent_indent(&indent)
        .word_splitter(WordSplitter::NoHyphenation);
    textwrap::fill(about, options) + "\n"
}
