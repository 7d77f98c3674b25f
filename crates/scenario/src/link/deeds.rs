//! Deeds as text: `12:k1;40:+1000;52:flush~1`.
//!
//! A position, and the command as a script has it with `~` for spaces, or by how many ms the end was put off.
//! What readers do most has a letter: `k1` crashes broker 1, `c1` stops it cleanly, `w1` cuts its power, `s1`
//! starts it, `pm7` writes the record m7 as the page does.

use std::rc::Rc;

use highwater_engine::Command;

use super::Note;
use crate::branches::{Deed, DeedAct};
use crate::model::Scenario;
use crate::parse::parse_command;
use crate::timeline::Timeline;

/// The most deeds that a text may ask for: each is played, and a page must stay quick.
pub const DEEDS_MAX: usize = 2_000;

impl Scenario {
    /// Deeds as one text.
    #[must_use]
    #[doc(hidden)]
    pub fn format_deeds(&self, deeds: &[Deed]) -> String {
        let mut out = String::new();
        for deed in deeds {
            if !out.is_empty() {
                out.push(';');
            }
            out.push_str(&deed.position.to_string());
            out.push(':');
            match &deed.act {
                DeedAct::Advance(ms) => {
                    out.push('+');
                    out.push_str(&ms.to_string());
                }
                DeedAct::Command(command) => write_command(&mut out, self, command),
            }
        }
        out
    }
}

/// A letter, and what a script has in its place before and after the rest.
const SHORT: [(&str, &str, &str); 5] = [
    ("k", "stop ", " crash"),
    ("c", "stop ", " clean"),
    ("w", "stop ", " power-cut"),
    ("s", "start ", ""),
    ("p", "produce ", " retries=2"),
];

fn write_command(out: &mut String, scenario: &Scenario, command: &Command) {
    let text = scenario.format_command(command);
    let short = SHORT.iter().find_map(|(letter, before, after)| {
        let rest = text.strip_prefix(before)?.strip_suffix(after)?;
        // What the letter stands for is a broker, or a record.
        let is_short = |byte: u8| byte.is_ascii_digit() || *letter == "p" && byte != b' ';
        rest.bytes().all(is_short).then_some((letter, rest))
    });
    match short {
        Some((letter, rest)) => {
            out.push_str(letter);
            out.push_str(rest);
        }
        // Of spaces an address would make three characters each.
        None => out.extend(text.chars().map(|c| if c == ' ' { '~' } else { c })),
    }
}

/// The line of a script that a deed stands for.
fn line_of(act: &str) -> String {
    let short = SHORT.iter().find_map(|(letter, before, after)| {
        let rest = act.strip_prefix(letter)?;
        // A letter with more behind it than a number or a name is the beginning of a word.
        let is_short = match *letter {
            "p" => !rest.contains('~'),
            _ => rest.bytes().all(|byte| byte.is_ascii_digit()),
        };
        is_short.then(|| [before, rest, after].concat())
    });
    short.unwrap_or_else(|| act.chars().map(|c| if c == '~' { ' ' } else { c }).collect())
}

impl Scenario {
    /// Reads what [`write_deeds`] wrote, up to the first deed that can't be read: those after it may
    /// stand on it. What was not read is returned, too.
    #[must_use]
    #[doc(hidden)]
    pub fn parse_deeds<'t>(&self, text: &'t str) -> (Vec<Deed>, &'t str) {
        let (mut deeds, mut rest) = (Vec::new(), text);
        while !rest.is_empty() && deeds.len() < DEEDS_MAX {
            let (part, after) = rest.split_once(';').unwrap_or((rest, ""));
            if !part.is_empty() {
                let Some(deed) = read_deed(self, part) else { break };
                deeds.push(deed);
            }
            rest = after;
        }
        (deeds, rest)
    }
}

fn read_deed(scenario: &Scenario, part: &str) -> Option<Deed> {
    let (position, act) = part.split_once(':')?;
    let act = match act.strip_prefix('+') {
        Some(ms) => DeedAct::Advance(ms.parse::<u32>().ok()?.into()),
        None => DeedAct::Command(Rc::new(parse_command(scenario, &line_of(act))?)),
    };
    Some(Deed { position: position.parse().ok()?, act })
}

/// Does to a run what a text says was done to another one of the same scenario and settings. What can't be
/// read, is refused or comes out at another position is noted, with what was done in its place: then this
/// is another run.
#[must_use]
pub fn repeat(timeline: &mut Timeline, text: &str) -> Option<Note> {
    let (wanted, unread) = timeline.model().parse_deeds(text);
    timeline.repeat(&wanted);
    let (scenario, done) = (timeline.model(), timeline.deeds());
    // To compare texts takes less code than to compare commands.
    let text = |deed: &Deed| scenario.format_deeds(std::slice::from_ref(deed));
    let both = wanted.iter().zip(done);
    let same = both.take_while(|(wanted, done)| text(wanted) == text(done)).count();
    if same == wanted.len() && unread.is_empty() {
        return None;
    }
    let mut part = scenario.format_deeds(&wanted[same..]);
    if !part.is_empty() && !unread.is_empty() {
        part.push(';');
    }
    part.push_str(unread);
    Some(Note::instead(&part, &scenario.format_deeds(&done[same..])))
}

