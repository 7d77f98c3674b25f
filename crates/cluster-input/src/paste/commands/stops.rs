//! Matches stops with starts. The controller needs seconds to notice a stop, so the next description may not show it yet.

use super::shell::{has, programs, split_prompt};
use crate::paste::blocks::Quote;

const STOPS: &str =
    "delete down drain halt kill killall pause pkill poweroff reboot scale shutdown stop";
const STARTS: &str = "restart start unpause up wait";
const OPTIONS_WITH_VALUE: &str = "--namespace --signal --time --timeout -n -s -t";

/// More stops than this are not matched with their starts.
const MAX_STOPPED: usize = 200;

/// The stops of one input that no later command has undone, each with its manager and its target.
#[derive(Default)]
pub(super) struct Stops(Vec<(String, Option<String>, Quote)>);

pub(super) fn is_verb(word: &str) -> bool {
    has(STOPS, word) || has(STARTS, word)
}

/// Whether a remark reports a stop or a restart. `## Quorum before the restart` is about the restart in question.
pub(super) fn names_disruption(remark: &str) -> bool {
    let lower = remark.to_lowercase();
    let words = lower.split(|c: char| !c.is_alphanumeric());
    words.take_while(|word| *word != "before").any(|word| has(STOPS, word) || word == "restart")
}

/// What one program stops or starts.
struct Action {
    is_stop: bool,
    /// The host, and the words around the verb.
    manager: String,
    /// The operands after the verb.
    names: Vec<String>,
}

impl Action {
    fn of(host: Option<&str>, words: &[String]) -> Option<Action> {
        let (at, verb) = words.iter().enumerate().find_map(|(at, word)| {
            Some((at, word.split(['-', '_', '.', '/']).find(|part| is_verb(part))?))
        })?;
        let rest = words[at].rsplit('/').next()?.replacen(verb, "", 1);
        let before = words[..at].iter().map(String::as_str).filter(|word| *word != "sudo");
        let operands = words[at..].windows(2).filter(|pair| {
            !pair[1].starts_with('-')
                && !has(OPTIONS_WITH_VALUE, &pair[0])
                && !has("pod pods", &pair[1])
                && !pair[1].ends_with(".properties")
        });
        let names = operands.filter_map(|pair| pair[1].rsplit('/').next());
        Some(Action {
            is_stop: has(STOPS, verb),
            manager: Vec::from_iter(host.into_iter().chain(before).chain([&*rest])).join(" "),
            names: names.map(|name| name.trim_end_matches(".service").to_owned()).collect(),
        })
    }
}

impl Stops {
    /// A start undoes a stop only if both have the same manager. A start without operands starts everything.
    pub(super) fn read(&mut self, line: usize, text: &str, is_known: bool) {
        let (prompt, command) = split_prompt(text);
        let host = prompt.split_once('@').and_then(|(_, rest)| rest.split([':', ' ']).next());
        // A rollout goes on after its command has returned. The command of `ssh` or `bash -c` is in quotes.
        let command = command.replace("rollout restart", "stop").replace("rollout status", "start");
        let command = command.replace("kill -CONT", "start").replace("docker rm", "docker stop");
        let command = command.replace(['\'', '"'], " ");
        for program in programs(&command) {
            let Some(Action { is_stop, manager, names }) = Action::of(host, &program.words) else {
                continue;
            };
            if self.0.len() > MAX_STOPPED {
                return;
            } else if !is_stop {
                self.0.retain(|(stopped_by, target, _)| {
                    let is_named = target.as_ref().is_some_and(|name| names.contains(name));
                    *stopped_by != manager || !is_named && !names.is_empty()
                });
            } else if !is_known {
                let (all, quote) = (names.is_empty().then_some(None), Quote::new(line, text));
                let targets = names.into_iter().map(Some).chain(all).take(MAX_STOPPED);
                self.0.extend(targets.map(|target| (manager.clone(), target, quote.clone())));
            }
        }
    }

    pub(super) fn into_quotes(self) -> impl Iterator<Item = Quote> {
        self.0.into_iter().map(|(.., quote)| quote)
    }
}
