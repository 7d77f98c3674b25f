//! The root component: the form's values, the worker and the latest answer. Every edit starts a new check.

mod result;

use std::rc::Rc;

use gloo::file::ObjectUrl;
use gloo::timers::callback::Timeout;
use highwater_application::ANSWER_MARK;
use highwater_cluster_check::cluster::{CheckName, CheckStatus, Progress, Report, Unknown};
use highwater_cluster_check::medium::Button;
use highwater_messages::playground::Text;
use highwater_messages::{Lang, cluster as text};
use web_sys::File;
use yew::html::Scope;
use yew::prelude::*;

use super::fields::{Change, Fields};
use super::form::Form;
use super::guide::Guide;
use super::messages::{Documents, InputError, Request, Response};
use super::{attachments, buttons};
use crate::components::SiteHeader;
use crate::worker::Worker;
use crate::{fetch, page, prefs};

/// How long after the last keystroke a check starts.
const TYPING_PAUSE_MS: u32 = 300;
const MARKDOWN_FILE: &str = "answer.md";

pub(super) enum Message {
    Edit(Box<dyn FnOnce(&mut Fields)>),
    Example(Box<Fields>),
    UndoExample,
    Attach(Vec<File>),
    /// What is left in the text area, and the paste.
    Pasted(String, File),
    /// The next edit is a paste into the input.
    Pasting,
    NotAttached(String),
    /// Checks the input, and moves to the answer or the invalid field.
    Submit,
    Check,
    Cancel,
    /// Simulates that exactly these brokers are shut down.
    SetDown(Vec<u32>),
    Press(Button),
    DownloadAnswer,
    SwitchLanguage,
    Language(Lang),
    Response(Result<Response, String>),
}

impl Message {
    pub(super) fn edit(change: impl FnOnce(&mut Fields) + 'static) -> Message {
        Message::Edit(Box::new(change))
    }
}

enum Status {
    Empty,
    /// Dropping the timer cancels it.
    Waiting {
        _timer: Timeout,
    },
    Working(Option<Progress>),
    Done,
    Cancelled,
    Invalid(InputError),
    Failed(String),
}

#[derive(Properties, PartialEq)]
pub(super) struct PageProps {
    pub(super) lang: Lang,
    pub(super) text: String,
    pub(super) wants_example: bool,
}

pub(super) struct Page {
    lang: Lang,
    fields: Rc<Fields>,
    /// The user's own input, while an example replaces it.
    replaced: Option<Rc<Fields>>,
    is_example: bool,
    down: Vec<u32>,
    status: Status,
    worker: Option<Worker<Request>>,
    report: Option<Rc<Report>>,
    documents: Documents,
    /// Whether the address asks for an application's answer.
    asks_about_application: bool,
    download: Option<ObjectUrl>,
    moves_to_result: bool,
    is_pasting: bool,
    /// Where the picture was when a broker was pressed. The text above the picture can change its height.
    picture_top: Option<f64>,
    send: Callback<Message>,
}

impl Component for Page {
    type Message = Message;
    type Properties = PageProps;

