//! The language service, on texts as they are while being typed.

#[path = "editor/figure_edits.rs"]
mod figure_edits;
#[path = "editor/names.rs"]
mod names;

use std::collections::BTreeMap;
use std::fs;
use std::rc::Rc;

use highwater_editor::{BlockOptions, Completion, Document, Severity, apply_settings, draft};
use highwater_messages::Lang;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Timeline, failures, library};

const SETUP: &str = "scenario s\ncluster brokers=3 generation=elr\ntopic orders rf=3\n";

fn slice(text: &str, from: usize, to: usize) -> String {
    String::from_utf16(&text.encode_utf16().collect::<Vec<_>>()[from..to]).unwrap()
}

fn options_after(text: &str) -> Vec<Completion> {
    Document::new(text).complete(text.encode_utf16().count()).map_or(Vec::new(), |it| it.options)
}

#[test]
fn tokens_are_classified_by_what_the_parser_took_them_for() {
    let text = format!("{SETUP}produce stop acks=1 # 🙂\nstop leader crash\nkill\nsay \"🙂 # 열림");
    let document = Document::new(&text);
    let tokens = document.tokens().iter().filter(|it| it.from >= SETUP.len());
    let found: Vec<_> =
        tokens.map(|it| format!("{:?}({})", it.category, slice(&text, it.from, it.to))).collect();
    assert_eq!(
        found.join(" "),
        "Statement(produce) Name(stop) Keyword(acks) Operator(=) Value(1) Comment(# 🙂) \
         Statement(stop) Value(leader) Keyword(crash) Name(kill) Statement(say) Text(\"🙂 # 열림)"
    );
}

#[test]
fn completion_offers_what_fits_here_and_nothing_else() {
    for (typed, offered, absent) in [
        ("", "topic produce", "crash"),
        ("wait 1s\npro", "produce", "topic"),
        ("let old = leader\nstop ", "0 2 leader old if", "3 g1 crash as"),
        ("group orders\nstop ", "g1", "crash"),
        ("stop 0 cr", "clean crash power-cut", "as"),
        ("stop 0 crash ", "as in", "crash"),
        ("produce 주문\nsay \"🙂\" if acked ", "주문", "orders"),
        ("produce m acks=", "all 1 0", "to"),
        ("produce m to ", "orders-0", "acks"),
        ("until quiet ", "and or", "acked"),
        ("consume ", "orders-0 from isolation", "to"),
        ("set ", "orders replica.lag.time.max.ms", "rf"),
        ("traffic ", "1/s off", "to"),
        ("say ", "\"\" ko en", "if"),
    ] {
        let labels: Vec<_> =
            options_after(&format!("{SETUP}{typed}")).into_iter().map(|it| it.label).collect();
        let has = |word| labels.iter().any(|label| label == word);
        assert!(offered.split(' ').all(has) && !absent.split(' ').any(has), "{typed}: {labels:?}");
    }
    for typed in ["say \"sto", "# sto", "wait 1s # ", "kill "] {
        assert_eq!(options_after(&format!("{SETUP}{typed}")), [], "{typed}");
    }
}

