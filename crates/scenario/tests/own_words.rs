//! The words of the sliders and the score are accepted in a text.

use highwater_scenario::model::Scenario;

fn parse(setup: &str, script: &str) -> Result<String, String> {
    let text =
        format!("scenario a\ncluster brokers=3 generation=elr\n{setup}\nproduce m\n{script}\n");
    Scenario::parse(&text).map(|it| it.to_string()).map_err(|errors| errors[0].to_string())
}

#[test]
fn they_mean_what_the_languages_words_mean() {
    let expected = parse(
        "contrast unclean.leader.election.enable=false,true\ncontrols rf\ntopic t rf=3 min.insync.replicas=2",
        "until refused m\nexpect refused start 0",
    );
    assert!(expected.is_ok(), "{expected:?}");
    for contrast in ["unclean=false,true", "unclean=false unclean=true"] {
        let setup = format!(
            "contrast {contrast}\ncontrols replication.factor\ntopic t replication.factor=3 min=2"
        );
        assert_eq!(parse(&setup, "until rejected m\nexpect rejected start 0"), expected);
    }
}

#[test]
fn a_contrast_has_one_setting() {
    let error = parse("contrast unclean=false acks=1\ntopic t rf=3", "").unwrap_err();
    assert!(error.contains("found `acks`; accepted: ,"), "{error}");
}

#[test]
fn a_setting_without_a_slider_points_to_contrast() {
    let error = parse("controls metadata,min\ntopic t rf=3", "").unwrap_err();
    assert!(error.ends_with("did you mean `contrast metadata=zookeeper,kraft`?"), "{error}");
}

#[test]
fn a_consumer_is_suggested_as_a_whole_line() {
    let error = parse("topic t rf=3", "consumer c1").unwrap_err();
    assert!(error.ends_with("did you mean `consume from earliest`?"), "{error}");
}