    fn create(context: &Context<Self>) -> Page {
        let PageProps { lang, ref text, wants_example } = *context.props();
        let change = match prefs::fragment().as_str() {
            "reassign" => Change::Plan,
            "restart" => Change::Restart,
            _ => Change::None,
        };
        let typed = Fields { text: text.clone(), change, ..Fields::default() };
        let mut page = Page {
            lang,
            fields: Rc::new(typed),
            replaced: None,
            is_example: false,
            down: Vec::new(),
            status: Status::Empty,
            worker: None,
            report: None,
            documents: Documents::default(),
            asks_about_application: prefs::fragment() == "application",
            download: None,
            moves_to_result: false,
            is_pasting: false,
            picture_top: None,
            send: context.link().callback(|message| message),
        };
        if page.fields.is_empty() && !wants_example {
            page.worker().send(&Request::WarmUp(lang));
        }
        page.send.emit(if wants_example && page.asks_about_application {
            Message::Example(Box::new(Fields::with_text(highwater_application::EXAMPLE)))
        } else if wants_example {
            Message::Example(Box::new(Fields::example(change)))
        } else {
            Message::Check
        });
        page
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Edit(change) => {
                self.edit(change);
                if std::mem::take(&mut self.is_pasting) {
                    self.submit();
                }
            }
            // Rendering now would reset the text area before the browser has pasted.
            Message::Pasting => {
                self.is_pasting = true;
                return false;
            }
            Message::Example(example) => {
                if !self.is_example && !self.fields.is_empty() {
                    self.replaced = Some(self.fields.clone());
                }
                self.replace(*example);
                self.is_example = true;
                self.submit();
            }
            Message::UndoExample => {
                let own = self.replaced.take().unwrap_or_default();
                self.replace(Rc::unwrap_or_clone(own));
            }
            Message::Attach(files) => self.attach(context.link(), files),
            Message::Pasted(rest, file) => {
                self.edit(|fields| fields.text = rest);
                self.attach(context.link(), vec![file]);
            }
            Message::NotAttached(reason) => {
                self.end(Status::Invalid(InputError::new("description", reason)))
            }
            Message::Submit => self.submit(),
            Message::Check if self.fields.is_empty() => self.end(Status::Empty),
            Message::Check => self.check(),
            Message::Cancel => self.end(Status::Cancelled),
            Message::SetDown(down) => {
                self.down = down;
                self.picture_top = picture_top();
                self.check();
            }
            Message::Press(button) => self.press(button),
            Message::DownloadAnswer => {
                let text = format!("{}\n{ANSWER_MARK}\n", self.documents.markdown);
                self.download = buttons::download(MARKDOWN_FILE, &text, "text/markdown");
            }
            Message::SwitchLanguage => {
                let other = self.lang.pick(Lang::En, Lang::Ko);
                prefs::remember_language(other);
                context.link().send_future_batch(async move {
                    fetch::install(other, fetch::cluster_words(other))
                        .await
                        .then_some(Message::Language(other))
                });
            }
            Message::Language(lang) => {
                self.lang = lang;
                prefs::show_address(
                    format!("?lang={}#{}", lang.tag(), prefs::fragment()).trim_end_matches('#'),
                );
                self.send.emit(Message::Check);
            }
            Message::Response(response) => self.receive(response),
        }
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let Page { lang, ref send, .. } = *self;
        let invalid = match &self.status {
            Status::Invalid(error) => Some(error.field.clone()),
            _ => None,
        };
        let Documents { ref application, ref explanation, has_cluster, .. } = self.documents;
        let is_for_application =
            self.asks_about_application || application.is_some() && !has_cluster;
        // A field stays while it has an error or a question, whatever the inputs are.
        let has_options = self.report.is_some()
            || invalid.as_ref().is_some_and(|field| field != "description")
            || self.fields.change != Change::None
            || explanation.is_none() && (has_cluster || !is_for_application);
        let may_lack_topics = self
            .report
            .as_ref()
            .is_some_and(|it| it.unknowns.iter().any(|it| it.unknown == Unknown::Partitions));
        let needs_rates = self.report.iter().flat_map(|report| &report.checks).any(|check| {
            check.status == CheckStatus::NotKnown
                && matches!(check.name, CheckName::DiskSpace | CheckName::Throttles)
        });
        let ondrop = send.filter_reform(|event: DragEvent| {
            let files = Some(attachments::listed(event.data_transfer()?.files()))
                .filter(|files| !files.is_empty())?;
            event.prevent_default();
            Some(Message::Attach(files))
        });
        let onclick = send.filter_reform(move |it| buttons::pressed(&it, lang).map(Message::Press));
        html! {
            <>
                <SiteHeader {lang} current={Text::NavCluster} on_language={send.reform(|_| Message::SwitchLanguage)} />
                <main class="cluster" ondragover={|event: DragEvent| event.prevent_default()} ondrop={move |event| _ = ondrop.emit(event)}>
                    <Form {lang} fields={&self.fields} {invalid} {has_options} {is_for_application} {needs_rates} {may_lack_topics} can_undo_example={self.replaced.is_some()} {send} />
                    <div id="result" onclick={move |event| _ = onclick.emit(event)}>
                        { self.status_line() }
                        if self.report.is_some() || explanation.is_some() || application.is_some() || self.documents.files.iter().any(|it| !it.is_of_cluster) {
                            { self.answer() }
                        } else if !self.is_busy() {
                            <Guide {lang} {is_for_application} />
                        }
                    </div>
                </main>
            </>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        page::entitle(&format!("{} — Highwater", text::title(self.lang)), self.lang.tag());
        if !self.is_busy()
            && let Some(before) = self.picture_top.take()
            && let Some((now, window)) = picture_top().zip(web_sys::window())
        {
            #[expect(clippy::float_arithmetic, reason = "the browser gives positions as floats")]
            window.scroll_by_with_x_and_y(0.0, now - before);
        }
        if !self.moves_to_result {
            return;
        }
        self.moves_to_result = self.is_busy();
        if let Status::Invalid(error) = &self.status {
            page::focus(&format!("#{}", error.field));
        }
        if let Some(result) = page::element("result").filter(|result| {
            page::is_small()
                || self.report.is_some() && result.get_bounding_client_rect().top() < 0.0
        }) {
            result.scroll_into_view();
        }
    }
}

