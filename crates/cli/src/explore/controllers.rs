//! How many controllers may fail, in a sentence or two.

use highwater_explorer::quorum::{QuorumStep, tolerated_failures};
use highwater_phrase::Lang;

use crate::outcome::CommandResult;

pub(super) fn controllers(count: u8, lang: Lang) -> CommandResult {
    let found = tolerated_failures(count);
    let steps = found.fatal.iter().map(|step| match step {
        QuorumStep::Fail(id) => {
            lang.pick("컨트롤러 {} 중단", "controller {} fails").replace("{}", &id.to_string())
        }
        QuorumStep::TimeOut(id) => lang
            .pick("컨트롤러 {} 시간 초과", "controller {} times out")
            .replace("{}", &id.to_string()),
        QuorumStep::Write(id) => lang
            .pick("컨트롤러 {}만 레코드를 받음", "only controller {} gets a record")
            .replace("{}", &id.to_string()),
    });
    let steps = steps.collect::<Vec<_>>().join(", ");
    let (most, states) = (found.tolerated, found.states);
    let fatal = most + 1;
    let text = lang.pick(
        "컨트롤러 {count}개: 언제 어느 것이든 {most}개까지 죽어도 새 활성 컨트롤러를 뽑을 수 있습니다.\n\
         {fatal}개가 죽으면 뽑지 못합니다: {steps}.\n\
         브로커와 한 서버에 두면 서버 {fatal}대로 같은 일이 생기고, 브로커도 {fatal}개 잃습니다.\n\
         상태 {states}개를 모두 확인했습니다.\n",
        "{count} controllers: any {most} may fail at any time, and one of the others can be elected.\n\
         With {fatal} down nobody can be: {steps}.\n\
         On machines that they share with brokers, {fatal} machines are enough, and take {fatal} brokers along.\n\
         {states} states were seen.\n",
    );
    let values = [
        ("{count}", count.to_string()),
        ("{most}", most.to_string()),
        ("{fatal}", fatal.to_string()),
        ("{steps}", steps),
        ("{states}", states.to_string()),
    ];
    CommandResult::fine(
        values.iter().fold(text.to_owned(), |text, (mark, value)| text.replace(mark, value)),
    )
}
