//! Reads what a shell command stops or starts. In doubt, its target may be a broker.

use super::programs::{suggests_stop, words_of};

/// The last parts of the names of what is known not to be a broker.
const OTHER_TARGETS: &[&str] = &[
    "akhq",
    "client",
    "connect",
    "consumer",
    "exporter",
    "grafana",
    "kafdrop",
    "producer",
    "prometheus",
    "registry",
    "ui",
];

/// The endings of the files that operators write for Kafka's tools.
const WORKING_FILES: &[&str] = &[".csv", ".hw", ".json", ".out", ".txt", ".yaml", ".yml"];

const CONTAINER_TOOLS: &[&str] =
    &["docker", "docker-compose", "kubectl", "nerdctl", "oc", "podman"];
const RESOURCE_KINDS: &[&str] =
    &["deploy", "deployment", "node", "po", "pod", "pods", "statefulset", "sts"];
const OTHER_KINDS: &[&str] =
    &["configmap", "image", "job", "kafkatopic", "kafkauser", "network", "pvc", "secret", "volume"];
const RESOURCE_CHANGES: &[&str] =
    &["annotate", "apply", "edit", "patch", "replace", "rollback", "set", "upgrade"];
const OPTIONS_WITH_VALUE: &[&str] = &[
    "--context",
    "--for",
    "--grace-period",
    "--namespace",
    "--replicas",
    "--signal",
    "--time",
    "--timeout",
    "-n",
    "-s",
];

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Effect {
    Stop,
    Start,
    Restart,
    /// A word suggests a stop, as in a remark, but no start can be matched with it.
    Unknown,
}

#[derive(PartialEq)]
pub(super) struct Target {
    /// From `ssh` or the prompt.
    host: String,
    name: Name,
}

#[derive(PartialEq)]
enum Name {
    /// Everything that the tool manages on the host.
    All,
    /// The machine or its data, and so the broker that runs there.
    Host,
    /// A container, a pod or a service.
    Service(String),
    /// A process, by its id, a pattern or a script's arguments. Its start names it differently.
    Process(String),
}

impl Name {
    fn may_start_broker(&self) -> bool {
        let Name::Service(name) = self else { return true };
        ["broker", "confluent", "kafka"].iter().any(|part| name.contains(part))
    }
}

impl Target {
    /// Whether starting this target also starts the other.
    pub(super) fn includes(&self, stopped: &Target) -> bool {
        self.host == stopped.host
            && match (&self.name, &stopped.name) {
                (Name::All, Name::All | Name::Service(_)) => true,
                (started, Name::Host) => started.may_start_broker(),
                // Docker Compose calls a container `project-service-1`.
                (Name::Service(started), Name::Service(stopped)) => {
                    started == stopped
                        || stopped.ends_with(&format!("-{started}-1"))
                        || started.ends_with(&format!("-{stopped}-1"))
                }
                _ => false,
            }
    }

    /// Whether starting this target may undo that stop, although the names can't be compared.
    pub(super) fn may_replace(&self, stopped: &Target) -> bool {
        self.host == stopped.host
            && match &stopped.name {
                Name::Process(_) => self.name.may_start_broker(),
                Name::Service(_) => matches!(self.name, Name::Process(_)),
                Name::All | Name::Host => false,
            }
    }
}

/// What the programs of a command line do, in their order. The arguments of `grep` are only searched for.
pub(super) fn of(line: &str) -> Vec<(Effect, Target)> {
    let (mut actions, mut host) = (Vec::new(), prompt_host(line));
    let line = without_planned_restart(line);
    for program in line.split(['|', ';', '&']) {
        let words = Vec::from_iter(words_of(program).take_while(|word| !word.ends_with("grep")));
        host = ssh_host(&words).unwrap_or(host);
        let known = action(&words);
        if known.as_ref().is_none_or(|(effect, _)| *effect == Effect::Start)
            && suggests_stop(&words)
        {
            actions.push((Effect::Unknown, Target { host: host.to_owned(), name: Name::All }));
        }
        if let Some((effect, names)) = known {
            actions.extend(
                names.into_iter().map(|name| (effect, Target { host: host.to_owned(), name })),
            );
        }
    }
    actions
}

/// Whether a program has a form whose effect [`of`] knows.
pub(super) fn has_known_effect(words: &[&str]) -> bool {
    let has = |wanted: &str| words.contains(&wanted);
    // `docker compose up` recreates a container whose definition has changed. In the foreground, the log shows that.
    let shows_log = (has("compose") || has("docker-compose"))
        && !["-d", "--detach", "--wait"].into_iter().any(has);
    let only_logs_in = ssh_operands(words).count() == 1;
    only_logs_in || action(words).is_some() && (!has("up") || shows_log || has("--no-recreate"))
}

/// The heading `## Quorum before the restart` is about the restart in question.
fn without_planned_restart(line: &str) -> &str {
    let lower = line.to_ascii_lowercase();
    let ends = [" before the restart", " before restart", " before restarting"];
    ends.iter().find_map(|end| lower.strip_suffix(end)).map_or(line, |rest| &line[..rest.len()])
}

/// `ops@kafka-3:~$`
fn prompt_host(line: &str) -> &str {
    let user = line.split(' ').next().and_then(|word| word.split_once('@'));
    user.and_then(|(_, rest)| rest.split([':', '$', '#', ']']).next()).unwrap_or_default()
}

fn ssh_host<'a>(words: &[&'a str]) -> Option<&'a str> {
    ssh_operands(words).next()?.rsplit('@').next()
}

