//! Judges a program by its name and arguments, if it has none of the forms of a stop or a start.

/// Parts of the names of scripts, playbooks, modules and cloud commands that stop or restart something.
const DISRUPTIONS: &[&str] = &[
    "bounce",
    "deallocate",
    "decommission",
    "destroy",
    "drain",
    "evict",
    "kill",
    "maintenance",
    "poweroff",
    "reboot",
    "recreate",
    "redeploy",
    "reset",
    "restart",
    "restarted",
    "roll",
    "rolling",
    "shutdown",
    "stop",
    "stopped",
    "suspend",
    "terminate",
    "upgrade",
];
/// Programs that apply a configuration whose content is not in the command.
const DEPLOYMENTS: &[&[&str]] = &[
    &["ansible-playbook"],
    &["argocd", "sync"],
    &["chef-client"],
    &["flux", "reconcile"],
    &["pulumi", "up"],
    &["puppet", "agent"],
    &["salt", "state.apply"],
    &["terraform", "apply"],
];
/// Programs whose arguments are only files, topics or text.
const READERS: &str =
    "cat cd echo export head highwater jq kafkacat kcat less logs ls nano tail tee vi vim";
/// Other programs and subcommands that stop no broker. `rm` is judged by its arguments.
const HARMLESS: &str = "\
    Get-ChildItem Get-Content Get-Date Set-Location alias awk chmod chown clear cls code config cp cut daemon-reload \
    date describe df diff dig dir done du egrep exit fi for free get grep gzip history hostname inspect is-active \
    journalctl keytool kinit klist kubectx kubens list ll login logout man mkdir more nc netstat notepad nslookup \
    openssl ping plan popd port-forward printf ps pushd pwd rm scp script sed sleep sort source ss stat status stern \
    tar top touch type uniq unset unzip uptime version wc wget which whoami yq zcat zookeeper-shell";
/// Options that show that any program only prints something.
const QUERY_OPTIONS: &str = "--describe --dry-run --help --list";
/// Words that are followed by the program that they run.
const PREFIXES: &str = "bash do env nohup sh su sudo then time timeout watch xargs zsh";
/// Programs that take a subcommand, or a host or a container and then a program.
const LAUNCHERS: &str =
    "docker docker-compose helm kubectl nerdctl oc podman service ssh systemctl terraform";
/// The options of Kafka's tools. What those tools change is read from their arguments and their output.
const TOOL_OPTIONS: &str =
    "--bootstrap-server --entity-name --group --reassignment-json-file --topic";
/// What follows `kafka-` in the names of those tools.
const TOOLS: &str = "acls broker-api-versions client-metrics cluster configs console-consumer console-producer \
    console-share-consumer consumer-groups consumer-perf-test delegation-tokens delete-records dump-log e2e-latency \
    features get-offsets groups jmx leader-election log-dirs metadata-quorum metadata-shell preferred-replica-election \
    producer-perf-test reassign-partitions replica-verification run-class share-groups storage streams-groups topics \
    transactions verifiable-consumer verifiable-producer";
/// Parts of the names of scripts that only print the output of those tools.
const QUERIES: &str = "brokers check config configs describe dirs features get groups health info lag list quorum \
    show sizes snapshot status topic topics verify version versions";
const SHELLS: &str = "bash sh su sudo zsh";
const SCRIPT_ENDS: [&str; 4] = [".bat", ".ps1", ".py", ".sh"];