#[test]
fn every_statement_condition_and_setting_has_help_in_both_languages() {
    let starts =
        ["", "until ", "topic t ", "group orders ", "produce m ", "contrast ", "predict ", "set "];
    let texts = starts.map(|start| format!("{SETUP}{start}"));
    let mut missing = Vec::new();
    for lang in Lang::ALL {
        let path = format!("../catalog/reference/{}.json", lang.tag());
        let help: BTreeMap<String, String> =
            serde_json::from_str(&fs::read_to_string(&path).unwrap()).unwrap();
        for text in texts.iter().map(String::as_str).chain(["cluster ", "cluster generation="]) {
            let options = options_after(text);
            assert!(options.len() > 3, "{text}");
            for option in options.iter().filter(|it| it.label != "orders") {
                if option.help.iter().all(|key| help.get(key).is_none_or(String::is_empty)) {
                    missing.push(format!("{path} lacks \"{}\"", option.help[0]));
                }
            }
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn an_error_covers_what_its_fix_replaces() {
    for (line, marked, fix) in [
        ("say \"한글 👩‍🔧\" if quite # 끝", "quite", Some("quiet")),
        ("  kill broker 0 # 🙂", "kill broker 0", Some("stop 0 crash")),
        ("sleep 1s", "sleep", Some("wait")),
        ("say \"{leder}\" always", "\"{leder}\"", None),
        ("stop 0", "", None),
    ] {
        let text = format!("# 🙂\n{SETUP}{line}");
        let error = &Document::new(&text).check(Lang::Ko).diagnostics[0];
        assert_eq!((&*slice(&text, error.from, error.to), error.fix.as_deref()), (marked, fix));
    }
}

#[test]
fn a_stuck_script_is_a_warning_on_its_line_and_names_the_side() {
    let text = format!(
        "{SETUP}contrast min.insync.replicas=1,3\nexpect down 0\nstop 2 clean\nuntil isr-settled\nproduce m\nuntil acked m"
    );
    let report = Document::new(&text).check(Lang::En);
    let found: Vec<_> = report
        .diagnostics
        .iter()
        .map(|it| (slice(&text, it.from, it.to), it.side.as_deref()))
        .collect();
    assert_eq!(
        found,
        [("expect down 0".into(), None), ("until acked m".into(), Some("min ISR 3"))]
    );
    assert!(report.diagnostics.iter().all(|it| it.severity == Severity::Warning));
    assert_eq!(report.sides.len(), 2);
}

#[test]
fn each_line_has_its_scene_also_between_scenes_without_a_caption() {
    let script =
        "produce m\nuntil acked m\nsay \"a\"\nsay \"b\"\nstop 0 crash\nuntil failover-done";
    let report = Document::new(&format!("{SETUP}{script}")).check(Lang::En);
    let scenes: BTreeMap<_, _> = report.sides[0].iter().copied().collect();
    assert_eq!(Vec::from_iter(scenes.into_values()), [2, 2, 2, 3, 4, 4]);
}

#[test]
fn every_prefix_of_a_text_has_ranges_within_it() {
    let whole = "\u{feff}scenario s\n\tsay “🙂\\q\u{7}\nstop 0,,=<\"a\"#\n\n";
    for (end, _) in whole.char_indices() {
        let (document, length) =
            (Document::new(&whole[..end]), whole[..end].encode_utf16().count());
        assert!(document.tokens().iter().all(|it| it.from < it.to && it.to <= length));
        assert!(
            document
                .check(Lang::En)
                .diagnostics
                .iter()
                .all(|it| it.from <= it.to && it.to <= length)
        );
        assert!((0..=length).filter_map(|at| document.complete(at)).all(|it| it.to <= length));
    }
}

#[test]
fn every_template_plays_as_written() {
    let files = Vec::from_iter(fs::read_dir("../../web/pages/write/templates").unwrap());
    assert!(files.len() >= 6);
    for file in files {
        let text = fs::read_to_string(file.unwrap().path()).unwrap();
        assert_eq!(Document::new(&text).check(Lang::En).diagnostics, [], "{text}");
    }
}

#[test]
fn settings_written_into_a_text_give_the_same_outcome() {
    let outcome = |text: &str, settings| {
        let run = Timeline::run(
            Rc::new(Scenario::parse(text).unwrap()),
            Settings::read(settings).unwrap(),
        );
        let outcome = run.unwrap().outcome();
        (outcome.acknowledged, outcome.lost, outcome.rejected)
    };
    let (lag, crashes) =
        (failures::text("followers-lag").unwrap(), library::text("two-crashes").unwrap());
    let waits =
        format!("{SETUP}stop 2 clean\nuntil isr-settled\nproduce m\nuntil acked m\nstart 2");
    for text in [lag, &crashes, &waits] {
        assert_eq!(apply_settings(text, "").as_deref(), Some(text));
        for settings in ["rf=1&min=1", "rf=5&min=1&unclean=on", "min=3", "acks=1", "gen=kip101"] {
            let written = apply_settings(text, settings).expect(settings);
            assert_eq!(outcome(&written, ""), outcome(text, settings), "{written}");
        }
    }
    let written = apply_settings(lag, "min=1").unwrap();
    assert!(written.contains("followers") && !written.contains("assign"), "{written}");
    assert!(!apply_settings(&crashes, "rf=5").unwrap().contains("all three"));
}

#[test]
fn a_draft_keeps_the_controls_and_both_runs() {
    let run = |text: &str, settings| {
        Timeline::run(Rc::new(Scenario::parse(text).unwrap()), settings).unwrap()
    };
    for (slug, before, now, contrast) in [
        ("two-brokers-down", "kafka=4.4&min=2", "kafka=4.4&min=3", "min.insync.replicas=2,3"),
        ("leader-down", "", "rf=5", "rf=3,5"),
        ("leader-down", "", "rf=1", "rf=3,1"),
        ("crash-before-copy", "acks=all", "acks=1", "acks=all,1"),
        ("followers-lag", "min=2", "min=1", "min.insync.replicas=2,1"),
        ("two-crashes", "gen=hw", "gen=elr", "generation=hw,elr"),
    ] {
        let original = library::text(slug).or(failures::text(slug).map(str::to_owned)).unwrap();
        let text = draft(&original, now, Some(before), Some("rf,min")).unwrap().text;
        assert!(
            text.contains("\ncontrols rf,min\n")
                && text.contains(&format!("\ncontrast {contrast}\n")),
            "{text}"
        );
        for (side, settings) in
            Scenario::parse(&text).unwrap().contrast().unwrap().into_iter().zip([before, now])
        {
            let runs = [run(&text, side), run(&original, Settings::read(settings).unwrap())];
            assert_eq!(runs[0].outcome().lost, runs[1].outcome().lost, "{slug}");
            assert!(runs[0].narrations().eq(runs[1].narrations()), "{settings}\n{text}");
        }
    }
    let original = library::text("leader-down").unwrap();
    assert!(draft(&original, "rf=2&min=3", Some(""), None).unwrap().lacks_comparison);
    let unmoved = draft(&original, "", None, Some("acks")).unwrap();
    assert_eq!(unmoved.text.replace("controls acks\n", ""), original);
}

#[test]
fn a_draft_of_a_library_page_keeps_its_switch() {
    let scenarios = Vec::from_iter(
        library::slugs()
            .filter_map(library::scenario)
            .filter(|scenario| scenario.contrast().is_some()),
    );
    assert!(scenarios.len() > 50);
    let mut lacking = Vec::new();
    for scenario in scenarios {
        let figure = highwater_figure::Figure::with_release(Rc::new(scenario));
        let (slug, settings) =
            (figure.model().slug(), figure.take().unwrap().timeline().settings().write());
        let text =
            draft(&library::text(slug).unwrap(), &settings, None, None).map(|draft| draft.text);
        lacking.extend(
            (!text.is_some_and(|text| text.contains("\ncontrast ")))
                .then(|| format!("{slug}?{settings}")),
        );
    }
    assert_eq!(lacking, [""; 0]);
}

#[test]
fn a_reference_to_the_library_is_checked_with_its_own_controls() {
    let named =
        BlockOptions { library_text: library::text("one-beat-late"), ..BlockOptions::default() };
    let marked = |text: &str| {
        let report = Document::new(text).check_block(&named, Lang::En);
        Vec::from_iter(
            report.diagnostics.iter().map(|problem| slice(text, problem.from, problem.to)),
        )
    };
    assert_eq!(marked("scenario one-beat-late # a comment\n"), [""; 0]);
    assert_eq!(marked("scenario one-beat-late\ncontrols unclean"), ["controls unclean"]);
    assert!(marked("scenario one-beat-late\ncontrols rff").contains(&"rff".to_owned()));
}

#[test]
fn a_contrast_does_not_take_a_second_difference_from_one_side() {
    let text = highwater_scenario::failures::text("crash-before-copy").unwrap();
    let lacks_comparison = |settings| {
        highwater_editor::draft(text, settings, Some(""), None).unwrap().lacks_comparison
    };
    assert_eq!(["acks=1", "acks=1&unclean=on"].map(lacks_comparison), [false, true]);
}
