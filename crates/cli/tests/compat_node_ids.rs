//! Released functions write brokers with the ids that their caller has selected for the thread.
#![allow(deprecated)]

use highwater_answers::Question;
use highwater_engine::fact::Value;
use highwater_engine::{Fact, Node, Refusal};
use highwater_phrase::{Lang, caption, cause};
use highwater_protocol::control::LastKnownElr;
use highwater_protocol::{BrokerId, BrokerSet};
use highwater_scenario::parse;
use highwater_scene::Mark;

#[test]
fn the_selected_ids_apply_until_their_scope_ends() {
    let scenario =
        parse("scenario x\ncluster brokers=101,205 generation=elr\ntopic t rf=2\n").unwrap();
    let (second, mark) = (BrokerId(1), Mark::Broker(1));
    let texts = || {
        [
            second.to_string(),
            BrokerSet::of(second).to_string(),
            LastKnownElr::Leader(second).to_string(),
            Node::Broker(second).to_string(),
            Refusal::NotRunning(second).to_string(),
            caption::broker(Lang::En, 1),
            caption::set(&[1]),
            cause::Title::InIsr { broker: 1 }.say(Lang::Ko),
            mark.text(),
        ]
    };
    {
        let _ids = scenario.enter_node_ids();
        for text in texts() {
            assert!(text.contains("205"), "{text}");
        }
        assert_eq!((BrokerId::with_node_id(205), second.node_id()), (Some(second), 205));
        assert_eq!(Mark::parse("broker-205"), Some(mark));
        assert_eq!(Question::read("broker-205"), Ok(Question::Inspect("broker-205".to_owned())));
        assert_eq!(Fact::Started { broker: second }.values(), [("broker", Value::Number(205))]);
        let controller = Fact::ControllerStarted { controller: second };
        assert_eq!(controller.values(), [("controller", Value::Number(1))]);
    }
    for text in texts() {
        assert!(text.contains('1') && !text.contains("205"), "{text}");
    }
}
