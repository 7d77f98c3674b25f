//! The answer for an application, between the controls that it depends on.

use highwater_application::{Choice, Refusal};
use highwater_messages::{Lang, my_app as words};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::form::Select;
use super::mark::Mark;
use super::messages::{ApplicationAnswer, ApplicationOptions};
use super::page::Message;

const REPLICAS_MAX: u8 = 5;

#[derive(Properties, PartialEq)]
pub(super) struct ApplicationProps {
    pub(super) lang: Lang,
    pub(super) answer: Result<ApplicationAnswer, Refusal>,
    /// The controls, which can be ahead of the answer.
    pub(super) options: ApplicationOptions,
    pub(super) send: Callback<Message>,
}

#[component]
pub(super) fn Application(props: &ApplicationProps) -> Html {
    let lang = props.lang;
    let answer = match &props.answer {
        Ok(answer) => answer,
        Err(Refusal { message, choices }) => {
            return html! {
                <section class="application" data-testid="application">
                    <p class="error" role="alert">{ message }</p>
                    <div class="switches">{ for choices.iter().map(|choice| props.select(choice)) }</div>
                </section>
            };
        }
    };
    let (verdict, conditions) = answer.sentences.split_at(1);
    let mark = Mark::Risk(answer.risk);
    html! {
        <section class="application" data-testid="application">
            if let Some(values) = answer.sliders.map(|values| props.options.sliders.unwrap_or(values)) {
                <div class="pair">
                    { props.slider("app-rf", words::replication_factor(lang), values, 0) }
                    { props.slider("app-min-isr", "min.insync.replicas".to_owned(), values, 1) }
                </div>
            }
            <h2 class={classes!("headline", mark.class())} aria-live="polite">{ mark.symbol() }{ verdict.concat() }<span>{ " " }{ conditions.join(" ") }</span></h2>
            <div class="open">{ for answer.questions.iter().map(|choice| props.select(choice)) }</div>
            // `highwater_assessment::html` has escaped every text.
            <div class="rows">{ Html::from_html_unchecked(answer.html.clone().into()) }</div>
            <fieldset>
                <legend>{ words::switches(lang).trim_end_matches(':').to_owned() }</legend>
                <div class="switches">{ for answer.switches.iter().map(|choice| props.select(choice)) }</div>
            </fieldset>
        </section>
    }
}

impl ApplicationProps {
    fn slider(&self, id: &'static str, label: String, values: [u8; 2], index: usize) -> Html {
        let oninput = self.send.reform(move |event: InputEvent| {
            let mut values = values;
            values[index] =
                event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or(1);
            // The slider that is moved takes the other one along, so that the minimum can be reached.
            values[1 - index] =
                if index == 0 { values[1].min(values[0]) } else { values[0].max(values[1]) };
            Message::edit(move |fields| fields.application.sliders = Some(values))
        });
        html! {
            <label class="field">
                <span>{ label }{ " " }<b>{ values[index] }</b></span>
                <input {id} type="range" min="1" max={REPLICAS_MAX.to_string()} value={values[index].to_string()} {oninput} />
            </label>
        }
    }

    fn select(&self, choice: &Choice) -> Html {
        let name = choice.name.clone();
        let onchange = self.send.reform(move |event: Event| {
            let (name, value) =
                (name.clone(), event.target_unchecked_into::<HtmlSelectElement>().value());
            Message::edit(move |fields| {
                fields.application.values.retain(|(other, _)| *other != name);
                fields.application.values.push((name, value));
            })
        });
        let chosen = self
            .options
            .values
            .iter()
            .find(|(name, _)| *name == choice.name)
            .map(|(_, value)| value);
        let value = chosen.or(choice.value.as_ref()).cloned().unwrap_or_default();
        let unanswered = choice.value.is_none().then(|| (String::new(), words::choose(self.lang)));
        let options = unanswered.into_iter().chain(choice.values.iter().cloned());
        let options: Html =
            options.map(|(value, label)| html! { <option {value}>{ label }</option> }).collect();
        html! {
            <label class="field" key={choice.name.clone()}>
                { &choice.label }<Select id={format!("app-{}", choice.name)} {value} {onchange} {options} />
            </label>
        }
    }
}
