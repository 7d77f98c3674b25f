use highwater_cluster_check::files::examples::{COMPOSE, CONSUMER_GROUP, EPOCHS, HIGH_WATERMARKS};
use highwater_cluster_check::files::{Input, MAX_BYTES};
use highwater_cluster_input::paste::blocks;
use highwater_cluster_input::paste::blocks::Block;
use highwater_input::decode;
use proptest::prelude::*;
use proptest::sample::{Index, select};

use super::{any_file, assert_fails, assert_says, read, sections, seeded};

const EXAMPLES: &[&str] = &[COMPOSE, EPOCHS, HIGH_WATERMARKS, CONSUMER_GROUP];
const TOPIC: &str = "\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n";
const NOISE: &[&str] = &[
    "",
    "```",
    "user@host:~$ ",
    "PS C:\\kafka> ",
    "SLF4J: no binding",
    "[2025-01-01 10:00:00,123] WARN Connection to node 1 failed 2 of 3 times",
    "결과는 다음과 같다.",
];

#[test]
fn other_texts_are_left_alone() {
    let wrapped = "Topic: t Partition:\n0\nLeader: 1 Replicas: 1 Isr:\n1\n1 2\n2 2";
    let manifest = "kind: KafkaTopic\nmetadata:\n  labels:\n    environment: prod\n    image: x";
    for text in ["", "hello", TOPIC, wrapped, manifest, &TOPIC.repeat(MAX_BYTES / 40)] {
        assert_eq!(read(text), None);
    }
}

#[test]
fn a_mixed_paste_loses_no_part() {
    let text = EXAMPLES.join(TOPIC) + TOPIC;
    let explanation = read(&text).unwrap().unwrap();
    let mut expected = Vec::from_iter(EXAMPLES.iter().flat_map(|it| sections(it)));
    expected.sort_by_key(|section| std::cmp::Reverse(section.harm));
    assert_eq!(explanation.sections, expected);
    // The topics keep their line numbers.
    let inputs = [Input::new("", &text)];
    let Some(Block::Topics { texts, .. }) = blocks::read(&inputs).pop() else {
        panic!("no topics")
    };
    for (line, rest) in text.lines().zip(texts[0].lines()) {
        assert_eq!(rest, if line.starts_with(['\t', '$', '#']) { line } else { "" });
    }
    let inputs = [Input::new("a", TOPIC), Input::new("b", "0\n1\n0 0")];
    let Some(Block::Topics { texts, .. }) = blocks::read(&inputs).pop() else {
        panic!("no topics")
    };
    assert_eq!(texts, [TOPIC, "\n\n"]);
    assert_says("0\n1\n0 0\nwhat now?", &["line 4"]);
}

#[test]
fn a_large_input_is_refused() {
    assert_fails(&EPOCHS.repeat(MAX_BYTES / 200), 0, "4 MiB");
    assert_fails(&"0\n1\n0 0\n".repeat(1_001), 3_001, "1,000");
}

#[test]
fn the_related_scenarios_are_in_the_library() {
    let counts: Vec<_> = sections(&EXAMPLES.concat()).iter().map(|it| it.related.len()).collect();
    assert_eq!(counts, [4, 6, 4, 3]);
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn noise_and_encoding_change_no_answer(
        example in select(EXAMPLES),
        (before, after) in (select(NOISE), select(NOISE)),
        prefix in select(&["", "    ", "> ", "\x1b[32m", "\u{200b}"][..]),
        end in select(&["\n", "\r\n", "\r", "  \n", "\n\n"][..]),
        space in select(&[" ", "\u{a0}", "&nbsp;"][..]),
        encoding in 0..4,
    ) {
        let body = example.lines().map(|line| [prefix, &line.replace(' ', space), end].concat());
        let text = format!("\u{feff}{before}\n{}{after}", body.collect::<String>());
        let bytes: Vec<u8> = match encoding {
            0 => text[3..].into(),
            1 => text.into(),
            2 => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            _ => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        };
        prop_assert_eq!(sections(&decode(&bytes)), sections(example));
    }

    #[test]
    fn a_log_line_within_the_output_changes_no_answer(example in select(&EXAMPLES[1..]), at: Index) {
        let mut lines: Vec<_> = example.lines().collect();
        lines.insert(at.index(lines.len()), NOISE[5]);
        prop_assert_eq!(sections(&lines.join("\n")), sections(example));
    }

    #[test]
    fn any_damage_gives_an_answer_or_an_error(example in select(EXAMPLES), edits: [(Index, u8); 2]) {
        let mut bytes = example.as_bytes().to_vec();
        for (at, byte) in edits {
            *at.get_mut(&mut bytes) = byte;
        }
        any_file::any(&bytes);
    }
}
