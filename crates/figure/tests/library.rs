//! Every scenario of the library as a figure: it can be watched, asked and switched, in both languages.

use highwater_diagram::sketch::PictureSize;
use highwater_diagram::sketch::travel::Freight;
use highwater_figure::{Figure, Film, Palette, STYLE, Take};
use highwater_messages::Lang;
use highwater_scenario::condition::{Claim, Condition};
use highwater_scenario::{Settings, Subject, judge, library};
use highwater_test_support::{at_least, sample};

const WIDE: PictureSize = PictureSize { width: 768, height: 262 };
const NARROW: PictureSize = PictureSize { width: 318, height: 280 };

/// Calls `look` for each side of each scenario.
fn everywhere(look: impl Fn(&str, &Figure, &Take)) {
    in_scenarios(sample(library::slugs()), look);
}

fn in_scenarios(slugs: Vec<&str>, look: impl Fn(&str, &Figure, &Take)) {
    for slug in slugs {
        let text = library::text(slug).expect("it is in the library");
        let mut figure = Figure::parse(&text, Settings::default()).expect("it can be read");
        for side in 0..figure.sides().len().max(1) {
            figure.choose(side);
            assert_eq!(figure.side(), side, "{slug}");
            look(slug, &figure, figure.take().expect("it can be played"));
        }
    }
}

/// The picture on which a scene ends.
fn last_picture(figure: &Figure, scene: usize, room: PictureSize, lang: Lang) -> String {
    let beats = figure.take().expect("it can be played").scenes()[scene].beats.len();
    figure.picture((scene, beats - 1), room, false, lang)
}

#[test]
fn a_scene_can_be_watched_in_five_seconds() {
    everywhere(|slug, _, take| {
        assert!(3 <= take.scenes().len(), "{slug}: {}", take.scenes().len());
        for scene in take.scenes() {
            assert!((1..=7).contains(&scene.beats.len()), "{slug}");
            assert_eq!(scene.beats.last().map(|beat| beat.position), Some(scene.position));
            assert!(scene.beats.is_sorted_by_key(|beat| beat.position), "{slug}");
        }
    });
}

