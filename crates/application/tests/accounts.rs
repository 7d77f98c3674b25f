//! Every file is accounted for, and the findings about a cluster and an application are ranked together.

use highwater_application::{Answer, FileStatus, Part};
use highwater_cluster_check::{Harm, cluster};

use crate::{answer_for, files_of, letters, topic};

pub(crate) const SAFE: &str = "==> application.yml\nspring.kafka.producer.acks: all\n";
pub(crate) const LOSS: &str = "==> broker.log\n\
    [2026-12-28 10:28:50,853] INFO [Broker id=2] Follower lossy-0 starts at leader epoch 4 from offset 7 with partition epoch 7 and high watermark 7. Current leader is 3. (state.change.logger)\n\
    [2026-12-28 10:28:52,013] INFO [UnifiedLog partition=lossy-0, dir=/var/lib/kafka] Truncating to offset 5 (kafka.log.UnifiedLog)\n";

fn restart(files: &str, broker: u32) -> Answer {
    let mut options = cluster::Options::default();
    (options.restart, options.controllers, options.has_all_topics) =
        (Some(broker), Some(Vec::new()), true);
    answer_for(&files_of(files), "", &options)
}

fn parts(answer: &Answer) -> Vec<Part> {
    answer.findings.iter().map(|it| it.part).collect()
}

#[test]
fn each_file_is_used_unrelated_or_not_read() {
    let files = format!(
        "{SAFE}{LOSS}==> c.kt\nimport org.apache.kafka\n==> d.txt\nhello\n==> e.yml\nserver.port: 80\n==> f.hw\nscenario a\n"
    );
    let answer = answer_for(&files_of(&files), "", &cluster::Options::default());
    use FileStatus::*;
    assert_eq!(
        Vec::from_iter(answer.files.iter().map(|it| it.status)),
        [Used, Used, NotRead, Unrelated, Unrelated, NotRead]
    );
    assert_eq!(
        (parts(&answer), answer.findings[0].harm),
        (vec![Part::Files, Part::Application], Harm::Loss)
    );
}

#[test]
fn a_refused_restart_stays_first() {
    let topics = format!("==> t.txt\n{}", topic("orders", "1,2,3", "1,2", "min.insync.replicas=2"));
    for files in [format!("{SAFE}{topics}"), format!("{}{topics}", SAFE.replace("all", "1"))] {
        let answer = restart(&files, 2);
        assert_eq!(parts(&answer), [Part::Cluster, Part::Application]);
        assert!(answer.findings[0].text.starts_with("Do not restart broker 2"));
    }
    let pasted =
        format!("==> \nspring:\n  kafka.producer.acks: all\n{}", &topics["==> t.txt\n".len()..]);
    assert!(restart(&pasted, 2).findings[0].text.starts_with("Do not restart broker 2"));
}

#[test]
fn an_error_in_the_question_leaves_the_application_its_topic() {
    let answer = restart(&format!("{SAFE}==> t.txt\n{}", topic("orders", "1", "1", "")), 9);
    assert_eq!(answer.cluster.as_ref().unwrap().error.as_ref().unwrap().field, "brokers");
    assert_eq!(letters(answer.report().unwrap()), "yyn--");
}

#[test]
fn a_damaged_file_leaves_the_other_findings_and_takes_every_yes_away() {
    let healthy =
        format!("{SAFE}==> t.txt\n{}", topic("orders", "1,2,3", "1,2,3", "min.insync.replicas=2"));
    let passes =
        |answer: &Answer| answer.cluster.as_ref().unwrap().topics.as_ref().unwrap().1.passes;
    assert!(passes(&restart(&healthy, 2)));
    let answer = restart(&format!("{healthy}==> quorum.txt\n"), 2);
    assert!(!passes(&answer) && answer.report().unwrap_err().starts_with("quorum.txt: "));
    let answer = restart(&format!("{healthy}==> application-default.yml\nspring: [\n"), 2);
    assert!(
        answer
            .report()
            .unwrap_err()
            .starts_with("application-default.yml:1: this is not valid YAML")
    );
    assert_eq!(letters(answer.application.as_ref().unwrap().as_ref().unwrap()), "?y?--");
}

#[test]
fn a_client_log_with_errors_comes_before_its_safe_settings() {
    let log = "==> app.log\n2026-12-28 10:20:01 INFO ProducerConfig values:\n\tacks = -1\n\n\
        org.apache.kafka.common.errors.TimeoutException: Expiring 5 record(s) for orders-1:120001 ms has passed since batch creation\n";
    assert_eq!(
        parts(&answer_for(&files_of(log), "", &cluster::Options::default())),
        [Part::Files, Part::Application]
    );
}

#[test]
fn an_unknown_file_beside_a_question_is_not_called_used() {
    let topics = topic("orders", "1,2,3", "1,2,3", "min.insync.replicas=2");
    let answer = restart(&format!("==> a.txt\nbuy milk\n==> t.txt\n{topics}"), 2);
    let statuses = Vec::from_iter(answer.files.iter().map(|it| it.status));
    assert_eq!(statuses, [FileStatus::NotRead, FileStatus::Used]);
}

#[test]
fn the_clusters_finding_names_its_acks_beside_a_weaker_producer() {
    let topics = format!("==> t.txt\n{}", topic("orders", "1,2,3", "1,2", "min.insync.replicas=2"));
    for (acks, has_condition) in [("all", false), ("1", true)] {
        let answer = restart(&format!("{}{topics}", SAFE.replace("all", acks)), 2);
        let text = &answer.findings[0].text;
        assert_eq!(text.contains("acks=all"), has_condition, "{text}");
    }
}

#[test]
fn an_old_client_loses_records_through_its_default_acks() {
    let report = crate::pasted("spring.kafka.producer.client-id: a", "client-version=2.8");
    let details = &report.outcomes[&highwater_application::Outcome::Lost].details;
    assert!(details[0].starts_with("Cause: acks=1 "), "{details:?}");
}

#[test]
fn a_write_that_fails_through_a_short_isr_names_that_isr() {
    for (isr, is_named) in [("1,2,3", false), ("1,2", true)] {
        let topics = topic("orders", "1,2,3", isr, "min.insync.replicas=2");
        let report = crate::given(&format!("{SAFE}==> t.txt\n{topics}"), "");
        let details = report.outcomes[&highwater_application::Outcome::NotWritten].details.concat();
        assert_eq!(details.contains("only 2 of its 3 replicas in sync"), is_named, "{details}");
    }
}