fn picture_top() -> Option<f64> {
    Some(page::element("cluster-picture")?.get_bounding_client_rect().top())
}

impl Page {
    fn is_busy(&self) -> bool {
        matches!(self.status, Status::Waiting { .. } | Status::Working(_))
    }

    fn worker(&mut self) -> &Worker<Request> {
        self.worker.get_or_insert_with(|| {
            Worker::start("cluster", wasm_bindgen::module(), self.send.reform(Message::Response))
        })
    }

    /// A check that is under way is stopped, so that its answer can't be taken for that of a newer input.
    fn enter(&mut self, status: Status) {
        if matches!(std::mem::replace(&mut self.status, status), Status::Working(_)) {
            self.worker = None;
        }
    }

    /// Ends without an answer.
    fn end(&mut self, status: Status) {
        self.enter(status);
        self.report = None;
        self.documents = Documents::default();
        self.down.clear();
    }

    fn edit(&mut self, change: impl FnOnce(&mut Fields)) {
        let old = self.fields.clone();
        change(Rc::make_mut(&mut self.fields));
        let is_same_input =
            (&old.text, &old.attachments) == (&self.fields.text, &self.fields.attachments);
        self.is_example &= is_same_input;
        if !is_same_input {
            Rc::make_mut(&mut self.fields).review_choices(&old);
        }
        if !is_same_input || old.racks != self.fields.racks {
            self.down.clear();
        }
        let send = self.send.clone();
        self.moves_to_result = false;
        self.enter(Status::Waiting {
            _timer: Timeout::new(TYPING_PAUSE_MS, move || send.emit(Message::Check)),
        });
    }

    fn attach(&self, link: &Scope<Page>, files: Vec<File>) {
        let (reading, is_example) =
            (attachments::read(files, self.fields.room(), self.lang), self.is_example);
        link.send_future_batch(async move {
            let files = match reading.await {
                Ok(files) => files,
                Err(reason) => return vec![Message::NotAttached(reason)],
            };
            let add = Message::edit(move |fields| {
                if is_example {
                    fields.text.clear();
                }
                fields.attach(files);
            });
            vec![add, Message::Submit]
        });
    }

    fn submit(&mut self) {
        self.moves_to_result = true;
        self.check();
    }

    /// Takes a whole form, with the choices that belong to its input.
    fn replace(&mut self, fields: Fields) {
        self.edit(|old| *old = fields.clone());
        self.fields = Rc::new(fields);
    }

    fn check(&mut self) {
        match self.fields.request(&self.down, self.lang) {
            Ok(check) => {
                self.enter(Status::Working(None));
                self.worker().send(&Request::Check(Box::new(check)));
            }
            Err(error) => self.end(Status::Invalid(error)),
        }
    }

    fn receive(&mut self, response: Result<Response, String>) {
        match response {
            Ok(Response::Ready) => {}
            Ok(Response::Progress(progress)) => self.status = Status::Working(Some(progress)),
            Ok(Response::Expanded(documents)) => self.documents = *documents,
            Ok(Response::Checked(answer)) => {
                self.status = answer.documents.error.clone().map_or(Status::Done, Status::Invalid);
                (self.report, self.documents) = (answer.report.map(Rc::new), answer.documents);
                self.down.retain(|_| self.report.is_some());
            }
            Err(reason) => {
                self.worker = None;
                self.end(Status::Failed(reason));
            }
        }
    }

    fn press(&mut self, button: Button) {
        let plan = |index: usize| self.report.as_ref()?.recommendations.get(index)?.plan.clone();
        match button {
            Button::Expand(list) if matches!(self.status, Status::Done | Status::Invalid(_)) => {
                self.worker().send(&Request::Expand(list));
            }
            // The worker no longer has the answer that is on the screen.
            Button::Expand(_) => {}
            Button::DownloadPlan(index) => {
                self.download = plan(index)
                    .and_then(|plan| buttons::download(&plan.name, &plan.json, "application/json"));
            }
            Button::CheckPlan(index) => {
                if let Some(plan) = plan(index) {
                    self.edit(|fields| (fields.change, fields.plan) = (Change::Plan, plan.json));
                }
            }
        }
    }
}
