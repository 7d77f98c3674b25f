//! The programs that are known to leave the brokers alone. Every other program is unknown.

use super::shell::{Program, has, program_name, programs, split_prompt};
use super::stops::names_disruption;

/// What follows `kafka-` in the names of Kafka's tools. `changes.rs` reads what they change.
const TOOLS: &str = "acls broker-api-versions client-metrics cluster configs console-consumer console-producer \
    console-share-consumer consumer-groups consumer-perf-test delegation-tokens delete-records dump-log e2e-latency \
    features get-offsets groups jmx leader-election log-dirs metadata-quorum metadata-shell preferred-replica-election \
    producer-perf-test reassign-partitions replica-verification share-groups storage streams-groups topics \
    transactions verifiable-consumer verifiable-producer";
const OTHER_TOOLS: &str = "highwater kafkacat kcat zkCli zookeeper-shell";
/// Programs that only read, print, or change the user's own files and shell.
const HARMLESS: &str = "\
    Get-ChildItem Get-Content Get-Date Out-File Select-Object Select-String Set-Location alias awk cat cd chmod clear \
    cls code column cp cut date df diff dig dir done du echo egrep exit export fi findstr for free grep gzip head \
    history hostname journalctl jq keytool kinit klist kubectx kubens less ll logout ls man mkdir more nano nc netstat \
    notepad nslookup openssl ping popd printf ps pushd pwd rg scp sed set sleep sort ss stat stern tail tee top touch \
    tr type uniq unset uptime vi vim wc which whoami yq zcat zgrep";
/// Programs that manage services, and those of their subcommands that only read.
const MANAGERS: &str = "docker docker-compose helm kubectl nerdctl oc podman systemctl";
const QUERIES: &str =
    "config describe get inspect is-active list logs port-forward ps show status top version wait";
const MANAGER_OPTIONS: &str =
    "--container --context --env --kubeconfig --namespace --user -c -e -f -n -p -u -w";
const SHELLS: &str = "bash sh su zsh";

/// A program that runs another one: its name, its options that take a value, and how many operands precede the other.
const WRAPPERS: [(&str, &str, usize); 10] = [
    ("do", "", 0),
    ("env", "", 0),
    ("nohup", "", 0),
    ("ssh", "-F -J -L -i -l -o -p", 1),
    ("sudo", "-iu -u", 0),
    ("then", "", 0),
    ("time", "", 0),
    ("timeout", "", 1),
    ("watch", "-n", 0),
    ("xargs", "-I -n", 0),
];

/// Commands within commands that are nested deeper than this are unknown.
const MAX_DEPTH: usize = 8;

pub(super) fn is_tool(word: &str) -> bool {
    let name = program_name(word);
    name.strip_prefix("kafka-").is_some_and(|tool| has(TOOLS, tool)) || has(OTHER_TOOLS, name)
}

fn is_script(word: &str) -> bool {
    word.starts_with("./") || [".bat", ".ps1", ".py", ".sh"].iter().any(|end| word.ends_with(end))
}

fn is_launcher(word: &str) -> bool {
    has(MANAGERS, word) || ["ssh", "sudo"].contains(&word)
}

/// Whether a word of a command is no value, and so can be quoted.
pub(in crate::paste) fn is_public(word: &str, is_first: bool) -> bool {
    let is_path = word.chars().all(|c| c.is_ascii_alphanumeric() || "./\\_-".contains(c));
    is_path && (is_tool(word) || is_first && is_script(word))
        || is_launcher(word)
        || [HARMLESS, QUERIES, "compose exec"].iter().any(|list| has(list, word))
        || super::stops::is_verb(word)
}

/// Whether a line runs one of Kafka's tools after `#`, which is then the shell's prompt.
pub(super) fn shows_root_prompt(line: &str) -> bool {
    let command = line.strip_prefix("# ").filter(|command| command.contains(" --"));
    command.and_then(|command| command.split(' ').next()).is_some_and(is_tool)
}

