//! Gives a scenario that the explorer found its title, its captions and the user's broker ids.

use highwater_phrase::{Lang, Locale, schedule};
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Action, Text};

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
