//! Form controls whose value follows the store.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::filtered;

#[derive(PartialEq, Properties)]
pub(super) struct SelectProps {
    pub id: &'static str,
    pub label: AttrValue,
    /// The value and the text of each option.
    pub options: Vec<(String, String)>,
    /// More options, each list under its heading.
    #[prop_or_default]
    pub groups: Vec<(String, Vec<(String, String)>)>,
    pub value: AttrValue,
    pub onchange: Callback<String>,
}

#[component]
pub(super) fn Select(props: &SelectProps) -> Html {
    let node = use_node_ref();
    // The `selected` attribute stops working once the user has made a choice.
    use_effect_with((node.clone(), props.value.clone()), |(node, value)| {
        if let Some(select) = node.cast::<HtmlSelectElement>() {
            select.set_value(value);
        }
    });
    let option = |(value, text): &(String, String)| html! { <option key={value.as_str()} value={value.clone()}>{ text }</option> };
    let shown = props.value.clone();
    let onchange = props.onchange.reform(move |event: Event| {
        // A choice that leaves the value as it is must not stay selected, or it could not be made again.
        let select = event.target_unchecked_into::<HtmlSelectElement>();
        let chosen = select.value();
        select.set_value(&shown);
        chosen
    });
    html! {
        <select ref={node} data-testid={props.id} aria-label={&props.label} {onchange}>
            <>{ for props.options.iter().map(option) }</>
            for (label, options) in &props.groups {
                <optgroup label={label.clone()}>{ for options.iter().map(option) }</optgroup>
            }
        </select>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct RangeProps {
    pub id: AttrValue,
    pub label: AttrValue,
    #[prop_or_default]
    pub min: u64,
    pub max: u64,
    pub value: u64,
    /// The value for a screen reader.
    #[prop_or_default]
    pub text: Option<AttrValue>,
    pub oninput: Callback<u64>,
    /// Called when the thumb is released at another value.
    #[prop_or_default]
    pub onchange: Option<Callback<Event>>,
}

#[component]
pub(super) fn Range(props: &RangeProps) -> Html {
    let oninput = filtered(&props.oninput, |event: InputEvent| {
        event.target_unchecked_into::<HtmlInputElement>().value().parse().ok()
    });
    html! {
        <input type="range" data-testid={&props.id} aria-label={&props.label} aria-valuetext={props.text.clone()}
            min={props.min.to_string()} max={props.max.to_string()} value={props.value.to_string()} {oninput}
            onchange={props.onchange.clone()} />
    }
}
