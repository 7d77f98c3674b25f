//! What an author's captions speak of.

use highwater_scenario::Timeline;

/// The captions of some runs in both languages, and the names of their brokers, all in lower case.
pub struct Captions(Vec<String>, Vec<String>);

impl Captions {
    #[must_use]
    pub fn of(runs: &[&Timeline]) -> Captions {
        let texts = runs.iter().flat_map(|run| run.narrations());
        Captions(
            texts
                .flat_map(|(_, text)| [text.english(), text.korean()])
                .map(str::to_ascii_lowercase)
                .collect(),
            runs.iter()
                .flat_map(|run| run.last().node_ids().names())
                .map(|name| name.to_ascii_lowercase())
                .collect(),
        )
    }

    /// Whether a caption has one of these terms.
    #[must_use]
    pub fn name(&self, terms: &[&str]) -> bool {
        self.0.iter().any(|caption| has_any(caption, terms))
    }

    /// Whether one sentence has a term of each list.
    #[must_use]
    pub fn name_together(&self, first: &[&str], second: &[&str]) -> bool {
        let mut sentences = self.0.iter().flat_map(|caption| caption.split(". "));
        sentences.any(|sentence| has_any(sentence, first) && has_any(sentence, second))
    }

    /// Whether a caption names a particular broker, or speaks of replication.
    pub(super) fn name_replicas(&self) -> bool {
        let has_id = |caption: &String| {
            ["broker ", "brokers ", "브로커 "].iter().any(|term| {
                caption.split(term).skip(1).any(|rest| {
                    let is_name = |name| {
                        rest.strip_prefix(name).is_some_and(|it: &str| {
                            !it.starts_with(|next: char| next.is_ascii_alphabetic())
                        })
                    };
                    rest.starts_with(|next: char| next.is_ascii_digit())
                        || self.1.iter().any(is_name)
                })
            })
        };
        self.0.iter().any(has_id)
            || self.name(&["replica", "follower", "isr", "레플리카", "팔로워"])
    }
}

fn has_any(text: &str, terms: &[&str]) -> bool {
    terms.iter().any(|term| starts_a_word(text, term))
}

/// Whether a text has a term other than inside a word, as "Highwater" has "hw". Endings and particles can follow.
fn starts_a_word(text: &str, term: &str) -> bool {
    let is_letter = |letter: char| letter.is_ascii_alphabetic();
    text.match_indices(term)
        .any(|(at, _)| !(term.starts_with(is_letter) && text[..at].ends_with(is_letter)))
}