/// Whether a line is a remark, or runs only known programs.
pub(super) fn is_known(line: &str, has_root_prompt: bool) -> bool {
    let (prompt, command) = split_prompt(line);
    // The tail of a log can begin with "% of total time)".
    let number = prompt.rsplit([' ', '\t', '(']).next().and_then(|word| word.strip_suffix('%'));
    let is_percentage = number.is_some_and(|number| {
        number.starts_with(|c: char| c.is_ascii_digit() || c == '.')
            || number.is_empty() && command.ends_with(')') && !command.contains("$(")
    });
    let is_remark = prompt.starts_with('#') && !(has_root_prompt && prompt == "#") || is_percentage;
    if !is_remark && !prompt.is_empty() {
        // A harmless program can write to the kernel's controls.
        return are_known(command, 0) && !command.contains("/proc/sys");
    }
    // Other text can precede the command, such as a prompt in an unknown form.
    let is_start = |word: &&str| is_tool(word) || is_script(word) || is_launcher(word);
    let start = command.split_whitespace().find(is_start).and_then(|word| command.find(word));
    let (text, command) = command.split_at(start.unwrap_or(command.len()));
    let has_option = |word: &str| word.starts_with('-') && word.contains(char::is_alphabetic);
    let may_be_command = if is_remark {
        text.starts_with('/') || text.split(' ').any(has_option)
    } else {
        !text.starts_with("--") && !text.contains("ls /brokers/ids")
    };
    !names_disruption(text) && if start.is_some() { are_known(command, 0) } else { !may_be_command }
}

fn are_known(command: &str, depth: usize) -> bool {
    programs(command).iter().all(|Program { words, is_piped, .. }| {
        let words = Vec::from_iter(words.iter().map(String::as_str));
        // A shell at the end of a pipe runs whatever it reads.
        let runs_input = *is_piped && has(SHELLS, program_name(words[words.len() - 1]));
        !runs_input && is_known_program(&words, depth)
    })
}

/// The words from the first operand on.
fn after_options<'a>(mut words: &'a [&'a str], with_value: &str) -> &'a [&'a str] {
    while let [option, rest @ ..] = words
        && option.starts_with('-')
    {
        words = rest.get(usize::from(has(with_value, option))..).unwrap_or_default();
    }
    words
}

fn is_known_program(words: &[&str], depth: usize) -> bool {
    let runs = |inner: &[&str]| match inner {
        _ if depth == MAX_DEPTH => false,
        [command] => are_known(command, depth + 1),
        _ => is_known_program(inner, depth + 1),
    };
    let [program, arguments @ ..] = words else { return true };
    // `./status.sh` is not the program `status`.
    let name = if program.contains("bin/") { program_name(program) } else { program };
    if program.contains('=') && !program.contains(' ') {
        runs(arguments)
    } else if let Some((_, options, count)) = WRAPPERS.iter().find(|(known, ..)| *known == name) {
        runs(after_options(arguments, options).get(*count..).unwrap_or_default())
    } else if has(SHELLS, name) {
        match arguments.iter().position(|word| ["-c", "-lc"].contains(word)) {
            Some(at) => runs(&arguments[at + 1..]),
            None => name == "su" || runs(after_options(arguments, "")),
        }
    } else if has(MANAGERS, name) {
        match after_options(arguments, MANAGER_OPTIONS) {
            ["compose", rest @ ..] => runs(&[&["docker-compose"], rest].concat()),
            ["exec", rest @ ..] => {
                let inner = after_options(rest, MANAGER_OPTIONS).get(1..).unwrap_or_default();
                runs(after_options(inner, MANAGER_OPTIONS))
            }
            ["run", rest @ ..] => {
                rest.iter().any(|word| is_tool(word.split(':').next().unwrap_or(word)))
            }
            ["rollout", subcommand, ..] | [subcommand, ..] => has(QUERIES, subcommand),
            [] => true,
        }
    } else if ["zkCli", "zookeeper-shell"].contains(&program_name(program)) {
        !arguments.iter().any(|word| has("create delete deleteall rmr set", word))
    } else {
        let is_local_git = name == "git" && !arguments.contains(&"push");
        let sets_variable = program.starts_with('$') && arguments.first() == Some(&"=");
        let reads_offsets = arguments.iter().any(|word| word.ends_with(".GetOffsetShell"));
        is_tool(program) || has(HARMLESS, name) || is_local_git || sets_variable || reads_offsets
    }
}
