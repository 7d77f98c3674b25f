use highwater_cluster_check::files::{Input, examples};
use highwater_messages::Lang;
use proptest::collection::vec;
use proptest::prelude::*;

use super::{assert_fails, assert_says, explain, sections, seeded};

fn files(files: &[&str]) -> String {
    let file = |entries: &&str| {
        format!("0\n{}\n{}\n", entries.split(',').count(), entries.replace(',', "\n"))
    };
    files.iter().map(file).collect()
}

#[test]
fn an_annotated_epoch_file_is_explained() {
    let plain = files(&["0 0,4 17"]);
    assert_says(&plain, &["epoch 0 at 0–16; epoch 4 from offset 17", "missing from file 1: 1–3."]);
    assert_eq!(
        sections("0 // version\n2 # 개수\n\n0 0 <- first 1\n4 17 새 리더 2\n"),
        sections(&plain)
    );
    assert_says(
        "- 0 0 👉 처음\n- 1 9000000000 👉 다음",
        &["0–8999999999", "assumed to be complete"],
    );
    assert_says("0\n0\n", &["no entries"]);
}

#[test]
fn divergence_is_certain_only_where_both_logs_continue() {
    assert_says(examples::EPOCHS, &["may diverge at offset 185", "of kafka-2, kafka-1 truncates"]);
    assert_says(
        &files(&["0 0,1 5,3 9", "0 0,2 7,4 8"]),
        &["logs diverge at offset 5", "from offset 5 on"],
    );
    assert_says(&files(&["0 0,2 5", "0 0,2 8"]), &["may diverge at offset 5", "would not repair"]);
    assert_says(&files(&["0 0,1 5,2 9", "1 7,2 9"]), &["no divergence", "file 2 is at offset 7"]);
    assert_says(&files(&["1 90", "0 0,2 50"]), &["offset 50 on", "Earlier offsets"]);
}

#[test]
fn a_long_file_is_drawn_around_its_divergence() {
    let entries: Vec<_> = (0..200).map(|epoch| format!("{epoch} {}", epoch * 10)).collect();
    let bars = &sections(&files(&[&entries.join(","), &entries[..50].join(",")]))[0].bars;
    let marked = bars[0].segments.iter().find(|it| Some(it.from) == bars[1].mark).unwrap();
    assert_eq!((marked.start.as_deref(), bars[0].segments.len()), (Some("500"), 7));
}

#[test]
fn commands_name_the_brokers_and_keep_partitions_apart() {
    for heading in [
        "$ docker compose exec -T NAME cat /data/DIR/FILE",
        "% kubectl exec -n prod NAME -- cat /data/DIR/FILE",
        "==> NAME/DIR/FILE <==",
        "[root@NAME DIR]# cat FILE",
        "$ docker exec -it NAME bash\n0a1b2c:/data/DIR$ cat FILE",
        "PS C:\\> type NAME\\DIR\\FILE",
        "# NAME\n$ cat DIR/FILE",
    ] {
        let text =
            [("kafka-1", "t-0"), ("kafka-2", "t-1"), ("kafka-3", "t-0")].map(|(name, dir)| {
                heading
                    .replace("NAME", name)
                    .replace("DIR", dir)
                    .replace("FILE", "leader-epoch-checkpoint")
                    + "\n0\n1\n0 0\n"
            });
        let sections = sections(&text.concat());
        let names: Vec<Vec<_>> =
            sections.iter().map(|it| it.bars.iter().map(|bar| &*bar.name).collect()).collect();
        assert_eq!(names, [vec!["kafka-1", "kafka-3"], vec!["kafka-2"]], "{heading}");
    }
    let inputs = [
        Input::new("kafka-1/leader-epoch-checkpoint", "0\n1\n0 0"),
        Input::new("kafka-2/leader-epoch-checkpoint", "0\n2\n0 0\n1 3"),
    ];
    let text = explain(&inputs, Lang::En).unwrap().unwrap().to_text(Lang::En, false);
    assert!(
        text.contains("of kafka-2, kafka-1 truncates") && text.contains("one partition"),
        "{text}"
    );
}

#[test]
fn an_offset_checkpoint_means_what_its_name_says() {
    assert_says(
        examples::HIGH_WATERMARKS,
        &["watermark of orders-0.", "240: committed through offset 239"],
    );
    assert_says("0\n1\nt 0 8", &["assumed to be replication-offset-checkpoint"]);
    assert_says(
        "$ cat recovery-point-offset-checkpoint log-start-offset-checkpoint\n0\n1\nt 0 8\n0\n1\nt 0 3",
        &["recovery point 8", "log start offset 3"],
    );
    assert_says(
        "$ cat /cleaner/recovery-point/replication-offset-checkpoint\nt 0 8",
        &["watermark 8"],
    );
    assert_says(
        "$ cat /replication/recovery-point-offset-checkpoint\nt 0 8",
        &["recovery point 8"],
    );
    let sorted =
        "tail -n +3 replication-offset-checkpoint | sort\n결과:\n__consumer_offsets 0 4\nt 0 8";
    assert_eq!(sections(sorted)[0].bars[0].name, "t-0");
}

#[test]
fn a_damaged_line_is_an_error() {
    assert_fails("$ cat x\n0\n2\n0 0\n4 l7", 5, "\"4 …\"");
    assert_fails("0\n2\nt 0 1\n1 5", 4, "entry");
    assert_fails("0\n3\n0 0\n4 17\n$", 2, "is 3");
    assert_fails("0\n1\n0 0\n4 17", 2, "is 1");
    assert_fails("1\n1\n0 0", 1, "version 0");
    assert_fails("0\nx\n0 0", 2, "number of entries");
    assert_fails("0\n2\n3 0\n2 5", 4, "higher epoch");
    assert_fails("t 0 1\nt 1 1\nt 2 x\nt 3 1", 3, "entry");
    assert_fails("$ grep t replication-offset-checkpoint\nt 0 x\nt 1 1", 2, "entry");
    assert_fails("t 0 1\nt 0 2", 2, "one offset");
}

proptest! {
    #![proptest_config(seeded())]

    /// Two logs share some epochs, and then take turns as leaders without replicating.
    #[test]
    fn the_divergence_is_where_the_records_first_differ(
        shared in vec(1..9_usize, 1..4),
        apart in vec((0..2_usize, 1..9_usize), 1..7),
    ) {
        let mut entries = [Vec::new(), Vec::new()];
        let mut ends = [0, 0];
        let writes = shared.iter().map(|count| (0..2, *count));
        let writes = writes.chain(apart.iter().map(|&(log, count)| (log..log + 1, count)));
        for (epoch, (logs, count)) in writes.enumerate() {
            for log in logs {
                entries[log].push(format!("{epoch} {}", ends[log]));
                ends[log] += count;
            }
        }
        let common: usize = shared.iter().sum();
        let text = files(&[&entries[0].join(","), &entries[1].join(",")]);
        assert_says(&text, &[&format!("diverge at offset {common}."), &format!("offset {common} on")]);
        prop_assert!(!ends.contains(&common) || sections(&text)[0].headline.contains("may"));
    }
}
