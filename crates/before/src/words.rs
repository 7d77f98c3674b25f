//! The sentences of it, in both languages. Brokers go by the ids that they have in the reader's cluster.

use highwater_answers::danger::Fault;
use highwater_engine::Stop;
use highwater_kafka_text::{DescriptionError, Wanted};
use highwater_phrase::Lang;

use crate::trials::other_minimum;
use crate::{
    Incident, JsonWanted, LostShare, Objection, Place, PlanError, PlanWanted, PlannedChange,
    Precaution, Prospect, Situation, Toll,
};

/// An incident as a noun, without a capital.
pub(crate) fn incident(lang: Lang, situation: &Situation, incident: Incident) -> String {
    let broker = match incident {
        Incident::Nothing => None,
        Incident::Of(fault) => fault.broker(),
        Incident::Returns(broker) | Incident::EmptyDisk(broker) => Some(broker),
    };
    let id = broker.map(|broker| situation.id(broker)).unwrap_or_default();
    let (ko, en) = match incident {
        Incident::Nothing => ("아무 일도 없음".to_owned(), "no event at all".to_owned()),
        Incident::Returns(_) => (
            format!("꺼져 있던 브로커 {id}의 첫 번째 복귀"),
            format!("a return of broker {id} before the others"),
        ),
        Incident::EmptyDisk(_) => {
            (format!("브로커 {id}의 디스크 유실"), format!("a lost disk of broker {id}"))
        }
        Incident::Of(Fault::Stop(_, Stop::Clean)) => {
            (format!("브로커 {id}의 정상 재시작"), format!("a clean restart of broker {id}"))
        }
        Incident::Of(Fault::Stop(_, Stop::Crash)) => {
            (format!("브로커 {id}의 비정상 종료"), format!("a crash of broker {id}"))
        }
        Incident::Of(Fault::Stop(_, Stop::PowerCut)) => {
            (format!("브로커 {id}의 정전"), format!("a power cut of broker {id}"))
        }
        Incident::Of(Fault::Cut(..) | Fault::Elect(_)) => (
            format!("브로커 {id}의 컨트롤러 연결 끊김"),
            format!("a lost link between broker {id} and the controller"),
        ),
    };
    match lang {
        Lang::Ko => ko,
        Lang::En => en,
    }
}

/// What an incident comes to, in a cell of a table.
pub(crate) fn toll(lang: Lang, toll: Toll) -> String {
    let lost = match toll.lost {
        LostShare::Nothing => None,
        LostShare::Newest => Some(lang.pick("가장 새로운 레코드", "the newest records")),
        LostShare::Everything => Some(lang.pick("모든 레코드", "every record")),
    };
    let leaderless = toll.is_leaderless.then(|| lang.pick("리더 없음", "no leader, for ever"));
    let diverged = toll.is_diverged.then(|| lang.pick("서로 다른 로그", "logs that differ"));
    let unsettled = toll.is_unsettled.then(|| lang.pick("알 수 없음", "not known"));
    let parts = [lost, leaderless, diverged, unsettled].into_iter().flatten();
    let parts: Vec<&str> = parts.collect();
    if parts.is_empty() { "–".to_owned() } else { parts.join(", ") }
}

/// The verdict where nothing does harm.
pub(crate) fn harmless(lang: Lang, intent: &PlannedChange) -> String {
    let when = when(lang, intent);
    match lang {
        Lang::Ko => format!("{when} 장애가 하나 일어나도 ack 받은 레코드는 사라지지 않습니다."),
        Lang::En => {
            let (first, rest) = when.split_at(1);
            let first = first.to_uppercase();
            format!("{first}{rest} no single event loses an acknowledged record.")
        }
    }
}

/// A move takes its time; a setting holds at once.
fn when(lang: Lang, intent: &PlannedChange) -> &'static str {
    match intent {
        PlannedChange::Reassign(_) => lang.pick("이 변경을 하는 동안", "during this change"),
        PlannedChange::MinInsyncReplicas(_) => lang.pick("이 변경을 한 뒤에", "after this change"),
    }
}

