//! The form: the input, the planned change, and what the input may not say.

use std::rc::Rc;

use highwater_cluster_check::EventKind;
use highwater_cluster_check::files::examples;
use highwater_messages::playground::Text;
use highwater_messages::{Lang, checks, cluster as text, copies, files, grouped, my_app};
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::attachments::{large_paste, listed};
use super::fields::{Change, Fields};
use super::page::Message;

/// Each major version of Kafka, with its first and last minor version.
const VERSIONS: [(u8, u8, u8); 5] = [(4, 0, 4), (3, 0, 9), (2, 0, 8), (1, 0, 1), (0, 8, 11)];

type Setter = fn(&mut Fields, String);

#[derive(Properties, PartialEq)]
pub(super) struct FormProps {
    pub(super) lang: Lang,
    pub(super) fields: Rc<Fields>,
    /// The id of the field that has an error.
    pub(super) invalid: Option<String>,
    /// The options apply only to topics.
    pub(super) has_options: bool,
    /// The page is about an application, because of its address or its input.
    pub(super) is_for_application: bool,
    /// A check is not known for lack of a rate or of the free space.
    pub(super) needs_rates: bool,
    /// The description may have only some of the topics.
    pub(super) may_lack_topics: bool,
    pub(super) can_undo_example: bool,
    pub(super) send: Callback<Message>,
}

#[component]
pub(super) fn Form(props: &FormProps) -> Html {
    let FormProps { lang, ref fields, ref send, .. } = *props;
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        Message::Submit
    });
    let onchange = send.reform(|event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let files = listed(input.files());
        // Otherwise choosing the same file again is no change.
        input.set_value("");
        Message::Attach(files)
    });
    let onpaste = send.filter_reform(move |event: Event| {
        let Some(file) = large_paste(&event, lang) else { return Some(Message::Pasting) };
        event.prevent_default();
        let area: HtmlTextAreaElement = event.target_unchecked_into();
        area.set_range_text("").ok()?;
        Some(Message::Pasted(area.value(), file))
    });
    let (title, intro, label, example) = if props.is_for_application {
        (
            my_app::question(lang),
            my_app::intro(lang),
            my_app::input(lang),
            Fields::with_text(highwater_application::EXAMPLE),
        )
    } else {
        (text::title(lang), text::intro(lang), text::input(lang), Fields::example(fields.change))
    };
    html! {
        <form id="question" {onsubmit}>
            <h1>{ title }</h1>
            <p class="hint">{ intro }</p>
            <div onpaste={move |event| _ = onpaste.emit(event)}>
                { props.area("description", label, &fields.text, |fields, value| fields.text = value) }
            </div>
            { props.attachments() }
            if props.may_lack_topics || fields.has_all_topics {
                <label class="choice">
                    <input id="all-topics" type="checkbox" checked={fields.has_all_topics} onchange={props.edit(|fields, _| fields.has_all_topics = !fields.has_all_topics)} />
                    { checks::all_topics(lang) }
                </label>
            }
            <div class="row">
                <button class="primary">{ text::check(lang) }</button>
                if props.can_undo_example {
                    <button type="button" onclick={send.reform(|_| Message::UndoExample)}>{ text::undo_example(lang) }</button>
                } else {
                    <button type="button" id="example" onclick={send.reform(move |_| Message::Example(Box::new(example.clone())))}>
                        { text::example(lang) }
                    </button>
                }
                <label class="button">{ text::open_files(lang) }<input type="file" class="out-of-sight" multiple=true {onchange} /></label>
            </div>
            if !props.is_for_application {
                { props.other_examples() }
            }
            if props.has_options {
                { props.change() }
                { props.cluster() }
                { props.more_options() }
            } else if props.is_for_application || !fields.kafka.is_empty() {
                { props.version() }
            }
        </form>
    }
}

