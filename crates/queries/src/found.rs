//! Gives a scenario that the explorer found its title, its captions and the user's broker ids.

use std::rc::Rc;

use highwater_engine::Node;
use highwater_messages::{Lang, Locale, schedule};
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Action, Settings, Text, Timeline};

/// The text of the scenario in these languages. `question` is the explorer's name for what was searched,
/// and `caption` words the step with an index.
#[must_use]
pub fn with_captions(
    found: &str,
    question: &str,
    (langs, ids): (&[Lang], &NodeIds),
    caption: impl Fn(usize, &Locale) -> String,
) -> Option<String> {
    let text = |word: &dyn Fn(Lang) -> String| {
        let [ko, en] = [Lang::Ko, Lang::En].map(|it| langs.contains(&it).then(|| word(it).into()));
        Text { ko, en }
    };
    let title = text(&|lang| schedule::question(lang, question).to_owned());
    let mut scenario = Scenario::parse(found).ok()?.with_texts(title, Text::default());
    let actions = scenario.script_mut().iter_mut().map(|statement| &mut statement.action);
    for (index, action) in actions.filter(|action| matches!(action, Action::Say(_))).enumerate() {
        *action = Action::Say(text(&|lang| caption(index, &Locale::new(lang, ids))));
    }
    Some(scenario.with_node_ids(ids).to_string())
}

/// A finding that ends by healing the links between brokers, which it has cut only to hold fetches back. Otherwise the
/// followers would leave the ISR after its last step.
#[must_use]
pub fn with_healed_links(found: &str) -> Option<String> {
    let scenario = Rc::new(Scenario::parse(found).ok()?);
    let run = Timeline::run_to_end(Rc::clone(&scenario), Settings::NONE).ok()?;
    let cuts =
        run.last().cut_links().filter(|link| matches!(link, (Node::Broker(_), Node::Broker(_))));
    let ids = scenario.node_ids();
    let lines = cuts.map(|(a, b)| format!("heal {} {}\n", a.name(ids), b.name(ids)));
    Some([found.to_owned()].into_iter().chain(lines).collect())
}
