//! The form gives a library figure the names, offsets and scenes of a note.

use expect_test::expect;
use highwater_diagram::sketch::PictureSize;
use highwater_editor::{
    Document, FigureEdit, Form, FormEvent, Names, edit_figure, rename, without_skipped_questions,
};
use highwater_figure::Figure;
use highwater_messages::Lang::{self, En, Ko};
use highwater_scenario::{Settings, library};
use highwater_test_support::sample;

fn form(text: &str, lang: Lang) -> Form {
    Form::of(text, None, true, lang).unwrap()
}

fn words(text: &str) -> Vec<String> {
    text.split(' ').map(str::to_owned).collect()
}

#[test]
fn captions_follow_the_names_and_the_first_offset() {
    let text = library::text("kip101-loss").unwrap();
    let old = Names::of(&text).unwrap();
    let new = Names {
        brokers: words("A 서울"),
        records: words("W 주문"),
        topic: "cluster-test".into(),
        first_offset: Some(100),
        epoch: Some(0),
    };
    let edited = rename(&text, &new, En).unwrap();
    assert_eq!(Names::of(&edited).unwrap(), Names { records: words("W 주문 old"), ..new });
    expect![[r#"
        A producer is about to write 주문 with acks=all. Broker 서울 is the leader, and broker A is the follower.
        Both replicas have 주문, and there is no ack yet. The leader will know only when the follower fetches again.
        주문 is acknowledged, and the leader's HW is 101. The HW marks the end of what is committed; the follower still thinks it is 100.
        Broker A has restarted and truncated 주문, which was above its HW. The controller missed the restart, so it is still in the ISR.
        Broker 서울, the leader, crashes. Broker A has not fetched 주문 again.
        The acknowledged 주문 is lost: broker A, which had truncated it, was elected. Since 0.11 a follower compares logs with its leader before it truncates.
        프로듀서가 acks=all로 주문을 쓰려고 합니다. 리더는 브로커 서울, 팔로워는 브로커 A입니다.
        주문이 두 레플리카에 모두 있는데 ack는 아직입니다. 리더는 팔로워의 다음 fetch가 와야 이 사실을 압니다.
        ack가 나갔고, 리더의 HW는 101입니다. HW는 그 앞까지 커밋됐다는 표시인데, 팔로워는 아직 100입니다.
        재시작한 브로커 A가 HW 100 뒤의 주문을 잘랐습니다. 컨트롤러가 이 재시작을 놓쳐서 ISR에도 그대로 남았습니다.
        리더인 브로커 서울이 비정상 종료했습니다. 브로커 A는 주문을 다시 받지 못했습니다.
        ack까지 받은 주문이 유실됐습니다. 주문을 자른 브로커 A가 리더로 뽑혔습니다. 0.11부터는 리더와 맞춰 본 뒤에 자릅니다."#]]
        .assert_eq(&[form(&edited, En).scenes, form(&edited, Ko).scenes].concat().join("\n"));

    let restored = rename(
        &edited,
        &Names { records: [old.records.clone(), words("old")].concat(), ..old },
        En,
    )
    .unwrap();
    for lang in [En, Ko] {
        assert_eq!(form(&restored, lang).scenes, form(&text, lang).scenes);
    }
}

#[test]
fn every_figure_of_the_library_takes_other_names() {
    let mut refused = Vec::new();
    for slug in sample(library::slugs()) {
        let text = library::text(slug).unwrap();
        let old = Names::of(&text).unwrap();
        let numbered = |stem: &str, count: usize| {
            Vec::from_iter((b'A'..).take(count).map(|it| format!("{stem}{}", char::from(it))))
        };
        let new = Names {
            brokers: numbered("", old.brokers.len()),
            records: numbered("R", old.records.len()),
            topic: "cluster-test".into(),
            epoch: old.epoch.map(|epoch| epoch + u32::from(!text.contains('“'))),
            ..old
        };
        match rename(&text, &new, En) {
            Ok(edited) => assert_eq!(Names::of(&edited), Some(new), "{slug}"),
            Err(error) => refused.push(format!("{slug}: {error}")),
        }
    }
    assert!(refused.is_empty(), "{}", refused.join("\n"));
}

#[test]
fn statements_and_captions_follow_the_leader_epoch() {
    let text = library::text("epoch-stamping").unwrap();
    let edited = rename(&text, &Names { epoch: Some(0), ..Names::of(&text).unwrap() }, En).unwrap();
    assert!(edited.contains("expect epochs 1 = 0:0 1:2") && edited.contains("m0/0 m1/0 m2/1"));
    for (lang, caption) in [(En, "the leader in epoch 1. It writes"), (Ko, "에포크 1의 리더가")]
    {
        assert!(form(&edited, lang).scenes.iter().any(|it| it.contains(caption)), "{caption}");
    }

    let text = "scenario s\ncluster kafka=4.4 brokers=2\ntopic t rf=2\npreload t-0 name=a\npreload t-0 name=b epoch=2 records=3\nproduce m\nuntil acked m";
    let with_epoch = |epoch| rename(text, &Names { epoch, ..Names::of(text).unwrap() }, En);
    assert!(
        with_epoch(Some(7)).unwrap().contains("a epoch=5\npreload t-0 name=b epoch=7 records=3")
    );
    assert!(with_epoch(Some(1)).unwrap_err().contains("at least 2"));
}

#[test]
fn the_form_knows_an_epoch_that_rises_without_another_leader() {
    let has_extra_epochs = |slug| form(&library::text(slug).unwrap(), En).has_extra_epochs;
    assert!(["last-replica-standing", "rolling-restart-two"].into_iter().all(has_extra_epochs));
    assert!(!["epoch-stamping", "hw-timeline-100"].into_iter().any(has_extra_epochs));
}

#[test]
fn a_name_or_an_offset_that_does_not_fit_changes_nothing() {
    let text = library::text("kip101-loss").unwrap();
    let old = Names::of(&text).unwrap();
    let refusal = |names: Names| rename(&text, &names, En).unwrap_err();
    assert!(refusal(Names { brokers: words("A A"), ..old.clone() }).contains("used twice"));
    assert!(refusal(Names { topic: "t rf=1\n".into(), ..old.clone() }).contains("can't be a name"));
    assert!(
        refusal(Names { records: words("m 100번"), ..old.clone() })
            .starts_with("“100번” can't be a name")
    );
    assert!(
        refusal(Names { records: words("1 2"), ..old.clone() }).contains("begins with a letter")
    );
    assert!(refusal(Names { first_offset: Some(0), ..old }).contains("at least 1"));
    let text = library::text("checkpoint-reading").unwrap();
    let names = Names { first_offset: Some(100), ..Names::of(&text).unwrap() };
    assert!(rename(&text, &names, En).unwrap_err().contains("quote a file"));
}

#[test]
fn an_event_gets_a_scene_on_which_the_figure_can_open() {
    let text = library::text("hw-timeline-100").unwrap();
    let before = form(&text, En);
    let event = before.events.iter().find(|event| event.scene == 4).unwrap();
    let added = edit_figure(&text, &FigureEdit::Add { side: 0, time: event.time }).unwrap();
    let mut scenes = form(&added, En).scenes;
    assert!(event.label.ends_with(&scenes.remove(4)), "{}", event.label);
    assert_eq!(scenes, before.scenes);

    let open = |text: &str, scene| edit_figure(text, &FigureEdit::Open { side: 0, scene }).unwrap();
    let edited = open(&open(&added, 2), 4);
    let edited =
        edit_figure(&edited, &FigureEdit::Caption { side: 0, scene: 4, text: "Mine".into() })
            .unwrap();
    let after = form(&edited, En);
    assert_eq!((before.opening, after.opening, &*after.scenes[4]), (0, 4, "Mine"));
    assert_eq!(Document::new(&edited).check(En).diagnostics, []);
}

#[test]
fn a_crash_at_the_time_of_a_scene_gets_its_own() {
    let text = without_skipped_questions(&library::text("kip101-loss").unwrap(), En);
    let before = form(&text, En);
    let crash = before.events.iter().find(|event| event.scene == 3).unwrap();
    assert!(crash.label.contains("Broker 0") && crash.label.contains("crash"), "{}", crash.label);
    let added = edit_figure(&text, &FigureEdit::Add { side: 0, time: crash.time }).unwrap();
    let mut after = form(&added, En);
    assert!(after.events.iter().all(|event| event.label != crash.label));
    assert!(crash.label.ends_with(&after.scenes.remove(3)), "{added}");
    assert_eq!(after.scenes, before.scenes);
    assert_eq!(Document::new(&added).check(En).diagnostics, []);
}

#[test]
fn a_scene_at_the_response_to_an_epoch_request_shows_that_response() {
    let text = library::text("kip101-loss").unwrap();
    let events = Form::of(&text, Some(1), true, En).unwrap().events;
    let response =
        events.iter().find(|it| !it.is_request && it.label.contains("epoch 5 ends")).unwrap();
    let added = edit_figure(&text, &FigureEdit::Add { side: 1, time: response.time }).unwrap();
    let svg = picture(&added, 1, response.scene);
    assert!(svg.contains("2 (in flight)") && !svg.contains("no response yet"), "{svg}");
}

/// The picture at the end of a scene.
fn picture(text: &str, side: usize, scene: usize) -> String {
    let mut figure = Figure::parse(text, Settings::NONE).unwrap();
    figure.choose(side);
    let end = (scene, figure.beat_count(scene));
    figure.picture(end, PictureSize { width: 768, height: 262 }, false, En)
}

#[test]
fn a_request_gets_a_scene_that_shows_it_without_its_response() {
    for (slug, side, sentence, request) in [
        ("hw-timeline-100", 0, "Broker 1 sent a Fetch", "101"),
        ("kip101-loss", 1, "asked broker 1 where epoch 5 ends", "epoch 5"),
        ("why-commit", 0, "sent a Fetch", "Fetch"),
    ] {
        let text = without_skipped_questions(&library::text(slug).unwrap(), En);
        let offered = |text: &str| Form::of(text, Some(side), true, En).unwrap();
        let before = offered(&text);
        let is_wanted = |event: &&FormEvent| event.scene >= 3 && event.label.contains(sentence);
        let event = before.events.iter().find(is_wanted).expect(slug);
        assert!(event.is_request);
        let added = edit_figure(&text, &FigureEdit::Request { side, time: event.time }).unwrap();
        let mut after = offered(&added);
        assert!(after.events.iter().all(|other| other.label != event.label), "{slug}");
        assert!(event.label.ends_with(&after.scenes.remove(event.scene)), "{added}");
        assert_eq!(after.scenes, before.scenes);
        let svg = picture(&added, side, event.scene);
        assert!(svg.contains(request) && svg.contains("no response yet"), "{slug}: {svg}");
        assert_eq!(Document::new(&added).check(En).diagnostics, []);
    }
    let text = format!("{}moment 1ms nth=9 request\n", library::text("acks-min-isr").unwrap());
    let scenes = |text: &str| form(text, En).scenes;
    assert_eq!(scenes(&text), scenes(&library::text("acks-min-isr").unwrap()));
}

#[test]
fn a_record_whose_offset_was_taken_is_named_and_not_drawn_past_the_log() {
    let svg = picture(&library::text("epoch-stamping").unwrap(), 1, 2);
    assert_eq!(svg.matches("d-slide producer").count(), 1, "{svg}");
    assert!(svg.contains(">x unknown<"), "{svg}");
}

#[test]
fn a_library_figure_that_is_edited_keeps_its_scenes_and_has_no_warning() {
    for slug in sample(library::slugs()).into_iter().chain(["kip101-loss"]) {
        let text = library::text(slug).unwrap();
        let own = without_skipped_questions(&text, En);
        assert_eq!(form(&own, En).scenes, form(&text, En).scenes, "{slug}");
        assert_eq!(Document::new(&own).check(En).diagnostics, [], "{slug}");
    }
}