impl FormProps {
    /// A listener that changes the fields.
    fn edit<E: 'static>(&self, change: impl Fn(&mut Fields, E) + Copy + 'static) -> Callback<E> {
        self.send.reform(move |event| Message::edit(move |fields| change(fields, event)))
    }

    fn invalid(&self, id: &str) -> Option<&'static str> {
        (self.invalid.as_deref() == Some(id)).then_some("true")
    }

    fn area(&self, id: &'static str, label: String, value: &str, set: Setter) -> Html {
        let oninput = self.edit(move |fields, event: InputEvent| {
            set(fields, event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let placeholder =
            if self.is_for_application { "application.yml" } else { "kafka-topics.sh --describe" };
        html! {
            <label class="field">
                { label }
                <textarea {id} rows="7" placeholder={(id == "description").then_some(placeholder)} value={value.to_owned()} {oninput} aria-invalid={self.invalid(id)}
                    spellcheck="false" autocapitalize="off" autocomplete="off" />
            </label>
        }
    }

    fn input(
        &self,
        id: &'static str,
        label: String,
        placeholder: &str,
        value: &str,
        set: Setter,
    ) -> Html {
        let oninput = self.edit(move |fields, event: InputEvent| {
            set(fields, event.target_unchecked_into::<HtmlInputElement>().value())
        });
        html! {
            <label class="field">
                { label }
                <input {id} placeholder={placeholder.to_owned()} value={value.to_owned()} {oninput} aria-invalid={self.invalid(id)}
                    spellcheck="false" autocapitalize="off" autocomplete="off" />
            </label>
        }
    }

    /// Each choice has a value and a name.
    fn select(
        &self,
        id: &'static str,
        label: String,
        choices: Vec<(String, String)>,
        current: &str,
        set: Setter,
    ) -> Html {
        let onchange = self.edit(move |fields, event: Event| {
            set(fields, event.target_unchecked_into::<HtmlSelectElement>().value())
        });
        let choices = [(String::new(), text::not_given(self.lang))].into_iter().chain(choices);
        let options: Html =
            choices.map(|(value, name)| html! { <option {value}>{ name }</option> }).collect();
        html! {
            <label class="field">{ label }<Select {id} value={current.to_owned()} {onchange} invalid={self.invalid(id)} {options} /></label>
        }
    }

    fn on_or_off(&self) -> Vec<(String, String)> {
        [(true, Text::On), (false, Text::Off)]
            .map(|(value, name)| (value.to_string(), name.text(self.lang).to_owned()))
            .into()
    }

    fn attachments(&self) -> Html {
        let rows = self.fields.attachments.iter().enumerate().map(|(index, file)| {
            let onclick = self.edit(move |fields, _| drop(fields.attachments.remove(index)));
            html! {
                <p class="attachment">
                    <span>{ &file.name }</span>
                    <small>{ grouped(file.size.div_ceil(1000) as u64) }{ " kB" }</small>
                    <button type="button" aria-label={text::remove(self.lang, &file.name)} {onclick}>{ "×" }</button>
                </p>
            }
        });
        rows.collect()
    }

    fn other_examples(&self) -> Html {
        let button = |label: fn(Lang) -> String, text: &'static str| {
            let onclick =
                self.send.reform(move |_| Message::Example(Box::new(Fields::with_text(text))));
            html! { <button type="button" class="link" {onclick}>{ label(self.lang) }</button> }
        };
        html! {
            <p class="examples hint">
                { text::other_examples(self.lang) }
                { button(my_app::example, highwater_application::EXAMPLE) }
                { button(files::example_log, examples::LOG) }
                { button(files::example_epochs, examples::EPOCHS) }
                { button(files::example_high_watermarks, examples::HIGH_WATERMARKS) }
                { button(files::example_compose, examples::COMPOSE) }
                { button(files::example_group, examples::CONSUMER_GROUP) }
            </p>
        }
    }

    fn change(&self) -> Html {
        let FormProps { lang, ref fields, .. } = *self;
        let radio = |change: Change, label: String| {
            let onchange = self.edit(move |fields, _| fields.change = change);
            html! { <label class="choice"><input type="radio" name="change" checked={fields.change == change} {onchange} />{ label }</label> }
        };
        html! {
            <fieldset>
                <legend>{ text::change(lang) }</legend>
                { radio(Change::None, text::no_change(lang)) }
                { radio(Change::Restart, checks::restart_node(lang)) }
                { radio(Change::Plan, text::reassign(lang)) }
                { radio(Change::Minimum, text::set_minimum(lang)) }
                { radio(Change::Replace, copies::replace(lang)) }
                if fields.change == Change::Plan {
                    { self.area("plan", text::plan(lang), &fields.plan, |fields, value| fields.plan = value) }
                } else if fields.change == Change::Minimum {
                    { self.input("minimum", text::new_value(lang), "", &fields.minimum, |fields, value| fields.minimum = value) }
                } else if fields.change == Change::Replace {
                    { self.input("brokers", copies::broker_field(lang), "", &fields.node, |fields, value| fields.node = value) }
                } else if fields.change == Change::Restart {
                    { self.input("brokers", checks::node_field(lang), "", &fields.node, |fields, value| fields.node = value) }
                }
                if self.needs_rates || fields.has_rates() {
                    { self.rates() }
                }
            </fieldset>
        }
    }

    fn rates(&self) -> Html {
        let FormProps { lang, ref fields, .. } = *self;
        html! {
            <>
                <div class="pair">
                    { self.input("write-rate", copies::write_rate_field(lang), &copies::example(lang, "orders=5MB/s"), &fields.write_rates, |fields, value| fields.write_rates = value) }
                    { self.input("throttle", copies::throttle_field(lang), &copies::example(lang, "50MB/s"), &fields.throttle, |fields, value| fields.throttle = value) }
                    { self.input("bandwidth", copies::bandwidth_field(lang), "100MB/s", &fields.bandwidth, |fields, value| fields.bandwidth = value) }
                    { self.input("free-space", copies::free_space_field(lang), &copies::example(lang, "500GB"), &fields.free_space, |fields, value| fields.free_space = value) }
                </div>
                <p class="hint">{ copies::rates_hint(lang) }</p>
            </>
        }
    }

    fn version(&self) -> Html {
        let versions = VERSIONS.into_iter().flat_map(|(major, first, last)| {
            (first..=last).rev().map(move |minor| format!("{major}.{minor}"))
        });
        let versions = versions.map(|version| (version.clone(), version)).collect();
        self.select(
            "kafka",
            text::version(self.lang),
            versions,
            &self.fields.kafka,
            |fields, value| fields.kafka = value,
        )
    }

    fn cluster(&self) -> Html {
        let FormProps { lang, ref fields, .. } = *self;
        html! {
            <>
                <div class="pair">
                    { self.version() }
                    { self.select("elr", "ELR".to_owned(), self.on_or_off(), &fields.elr, |fields, value| fields.elr = value) }
                </div>
                { self.input("racks", text::racks(lang), "1,2=a 3,4=b", &fields.racks, |fields, value| fields.racks = value) }
            </>
        }
    }

    fn more_options(&self) -> Html {
        let FormProps { lang, ref fields, .. } = *self;
        let on_separate =
            self.edit(|fields, _| fields.separate_controllers = !fields.separate_controllers);
        html! {
            <details>
                <summary>{ text::more_options(lang) }</summary>
                { self.input("inherited-minimum", text::inherited(lang, "min.insync.replicas"), "",
                    &fields.inherited_minimum, |fields, value| fields.inherited_minimum = value) }
                { self.select("inherited-unclean", text::inherited(lang, "unclean.leader.election.enable"), self.on_or_off(),
                    &fields.inherited_unclean, |fields, value| fields.inherited_unclean = value) }
                <label class="choice">
                    <input type="checkbox" checked={fields.separate_controllers} onchange={on_separate} />{ text::separate(lang) }
                </label>
                if !fields.separate_controllers {
                    { self.input("controllers", text::controllers(lang), "1,2,3", &fields.controllers, |fields, value| fields.controllers = value) }
                }
                { self.input("now", text::now(lang), "2027-01-05T09:30:00Z", &fields.now, |fields, value| fields.now = value) }
                if fields.change == Change::None {
                    <fieldset><legend>{ text::faults(lang) }</legend>{ for EventKind::FAULTS.map(|kind| self.fault(kind)) }</fieldset>
                }
            </details>
        }
    }

    fn fault(&self, kind: EventKind) -> Html {
        let checked = !self.fields.excluded_faults.iter().any(|name| name == kind.name());
        let onchange = self.edit(move |fields, _| {
            fields.excluded_faults.retain(|name| name != kind.name());
            fields.excluded_faults.extend(checked.then(|| kind.name().to_owned()));
        });
        html! { <label class="choice"><input type="checkbox" {checked} {onchange} />{ kind.label(self.lang) }</label> }
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct SelectProps {
    pub(super) id: AttrValue,
    pub(super) value: String,
    #[prop_or_default]
    pub(super) invalid: Option<&'static str>,
    pub(super) onchange: Callback<Event>,
    pub(super) options: Html,
}

/// Browsers ignore the `selected` attribute of an option that the user has picked, so the value is set as a property.
#[component]
pub(super) fn Select(props: &SelectProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), props.value.clone()), |(node, value)| {
        if let Some(select) = node.cast::<HtmlSelectElement>() {
            select.set_value(value);
        }
    });
    html! { <select ref={node} id={&props.id} onchange={&props.onchange} aria-invalid={props.invalid}>{ props.options.clone() }</select> }
}
