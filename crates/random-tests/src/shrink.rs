//! Makes a failing scenario smaller.

use crate::Counterexample;
use crate::run::without_repairs;

/// Settings whose absence would change the run more than it helps a reader.
const KEPT_SETTINGS: [&str; 4] =
    ["generation=", "kafka=", "metadata=", "unclean.leader.election.enable=false"];

/// Tries smaller texts until none of them fails. `fails` plays a text, and returns it if it fails alike.
pub(crate) fn shrink(
    mut best: Counterexample,
    fails: impl Fn(&str) -> Option<Counterexample>,
) -> Counterexample {
    loop {
        let before = without_repairs(&best.text);
        let mut lines = before.clone();
        let mut accept = |candidate: Vec<String>, lines: &mut Vec<String>| {
            let Some(smaller) = fails(&candidate.join("\n")) else { return false };
            *lines = without_repairs(&smaller.text);
            best = smaller;
            true
        };
        remove_lines(&mut lines, &mut accept);
        accept(join_waits(&lines), &mut lines);
        simplify_lines(&mut lines, &mut accept);
        if without_repairs(&best.text) == before {
            return best;
        }
    }
}

/// Removes runs of lines, the longest first.
fn remove_lines(
    lines: &mut Vec<String>,
    accept: &mut impl FnMut(Vec<String>, &mut Vec<String>) -> bool,
) {
    for length in [32, 16, 8, 4, 2, 1] {
        let mut start = 0;
        while start + length <= lines.len() {
            if !accept([&lines[..start], &lines[start + length..]].concat(), lines) {
                start += length;
            }
        }
    }
}

fn wait_of(line: &str) -> Option<u64> {
    line.strip_prefix("wait ")?.strip_suffix("ms")?.parse().ok()
}

/// Makes one wait of those that follow each other.
fn join_waits(lines: &[String]) -> Vec<String> {
    let runs = lines.chunk_by(|a, b| wait_of(a).is_some() && wait_of(b).is_some());
    let join = |run: &[String]| match run {
        [line] => line.clone(),
        waits => format!("wait {}ms", waits.iter().filter_map(|it| wait_of(it)).sum::<u64>()),
    };
    runs.map(join).collect()
}

fn simplify_lines(
    lines: &mut Vec<String>,
    accept: &mut impl FnMut(Vec<String>, &mut Vec<String>) -> bool,
) {
    let mut index = 0;
    while index < lines.len() {
        let is_simplified = simpler(&lines[index]).into_iter().any(|line| {
            let mut candidate = lines.clone();
            candidate[index] = line;
            accept(candidate, lines)
        });
        if !is_simplified {
            index += 1;
        }
    }
}

/// A line without one of its options, or with a shorter and rounder wait.
fn simpler(line: &str) -> Vec<String> {
    if let Some(ms) = wait_of(line) {
        let shorter = [100, 1_000, 10_000, ms / 1_000 * 1_000, ms / 100 * 100].into_iter();
        let shorter = shorter.filter(|shorter| (1..ms).contains(shorter));
        return shorter.map(|ms| format!("wait {ms}ms")).collect();
    }
    let words: Vec<&str> = line.split(' ').collect();
    let is_option = |index: &usize| {
        let word = words[*index];
        let is_count = words[0] == "produce" && word.starts_with('x');
        (is_count || word.contains('=')) && !KEPT_SETTINGS.iter().any(|it| word.starts_with(it))
    };
    let without = |index| [&words[..index], &words[index + 1..]].concat().join(" ");
    (1..words.len()).filter(is_option).map(without).collect()
}