/// What harm means for a partition, behind a subject in English and as a whole sentence in Korean.
pub(crate) fn harm(name: &str, toll: Toll) -> (String, String) {
    match toll {
        Toll { lost: LostShare::Everything, .. } => (
            format!("{name}의 ack 받은 레코드가 모두 사라집니다"),
            format!("loses every acknowledged record of {name}"),
        ),
        Toll { lost: LostShare::Newest, .. } => (
            format!("{name}의 ack 받은 레코드 가운데 가장 새로운 것이 사라집니다"),
            format!("loses the newest acknowledged records of {name}"),
        ),
        Toll { is_leaderless: true, .. } => (
            format!("브로커가 모두 돌아와도 {name}의 리더가 없습니다"),
            format!("leaves {name} without a leader, even when every broker is back"),
        ),
        Toll { is_diverged: true, .. } => (
            format!("{name}의 로그가 레플리카마다 달라집니다"),
            format!("leaves {name} with logs that differ"),
        ),
        Toll { .. } => (
            format!("{name}에 무슨 일이 생길지 알 수 없습니다"),
            format!("does to {name} what could not be found out"),
        ),
    }
}

/// The verdict of the worst incident.
pub(crate) fn verdict(
    lang: Lang,
    intent: &PlannedChange,
    situation: &Situation,
    found: &Prospect,
) -> String {
    let (ko, en) = harm(&situation.name, found.toll);
    if found.incident == Incident::Nothing && !found.is_added() {
        return match lang {
            Lang::Ko => format!("변경을 하든 하지 않든, 지금 상태로는 {ko}."),
            Lang::En => format!("With this change or without it, the present state {en}."),
        };
    }
    let event = incident(lang, situation, found.incident);
    let verdict = match (lang, found.incident) {
        (Lang::Ko, Incident::Nothing) => format!("이 변경만으로 {ko}."),
        (Lang::En, Incident::Nothing) => format!("This change by itself {en}."),
        (Lang::Ko, _) => format!("{} {event} 한 번이면 {ko}.", when(lang, intent)),
        (Lang::En, _) => {
            let event = event.strip_prefix("a ").unwrap_or(&event);
            format!("A {event} {} {en}.", when(lang, intent))
        }
    };
    if found.is_added() {
        return verdict;
    }
    let otherwise = "Without the change it does no less harm.";
    format!("{verdict} {}", lang.pick("변경이 없어도 피해는 줄지 않습니다.", otherwise))
}

/// A precaution that was played and helped.
#[must_use]
pub fn precaution(lang: Lang, situation: &Situation, precaution: Precaution) -> String {
    match precaution {
        Precaution::EmptyElr | Precaution::EmptyElrAfter => {
            let minimum = situation.minimum();
            let other = other_minimum(minimum);
            let when = match precaution {
                Precaution::EmptyElr => lang.pick("변경하기 전에", "before the change"),
                _ => lang.pick("변경한 바로 다음에", "right after the change"),
            };
            match lang {
                Lang::Ko => format!(
                    "{when} ELR을 비웁니다. 토픽의 min.insync.replicas 값을 {other}, 다시 \
                     {minimum} 순서로 바꾸면 됩니다. 토픽의 모든 파티션에서 레플리카가 전부 ISR에 있을 때만 하세요."
                ),
                Lang::En => format!(
                    "Empty the ELR {when}: set the topic's min.insync.replicas to \
                     {other} and back to {minimum}. Do this only while every partition of the topic has all its replicas in the ISR."
                ),
            }
        }
        Precaution::EverybodyBack => lang
            .pick(
                "먼저 모든 브로커를 켜고, 모든 레플리카가 ISR에 돌아온 다음에 변경합니다.",
                "Bring every broker back first, and wait until every replica is in the ISR.",
            )
            .to_owned(),
        Precaution::CopiesFinished => lang
            .pick(
                "적어도 kafka-reassign-partitions.sh --verify가 끝났다고 할 때까지는 브로커를 재시작하지 않습니다.",
                "At least restart no broker until kafka-reassign-partitions.sh --verify says that the move is \
                 completed.",
            )
            .to_owned(),
    }
}

/// Why nothing can be said.
pub(crate) fn objection(lang: Lang, objection: &Objection) -> String {
    let (ko, en) = match objection {
        Objection::Description(error) => return description(lang, error),
        Objection::Plan(error) => return plan(lang, error),
        Objection::NotDescribed(name) => (
            format!("토픽 출력에 없는 파티션이 계획에 있습니다: {name}"),
            format!("{name} is in the plan, but not in the description"),
        ),
        Objection::TooManyBrokers(name, count) => (
            format!("관련된 브로커가 {count}대나 되어 돌려 볼 수 없습니다: {name}"),
            format!("{name} can't be played: it concerns {count} brokers"),
        ),
        Objection::BadMinimum(topic, value) => (
            format!("{topic}의 min.insync.replicas 값이 잘못되었습니다: {value}"),
            format!("{topic}: min.insync.replicas can't be {value}"),
        ),
    };
    lang.pick(ko, en)
}

