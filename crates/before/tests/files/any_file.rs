//! What holds for any input. The fuzz target runs this too.
#![allow(deprecated)]

use highwater_before::compat::explain;
use highwater_before::files::Input;
use highwater_phrase::Lang;

pub(crate) fn any(data: &[u8]) {
    let text = highwater_input::decode_lossy(data);
    let lines = text.split('\n').count();
    let explanation = match explain(&[Input::new("", &text)], Lang::En) {
        None => return,
        Some(Err(error)) => return assert!(error.line <= lines, "{error}"),
        Some(Ok(explanation)) => explanation,
    };
    assert!(!explanation.to_text(Lang::En, true).contains('\x1b'));
    assert!(explanation.rest.iter().all(|rest| rest.split('\n').count() == lines));
    for section in &explanation.sections {
        assert!(!section.headline.is_empty());
        let mut segments = section.bars.iter().flat_map(|bar| &bar.segments);
        assert!(segments.all(|it| it.from <= it.to && it.to <= 100));
        if let Some(scenario) = &section.scenario {
            assert!(highwater_scenario::parse(scenario).is_ok(), "{scenario}");
        }
    }
}