fn has(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

pub(super) fn words_of(program: &str) -> impl Iterator<Item = &str> {
    program.split([' ', '\t', '"', '\'']).filter(|word| !["", "\\"].contains(word))
}

/// The prompt, and the words up to a redirection or a comment.
fn split_prompt<'a>(words: &'a [&'a str]) -> (&'a [&'a str], &'a [&'a str]) {
    let ends_prompt = |word: &&str| {
        word.ends_with(['$', '#', '%', '❯']) || word.ends_with('>') && word.contains(['\\', '/'])
    };
    let end = match words {
        // Oh My Zsh shows the directory, the branch, and a mark for uncommitted changes.
        ["➜", _, rest @ ..] => Some(
            1 + rest.iter().take_while(|word| word.starts_with("git:(") || **word == "✗").count(),
        ),
        _ => words.iter().take(4).position(ends_prompt),
    };
    let (prompt, rest) = words.split_at(end.map_or(0, |end| end + 1));
    let length = rest.iter().take_while(|word| !word.starts_with(['>', '#'])).count();
    (prompt, &rest[..length])
}

fn file_name(word: &str) -> &str {
    word.rsplit(['/', '\\']).next().unwrap_or(word)
}

fn parts(name: &str) -> impl Iterator<Item = &str> {
    name.split(['-', '_', '.', '=', ':'])
}

fn is_tool(name: &str) -> bool {
    let stem = name.trim_end_matches(".sh").trim_end_matches(".bat");
    has(TOOL_OPTIONS, name) || stem.strip_prefix("kafka-").is_some_and(|tool| has(TOOLS, tool))
}

/// A push can start a deployment.
fn is_local_git(words: &[&str]) -> bool {
    words.first() == Some(&"git") && !words.contains(&"push")
}

/// Whether a name suggests a stop, as in `aws ec2 stop-instances` and `./restart-broker.sh`.
pub(super) fn suggests_stop(words: &[&str]) -> bool {
    let names = Vec::from_iter(split_prompt(words).1.iter().map(|word| file_name(word)));
    let mut own = names.iter().take_while(|name| !has(READERS, name) && !is_tool(name));
    let is_disruption = |name: &&str| {
        !name.starts_with("--no-") && parts(name).any(|part| DISRUPTIONS.contains(&part))
    };
    own.any(is_disruption) && !is_local_git(&names)
        || DEPLOYMENTS.iter().any(|command| command.iter().all(|word| names.contains(word)))
}

/// Whether a name suggests a query, as in `./show-quorum.sh`.
pub(super) fn suggests_query(line: &str) -> bool {
    let words = Vec::from_iter(words_of(line));
    split_prompt(&words)
        .1
        .iter()
        .flat_map(|word| parts(file_name(word)))
        .any(|part| has(QUERIES, part))
}

/// Whether a line runs one of Kafka's tools after `#`, which is then the shell's prompt.
pub(super) fn shows_root_prompt(line: &str) -> bool {
    line.starts_with("# ")
        && line.contains(" --")
        && words_of(line).any(|word| is_tool(file_name(word)))
}

/// Whether a line runs a program that may do anything. `is_known` tells the forms that are read elsewhere.
pub(super) fn has_unknown(
    line: &str,
    has_root_prompt: bool,
    is_known: fn(&[&str]) -> bool,
) -> bool {
    let (commands, filters) = line.split_once('|').unwrap_or((line, ""));
    if filters
        .split('|')
        .any(|filter| words_of(filter).last().is_some_and(|last| has(SHELLS, last)))
    {
        return true;
    }
    let is_typed = has_prompt(commands, has_root_prompt);
    // A heading, a remark and a filter's pattern have free text, so only a script counts there.
    let commands = commands.split([';', '&']).map(|program| (program, !is_typed));
    let filters = filters.split(['|', ';', '&']).map(|program| (program, true));
    commands.chain(filters).any(|(program, is_free_text)| {
        let words = Vec::from_iter(words_of(program));
        let (_, command) = split_prompt(&words);
        (!is_free_text || command.iter().any(|word| is_script(word)))
            && !is_harmless(command)
            && !is_known(&words)
    })
}

/// Whether a line has a prompt that can't be the sign of a remark or a percentage.
fn has_prompt(line: &str, has_root_prompt: bool) -> bool {
    let words = Vec::from_iter(words_of(line));
    let is_option = |word: &&str| word.starts_with('-') && word.contains(char::is_alphabetic);
    match split_prompt(&words) {
        (["#"], command) => {
            has_root_prompt
                || command.first().is_some_and(|program| program.starts_with('/'))
                || command.iter().any(is_option)
        }
        ([first, .., last] | [first @ last], _) => {
            !first.starts_with('#') && (!last.ends_with('%') || first.contains('@'))
        }
        ([], _) => false,
    }
}

/// Whether a word names a script that is not known to be harmless.
fn is_script(word: &str) -> bool {
    (word.starts_with("./") || SCRIPT_ENDS.iter().any(|end| word.ends_with(end)))
        && !is_listed(word)
}

fn is_listed(word: &str) -> bool {
    let name = file_name(word);
    // `/data/logs` is no program, and `./status.sh` is not the subcommand `status`.
    let is_program = name == word || word.contains("bin/");
    is_tool(name)
        || ["zkCli.sh", "zookeeper-shell.sh"].contains(&name)
        || is_program && (has(READERS, name) || has(HARMLESS, name))
}

/// The words without options, variables, numbers and the user of `su` or `sudo`.
fn operands<'a>(words: &[&'a str]) -> Vec<&'a str> {
    let previous = std::iter::once(&"").chain(words);
    let is_operand = |(word, previous): &(&&str, &&str)| {
        let is_user = ["-", "-iu", "-u", "su"].contains(previous);
        !is_user
            && !word.starts_with('-')
            && !word.contains('=')
            && word.contains(char::is_alphabetic)
    };
    words.iter().zip(previous).filter(is_operand).map(|(word, _)| *word).collect()
}

/// The program decides. An unknown one is not harmless because an argument is `status` or `config`.
fn is_harmless(words: &[&str]) -> bool {
    let sets_variables = matches!(words, ["." | "set", ..] | [_, "=", ..]);
    if sets_variables || is_local_git(words) || words.iter().any(|word| has(QUERY_OPTIONS, word)) {
        return true;
    }
    let operands = operands(words);
    let mut operands = operands.into_iter().skip_while(|word| has(PREFIXES, file_name(word)));
    let Some(program) = operands.next() else { return true };
    if has(LAUNCHERS, file_name(program)) {
        let opens_shell = words.last().is_some_and(|last| has(SHELLS, file_name(last)));
        return opens_shell || operands.take_while(|word| !is_script(word)).any(is_listed);
    }
    let is_alias_of_tool = !is_script(program) && words.contains(&"--bootstrap-server");
    is_listed(program) || is_alias_of_tool
}
