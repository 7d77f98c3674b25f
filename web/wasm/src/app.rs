//! The root: one store, the clock, and the page made of what the store shows.

mod address;
mod asking;
mod effects;
mod focus;
mod idle;
mod observers;
mod port;
mod scroll;
mod share;
mod speech;
mod view;
mod workers;

pub(crate) use effects::beginning;

use std::cell::RefCell;
use std::rc::Rc;

use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::Timeout;
use highwater_messages::pack;
use highwater_queries::answers::FromAnswers;
use highwater_queries::explorer::FromExplorer;
use highwater_scenario::link::Link;
use js_sys::futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use crate::intent::{Intent, Menu, Panel};
use crate::store::{Beginning, Slot, Store, is_slider, wanted};
use crate::{fetch, keys, page};

/// The whole page.
pub struct App {
    store: Rc<RefCell<Store>>,
    workers: workers::RunWorkers,
    on: Callback<Intent>,
    onkeydown: Callback<KeyboardEvent>,
    /// What was asked for and has not arrived yet.
    wanted: Option<(Link, AskedBy)>,
    /// What a screen reader was told, and when, in ms.
    live: (String, u64),
    /// Comes back to what would have followed too soon.
    later: Option<Timeout>,
    /// Comes back when the user has done nothing for a moment.
    idle: Option<Timeout>,
    frame: Option<AnimationFrame>,
    /// The time of the last frame, in ms.
    frame_at: u32,
    address: address::Address,
    document: effects::DocumentState,
    stage: NodeRef,
    watcher: Option<observers::Observers>,
    /// The menu that has got the focus.
    focused_menu: Option<Menu>,
    revisions: view::Revisions,
    /// The way to the explorer, while it searches.
    port: Option<port::Port>,
    /// When its figures were shown last, in ms after the start.
    shown_at: u64,
    /// The way to the answers, once something was asked.
    asking: Option<asking::Asking>,
    /// Where answers stand, in the order of [`Slot::ALL`], and what stands there.
    answers: [(NodeRef, Rc<str>); Slot::ALL.len()],
    /// The question whose answer was brought into view.
    revealed: Option<Rc<str>>,
    /// What had the focus when the answer was opened.
    asker: Option<Element>,
    _listeners: effects::Listeners,
}

/// How a scenario was asked for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AskedBy {
    /// By a control of the page.
    Page,
    /// By the address, for which the browser has an entry in its history already.
    Address,
}

/// What the root begins with; it is looked at once.
#[derive(Clone, PartialEq, Properties)]
pub struct AppProps {
    /// What link, browser and server gave.
    pub beginning: Beginning,
}

/// What the root is told.
#[expect(clippy::large_enum_variant, reason = "each message is handled at once")]
pub enum RootMessage {
    /// A reader's intent.
    Intent(Intent),
    /// A frame is to be drawn, at this time in ms.
    Frame(u32),
    /// A key was pressed.
    Key(KeyboardEvent),
    /// The explorer replied.
    Reply(Result<FromExplorer, String>),
    /// The program that answers replied.
    Answered(Result<FromAnswers, String>),
    /// A worker has played runs for a table.
    Runs(workers::RunsResponse),
    /// A screen reader can be told something again.
    Speak,
    /// Nothing has happened for a moment.
    Idle,
    /// A dragged slider has not moved for a moment.
    RequestRuns,
}

/// Figures of a search are shown anew after so many ms.
const SHOW_MS: u64 = 120;

impl Component for App {
    type Message = RootMessage;
    type Properties = AppProps;