#[cfg(test)]
mod tests {
    use crate::settings::Settings;
    use highwater_engine::Stop;
    use highwater_protocol::BrokerId;

    use super::*;

    /// A run that a reader has changed, at its first position, in its past, and beyond its end.
    fn changed(overrides: Settings) -> Timeline {
        let scenario = Rc::new(Scenario::free_play(3, 3));
        let mut timeline = Timeline::run(scenario, overrides).expect("a cluster");
        let stop = |id| Command::Stop(BrokerId(id), Stop::Crash);
        timeline.act(0, stop(1)).expect("it runs");
        timeline.act(timeline.len(), Command::Start(BrokerId(1))).expect("it is down");
        timeline.advance(1_000).expect("there is room");
        let past = timeline.len() / 2;
        timeline.act(past, stop(4)).expect("it runs");
        timeline
    }

    #[test]
    fn a_branch_is_made_again_from_its_deeds() {
        let overrides = Settings::NONE.with_brokers(Some(5));
        let timeline = changed(overrides);
        let text = timeline.model().format_deeds(timeline.deeds());
        assert!(text.starts_with("0:k1;"), "{text}");
        assert!(text.ends_with(":k4"), "{text}");

        let mut again = Timeline::run(Rc::clone(timeline.model()), overrides).expect("a cluster");
        assert_eq!(repeat(&mut again, &text), None);
        assert_eq!(again.deeds(), timeline.deeds());
        assert_eq!(again.len(), timeline.len());
        assert_eq!(again.last().digest(), timeline.last().digest());
    }

    #[test]
    fn every_kind_of_deed_is_read_as_it_was_written() {
        let scenario = Scenario::free_play(3, 3);
        let lines = [
            "stop 1 crash",
            "stop 1 clean",
            "stop 2 power-cut",
            "start 1",
            "restart 0 clean",
            "produce m7 retries=2",
            "produce m8 acks=1 retries=2",
            "produce power",
            "produce m tx=t1",
            "commit t1",
            "flush 1",
            "slow 2 200ms",
            "cut 1 controller",
            "heal 0 2",
            "stop c1 crash",
            "start c2",
            "cut c1 c2",
            "elect unclean",
            "consume from 0",
        ];
        for line in lines {
            let command = parse_command(&scenario, line).expect("a command");
            let deeds = vec![Deed { position: 3, act: DeedAct::Command(Rc::new(command)) }];
            let text = scenario.format_deeds(&deeds);
            assert!(!text.contains(' '), "{text}");
            assert_eq!(scenario.parse_deeds(&text), (deeds, ""), "{text}");
        }
    }

    #[test]
    fn a_run_whose_topic_grows_takes_deeds() {
        let text = "scenario x\ncluster brokers=3 generation=hw\ntopic t rf=2\ngrow t to=3\n";
        let scenario = Scenario::parse(text).expect("it can be read");
        assert_eq!(scenario.parse_deeds("0:k1;9:produce~m~to~t-2").0.len(), 2);
    }

    #[test]
    fn nonsense_ends_the_deeds() {
        let scenario = Scenario::free_play(3, 3);
        let read = |text| {
            let (deeds, rest) = scenario.parse_deeds(text);
            (deeds.len(), rest.to_owned())
        };
        let unread = |count, rest: &str| (count, rest.to_owned());
        assert_eq!(read("0:k1;5:k99;6:s1"), unread(1, "5:k99;6:s1"));
        assert_eq!(read("0:stop~1~crash;5:flush~0"), unread(2, ""), "long forms are read, too");
        for text in [
            "x;0:k1",
            "0:say~en~\"hm\"",
            "0:k1~in~hw",
            "0:topic x rf=1\nproduce m to x-0",
            "0:+99999999999999",
        ] {
            assert_eq!(read(text), unread(0, text));
        }
        assert_eq!(read(""), unread(0, ""));
        let many = "0:k1;".repeat(DEEDS_MAX + 1);
        assert_eq!(read(&many), unread(DEEDS_MAX, "0:k1;"));
    }

    #[test]
    fn what_comes_out_otherwise_is_noted_with_what_was_done() {
        let noted = |text: &str| {
            let scenario = Rc::new(Scenario::free_play(3, 3));
            let mut timeline = Timeline::run(scenario, Settings::default()).expect("a cluster");
            repeat(&mut timeline, text)
        };
        assert_eq!(noted("0:k1"), None);
        assert_eq!(noted("0:k1;1:k1;2:s1"), Some(Note::left_out("1:k1;2:s1")), "it is down");
        assert_eq!(noted("0:k1;1:zz;2:s1"), Some(Note::left_out("1:zz;2:s1")));
        assert_eq!(noted("99:k1"), Some(Note::instead("99:k1", "0:k1")), "it ends before");
        assert_eq!(noted("0:k1;0:k2"), Some(Note::instead("0:k1;0:k2", "0:k2")));
    }
}
