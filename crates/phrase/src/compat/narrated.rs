//! Words the text of a scenario that the explorer found.

use highwater_protocol::node_ids::NodeIds;

use crate::schedule::question;
use crate::{Lang, Locale};

/// The explorer's scenario with its title and a sentence for each step, in both languages.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn narrated(scenario: &str) -> String {
    let mut told = String::new();
    for line in scenario.lines() {
        // The explorer marks a step with a caption. Its released texts have a comment instead.
        let caption =
            line.strip_prefix("say en \"").and_then(|it| it.strip_suffix('"')).and_then(step);
        if caption.is_none() {
            told += line;
            told.push('\n');
        }
        if let Some(word) = line.strip_prefix("scenario found-") {
            told += &in_both_languages("title", |lang| question(lang, word).to_owned());
        } else if let Some(step) = caption.or_else(|| step(line.strip_prefix("# ")?)) {
            let say = |lang| Locale::new(lang, &NodeIds::selected()).operator_step(step);
            told += &in_both_languages("say", say);
        }
    }
    told
}

/// `power-cut 0` of `4. power-cut 0`.
fn step(mark: &str) -> Option<&str> {
    let (number, step) = mark.split_once(". ")?;
    number.parse::<u32>().ok().map(|_| step)
}

fn in_both_languages(statement: &str, text: impl Fn(Lang) -> String) -> String {
    [Lang::Ko, Lang::En].map(|it| format!("{statement} {} \"{}\"\n", it.tag(), text(it))).concat()
}

#[cfg(test)]
mod tests {
    use super::narrated;

    #[test]
    fn a_scenario_is_told_where_its_comments_mark_steps() {
        let plain =
            "scenario found-diverged\n# by hand. x\n# 12. blackout\n# 13. start 2\nstart 2\n";
        let told = "scenario found-diverged\n\
                    title ko \"두 레플리카가 HW 아래에서 서로 다르다\"\n\
                    title en \"two replicas differ below both HWs\"\n\
                    # by hand. x\n# 12. blackout\n\
                    say ko \"모든 브로커의 전원이 한꺼번에 나갑니다.\"\n\
                    say en \"Every broker loses power at once.\"\n\
                    # 13. start 2\n\
                    say ko \"브로커 2가 다시 시작합니다.\"\n\
                    say en \"Broker 2 starts again.\"\n\
                    start 2\n";
        assert_eq!(narrated(plain), told);
        let captioned = plain.replace("# 13. start 2", "say en \"13. start 2\"");
        assert_eq!(narrated(&captioned), told.replace("# 13. start 2\n", ""));
    }
}