    fn create(ctx: &Context<Self>) -> App {
        let mut store = Store::new(ctx.props().beginning.clone());
        if store.options.detailed && !page::is_small() {
            store.panel.get_or_insert(Panel::Settings);
        }
        let on = ctx.link().callback(RootMessage::Intent);
        let document = effects::DocumentState::default();
        let mut app = App {
            _listeners: effects::Listeners::new(&on, &document),
            document,
            onkeydown: ctx.link().callback(RootMessage::Key),
            on,
            wanted: None,
            live: (String::new(), 0),
            later: None,
            idle: None,
            frame: None,
            frame_at: 0,
            address: address::Address::of(&store),
            stage: NodeRef::default(),
            watcher: None,
            focused_menu: None,
            port: None,
            shown_at: 0,
            asking: None,
            answers: std::array::from_fn(|_| (NodeRef::default(), Rc::from(""))),
            revealed: None,
            asker: None,
            revisions: view::Revisions::default(),
            workers: workers::RunWorkers::new(),
            store: Rc::new(RefCell::new(store)),
        };
        app.document.update(&app.store.borrow());
        app.go_on(ctx);
        app.wait_for_idle_time(ctx);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, told: RootMessage) -> bool {
        let before = self.progress();
        let is_input = match &told {
            RootMessage::Intent(intent) => {
                !matches!(intent, Intent::Resize(..) | Intent::Visible(_))
            }
            other => matches!(other, RootMessage::Key(_)),
        };
        if matches!(told, RootMessage::Intent(Intent::Set(setting, _)) if is_slider(setting)) {
            self.workers.pause(ctx.link().callback(|()| RootMessage::RequestRuns));
        } else if is_input {
            self.workers.resume();
        }
        let is_frame = matches!(told, RootMessage::Frame(_));
        match told {
            RootMessage::Intent(Intent::Resize(width, height))
                if (width, height) == self.store.borrow().size =>
            {
                return false;
            }
            RootMessage::Intent(resize @ Intent::Resize(width, _))
                if before.is_stacked && width == self.store.borrow().size.0 =>
            {
                self.store.borrow_mut().apply(resize);
                return false;
            }
            RootMessage::Intent(Intent::Share) => {
                self.store.borrow_mut().apply(Intent::Share);
                share::open(&self.store.borrow(), &self.on);
            }
            RootMessage::Intent(Intent::VisitLibrary(anchor)) => {
                page::visit(&format!(
                    "library.html?lang={}{anchor}",
                    self.store.borrow().lang.tag()
                ));
            }
            RootMessage::Runs(response) => {
                self.workers.receive(&mut self.store.borrow_mut(), response)
            }
            // site.js forwards this address to the Write page.
            RootMessage::Intent(Intent::Address(fragment)) if fragment == crate::store::WRITE => {
                return false;
            }
            RootMessage::Intent(Intent::Language(lang)) if !pack::is_installed(lang) => {
                let on = self.on.clone();
                spawn_local(async move {
                    let is_there = fetch::install(lang, fetch::words(lang)).await;
                    on.emit(if is_there { Intent::Language(lang) } else { Intent::NotFetched });
                });
            }
            RootMessage::Intent(Intent::OpenLibrary(slug)) => {
                self.bring(Link { slug, ..Link::default() }, AskedBy::Page);
            }
            RootMessage::Intent(Intent::Address(fragment)) => {
                let link = Link::read(&fragment);
                if link != self.store.borrow().link() {
                    self.bring(link, AskedBy::Address);
                }
            }
            RootMessage::Intent(Intent::Brought(link, file)) => {
                // A reader who has asked for something else since then no longer wants this.
                if let Some((_, by)) = self.wanted.take_if(|(wanted, _)| *wanted == *link) {
                    let mut store = self.store.borrow_mut();
                    store.apply(Intent::Brought(link, file));
                    if by == AskedBy::Address {
                        store.replaced = None;
                        self.address.keep(&store);
                    }
                }
            }
            RootMessage::Intent(intent) => {
                if intent.opens_another_run() {
                    self.wanted = None;
                }
                scroll::follow(&intent, &self.store.borrow());
                self.store.borrow_mut().apply(intent);
            }
            RootMessage::Key(event) => {
                if !self.key(&event) {
                    return false;
                }
            }
            RootMessage::Frame(at) => self.tick(at),
            RootMessage::Answered(response) => {
                if let Some((slot, run)) = self.asking.as_mut().and_then(asking::Asking::heard) {
                    self.store.borrow_mut().hear_answer(slot, run, response);
                }
            }
            RootMessage::Speak => {
                self.speak(ctx);
                return true;
            }
            RootMessage::Idle => {
                self.use_idle_time(ctx);
                return false;
            }
            RootMessage::RequestRuns => {
                self.workers.resume();
                self.request_runs(ctx);
                return false;
            }
            RootMessage::Reply(response) => {
                if !self.hear(response) {
                    return false;
                }
            }
        }
        self.keep_searching(ctx);
        self.ask(ctx);
        self.speak(ctx);
        let is_new = self.revisions.advance(is_frame, before, self.progress());
        self.go_on(ctx);
        if is_new {
            self.document.update(&self.store.borrow());
            self.request_runs(ctx);
        }
        self.document.note_challenge(&self.store.borrow());
        self.show_address(is_input);
        if is_input || self.idle.is_none() && is_new {
            self.wait_for_idle_time(ctx);
        }
        true
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        self.page()
    }

    fn rendered(&mut self, _ctx: &Context<Self>, first: bool) {
        if first {
            self.watcher =
                observers::Observers::new(&self.stage, &self.on, self.store.borrow().options.embed);
            effects::light_up();
        }
        self.note_asker();
        self.show_answers();
        self.move_focus();
        self.rescue_focus();
    }
}

impl App {
    fn request_runs(&mut self, ctx: &Context<App>) {
        self.workers.request(&mut self.store.borrow_mut(), &ctx.link().callback(RootMessage::Runs));
    }

