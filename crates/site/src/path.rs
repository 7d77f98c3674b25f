//! The library as a path: what each situation teaches, in the order in which one prepares the next.
//!
//! Titles come from the scenarios; only the lessons are written here.
// tidy: table

/// Situations that answer one question of a reader.
pub(crate) struct Lessons {
    pub(crate) ko: &'static str,
    pub(crate) en: &'static str,
    pub(crate) lessons: &'static [Lesson],
}

/// A scenario, and what one knows afterwards in Korean and English.
pub(crate) struct Lesson(pub(crate) &'static str, pub(crate) &'static str, pub(crate) &'static str);

pub(crate) const PATH: &[Lessons] = &[
    Lessons {
        ko: "복제는 이렇게 돌아갑니다",
        en: "How replication works",
        lessons: &[
            Lesson(
                "placement-3x3",
                "리더는 파티션마다 하나이고, 브로커들이 고르게 나눠 맡습니다.",
                "Each partition has one leader, and the brokers share the work.",
            ),
            Lesson(
                "one-beat-late",
                "커밋됐다는 소식은 팔로워에게 가장 늦게 닿습니다.",
                "The followers are the last to learn that a record is committed.",
            ),
            Lesson(
                "hw-timeline-100",
                "LEO는 내가 받은 곳, HW는 모두가 받은 곳입니다.",
                "The LEO is one replica's progress; the HW is the whole ISR's.",
            ),
            Lesson(
                "hw-round-trip",
                "한 번은 받으려고, 한 번은 받았다고 알리려고 fetch합니다.",
                "One fetch brings the records, the next one confirms them.",
            ),
            Lesson(
                "offset-checkpoint",
                "HW는 커밋된 마지막 오프셋이 아니라 그다음 오프셋입니다.",
                "The HW is the offset after the last committed one.",
            ),
            Lesson(
                "isr-shrink-expand",
                "느린 팔로워는 30초 넘게 뒤처져야 ISR에서 빠집니다.",
                "A slow follower leaves the ISR after 30 seconds, not at once.",
            ),
            Lesson(
                "still-in-isr",
                "정상 종료하면 ISR에서 바로 빠져 쓰기가 멈추지 않습니다.",
                "A broker that shuts down cleanly leaves the ISR at once, and no write waits.",
            ),
            Lesson(
                "read-bounds",
                "컨슈머는 커밋된 곳까지만 읽습니다.",
                "Consumers read what is committed, and nothing beyond.",
            ),
            Lesson(
                "why-commit",
                "커밋된 레코드만 보여 주므로, 누가 언제 읽어도 같습니다.",
                "Because only committed records are shown, every consumer reads the same log.",
            ),
            Lesson(
                "clean-failover",
                "리더가 죽어도 커밋된 레코드는 남습니다.",
                "A leader crashes, and what was committed stays.",
            ),
            Lesson(
                "lab-epoch-test",
                "브로커가 꺼지면 그 브로커가 맡던 파티션만 리더가 바뀝니다.",
                "When a broker stops, only the partitions that it led change leaders.",
            ),
        ],
    },
    Lessons {
        ko: "ack는 무엇을 약속할까?",
        en: "What does an ack guarantee?",
        lessons: &[
            Lesson(
                "uncommitted-tail",
                "acks=1의 약속은 리더가 죽으면 깨집니다.",
                "With acks=1, a leader crash can lose acknowledged records.",
            ),
            Lesson(
                "acks-min-isr",
                "ISR이 min.insync.replicas보다 작으면 acks=all 쓰기를 거부합니다.",
                "acks=all writes are rejected while the ISR is below min.insync.replicas.",
            ),
            Lesson(
                "min-equals-rf",
                "min.insync.replicas는 레플리카 수보다 하나 작게 둡니다.",
                "Set min.insync.replicas to one less than the replication factor.",
            ),
            Lesson(
                "min-above-rf",
                "브로커를 늘려도 레플리카가 늘지는 않습니다.",
                "More brokers don’t mean more replicas.",
            ),
            Lesson(
                "no-spare-replica",
                "레플리카가 둘이면 재시작할 때 여유가 없습니다.",
                "Two replicas leave no room for a restart.",
            ),
            Lesson(
                "acks-all-alone",
                "acks=all의 all은 레플리카 전원이 아니라 ISR 전원입니다.",
                "The “all” in acks=all means the ISR, not every replica.",
            ),
            Lesson(
                "isr-without-record",
                "ISR에 있어도 방금 쓴 레코드는 아직 없을 수 있습니다.",
                "A member of the ISR may not have the newest record yet.",
            ),
            Lesson(
                "hw-gate",
                "3.7부터 컨슈머는 복사본이 모자란 레코드를 읽지 못합니다.",
                "Since 3.7 consumers don’t see records with too few copies.",
            ),
            Lesson(
                "after-append",
                "오류를 받은 쓰기도 나중에 커밋될 수 있습니다.",
                "A write that ended in an error may still be committed.",
            ),
            Lesson(
                "two-errors",
                "쓰기 오류마다 레코드의 운명이 다릅니다.",
                "Whether a failed write is in the log depends on the error.",
            ),
            Lesson(
                "ack-lost",
                "응답이 없으면 성공인지 실패인지 알 수 없습니다.",
                "No response means neither success nor failure.",
            ),
            Lesson(
                "page-cache",
                "ack는 디스크가 아니라 복사본을 약속합니다.",
                "An ack means replicated, not flushed to disk.",
            ),
            Lesson(
                "fsync-less-all",
                "한꺼번에 꺼지면 복사본이 몇 벌이든 소용없습니다.",
                "Copies don’t help if all of them lose power at once.",
            ),
        ],
    },
    Lessons {
        ko: "리더가 바뀌면 무슨 일이 생길까?",
        en: "What happens when the leader changes?",
        lessons: &[
            Lesson(
                "two-crashes",
                "0.10에서는 두 대가 잇따라 죽으면 커밋된 레코드도 사라졌습니다.",
                "In 0.10, two crashes in a row could lose a committed record.",
            ),
            Lesson(
                "beyond-the-hw",
                "새 리더는 HW 뒤의 레코드도 지킵니다.",
                "A new leader keeps what is above its HW.",
            ),
            Lesson(
                "kip101-loss",
                "0.10의 팔로워는 재시작만 해도 자기 로그를 잘랐습니다.",
                "In 0.10, a restart was enough for a follower to truncate its log.",
            ),
            Lesson(
                "rolling-restart-hw",
                "브로커는 한 대씩, 복제가 따라잡은 뒤에 재시작합니다.",
                "Restart one broker at a time, and let it catch up first.",
            ),
            Lesson(
                "epoch-stamping",
                "레코드마다 어느 리더가 썼는지 적혀 있습니다.",
                "Each record says which leader wrote it.",
            ),
            Lesson(
                "ask-current-leader",
                "옛 리더의 기록도 지금 리더가 알고 있습니다.",
                "The current leader can answer for earlier epochs.",
            ),
            Lesson(
                "checkpoint-reading",
                "레코드를 쓴 에포크만 파일에 남습니다.",
                "Only epochs that wrote something leave a line in the file.",
            ),
            Lesson(
                "epoch-ends",
                "에포크는 다음 에포크가 시작한 곳에서 끝납니다.",
                "An epoch ends where the next one begins.",
            ),
            Lesson(
                "divergence-200",
                "리더 에포크를 보면 두 로그가 갈라진 곳을 압니다.",
                "Leader epochs tell where two logs diverge.",
            ),
            Lesson(
                "kip101-divergence",
                "0.11이 놓치던 차이를 2.0부터는 찾아냅니다.",
                "Since 2.0 followers find a difference that 0.11 missed.",
            ),
            Lesson(
                "kip279-hole",
                "리더가 빨리 오가면 1.1까지는 로그가 갈라질 수 있었습니다.",
                "Up to 1.1, fast leader changes could make logs diverge.",
            ),
            Lesson(
                "kip320-hole",
                "2.1부터 리더는 옛 에포크로 온 fetch를 거절합니다.",
                "Since 2.1 a leader rejects fetches from an old epoch.",
            ),
            Lesson(
                "hw-after-failover",
                "잠시 안 보이는 레코드가 곧 잃은 레코드는 아닙니다.",
                "A record that is briefly unreadable is not necessarily lost.",
            ),
            Lesson(
                "isolated-leader",
                "물러난 리더도 쓰기를 받지만, acks=all에는 ack를 보내지 못합니다.",
                "A leader that was replaced still accepts writes, but can’t acknowledge acks=all.",
            ),
            Lesson(
                "cut-link",
                "살아 있어도 리더를 따라오지 못하면 30초 뒤 ISR에서 빠집니다.",
                "Even a live follower that can’t keep up for 30 seconds leaves the ISR.",
            ),
        ],
    },
    Lessons {
        ko: "리더가 될 브로커가 없다면?",
        en: "What if no replica is eligible to lead?",
        lessons: &[
            Lesson(
                "wait-or-lose",
                "기다리면 레코드를 지키고, 아무나 뽑으면 잃습니다.",
                "Wait for the right broker, or continue without the record.",
            ),
            Lesson(
                "longest-log",
                "가장 긴 로그에도 커밋된 레코드가 없을 수 있습니다.",
                "The longest log may lack a committed record.",
            ),
            Lesson(
                "unclean-election",
                "unclean 선출은 파티션을 살리는 대신 레코드를 버립니다.",
                "An unclean election trades records for availability.",
            ),
            Lesson(
                "last-replica-standing",
                "마지막까지 남은 브로커의 로그가 온전하다는 보장은 없습니다.",
                "The last replica standing may not have every record.",
            ),
            Lesson(
                "elr-membership",
                "ISR이 너무 작아질 때 빠진 레플리카를 ELR이 기억합니다.",
                "The ELR tracks the replicas that left when the ISR became too small.",
            ),
            Lesson(
                "min-isr-1-lab",
                "min.insync.replicas=1이면 ELR이 도울 일이 없습니다.",
                "With min.insync.replicas=1 the ELR can’t help.",
            ),
            Lesson(
                "elr-election-order",
                "리더는 ISR, ELR, 마지막 리더 순으로 찾습니다.",
                "The controller tries the ISR, then the ELR, then the last leader.",
            ),
        ],
    },
    Lessons {
        ko: "컨트롤러가 죽으면?",
        en: "What if controllers fail?",
        lessons: &[
            Lesson(
                "controller-failover",
                "활성 컨트롤러가 죽어도 파티션 리더는 바뀌지 않습니다.",
                "The active controller crashes, and partitions keep their leaders.",
            ),
            Lesson(
                "quorum-majority",
                "컨트롤러의 과반수가 없으면 리더도 ISR도 바뀌지 않습니다.",
                "Without a majority of controllers no leader and no ISR changes.",
            ),
            Lesson(
                "quorum-sizing",
                "컨트롤러는 브로커와 따로, 셋이나 다섯을 둡니다.",
                "Run three or five controllers, separately from the brokers.",
            ),
            Lesson(
                "controller-disk",
                "동적 쿼럼에서 디스크를 바꾼 컨트롤러는 제거했다가 다시 추가합니다.",
                "In a dynamic quorum, remove and re-add a controller after replacing its disk.",
            ),
        ],
    },
    Lessons {
        ko: "컨슈머가 하는 일은 안전할까?",
        en: "Is every record processed?",
        lessons: &[
            Lesson(
                "two-commits",
                "레코드의 커밋은 HW, 컨슈머의 커밋은 다시 시작할 자리입니다.",
                "A committed record is safe; a committed offset says where to resume.",
            ),
            Lesson(
                "effect-and-commit",
                "커밋이 나중이면 두 번 하고, 먼저면 빠뜨립니다.",
                "Commit last, and records are processed twice. Commit first, and some are skipped.",
            ),
            Lesson(
                "lag-zero",
                "랙 0은 다 읽었다는 뜻이지, 다 처리했다는 뜻이 아닙니다.",
                "Lag 0 means that everything was read, not that it was processed.",
            ),
            Lesson(
                "done-out-of-order",
                "끊김 없이 끝난 곳까지만 커밋합니다.",
                "Commit only up to the first unprocessed record.",
            ),
            Lesson(
                "poison-record",
                "처리할 수 없는 레코드는 몇 번 시도한 뒤 따로 빼 둡니다.",
                "Retry a few times, then send the record to a dead letter queue.",
            ),
            Lesson(
                "backpressure",
                "받아 두는 양을 묶으면 밀린 일이 랙으로 보입니다.",
                "Bound the consumer’s buffer, and the lag shows the backlog.",
            ),
            Lesson(
                "polled-too-late",
                "max.poll.interval.ms를 넘기면 같은 일을 둘이 합니다.",
                "Past max.poll.interval.ms, two consumers process the same records.",
            ),
            Lesson(
                "ghost-member",
                "group.instance.id가 있으면 재시작한 컨슈머가 자리를 이어받습니다.",
                "With a group.instance.id, a consumer that restarts keeps its assignment.",
            ),
            Lesson(
                "one-more-consumer",
                "cooperative-sticky에서는 옮겨 갈 파티션만 멈춥니다.",
                "With cooperative-sticky, only the partitions that move are paused.",
            ),
            Lesson(
                "one-slow-consumer",
                "group.protocol=consumer에서는 느린 컨슈머를 기다리지 않습니다.",
                "With group.protocol=consumer the group doesn’t wait for its slowest member.",
            ),
            Lesson(
                "too-many-consumers",
                "파티션보다 많은 컨슈머는 놉니다.",
                "Consumers beyond the number of partitions are idle.",
            ),
            Lesson(
                "offsets-lost",
                "커밋한 오프셋도 레코드라서 잃을 수 있습니다.",
                "A committed offset is a record, and can be lost like one.",
            ),
            Lesson(
                "retention",
                "retention.ms가 지나도, 세그먼트에 새 레코드가 있으면 남습니다.",
                "A record outlives retention.ms if its segment has a newer one.",
            ),
            Lesson(
                "compaction",
                "delete.retention.ms보다 오래 멈추면 지워진 키를 모르고 지나갑니다.",
                "Stopped for more than delete.retention.ms, a consumer misses deletions.",
            ),
            Lesson(
                "deleted-unread",
                "오래 멈춘 컨슈머는 auto.offset.reset이 정한 곳에서 다시 시작합니다.",
                "After a long stop, auto.offset.reset decides where a consumer resumes.",
            ),
            Lesson(
                "new-partition",
                "latest인 컨슈머는 새 파티션의 첫 주문들을 건너뜁니다.",
                "A consumer that starts at latest skips the first orders of a new partition.",
            ),
            Lesson(
                "partition-expansion",
                "파티션을 늘리면 키가 옮겨 가서 순서가 깨질 수 있습니다.",
                "With more partitions a key moves, and its order may break.",
            ),
            Lesson(
                "three-failures",
                "컨트롤러, 파티션, 컨슈머의 장애는 서로 다른 일입니다.",
                "Controllers, partitions and consumers fail independently.",
            ),
            Lesson(
                "incident-recovery",
                "리더가 돌아온 뒤에도 레코드마다 대조해야 끝입니다.",
                "Once a leader is back, verify every record.",
            ),
            Lesson(
                "change-with-stop-conditions",
                "언제 멈출지는 변경을 시작하기 전에 정합니다.",
                "Decide when to stop before you begin a change.",
            ),
        ],
    },
    Lessons {
        ko: "Kafka 4.4에서 지금도 조심할 것",
        en: "What still goes wrong on Kafka 4.4",
        lessons: &[
            Lesson(
                "second-partition",
                "레플리카를 늘리는 동안에는 브로커를 재시작하지 않습니다.",
                "Don’t restart any broker while replicas are being added.",
            ),
            Lesson(
                "one-left-crash",
                "레플리카를 줄였으면, 토픽의 모든 레플리카가 ISR에 있을 때 ELR을 비웁니다.",
                "After removing replicas, empty the ELR while every replica of the topic is in the ISR.",
            ),
            Lesson(
                "added-while-down",
                "리더가 없는 파티션에는 레플리카를 더하지 않습니다.",
                "Don’t add replicas to a partition without a leader.",
            ),
            Lesson(
                "min-isr-lowered",
                "리더가 없는 동안에는 min.insync.replicas를 건드리지 않습니다.",
                "Don’t change min.insync.replicas while there is no leader.",
            ),
            Lesson(
                "leader-again",
                "컨트롤러와 끊긴 브로커가 있으면 리더를 옮기지 않습니다.",
                "Don’t move leadership while a broker is disconnected from the controller.",
            ),
        ],
    },
];

/// Every scenario, in the order of the path.
pub(crate) fn lessons() -> impl Iterator<Item = &'static Lesson> {
    PATH.iter().flat_map(|part| part.lessons)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use highwater_scenario::library;

    use super::*;

    #[test]
    fn every_situation_of_the_library_has_its_place_on_the_path() {
        let mut files = BTreeSet::new();
        // A twin tells the same story under another generation, which the figure's switch does, too.
        let library: BTreeSet<&str> = library::ENTRIES
            .iter()
            .filter(|entry| files.insert(entry.file))
            .map(|entry| entry.slug)
            .collect();
        let slugs: BTreeSet<&str> = lessons().map(|lesson| lesson.0).collect();
        assert_eq!(slugs, library);
        assert_eq!(lessons().count(), library.len(), "one of them is there twice");
    }
}
