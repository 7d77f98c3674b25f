//! The overview that `highwater --help` prints. Each command has its examples beside its arguments.

use clap::Command;
use textwrap::{Options, WordSplitter};

/// The commands under each heading. Any other command is listed under "Other commands".
const GROUPS: [(&str, &[&str]); 4] = [
    ("Check your own system", &["app", "before", "snapshot"]),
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

#[cfg(test)]
mod tests {
    use clap::{CommandFactory, Parser, Subcommand};

    use super::with_overview;

    #[derive(Parser, Debug, PartialEq)]
    enum Outer {
        #[command(subcommand)]
        Middle(Middle),
    }

    #[derive(Subcommand, Debug, PartialEq)]
    enum Middle {
        /// This summary of the innermost command is longer than forty columns
        Inner {
            #[arg(long)]
            json: bool,
        },
    }

    fn parse(call: &str) -> Result<Outer, String> {
        let arguments = Vec::from_iter(call.split(' ').map(str::to_owned));
        highwater_args::parse_with(&mut with_overview(Outer::command(), 40), &arguments)
            .map_err(|error| error.to_string())
    }

    #[test]
    fn a_nested_command_has_its_own_wrapped_help_and_its_switches() {
        let help = parse("middle inner --unknown --help").unwrap_err();
        assert!(
            help.starts_with("This summary of the innermost command is\nlonger")
                && help.contains("--json"),
            "{help}"
        );
        assert_eq!(
            parse("middle inner --json=true"),
            Ok(Outer::Middle(Middle::Inner { json: true }))
        );
    }
}
