//! The right side of the page: the status of the check, and its answer.

use highwater_application::{FileAccount, FileStatus, Finding, Part};
use highwater_messages::{checks, cluster as text, my_app};
use yew::prelude::*;

use super::{MARKDOWN_FILE, Message, Page, Status};
use crate::cluster::application::Application;
use crate::cluster::fields::Change;
use crate::cluster::mark::Mark;
use crate::cluster::picture::Picture;
use crate::cluster::verdict;

/// `highwater_assessment::html` has escaped every text.
fn document(html: Option<&String>) -> Option<Html> {
    html.map(|html| Html::from_html_unchecked(html.clone().into()))
}

impl Page {
    /// The parts are in the order of their findings.
    pub(super) fn answer(&self) -> Html {
        let findings = &self.documents.findings;
        let is_application_first = findings.first().is_none_or(|it| it.part == Part::Application);
        let application = self.documents.application.as_ref().map(|answer| {
            html! { <Application lang={self.lang} answer={answer.clone()} options={self.fields.application.clone()} send={&self.send} /> }
        });
        let has_both =
            application.is_some() && findings.iter().any(|it| it.part != Part::Application);
        let mut parts = [("cluster", Some(self.cluster())), ("application", application)];
        if is_application_first {
            parts.reverse();
        }
        html! {
            <div id="answer" aria-busy={self.is_busy().to_string()}>
                { self.files(|it| it.is_damaged && !it.is_of_cluster, "error") }
                if has_both {
                    <ol class="ranking" aria-label={my_app::findings(self.lang)}>{ for findings.iter().map(|it| self.finding(it)) }</ol>
                }
                <div>{ for parts.into_iter().map(|(key, part)| html! { <div {key}>{ for part }</div> }) }</div>
                if self.documents.application.is_some() || self.documents.files.iter().any(|it| it.status != FileStatus::Used) {
                    <section data-testid="files">
                        <h3>{ my_app::files(self.lang) }</h3>
                        { self.files(|_| true, "files") }
                    </section>
                }
                if self.report.is_none() && self.documents.application.as_ref().is_some_and(Result::is_ok) {
                    { self.markdown() }
                }
            </div>
        }
    }

    fn finding(&self, Finding { part, harm, text }: &Finding) -> Html {
        let application =
            self.documents.application.iter().flatten().find(|_| *part == Part::Application);
        let (lang, mark) =
            (self.lang, application.map_or(Mark::of_harm(*harm), |it| Mark::Risk(it.risk)));
        let subject = if *part == Part::Application {
            my_app::about_application(lang)
        } else {
            my_app::about_cluster(lang)
        };
        html! { <li class={mark.class()}><span class="badge">{ mark.symbol() }{ subject }</span><span>{ text }</span></li> }
    }

    fn files(&self, is_listed: fn(&FileAccount) -> bool, class: &'static str) -> Html {
        let items = Vec::from_iter(
            self.documents
                .files
                .iter()
                .filter(|it| is_listed(it))
                .map(|it| html! { <li>{ &it.text }</li> }),
        );
        html! { if !items.is_empty() { <ul {class}>{ for items }</ul> } }
    }

    fn markdown(&self) -> Html {
        let (lang, markdown) = (self.lang, &self.documents.markdown);
        html! {
            <div>
                // Copying changes the button's text, so each answer has its own button.
                <div class="row markdown" key={markdown.as_str()}>
                    <pre hidden=true>{ markdown }</pre>
                    <button type="button" data-copy="">{ text::copy_markdown(lang) }</button>
                    <button type="button" onclick={self.send.reform(|_| Message::DownloadAnswer)}>{ text::download(lang, MARKDOWN_FILE) }</button>
                </div>
            </div>
        }
    }

    fn cluster(&self) -> Html {
        let (lang, is_restart, documents) =
            (self.lang, self.fields.change == Change::Restart, &self.documents);
        let has_application = documents.application.as_ref().is_some_and(Result::is_ok);
        html! {
            <>
                if let Some(report) = &self.report {
                    <div class="overview">
                        { verdict::view(report, documents.run.clone().map(AttrValue::from), lang) }
                        if !report.brokers.is_empty() {
                            <Picture key={is_restart.to_string()} {lang} {report} {is_restart} down={self.down.clone()} set_down={self.send.reform(Message::SetDown)} />
                        }
                    </div>
                }
                if self.report.is_some() || documents.explanation.is_some() && !has_application {
                    { self.markdown() }
                }
                if let Some(report) = &self.report {
                    <p class="hint" data-testid="read">{ report.input.lines.join(" ") }</p>
                    <details id="findings">
                        <summary>{ checks::details(lang, report.recommendations.len()) }</summary>
                        <div>{ for document(documents.report.as_ref()) }</div>
                    </details>
                }
                if let Some(explanation) = document(documents.explanation.as_ref()) {
                    <div class="explain" data-testid="explanation">{ explanation }</div>
                }
            </>
        }
    }

    pub(super) fn status_line(&self) -> Html {
        let lang = self.lang;
        let (class, message, progress) = match &self.status {
            Status::Empty => ("out-of-sight", String::new(), None),
            Status::Done => match self.fields.missing_value(lang) {
                Some(request) if self.report.is_some() => ("notice", request, None),
                _ => ("out-of-sight", text::done(lang), None),
            },
            Status::Waiting { .. } => ("working", text::working(lang), None),
            Status::Working(progress) => ("working", text::working(lang), *progress),
            Status::Cancelled => ("notice", text::cancelled(lang), None),
            Status::Invalid(error) => ("error", error.message.clone(), None),
            Status::Failed(reason) => ("error", text::failed(lang, reason), None),
        };
        html! {
            <div {class}>
                <span id="said" role="status">{ message }</span>
                if self.is_busy() {
                    <progress aria-labelledby="said" max={progress.map(|it| it.total.to_string())} value={progress.map(|it| it.done.to_string())} />
                    <button type="button" onclick={self.send.reform(|_| Message::Cancel)}>{ text::cancel(lang) }</button>
                }
            </div>
        }
    }
}
