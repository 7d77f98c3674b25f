//! Inputs that are decoded while they are read.

use std::io;
use std::sync::atomic::{AtomicUsize, Ordering};

use highwater_cluster_check::files::{Input, MAX_BYTES};
use highwater_cluster_check::inputs::{Checked, check};
use highwater_input::stream::{Source, Visit, read_chunks};
use highwater_messages::Lang;
use serde_json::json;

use super::understood::file;

fn shrink(time: &str) -> String {
    format!(
        "[2026-12-28 {time},000] INFO [Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,2.\n"
    )
}

/// 1,000 lines, which are too large to be loaded at once.
fn routine() -> String {
    format!("[2026-12-28 10:00:00,000] INFO {}\n", "a".repeat(MAX_BYTES / 1_000)).repeat(1_000)
}

fn headline(inputs: &[Input<'_>]) -> String {
    let options = serde_json::from_value(json!({"hasAllTopics": true, "restart": 1})).unwrap();
    match check(inputs, &options, Lang::En, &mut |_| {}) {
        Ok(Checked::Topics { analysis, .. }) => analysis.unwrap().report(Lang::En).headline,
        Ok(Checked::Files(_)) => panic!("no topics"),
        Err(error) => error.to_string(),
    }
}

#[test]
fn a_snapshot_at_the_end_dates_the_lines_before_it() {
    let gap = format!("{}\n", " ".repeat(1_000)).repeat(300);
    let snapshot = file("healthy.json").replace("\"takenAt\"", &(gap + "\"takenAt\""));
    let text = [shrink("10:00:00"), routine(), shrink("10:30:00"), snapshot].concat();
    let said = headline(&[Input::streamed("all.txt", &text.replace('\n', "\r\n").into_bytes())]);
    assert!(said.contains("(all.txt, line 1002)"), "{said}");
}

/// A file that is emptied once so many bytes have been read.
#[derive(Debug)]
struct Rotated {
    bytes: Vec<u8>,
    after: usize,
    read: AtomicUsize,
}

impl Source for Rotated {
    fn size(&self) -> usize {
        self.bytes.len()
    }

    fn for_each_chunk(&self, visit: Visit<'_>) -> io::Result<()> {
        let left = self.after.saturating_sub(self.read.fetch_add(self.size(), Ordering::Relaxed));
        read_chunks(&mut &self.bytes[..left.min(self.size())], self.size(), visit)
    }
}

#[test]
fn a_log_that_is_truncated_in_either_pass_is_an_error() {
    let (snapshot, text) = (file("healthy.json"), routine() + &shrink("10:30:00"));
    for after in [100, text.len() + 100] {
        let log = Rotated { bytes: text.clone().into_bytes(), after, read: 0.into() };
        let said = headline(&[Input::new("", &snapshot), Input::streamed("server.log", &log)]);
        assert!(said.starts_with("server.log") && said.contains("was truncated"), "{said}");
    }
}

#[test]
fn a_flood_of_short_lines_is_refused_before_its_end_is_read() {
    let bytes = (shrink("10:30:00") + &"abc\n".repeat(MAX_BYTES)).into_bytes();
    let flood = Rotated { bytes, after: 2 * MAX_BYTES, read: 0.into() };
    let said = headline(&[Input::streamed("a.txt", &flood)]);
    assert!(
        said.starts_with("a.txt: line 1") && said.contains("more than 1,000,000 lines"),
        "{said}"
    );
}

mod large {
    use super::*;

    #[test]
    fn a_file_that_can_not_be_streamed_is_refused_with_its_cause() {
        let properties = "node.id=1\nmin.insync.replicas=2\n".to_owned() + &routine();
        let logged = routine()
            + "[2026-12-28 10:30:00,000] INFO KafkaConfig values:\n\tprocess.roles = [broker]\n"
            + &shrink("10:30:00");
        for (bytes, expected) in [
            (&b"\x1f\x8b\x08\0"[..], "Decompress"),
            (properties.as_bytes(), "at most 4 MiB"),
            (logged.as_bytes(), "shrinks the ISR"),
        ] {
            let said = headline(&[
                Input::new("", &file("healthy.json")),
                Input::streamed("a", &bytes.to_vec()),
            ]);
            assert!(said.contains(expected), "{said}");
        }
    }

    #[test]
    fn a_large_log_can_begin_inside_a_message() {
        let settings = "\tnode.id = 1\n\tunclean.leader.election.enable = false\n (kafka.server.KafkaConfig)\n";
        for (start, expected) in [
            (settings, "can be restarted"),
            ("\tat a.B.c(B.java:1)\n", "Line 1 was not understood"),
        ] {
            let log = (start.to_owned() + &routine()).into_bytes();
            let said =
                headline(&[Input::new("", &file("healthy.txt")), Input::streamed("a", &log)]);
            assert!(said.contains(expected), "{said}");
        }
    }
}