fn description(lang: Lang, error: &DescriptionError) -> String {
    let DescriptionError { line, found, wanted } = error;
    if lang == Lang::En {
        return error.to_string();
    }
    let wanted = match wanted {
        Wanted::DescribedLine => {
            "`Topic:`으로 시작하는, `kafka-topics.sh --describe`가 출력한 줄이어야 합니다"
        }
        Wanted::Topics => {
            "`kafka-topics.sh --describe`나 `kafka-configs.sh --describe`가 출력한 토픽이 있어야 합니다"
        }
        Wanted::Setting => "`min.insync.replicas=2` 같은 설정이어야 합니다",
        Wanted::Partitions => "`kafka-topics.sh --describe` 출력이 파티션 줄까지 있어야 합니다",
        Wanted::PartitionsOnce => "파티션마다 한 줄만 있어야 합니다",
        Wanted::PartitionNumber => "`Partition:` 뒤에 번호가 있어야 합니다",
        Wanted::Leader => "`Leader:` 뒤에 브로커 번호나 `none`이 있어야 합니다",
        Wanted::Brokers(word) => {
            return format!(
                "{line}번째 줄: `{word}` 뒤에 0,1,2 같은 브로커 목록이 있어야 합니다 (지금은 \"{found}\")"
            );
        }
        Wanted::BrokersOnce => "목록에 브로커가 한 번씩만 있어야 합니다",
        Wanted::KnownReplicas => "리더와 ISR은 `Replicas:`에도 있어야 합니다",
        Wanted::LastKnownLeader => "`LastKnownElr:` 뒤에는 브로커가 하나만 있어야 합니다",
    };
    format!("{line}번째 줄: {wanted} (지금은 \"{found}\")")
}

fn plan(lang: Lang, error: &PlanError) -> String {
    let both = |ko: &str, en: &str| (ko.to_owned(), en.to_owned());
    let (ko, en) = match &error.wanted {
        PlanWanted::Json(JsonWanted::Value) => {
            both("1, \"orders\", [0,1] 같은 값", "a value, such as 1, \"orders\" or [0,1]")
        }
        PlanWanted::Json(JsonWanted::Name) => {
            both("\"topic\"처럼 따옴표로 묶은 이름", "a name in quotes, such as \"topic\"")
        }
        PlanWanted::Json(JsonWanted::Colon) => both("이름 뒤의 `:`", "a `:` after the name"),
        PlanWanted::Json(JsonWanted::CommaOr(bracket)) => {
            (format!("쉼표나 `{bracket}`"), format!("a comma or `{bracket}`"))
        }
        PlanWanted::Json(JsonWanted::Quote) => both("닫는 따옴표", "a closing quote"),
        PlanWanted::Json(JsonWanted::End) => both("계획의 끝", "the end of the plan"),
        PlanWanted::Json(JsonWanted::Escape) => {
            both(r"`\\` 같은 올바른 이스케이프 시퀀스", r"a valid escape sequence, such as `\\`")
        }
        PlanWanted::UniqueKey(key) => {
            (format!("중복되지 않는 키({key:?} 중복)"), format!("the key {key:?} only once"))
        }
        PlanWanted::Partitions => both(
            "파티션이 하나 이상 있는 `partitions` 목록",
            "a list `partitions` with at least one partition",
        ),
        PlanWanted::Topic => both("토픽 이름 `topic`", "a topic's name as `topic`"),
        PlanWanted::Partition => both("파티션 번호 `partition`", "a number as `partition`"),
        PlanWanted::Replicas => {
            both("[1,0,2] 같은 브로커 목록 `replicas`", "brokers such as [1,0,2] as `replicas`")
        }
        PlanWanted::ReplicasOnce => {
            both("브로커가 한 번씩만 있는 `replicas`", "each broker of `replicas` once")
        }
        PlanWanted::Once(name) => (format!("한 번만 나오는 {name}"), format!("{name} only once")),
    };
    let Place { line, column } = error.place;
    match lang {
        Lang::Ko => format!("{line}번째 줄 {column}번째 글자에 필요한 것은 {ko}입니다"),
        Lang::En => format!("line {line}, column {column}: expected {en}"),
    }
}