/// The host and the remote command.
fn ssh_operands<'a>(words: &[&'a str]) -> impl Iterator<Item = &'a str> {
    let start = words.iter().position(|word| *word == "ssh").unwrap_or(words.len());
    operands(&words[start..], &["-F", "-J", "-L", "-i", "-l", "-o", "-p"])
}

/// The words after the first, without options, redirections and a comment.
fn operands<'a>(words: &[&'a str], with_value: &[&str]) -> impl Iterator<Item = &'a str> {
    let pairs = words.windows(2).take_while(|pair| !pair[1].contains(['#', '>']));
    let is_timeout = |pair: &[&str]| pair[0] == "-t" && pair[1].parse::<u32>().is_ok();
    pairs
        .filter(move |pair| {
            !pair[1].starts_with('-') && !with_value.contains(&pair[0]) && !is_timeout(pair)
        })
        .map(|pair| pair[1])
}

fn effect_of(word: &str) -> Option<Effect> {
    Some(match word {
        "delete" | "down" | "drain" | "halt" | "kill" | "killall" | "pause" | "pkill"
        | "poweroff" | "reboot" | "rm" | "scale" | "shutdown" | "stop" | "taskkill" => Effect::Stop,
        "start" | "unpause" | "up" => Effect::Start,
        "restart" => Effect::Restart,
        _ if word.contains("kafka-server-stop") => Effect::Stop,
        _ if word.contains("kafka-server-start") => Effect::Start,
        _ => return None,
    })
}

fn action(words: &[&str]) -> Option<(Effect, Vec<Name>)> {
    let has = |wanted: &str| words.contains(&wanted);
    // A changed resource makes an operator restart brokers, or change topics.
    let is_preview = words.iter().any(|word| word.starts_with("--dry-run"));
    if ["kubectl", "oc", "helm"].into_iter().any(has)
        && RESOURCE_CHANGES.iter().any(|verb| has(verb))
        && !has("exec")
        && !is_preview
    {
        return Some((Effect::Unknown, vec![Name::All]));
    }
    // Kubernetes starts a pod by itself, so waiting for the pod stands for the start.
    if has("rollout") && has("status") {
        return Some((Effect::Start, vec![Name::All]));
    }
    let awaits_pod =
        has("wait") && words.iter().any(|word| word.to_lowercase().ends_with("=ready"));
    let (at, verb, effect) = words.iter().enumerate().find_map(|(at, word)| {
        let verb = word.rsplit("bin/").next()?;
        Some((
            at,
            verb,
            if awaits_pod && verb == "wait" { Effect::Start } else { effect_of(verb)? },
        ))
    })?;
    let has_container_tool = CONTAINER_TOOLS.iter().any(|tool| words[..at].contains(tool));
    let is_managed = has_container_tool && !has("exec") || has("systemctl") || has("service");
    let mut names = Vec::from_iter(operands(&words[at..], OPTIONS_WITH_VALUE));
    let processes =
        |names: &[&str]| names.iter().map(|name| Name::Process((*name).to_owned())).collect();
    match verb {
        "rm" if !is_managed => {
            let is_working_file = |name: &&str| WORKING_FILES.iter().any(|end| name.ends_with(end));
            let may_be_data =
                |name: &&str| ["kafka", "data", "logs"].iter().any(|part| name.contains(part));
            let effect = if names.iter().any(may_be_data) { Effect::Stop } else { Effect::Unknown };
            (names.is_empty() || !names.iter().all(is_working_file))
                .then(|| (effect, vec![Name::Host]))
        }
        "kill" | "killall" | "pkill" | "taskkill" if !is_managed => {
            let effect = if has("-CONT") || has("-SIGCONT") { Effect::Start } else { effect };
            let has_ids = !names.is_empty() && names.iter().all(|name| name.parse::<u32>().is_ok());
            Some((effect, if has_ids { processes(&names) } else { processes(&[&words.join(" ")]) }))
        }
        _ if verb.contains("kafka-server-") => Some((effect, processes(&[&words.join(" ")]))),
        "halt" | "poweroff" | "reboot" | "shutdown" if !is_remark(&words[..at]) || at == 1 => {
            Some((effect, vec![Name::Host]))
        }
        _ if !is_managed && is_remark(&words[..at]) || OTHER_KINDS.iter().any(|kind| has(kind)) => {
            (effect != Effect::Start).then(|| (Effect::Unknown, vec![Name::All]))
        }
        _ => {
            if at >= 2 && words[at - 2] == "service" {
                names = vec![words[at - 1]];
            } else if !is_managed && names.is_empty() && at > 0 {
                // `make up` undoes `make down`, and nothing else.
                names.push(words[at - 1]);
            }
            // A selector matches pods that the command does not name.
            names.retain(|name| !RESOURCE_KINDS.contains(name) && !name.contains('='));
            // Unlike the other restarts, a rollout goes on after its command has returned.
            let effect = if has("rollout") { Effect::Stop } else { effect };
            Some((
                effect,
                if names.is_empty() {
                    vec![Name::All]
                } else {
                    names.into_iter().filter_map(service).collect()
                },
            ))
        }
    }
}

/// Whether the words before a verb make it part of a comment or a message.
fn is_remark(words: &[&str]) -> bool {
    words.contains(&"#") || words.contains(&"echo")
}

fn service(word: &str) -> Option<Name> {
    let name = word.rsplit('/').next()?.trim_end_matches(".service").replace('_', "-");
    let role =
        name.trim_end_matches(|c: char| c.is_ascii_digit() || c == '-').rsplit('-').next()?;
    (!OTHER_TARGETS.contains(&role)).then_some(Name::Service(name))
}
