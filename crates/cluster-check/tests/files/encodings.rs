//! Bytes that are not UTF-8 are an error where they could change an answer, and are harmless elsewhere.

use highwater_cluster_check::cluster::Options;
use highwater_cluster_check::files::Input;
use highwater_cluster_check::inputs::{Checked, check};
use highwater_messages::Lang;

const TOPIC: &str = "Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n";
const COMPOSE: &str = "services:\n  kafka:\n    image: apache/kafka:4.0.0\n    environment:\n      KAFKA_NODE_ID: 1\n      \
    KAFKA_PROCESS_ROLES: broker,controller\n      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093\n";
const PROPERTIES: &str = "broker.id=1\nzookeeper.connect=zk:2181\n";

fn cp949(text: &str) -> Vec<u8> {
    Vec::from_iter(text.split("서울").map(str::as_bytes)).join(&b"\xbc\xad\xbf\xef"[..])
}

/// The explanation, the headline or the error for a file.
fn answer(bytes: Vec<u8>) -> Result<String, String> {
    match check(&[Input::streamed("a.txt", &bytes)], &Options::default(), Lang::En, &mut |_| {}) {
        Ok(Checked::Files(explanation)) => Ok(explanation.to_text(Lang::En, true)),
        Ok(Checked::Topics { analysis, .. }) => Ok(analysis.unwrap().report(Lang::En).headline),
        Err(error) => Err(error.to_string()),
    }
}

#[test]
fn a_rack_that_is_not_utf8_is_refused_with_its_line() {
    for (text, line) in [
        (format!("{COMPOSE}      KAFKA_BROKER_RACK: 서울\n"), 8),
        (format!("{COMPOSE}      KAFKA_BROKER_RACK: ${{RACK:-서울-a}}\n"), 8),
        (format!("{PROPERTIES}broker.rack=서울\n"), 3),
        (format!("{TOPIC}{PROPERTIES}broker.rack: 서울\n"), 4),
        (format!("{TOPIC}kafka:9092 (id: 1 rack: 서울) -> (\n)\n"), 2),
        (
            format!(
                "{TOPIC}All configs for broker 1 are:\n  broker.rack=서울 sensitive=false synonyms={{}}\n"
            ),
            3,
        ),
    ] {
        assert!(answer(text.clone().into_bytes()).is_ok(), "{text}");
        let error = answer(cp949(&text)).expect_err(&text);
        assert!(
            error.starts_with(&format!("a.txt: line {line}:")) && error.contains("not UTF-8"),
            "{error}"
        );
    }
}

#[test]
fn a_comment_a_prompt_and_an_unused_setting_can_be_in_any_code_page() {
    for text in [
        format!("# 서울\n{COMPOSE}      KAFKA_BROKER_RACK: a # 서울\n      OWNER: 서울\n"),
        format!("# 서울\n{PROPERTIES}broker.rack=a\nssl.keystore.location=/서울/a.jks\n"),
        format!("C:\\서울> kafka-topics.bat --describe\n{TOPIC}"),
    ] {
        assert_eq!(answer(cp949(&text)), Ok(answer(text.clone().into_bytes()).unwrap()), "{text}");
    }
}

#[test]
fn a_log_can_be_cut_within_a_character() {
    let log = "[2026-12-28 10:00:00,000] INFO [Partition t-0 broker=1] Shrinking ISR from 1,2,3 to 1,2.\n\
        [2026-12-28 10:00:01,000] INFO Loading logs from /서울";
    assert_eq!(answer(log.as_bytes()[..log.len() - 1].into()), Ok(answer(log.into()).unwrap()));
}

#[test]
fn utf16_needs_its_byte_order_mark() {
    for unit in [u16::to_le_bytes, u16::to_be_bytes] {
        let utf16 = |text: &str| text.encode_utf16().flat_map(unit).collect();
        let text = format!("{PROPERTIES}broker.rack=서울\n");
        assert!(answer(utf16(&format!("\u{feff}{text}"))).unwrap().contains("서울"));
        assert!(answer(utf16(&text)).unwrap_err().contains("UTF-16 without a byte order mark"));
    }
}