/// The numbers of attributes such as `x="12"`, with what they belong to.
fn numbers<'a>(svg: &'a str, name: &str) -> Vec<i32> {
    let mark = format!(" {name}=\"");
    let found = svg.split(&mark).skip(1).filter_map(|rest| rest.split('"').next());
    found.filter_map(|number: &'a str| number.parse().ok()).collect()
}

#[test]
fn a_picture_keeps_to_its_room_and_has_a_place_for_every_broker() {
    everywhere(|slug, figure, take| {
        for room in [WIDE, NARROW] {
            for scene in 0..take.scenes().len() {
                let view = take.view(scene, usize::MAX);
                let svg = last_picture(figure, scene, room, Lang::Ko);
                assert!(
                    numbers(&svg, "y").iter().all(|y| *y <= room.height),
                    "{slug}, {room:?}\n{svg}"
                );
                let places: Vec<(i32, i32)> = svg
                    .split("translate(")
                    .skip(1)
                    .filter_map(|rest| rest.split(')').next()?.split_once(' '))
                    .map(|(x, y)| (x.parse().expect("a number"), y.parse().expect("a number")))
                    .collect();
                let is_inside = |(x, y): &(i32, i32)| {
                    0 <= *x && *x <= room.width && 0 <= *y && *y + 14 <= room.height
                };
                let outside: Vec<_> = places.iter().filter(|place| !is_inside(place)).collect();
                assert!(outside.is_empty(), "{slug}, scene {scene}, {room:?}: {outside:?}");
                for broker in &view.brokers {
                    let id = figure.model().node_id(highwater_protocol::BrokerId(broker.id));
                    assert!(svg.contains(&format!("브로커 {id}")), "{slug}");
                }
            }
        }
    });
}

/// The top of the broker's card that a line of SVG draws; 0 for other lines.
fn card_top(line: &str) -> i32 {
    let rest = line.split_once(r#"class="d-row" transform="translate(0 "#);
    rest.and_then(|(_, rest)| rest.split(')').next()?.parse().ok()).unwrap_or(0)
}

/// The height at which a text stands.
fn line_of(svg: &str, text: &str) -> i32 {
    let (before, _) = svg.split_once(&format!(">{text}<")).expect("it is there");
    before.lines().last().map_or(0, card_top)
        + numbers(before, "y").last().expect("a text has a place")
}

#[test]
fn names_of_partitions_have_a_line_of_their_own_on_a_phone() {
    let text = library::text("second-partition").expect("it is in the library");
    let figure = Figure::parse(&text, Settings::default()).expect("it can be read");
    let svg = last_picture(&figure, 0, NARROW, Lang::Ko);
    assert!(line_of(&svg, "orders-0") + 14 <= line_of(&svg, "브로커 0"), "{svg}");
}

/// Where the flag of a high watermark stands, and from where to where the question beside it reaches.
struct Flag {
    place: (i32, i32),
    question: Option<(i32, i32)>,
}

fn flags(svg: &str) -> Vec<Flag> {
    let groups =
        svg.lines().flat_map(|line| line.split("<g ").map(|group| (card_top(line), group)));
    let groups = groups.filter(|(_, group)| group.contains("flag-hw"));
    let flag = |(top, group): (i32, &str)| {
        let (x, y) = group.split_once("translate(")?.1.split_once(')')?.0.split_once(' ')?;
        let place: (i32, i32) = (x.parse().ok()?, top + y.parse::<i32>().ok()?);
        let question = group.split_once("<rect class=\"asked\"").map(|(_, rect)| {
            let left = place.0 + numbers(rect, "x")[0];
            (left, left + numbers(rect, "width")[0])
        });
        Some(Flag { place, question })
    };
    groups.map(|group| flag(group).expect("a flag has a place")).collect()
}

#[test]
fn the_question_beside_a_number_covers_no_other() {
    let asked = std::cell::Cell::new(0);
    everywhere(|slug, figure, take| {
        for (room, lang) in [(WIDE, Lang::Ko), (WIDE, Lang::En), (NARROW, Lang::Ko)] {
            for scene in 0..take.scenes().len() {
                let svg = last_picture(figure, scene, room, lang);
                let flags = flags(&svg);
                for Flag { place, question } in &flags {
                    let Some((left, right)) = question else { continue };
                    asked.set(asked.get() + 1);
                    let beside = |other: &&Flag| other.place.1 == place.1 && other.place != *place;
                    let mut others = flags.iter().filter(beside).map(|other| other.place.0);
                    assert!(
                        !others.any(|x| (*left..*right).contains(&x)),
                        "{slug}, {scene}, {room:?}"
                    );
                }
            }
        }
    });
    assert!(at_least(100) < asked.get(), "{}", asked.get());
}

#[test]
fn what_travels_stays_in_the_picture_and_moves() {
    everywhere(|slug, _, take| {
        for (index, scene) in take.scenes().iter().enumerate() {
            for (number, beat) in scene.beats.iter().enumerate() {
                let ways = take.flights(index, number, WIDE, Lang::En);
                assert_eq!(ways.len(), beat.travels.len(), "{slug}: {:?}", beat.travels);
                for (way, travel) in ways.iter().zip(&beat.travels) {
                    let is_news = matches!(travel.freight, Freight::Word(..));
                    assert!(way.by != (0, 0) || is_news, "{slug}: {travel:?}");
                }
            }
        }
    });
}

#[test]
fn every_number_and_record_can_be_asked_about() {
    everywhere(|slug, figure, take| {
        let mut count = 0;
        for scene in 0..take.scenes().len() {
            let svg = last_picture(figure, scene, WIDE, Lang::En);
            // The logs can be empty, at the start or after a loss, while the clients' lanes have records.
            let has_record = svg.contains("<g class=\"c");
            assert!(!has_record || svg.contains("data-mark=\""), "{slug}, scene {scene}");
            for mark in svg.split("data-mark=\"").skip(1).filter_map(|rest| rest.split('"').next())
            {
                let mark = highwater_diagram::Mark::named(mark, figure.model().node_ids())
                    .expect("a mark");
                for lang in Lang::ALL {
                    let reason = take.why(scene, mark, lang).expect("a reason");
                    assert!((1..=3).contains(&reason.sentences.len()), "{slug}: {reason:?}");
                }
                count += 1;
            }
        }
        assert!(count > 0, "{slug}");
    });
}

#[test]
fn a_question_has_two_to_four_answers_and_one_is_right() {
    let asked = std::cell::Cell::new(0);
    everywhere(|slug, _, take| {
        for scene in 0..take.scenes().len() {
            let Some(question) = take.question(scene, Lang::Ko) else { continue };
            asked.set(asked.get() + 1);
            let count = question.choices.len();
            assert!((2..=4).contains(&count), "{slug}: {question:?}");
            let right = (0..count).filter(|choice| {
                take.judge(scene, *choice, Lang::En).expect("it is judged").is_right
            });
            assert_eq!(right.count(), 1, "{slug}: {question:?}");
            assert!(take.judge(scene, count, Lang::En).is_none());
        }
    });
    assert!(3 <= asked.get(), "{}", asked.get());
}

/// Whoever feared for a record hears where it stayed, or that nobody was promised it.
#[test]
fn a_record_that_is_gone_is_not_said_to_be_there() {
    for (slug, scene, reason) in [
        ("isr-without-record", 2, "The leader lacks m"),
        ("longest-log", 3, "at least one broker still has it"),
    ] {
        let text = library::text(slug).expect("it is in the library");
        let figure = Figure::parse(&text, Settings::default()).expect("it can be read");
        let take = figure.take().expect("it can be played");
        let judgement = take.judge(scene, 0, Lang::En).expect("it is judged");
        assert!(!judgement.is_right && judgement.text.contains(reason), "{slug}: {judgement:?}");
    }
}

#[test]
fn the_reply_to_a_wrong_answer_agrees_with_the_logs() {
    let checked = std::cell::Cell::new(0);
    // Only a few scenarios have such a question.
    in_scenarios(library::slugs().collect(), |slug, _, take| {
        let run = take.timeline();
        let [prediction] = Vec::from_iter(run.predictions())[..] else { return };
        let Subject::Lost(record) = &*prediction.subject else { return };
        let [(was_acked, had), (is_acked, have)] = [prediction.position, prediction.revealed_at]
            .map(|position| {
                let state = run.state_at(position);
                let holds = |claim| judge::holds(&state, &Condition::is(claim));
                let holders = state
                    .brokers()
                    .iter()
                    .filter(|broker| holds(Claim::Has(broker.id, record.clone())));
                (holds(Claim::Acked(record.clone())), holders.count())
            });
        let replies = (0..take.scenes().len())
            .flat_map(|scene| [0, 1].map(|choice| take.judge(scene, choice, Lang::En)));
        for reply in replies.flatten() {
            for (phrase, is_true) in [
                ("another replica still had it", have > 1),
                ("at least one broker still has it", have > 0),
                ("logs, so it looks safe", was_acked && had > 1),
                ("it was never acknowledged", !is_acked),
            ] {
                if reply.text.contains(phrase) {
                    assert!(is_true, "{slug}: {}", reply.text);
                    checked.set(checked.get() + 1);
                }
            }
        }
    });
    assert!(checked.get() >= 15, "{}", checked.get());
}

#[test]
fn a_film_has_every_scene_and_is_one_file() {
    everywhere(|slug, figure, take| {
        let film = Film { figure, lang: Lang::En, theme: Palette::Auto, style: STYLE }.playing();
        for scene in 0..take.scenes().len() {
            let text = take.text(scene, Lang::En);
            let first = text.split(' ').next().unwrap_or_default();
            assert!(film.contains(&first.replace('&', "&amp;")), "{slug}");
        }
        assert_eq!(film.matches("href").count(), film.matches("<use href=\"#").count(), "{slug}");
        assert_eq!(
            film.matches("class=\"fly\"").count(),
            film.matches(") .fly{").count(),
            "{slug}"
        );
        assert!(!film.contains("url(http"), "{slug}");
        assert!(film.len() < 400_000, "{slug}: {}", film.len());
    });
}

#[test]
fn a_script_without_texts_is_told_by_the_engine() {
    let text = "scenario mine\ncluster brokers=3 generation=hw\ntopic t rf=3 min.insync.replicas=2\n\
                produce m1\nuntil acked m1\nstop 0 crash\nuntil leader = 1\n";
    let figure = Figure::parse(text, Settings::default()).expect("it can be read");
    let take = figure.take().expect("it can be played");
    let said: Vec<String> =
        (0..take.scenes().len()).map(|scene| take.text(scene, Lang::En)).collect();
    assert_eq!(
        said,
        [
            "3 brokers, 3 replicas, min.insync.replicas=2.",
            "The producer got an ack for m1 (acks=all).",
            "Broker 0 crashed.",
            "The controller elected broker 1 (epoch 1).",
            "New leader broker 1 starts at HW 0 instead of 1.",
            "Broker 2 truncated m1 (offset 0) from its log.",
        ]
    );
}

#[test]
fn a_text_with_mistakes_is_no_figure() {
    let Err(mistakes) = Figure::parse("scenario x\nkill 1\n", Settings::default()) else {
        panic!("it can't be played");
    };
    assert_eq!((mistakes[0].line, mistakes[0].column), (1, 1));
}

#[test]
fn the_film_of_the_docs_is_what_the_tool_makes() {
    let text = library::text("two-crashes").expect("it is in the library");
    let figure = Figure::parse(&text, Settings::default()).expect("it can be read");
    let film =
        Film { figure: &figure, lang: Lang::En, theme: Palette::Auto, style: STYLE }.playing();
    assert!(
        film == include_str!("../../../docs/two-crashes.svg"),
        "out of date: highwater svg two-crashes --animated --lang en -o docs/two-crashes.svg"
    );
}

#[test]
fn a_figure_opens_on_a_picture_with_records() {
    everywhere(|slug, figure, take| {
        let picture = last_picture(figure, take.opening_scene(), WIDE, Lang::En);
        // Every write of this script is rejected before 3.7, so its logs stay empty.
        let is_empty = slug == "min-above-rf" && figure.side() == 0;
        assert_eq!(picture.contains("d-tile"), !is_empty, "{slug}");
    });
}
