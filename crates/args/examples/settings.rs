//! Writes the reference pages and the TypeScript types from the tables of settings and of rules.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{fs, io};

use highwater_protocol::KafkaVersion;
use highwater_protocol::version::{MetadataMode, Release, Rule};
use highwater_scenario::Generations;
use highwater_scenario::settings::{Kind, Row, Scope, Setting};

const COMMAND: &str = "cargo xtask generate";

fn main() -> io::Result<()> {
    files().into_iter().try_for_each(|(path, text)| fs::write(path, text))
}

fn files() -> [(PathBuf, String); 3] {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    [
        (root.join("docs/settings.md"), page()),
        (root.join("docs/rules.md"), rules()),
        (root.join("web/npm/src/settings.ts"), types()),
    ]
}

fn rows() -> impl Iterator<Item = &'static Row> {
    Setting::ALL.iter().map(|setting| setting.row())
}

fn help(row: &Row) -> String {
    let catalog: BTreeMap<String, String> =
        serde_json::from_str(highwater_catalog::REFERENCE_EN).expect("it is JSON");
    let help = row.help_keys().iter().find_map(|key| catalog.get(key)).cloned();
    help.unwrap_or_else(|| panic!("the reference catalog has no help for `{}`", row.text))
}

fn code(text: &str) -> String {
    format!("`{text}`")
}

fn values(kind: Kind) -> String {
    match kind {
        Kind::Number(_, u32::MAX) => "a number".to_owned(),
        Kind::Number(least, most) => format!("{least} to {most}"),
        Kind::Long(least) => format!("{least} or more"),
        Kind::Bytes(least) => format!("{least} or more, or a size such as `1GB`"),
        Kind::SocketBuffer(least, most) => format!("-1, or {least} to {most}"),
        Kind::Micros => "a time, such as `500ms` or `0.1ms`".to_owned(),
        Kind::Duration => "a time, such as `500ms`".to_owned(),
        Kind::Release => format!("`{}` to `{}`", Release::ALL[0], Release::LATEST),
        Kind::List(example) => format!("such as `{example}`"),
        kind => kind.words().into_iter().map(code).collect::<Vec<_>>().join(", "),
    }
}

/// The default in the latest release, and the earlier ones.
fn default(row: &Row) -> String {
    if row.is_required() {
        return "required".to_owned();
    }
    let text = |kafka| row.default_in(kafka).map_or("none".to_owned(), |value| code(&value));
    let mut defaults = vec![text(KafkaVersion::latest())];
    let with_zookeeper: Vec<_> =
        KafkaVersion::all_releases().filter(|it| it.uses_zookeeper()).collect();
    let mut later = defaults[0].clone();
    for (age, kafka) in with_zookeeper.into_iter().rev().enumerate() {
        if text(kafka) != later {
            later = text(kafka);
            let release = kafka.release().filter(|_| age > 0);
            defaults.push(
                release
                    .map_or(format!("{later} with ZooKeeper"), |it| format!("{later} up to {it}")),
            );
        }
    }
    defaults.join("; ")
}

fn page() -> String {
    let mut page = format!(
        "# Settings\n\n<!-- Written by `{COMMAND}`. -->\n\n\
         Each setting of [the scenario language](scenario-language.md), by its statement. The last section has those that a \
         reader can override.\n\n\
         A range without an end goes up to 2⁶³ − 1, as in Kafka. `set TOPIC` also takes the settings of `topic`, except `partitions` and `rf`.\n"
    );
    for (scope, statement) in [
        (Scope::Cluster, "cluster …"),
        (Scope::Topic, "topic NAME …"),
        (Scope::SetTopic, "set TOPIC …"),
        (Scope::Produce, "produce NAME …"),
        (Scope::Set, "set …"),
        (Scope::Group, "group TOPIC …"),
        (Scope::App, "app …"),
        (Scope::Mirror, "mirror …"),
    ] {
        let _ = write!(
            page,
            "\n## `{statement}`\n\n| Setting | Values | Default | Meaning |\n|---|---|---|---|\n"
        );
        for row in rows().filter(|row| row.scope == scope) {
            let names: Vec<_> = [row.text].into_iter().chain(row.other_name).map(code).collect();
            let _ = writeln!(
                page,
                "| {} | {} | {} | {} |",
                names.join(", "),
                values(row.kind),
                default(row),
                help(row)
            );
        }
    }
    page += "\n## Overrides\n\n\
        An override replaces the scenario's value for the whole run. A link has them as `rf=3&min=2`, and so has the \
        `settings` attribute of a figure. `contrast` and `in` take the name in a scenario. `--generation` is a flag of \
        every command that takes a scenario.\n\n\
        | Setting | In a link | Values there | Flag | JavaScript | `contrast` | `controls` |\n|---|---|---|---|---|---|---|\n";
    for (link, setting) in Setting::by(|row| row.link) {
        let row = setting.row();
        let values = match row.reader_kind() {
            Kind::Boolean => format!("`{}`, `{}`", row.write_in_link(0), row.write_in_link(1)),
            kind => values(kind),
        };
        let flag = row.flag.map(|flag| format!("`--{flag}`")).unwrap_or_default();
        let option = row.option.map(code).unwrap_or_default();
        let [contrast, control] =
            [row.is_compared, row.control.is_some()].map(|is| if is { "yes" } else { "" });
        let _ = writeln!(
            page,
            "| `{}` | `{link}` | {values} | {flag} | {option} | {contrast} | {control} |",
            row.name
        );
    }
    page
}

