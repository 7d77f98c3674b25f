//! Near misses: which known word was probably meant.
//!
//! Distances are small and words are short, so nothing here is clever.

/// Words of the language, each with the words that people try in its place.
const SYNONYMS: &[(&str, &str)] = &[
    ("produce", "send write publish put append"),
    ("consume", "read poll fetch subscribe"),
    ("start", "boot up revive recover resume"),
    ("cut", "disconnect partition split block"),
    ("heal", "connect restore unblock"),
    ("slow", "lag latency throttle"),
    ("flush", "sync fsync"),
    ("reassign", "move"),
    ("abort", "rollback"),
    ("set", "alter config"),
    ("wait", "sleep pause delay"),
    ("until", "await wait-for"),
    ("expect", "assert check verify"),
    ("say", "print echo caption note"),
    ("predict", "ask quiz"),
    ("for", "loop repeat foreach"),
    ("contrast", "compare"),
    ("cluster", "broker brokers"),
    ("crash", "kill hard unclean"),
    ("clean", "graceful gracefully controlled shutdown"),
    ("power-cut", "power power-off poweroff"),
    ("rf", "replicas replication replication.factor replication-factor"),
    ("min.insync.replicas", "min min.isr min-isr minisr"),
    ("unclean.leader.election.enable", "unclean"),
    ("generation", "version kafka gen"),
    ("acked", "ack acknowledged"),
    ("refused", "rejected failed"),
    ("all", "-1"),
];

/// The words of the sliders, the score and `kafka-topics.sh`, each with the word of the language that it is accepted for.
const ALIASES: &[(&str, &str)] = &[
    ("replication.factor", "rf"),
    ("replication-factor", "rf"),
    ("min", "min.insync.replicas"),
    ("unclean", "unclean.leader.election.enable"),
    ("rejected", "refused"),
];

/// The word of the language that this one is accepted for.
pub(crate) fn aliased(written: &str) -> Option<&'static str> {
    ALIASES.iter().find(|(alias, _)| *alias == written).map(|(_, word)| *word)
}

/// The candidate that means the same as what was written.
pub(crate) fn synonym<'a>(
    written: &str,
    mut candidates: impl Iterator<Item = &'a str>,
) -> Option<String> {
    let has_written = |words: &str| words.split(' ').any(|it| it.eq_ignore_ascii_case(written));
    let found = candidates
        .find(|candidate| SYNONYMS.iter().any(|(it, words)| it == candidate && has_written(words)));
    found.map(str::to_owned)
}

/// The candidate that differs least from what was written, if it differs little enough: by two
/// letters, or by one where the word is too short for that.
pub fn nearest<'a>(written: &str, candidates: impl Iterator<Item = &'a str>) -> Option<String> {
    // Every word of the language is ASCII; the tables of other scripts' capitals are large.
    let written = written.to_ascii_lowercase();
    let most = allowed_edits(&written);
    candidates
        .filter_map(|candidate| {
            let distance = distance(&written, &candidate.to_ascii_lowercase(), most)?;
            Some((distance, candidate))
        })
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, candidate)| candidate.to_owned())
}

/// Up to three candidates that were probably meant, best first: those that differ by few letters, those that contain what was written, and
/// those that share most of its letter pairs. Case and the signs between words don't count.
pub fn similar<'a>(written: &str, candidates: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    let plain = |name: &str| name.to_ascii_lowercase().replace(['-', '_', '.', ' '], "");
    let written = plain(written);
    let mut ranked = Vec::new();
    for candidate in candidates {
        let name = plain(candidate);
        if name == written {
            return vec![candidate];
        }
        let edits = strsim::damerau_levenshtein(&written, &name);
        let rank = if written.len() >= 2 && edits <= allowed_edits(&written) {
            0
        } else if written.len() >= 3 && name.contains(&written) {
            1
        } else if strsim::sorensen_dice(&written, &name) >= 0.6 {
            2
        } else {
            continue;
        };
        ranked.push((rank, edits, candidate));
    }
    ranked.sort_unstable();
    ranked.dedup();
    ranked.into_iter().take(3).map(|(.., candidate)| candidate).collect()
}

fn allowed_edits(written: &str) -> usize {
    if written.chars().count() <= 3 { 1 } else { 2 }
}

/// How many letters must be put in, taken out or changed, if it is at most `most`.
fn distance(a: &str, b: &str, most: usize) -> Option<usize> {
    let length = a.chars().count();
    // A word of one letter is one change away from any other.
    if length.abs_diff(b.chars().count()) > most || length < 2 && a != b {
        return None;
    }
    Some(strsim::levenshtein(a, b)).filter(|distance| *distance <= most)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_is_suggested_only_if_it_is_near() {
        let words = ["produce", "preload", "stop", "start", "restart", "cut", "say"];
        let cases = [
            ("prodce", Some("produce")),
            ("porduce", Some("produce")),
            ("Produce", Some("produce")),
            ("sart", Some("start")),
            ("cu", Some("cut")),
            ("kill", None),
            ("x", None),
            ("", None),
            ("재시작", None),
        ];
        for (written, meant) in cases {
            assert_eq!(nearest(written, words.into_iter()).as_deref(), meant, "{written}");
        }
    }

    #[test]
    fn the_nearest_word_wins() {
        assert_eq!(nearest("stat", ["stop", "start"].into_iter()).as_deref(), Some("start"));
    }
}
