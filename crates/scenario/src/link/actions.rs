//! A user's actions as text: `2s.1:k1;8005ms.2:+1000;9005ms.1:flush~1`.
//!
//! Each has its place, and then the command as a script has it with `~` for spaces, or the length of a wait in ms.
//! What readers do most has a letter: `k1` crashes broker 1, `c1` stops it cleanly, `w1` cuts its power, `s1`
//! starts it, `pm7` writes the record m7 as the page does.

use std::rc::Rc;

use highwater_engine::Command;

use super::Note;
use crate::branches::{UserAction, UserActionKind};
use crate::model::Scenario;
use crate::parse::parse_command;
use crate::timeline::{Place, Timeline};

/// The most actions that a text may ask for: each is played, and a page must stay quick.
pub const USER_ACTIONS_MAX: usize = 2_000;

impl Scenario {
    /// Actions as one text.
    #[must_use]
    #[doc(hidden)]
    pub fn format_user_actions(&self, actions: &[UserAction]) -> String {
        self.format_actions(&actions.iter().map(UserAction::to_repeat).collect::<Vec<_>>())
    }

    fn format_actions(&self, actions: &[(Place, UserActionKind)]) -> String {
        let write = |(place, kind): &(Place, UserActionKind)| {
            let mut out = format!("{place}:");
            match kind {
                UserActionKind::Advance(ms) => out += &format!("+{ms}"),
                UserActionKind::Command(command) => write_command(&mut out, self, command),
            }
            out
        };
        actions.iter().map(write).collect::<Vec<_>>().join(";")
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

/// The line of a script that an action stands for.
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
    /// Reads what [`Scenario::format_user_actions`] wrote, up to the first action that can't be read: those after it may
    /// stand on it. What was not read is returned, too.
    #[must_use]
    #[doc(hidden)]
    pub fn parse_user_actions<'t>(&self, text: &'t str) -> (Vec<(Place, UserActionKind)>, &'t str) {
        let (mut actions, mut rest) = (Vec::new(), text);
        while !rest.is_empty() && actions.len() < USER_ACTIONS_MAX {
            let (part, after) = rest.split_once(';').unwrap_or((rest, ""));
            if !part.is_empty() {
                let Some(action) = read_action(self, part) else { break };
                actions.push(action);
            }
            rest = after;
        }
        (actions, rest)
    }
}

fn read_action(scenario: &Scenario, part: &str) -> Option<(Place, UserActionKind)> {
    let (place, act) = part.split_once(':')?;
    let kind = match act.strip_prefix('+') {
        Some(ms) => UserActionKind::Advance(ms.parse::<u32>().ok()?.into()),
        None => UserActionKind::Command(Rc::new(parse_command(scenario, &line_of(act))?)),
    };
    Some((Place::parse(place)?, kind))
}

/// Repeats the actions of a text on a run of the same scenario and settings. The note has the actions from the first one
/// that can't be read, is refused or was done at another place, and what was done instead.
#[must_use]
pub fn repeat(timeline: &mut Timeline, text: &str) -> Option<Note> {
    let (wanted, unread) = timeline.model().parse_user_actions(text);
    let count = timeline.repeat(&wanted);
    let (scenario, done) = (timeline.model(), timeline.user_actions());
    // A time is always kept, but a number of steps can lie beyond the end of the run.
    let is_moved = |((place, _), done): (&(Place, UserActionKind), &UserAction)| {
        place.time().is_none() && *place != Place::Position(done.position)
    };
    let same = wanted.iter().zip(done).position(is_moved).unwrap_or(count);
    if same == wanted.len() && unread.is_empty() {
        return None;
    }
    let mut part = scenario.format_actions(&wanted[same..]);
    if !part.is_empty() && !unread.is_empty() {
        part.push(';');
    }
    part.push_str(unread);
    Some(Note::instead(&part, &scenario.format_user_actions(done.get(same..).unwrap_or_default())))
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
    fn a_branch_is_made_again_from_its_actions() {
        let overrides = Settings::NONE.with_brokers(Some(5));
        let timeline = changed(overrides);
        let text = timeline.model().format_user_actions(timeline.user_actions());
        assert!(text.starts_with("0ms.0:k1;"), "{text}");
        assert!(text.ends_with(":k4"), "{text}");

        let mut again = Timeline::run(Rc::clone(timeline.model()), overrides).expect("a cluster");
        assert_eq!(repeat(&mut again, &text), None);
        assert_eq!(again.user_actions(), timeline.user_actions());
        assert_eq!(again.len(), timeline.len());
        assert_eq!(again.last().digest(), timeline.last().digest());
    }

    #[test]
    fn every_kind_of_action_is_read_as_it_was_written() {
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
            let actions =
                vec![(Place::StepAt(1_500, 3), UserActionKind::Command(Rc::new(command)))];
            let text = scenario.format_actions(&actions);
            assert!(!text.contains(' '), "{text}");
            assert_eq!(scenario.parse_user_actions(&text), (actions, ""), "{text}");
        }
    }

    #[test]
    fn a_run_whose_topic_grows_takes_actions() {
        let text = "scenario x\ncluster brokers=3 generation=hw\ntopic t rf=2\ngrow t to=3\n";
        let scenario = Scenario::parse(text).expect("it can be read");
        assert_eq!(scenario.parse_user_actions("0:k1;9:produce~m~to~t-2").0.len(), 2);
    }

    #[test]
    fn nonsense_ends_the_actions() {
        let scenario = Scenario::free_play(3, 3);
        let read = |text| {
            let (actions, rest) = scenario.parse_user_actions(text);
            (actions.len(), rest.to_owned())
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
        let many = "0:k1;".repeat(USER_ACTIONS_MAX + 1);
        assert_eq!(read(&many), unread(USER_ACTIONS_MAX, "0:k1;"));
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
        assert_eq!(noted("99:k1"), Some(Note::instead("99:k1", "0ms.0:k1")), "it ends before");
        assert_eq!(noted("0:k1;0:k2"), Some(Note::left_out("0:k2")));
        assert_eq!(noted("2s:k1;1s:k2"), Some(Note::left_out("1s:k2")));
    }

    #[test]
    fn an_action_keeps_its_time_in_a_run_with_other_steps() {
        let text = "1234ms.7:k1;9001ms.1:+2000;12345ms.2:s1;12345ms.3:k2";
        for brokers in [3, 5, 9] {
            let settings = Settings::NONE.with_brokers(Some(brokers));
            let mut run =
                Timeline::run(Rc::new(Scenario::free_play(3, 3)), settings).expect("a cluster");
            assert_eq!(repeat(&mut run, text), None);
            let times = run.frames().filter(|it| matches!(it.cause, crate::FrameCause::Command(_)));
            assert_eq!(times.map(|it| it.at).collect::<Vec<_>>(), [1_234, 12_345, 12_345]);

            let (branch, fingerprint) = (run.selected(), run.fingerprint());
            run.undo();
            run.select(branch);
            assert_eq!(run.fingerprint(), fingerprint, "the branch is made again");
        }
    }
}