fn rules() -> String {
    let mut page = format!(
        "# Rules by release\n\n<!-- Written by `{COMMAND}`. -->\n\n\
         The rules and defaults that depend on [the version of Kafka](releases.md). The last column has the generations \
         that assume each. A level in parentheses is the [finalized level](releases.md#finalizing-an-upgrade) that the rule needs as well, or that enables its feature by default. \
         A rule that a client decides follows [the version of the client](releases.md#client-libraries).\n\n| Rule | ZooKeeper | KRaft | Source | Generations |\n|---|---|---|---|---|\n"
    );
    for rule in Rule::ALL {
        let [zookeeper, kraft] = MetadataMode::ALL.map(|mode| {
            let releases = match rule.releases(mode) {
                Some((first, last)) if first == last => first.to_string(),
                Some((first, last)) => format!("{first} to {last}"),
                None => "no".to_owned(),
            };
            match (rule.required_level(mode), rule.default_level(mode)) {
                (Some(level), _) => format!("{releases} (level {level})"),
                (None, Some(level)) => format!("{releases} (by default from level {level})"),
                (None, None) => releases,
            }
        });
        let assuming = highwater_protocol::Generation::ALL
            .into_iter()
            .filter(|it| KafkaVersion::from(*it).has(*rule));
        let generations =
            assuming.fold(Generations::NONE, |all, it| all.union(Generations::only(it)));
        let text = highwater_messages::releases::rule(highwater_messages::Lang::En, *rule);
        let _ = writeln!(
            page,
            "| {text} | {zookeeper} | {kraft} | {} | `{generations}` |",
            rule.source()
        );
    }
    page
}

fn union(words: &[&str]) -> String {
    words.iter().map(|word| format!("{word:?}")).collect::<Vec<_>>().join(" | ")
}

fn types() -> String {
    let (mut fields, mut links) = (String::new(), String::new());
    for (option, setting) in Setting::by(|row| row.option) {
        let (row, kind) = (setting.row(), setting.row().reader_kind());
        let spellings = || kind.words().into_iter().chain(row.other_words.iter().map(|it| it.0));
        let (range, type_name) = match kind {
            Kind::Number(least, most) => (format!(" From {least} to {most}."), "number".to_owned()),
            Kind::Boolean => (String::new(), "boolean".to_owned()),
            Kind::Generation => (String::new(), "Generation".to_owned()),
            _ => {
                let numbers = spellings().filter(|word| word.parse::<i32>().is_ok());
                (
                    String::new(),
                    numbers.map(|it| format!("{it} | ")).collect::<String>()
                        + &union(&kind.words()),
                )
            }
        };
        let name = if option.contains('.') { format!("{option:?}") } else { option.to_owned() };
        let _ = writeln!(
            fields,
            "  /** `{}`: {}{range} */\n  {name}?: {type_name};",
            row.name,
            help(row)
        );
        let changed = spellings().filter_map(|word| {
            let in_link = row.write_in_link(row.read_word(word)?);
            (in_link != word).then(|| format!("[{word:?}, {in_link:?}]"))
        });
        let changed = changed.collect::<Vec<_>>().join(", ");
        let _ = writeln!(links, "  {name}: {{ key: {:?}, words: [{changed}] }},", setting.key());
    }
    format!(
        "// Written by `{COMMAND}`.\n\n\
         /** Kafka releases with the same replication rules. */\nexport type Generation = {};\n\n\
         /** Settings that replace the scenario's own. */\nexport interface Settings {{\n{fields}}}\n\n\
         /** Each setting's key in a link, and the values that a link spells differently. */\n\
         export const IN_LINK: Record<keyof Settings, {{ key: string; words: [string, string][] }}> = {{\n{links}}};\n",
        union(&Kind::Generation.words())
    )
}

#[test]
fn the_files_are_those_of_the_table() {
    for (path, text) in files() {
        let is_current = fs::read_to_string(&path).is_ok_and(|shipped| shipped == text);
        assert!(is_current, "{} is out of date: {COMMAND}", path.display());
    }
}