    /// Opens the way to the explorer when a search is wanted, and closes it when it no longer is.
    fn keep_searching(&mut self, ctx: &Context<App>) {
        if !self.store.borrow().searching.is_working() {
            self.port = None;
            return;
        }
        // Whoever wants something else meanwhile gets no answer to what was wanted before.
        let search = self.store.borrow().search();
        if self.port.as_ref().is_none_or(|port| !port.is_for(search)) {
            self.port = Some(port::Port::start(search, ctx.link().callback(RootMessage::Reply)));
            self.shown_at = 0;
        }
    }

    /// Opens the way to the answers when something is first asked, and asks what is to be asked.
    fn ask(&mut self, ctx: &Context<App>) {
        let asks_nothing =
            Slot::ALL.into_iter().all(|slot| self.store.borrow().wanted(slot).is_none());
        if self.asking.is_none() && asks_nothing {
            return;
        }
        let open = || asking::Asking::open(ctx.link().callback(RootMessage::Answered));
        self.asking.get_or_insert_with(open).go_on(&self.store.borrow());
    }

    /// Puts answers where they stand.
    fn show_answers(&mut self) {
        for (slot, (place, shown)) in Slot::ALL.into_iter().zip(&mut self.answers) {
            let told = self.store.borrow().told(slot);
            if told != *shown
                && let Some(place) = place.cast::<Element>()
            {
                let had_focus = page::focused().is_some_and(|had| place.contains(Some(&had)));
                place.set_inner_html(&told);
                *shown = told;
                let question = self.store.borrow().inquiry.question.clone();
                // An answer that only follows the film stays where it is.
                if slot == Slot::Question && question != self.revealed {
                    if question.is_some() {
                        effects::reveal(&place);
                    }
                    self.revealed = question;
                } else if had_focus {
                    // What had it is gone: a reader who goes on by keys goes on from here.
                    page::focus(".answer");
                }
            }
        }
    }

    /// Where the answer to something stands.
    fn place(&self, slot: Slot) -> NodeRef {
        let index = Slot::ALL.iter().position(|known| *known == slot);
        index.map_or_else(NodeRef::default, |index| self.answers[index].0.clone())
    }

    /// Takes a reply of the explorer and lets it go on; whether there is something new to show.
    fn hear(&mut self, response: Result<FromExplorer, String>) -> bool {
        let Some(port) = &mut self.port else {
            return false;
        };
        let elapsed = port.elapsed();
        self.store.borrow_mut().hear_search(response, elapsed);
        if self.store.borrow().searching.is_working() {
            port.run();
            if elapsed < self.shown_at + SHOW_MS {
                return false;
            }
            self.shown_at = elapsed;
        }
        true
    }

    /// Has the text brought that a link needs.
    fn bring(&mut self, link: Link, by: AskedBy) {
        self.wanted = Some((link.clone(), by));
        let on = self.on.clone();
        spawn_local(async move {
            let file = fetch::scenario(wanted(&link)).text().await;
            on.emit(Intent::Brought(link.into(), file));
        });
    }

    /// Carries out what a key means; false if it means nothing.
    fn key(&mut self, event: &KeyboardEvent) -> bool {
        let brokers: Vec<u8> = self.store.borrow().config().brokers.iter().map(|id| id.0).collect();
        let speed = self.store.borrow().speed;
        match keys::intent(event, speed, &brokers) {
            Some(Intent::CloseMenu) if !self.store.borrow().has_something_to_close() => false,
            Some(intent) => {
                self.store.borrow_mut().apply(intent);
                true
            }
            None => false,
        }
    }

    fn tick(&mut self, at: u32) {
        // The first frame after a rest has no predecessor to measure from.
        let passed = if self.frame_at == 0 { 16 } else { at.saturating_sub(self.frame_at) };
        self.frame_at = at;
        self.store.borrow_mut().apply(Intent::Tick(passed));
    }

    /// Asks for the next frame while the film runs.
    fn go_on(&mut self, ctx: &Context<App>) {
        if self.store.borrow().is_playing() && self.store.borrow().is_visible {
            let link = ctx.link().clone();
            let frame =
                request_animation_frame(move |at| link.send_message(RootMessage::Frame(at as u32)));
            self.frame = Some(frame);
        } else {
            self.frame = None;
            self.frame_at = 0;
        }
    }

    /// Brings the address up to date, except during playback. A frame adds nothing to the history of its page.
    fn show_address(&mut self, is_input: bool) {
        let mut store = self.store.borrow_mut();
        match store.replaced.take() {
            Some(before) if !store.options.embed => self.address.push(&before, &store.link()),
            _ if is_input || !store.is_playing() => self.address.replace(&store.link()),
            _ => {}
        }
    }
}
