//! The right side of the page: the status of the check, and its answer.

use highwater_messages::{checks, cluster as text};
use yew::prelude::*;

use super::{MARKDOWN_FILE, Message, Page, Status};
use crate::cluster::application::Application;
use crate::cluster::fields::Change;
use crate::cluster::picture::Picture;
use crate::cluster::verdict;

impl Page {
    pub(super) fn answer(&self) -> Html {
        let (lang, is_restart) = (self.lang, self.fields.change == Change::Restart);
        // `highwater_assessment::html` has escaped every text.
        let document = |html: &Option<AttrValue>| html.clone().map(Html::from_html_unchecked);
        html! {
            <div id="answer" aria-busy={self.is_busy().to_string()}>
                if let Some(answer) = &self.application {
                    <Application {lang} {answer} options={self.fields.application.clone()} send={&self.send} />
                }
                if let Some(report) = &self.report {
                    <div class="overview">
                        { verdict::view(report, self.run.clone(), lang) }
                        if !report.brokers.is_empty() {
                            <Picture key={is_restart.to_string()} {lang} {report} {is_restart} down={self.down.clone()} set_down={self.send.reform(Message::SetDown)} />
                        }
                    </div>
                }
                // Copying changes the button's text, so each answer has its own button.
                <div class="row markdown" key={self.markdown.as_str()}>
                    <pre hidden=true>{ &self.markdown }</pre>
                    <button type="button" data-copy="">{ text::copy_markdown(lang) }</button>
                    <button type="button" onclick={self.send.reform(|_| Message::DownloadAnswer)}>{ text::download(lang, MARKDOWN_FILE) }</button>
                </div>
                if let Some(report) = &self.report {
                    <p class="hint" data-testid="read">{ report.input.lines.join(" ") }</p>
                    <details id="findings">
                        <summary>{ checks::details(lang, report.recommendations.len()) }</summary>
                        <div>{ for document(&self.sections) }</div>
                    </details>
                }
                if let Some(explanation) = document(&self.explanation) {
                    <div class="explain" data-testid="explanation">{ explanation }</div>
                }
            </div>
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
