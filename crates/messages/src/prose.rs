//! Replaces names in a text that an author wrote, and corrects the Korean particles after them.

use crate::Locale;
use crate::particle::Particle;

/// A word with the text around it.
#[derive(Clone, Copy)]
pub struct Word<'a> {
    pub before: &'a str,
    pub text: &'a str,
    pub after: &'a str,
}

impl Word<'_> {
    /// Whether it stands where a broker is named, as both numbers of `brokers 1 and 2` do.
    #[must_use]
    pub fn is_broker(&self) -> bool {
        let (mut before, mut needs_plural) = (self.before.trim_end(), false);
        while !(before.ends_with("브로커")
            || before.ends_with("rokers")
            || !needs_plural && before.ends_with("roker"))
        {
            let connectors = [", and", " and", " or", " to", ",", "과", "와", "에서"];
            let listed = connectors
                .into_iter()
                .find_map(|it| Some((it, before.strip_suffix(it)?.rsplit_once(' ')?)));
            let Some((connector, (rest, _))) = listed else { return false };
            (before, needs_plural) = (rest, needs_plural || connector != " to");
        }
        // `브로커 3대` counts brokers.
        !self.after.starts_with(['대', '개', '초', '번'])
    }
}

/// The length of the word of letters and digits with which a text begins, such as `m2`, `0.10` or `orders-0`.
fn word_length(text: &str) -> usize {
    let end = text.find(|it: char| !it.is_ascii_alphanumeric() && !"._-".contains(it));
    let word = &text[..end.unwrap_or(text.len())];
    if word.starts_with(['.', '_', '-']) { 0 } else { word.trim_end_matches(['.', '_', '-']).len() }
}

/// The text with some words replaced. A particle follows a Korean word without a space, so such a word has to be among `names`.
pub fn replace_words(
    text: &str,
    names: &[&str],
    replacement: &dyn Fn(Word<'_>) -> Option<String>,
) -> String {
    let (mut out, mut rest) = (String::new(), text);
    while let Some(next) = rest.chars().next() {
        let before = &text[..text.len() - rest.len()];
        let is_start = !before.ends_with(|it| ('가'..='힣').contains(&it));
        let named = names
            .iter()
            .filter(|it| is_start && !it.is_ascii() && rest.starts_with(**it))
            .map(|it| it.len())
            .max();
        let (word, after) = rest.split_at(named.unwrap_or(word_length(rest)).max(next.len_utf8()));
        rest = after;
        let Some(new) = replacement(Word { before, text: word, after }).filter(|new| new != word)
        else {
            out.push_str(word);
            continue;
        };
        out.push_str(&new);
        if let Some((particle, after)) = Particle::at_start_of(after) {
            out.push_str(particle.after(&new));
            rest = after;
        }
    }
    out
}

impl Locale {
    /// A caption with the brokers' names in place of their ids. If a name is a number, the caption is taken to have the names.
    #[must_use]
    pub fn with_broker_names(&self, caption: &str) -> String {
        let names = self.ids.names();
        if names.is_empty() || names.iter().any(|name| name.parse::<u32>().is_ok()) {
            return caption.to_owned();
        }
        replace_words(caption, &[], &|word| {
            let broker = self.ids.find(word.text.parse().ok()?)?;
            word.is_broker().then(|| self.id(broker))
        })
    }
}

#[cfg(test)]
mod tests {
    use highwater_protocol::node_ids::NodeIds;

    use super::*;
    use crate::Lang;

    #[test]
    fn only_the_ids_of_brokers_become_names() {
        let (brokers, ids) = NodeIds::assign(vec![0, 1, 2]);
        let locale = Locale::new(
            Lang::Ko,
            &ids.named(&brokers, vec!["A".into(), "서울".into(), "M".into()]),
        );
        for (caption, expected) in [
            ("Brokers 0, 1 and 2 have offset 1.", "Brokers A, 서울 and M have offset 1."),
            (
                "Broker 0's HW moves from broker 1 to 2. Broker 1 and 2 records.",
                "Broker A's HW moves from broker 서울 to M. Broker 서울 and 2 records.",
            ),
            (
                "브로커 0이 브로커 1과 2는, 브로커 2로.",
                "브로커 A가 브로커 서울과 M은, 브로커 M으로.",
            ),
            (
                "리더는 브로커 0이고, 브로커 2대가 브로커 0과는 다릅니다.",
                "리더는 브로커 A이고, 브로커 2대가 브로커 A와는 다릅니다.",
            ),
        ] {
            assert_eq!(locale.with_broker_names(caption), expected);
        }
    }
}
