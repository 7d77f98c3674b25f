//! What holds for any input. The fuzz target runs this too.

use highwater_cluster_check::cluster::Options;
use highwater_cluster_check::files::{Error, Explanation, Input};
use highwater_cluster_check::inputs::{Checked, check};
use highwater_messages::Lang;
use highwater_scenario::model::Scenario;

/// The explanation of the files in the inputs, if they have any.
pub(crate) fn explain(inputs: &[Input<'_>], lang: Lang) -> Option<Result<Explanation, Error>> {
    let checked = check(inputs, &Options::default(), lang, &mut |_| {});
    checked
        .map(|checked| match checked {
            Checked::Files(explanation) => Some(explanation),
            Checked::Topics { explanation, .. } => explanation,
        })
        .transpose()
}

pub(crate) fn any(data: &[u8]) {
    let text = highwater_input::decode(data);
    let lines = text.split('\n').count();
    let explanation = match explain(&[Input::new("", &text)], Lang::En) {
        None => return,
        Some(Err(error)) => return assert!(error.line <= lines, "{error}"),
        Some(Ok(explanation)) => explanation,
    };
    assert!(!explanation.to_text(Lang::En, true).contains('\x1b'));
    for section in &explanation.sections {
        assert!(!section.headline.is_empty());
        let mut segments = section.bars.iter().flat_map(|bar| &bar.segments);
        assert!(segments.all(|it| it.from <= it.to && it.to <= 100));
        if let Some(scenario) = &section.scenario {
            assert!(Scenario::parse(scenario).is_ok(), "{scenario}");
        }
    }
}
