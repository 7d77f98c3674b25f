//! The root: one store, the clock, and the page made of what the store shows.

mod asking;
mod effects;
mod focus;
mod port;
mod view;
mod worker;

pub(crate) use effects::beginning;

use std::cell::RefCell;
use std::rc::Rc;

use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::Timeout;
use highwater_phrase::{caption, pack};
use highwater_scenario::link::RunLink;
use highwater_wire::answers::FromAnswers;
use highwater_wire::explorer::FromExplorer;
use js_sys::Date;
use js_sys::futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use crate::components::Ui;
use crate::intent::{Intent, Panel, SearchWish};
use crate::player::SPEED_NORMAL;
use crate::store::{Beginning, Slot, Store, wanted};
use crate::{fetch, keys, page, prefs};

/// The whole page.
pub struct App {
    store: Store,
    on: Callback<Intent>,
    onkeydown: Callback<KeyboardEvent>,
    /// What was asked for and has not arrived yet.
    wanted: Option<RunLink>,
    /// What a screen reader was told, and when, in ms.
    live: (String, u64),
    /// Comes back to what would have followed too soon.
    later: Option<Timeout>,
    frame: Option<AnimationFrame>,
    /// The time of the last frame, in ms.
    frame_at: u32,
    address: Option<Timeout>,
    document: effects::DocumentState,
    stage: NodeRef,
    watcher: Option<effects::WidthWatcher>,
    /// The menu that has got the focus.
    focused_menu: Option<u8>,
    /// Another number whenever anything but the messages under way has changed.
    version: u64,
    kept: RefCell<Option<(u64, view::Kept)>>,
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

/// What the root begins with; it is looked at once.
#[derive(Clone, PartialEq, Properties)]
pub struct AppProps {
    /// What link, browser and server gave.
    pub beginning: Beginning,
}

/// What the root is told.
pub enum RootMessage {
    /// A reader's wish.
    Intent(Intent),
    /// A frame is to be drawn, at this time in ms.
    Frame(u32),
    /// A key was pressed.
    Key(KeyboardEvent),
    /// The explorer replied.
    Reply(Result<FromExplorer, String>),
    /// The program that answers replied.
    Answered(Result<FromAnswers, String>),
    /// A screen reader can be told something again.
    Speak,
}

/// Figures of a search are shown anew after so many ms.
const SHOW_MS: u64 = 120;

/// A screen reader is told something new at most this often.
const LIVE_MS: u64 = 1_500;

impl Component for App {
    type Message = RootMessage;
    type Properties = AppProps;

    fn create(ctx: &Context<Self>) -> App {
        let store = Store::new(ctx.props().beginning.clone());
        let on = ctx.link().callback(RootMessage::Intent);
        let mut app = App {
            document: effects::DocumentState::default(),
            _listeners: effects::Listeners::new(&on),
            onkeydown: ctx.link().callback(RootMessage::Key),
            on,
            wanted: None,
            live: (String::new(), 0),
            later: None,
            frame: None,
            frame_at: 0,
            address: None,
            stage: NodeRef::default(),
            watcher: None,
            focused_menu: None,
            port: None,
            shown_at: 0,
            asking: None,
            answers: std::array::from_fn(|_| (NodeRef::default(), Rc::from(""))),
            revealed: None,
            asker: None,
            version: 0,
            kept: RefCell::new(None),
            store,
        };
        // On a phone the first frame has its width from the beginning, so that nothing has to move.
        let around = page::element("app").map_or(0, |around| around.client_width());
        if (1..520).contains(&around) {
            app.store.apply(Intent::Width(around - 26));
        }
        if app.store.panel.is_none() && !page::is_small() {
            app.store.panel = Some(Panel::Settings);
        }
        app.document.update(&app.store);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, told: RootMessage) -> bool {
        let before = (self.store.position(), self.store.player().playing);
        let is_frame = matches!(told, RootMessage::Frame(_));
        match told {
            RootMessage::Intent(Intent::CopyLink) => effects::copy_link(&self.store, &self.on),
            RootMessage::Intent(Intent::Language(lang)) if !pack::is_installed(lang) => {
                let on = self.on.clone();
                spawn_local(async move {
                    let is_there = fetch::install(lang, fetch::words(lang)).await;
                    on.emit(if is_there { Intent::Language(lang) } else { Intent::NotFetched });
                });
            }
            RootMessage::Intent(Intent::OpenLibrary(slug)) => {
                self.bring(RunLink { slug, ..RunLink::default() });
            }
            RootMessage::Intent(Intent::Address(fragment)) => {
                let link = RunLink::read(&fragment);
                if link != self.store.link() {
                    self.bring(link);
                }
            }
            RootMessage::Intent(Intent::Brought(link, file)) => {
                // A reader who has asked for something else since then no longer wants this.
                if self.wanted.take_if(|wanted| *wanted == link).is_some() {
                    self.store.apply(Intent::Brought(link, file));
                }
            }
            // On a phone the panel gives its place back to the picture.
            RootMessage::Intent(Intent::Show(panel))
                if panel == self.store.panel && page::is_small() =>
            {
                self.store.apply(Intent::Show(None));
            }
            RootMessage::Intent(Intent::Search(SearchWish::Play)) => {
                self.store.apply(Intent::Search(SearchWish::Play));
                if page::is_small() {
                    self.store.apply(Intent::Show(None));
                }
            }
            RootMessage::Intent(intent) => {
                if matches!(intent, Intent::OpenFreePlay | Intent::OpenText) {
                    self.wanted = None;
                }
                self.store.apply(intent);
            }
            RootMessage::Key(event) => {
                if !self.key(&event) {
                    return false;
                }
            }
            RootMessage::Frame(at) => self.tick(at),
            RootMessage::Answered(response) => {
                if let Some((slot, run)) = self.asking.as_mut().and_then(asking::Asking::heard) {
                    self.store.hear_answer(slot, run, response);
                }
            }
            RootMessage::Speak => {}
            RootMessage::Reply(response) => {
                if !self.hear(response) {
                    return false;
                }
            }
        }
        self.keep_searching(ctx);
        self.ask(ctx);
        let spoke = self.speak(ctx);
        let moved = before != (self.store.position(), self.store.player().playing);
        if !is_frame || moved || spoke {
            self.version += 1;
        }
        self.go_on(ctx);
        self.document.update(&self.store);
        self.show_address();
        true
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        self.page()
    }

    fn rendered(&mut self, _ctx: &Context<Self>, first: bool) {
        if first {
            self.watcher = effects::WidthWatcher::new(&self.stage, &self.on);
            effects::light_up();
        }
        self.show_answers();
        self.move_focus();
        self.rescue_focus();
    }
}

impl App {
    /// What every part of the page needs.
    fn ui(&self) -> Ui {
        Ui { lang: self.store.lang, on: self.on.clone() }
    }

    /// Opens the way to the explorer when a search is wanted, and closes it when it no longer is.
    fn keep_searching(&mut self, ctx: &Context<App>) {
        if !self.store.searching.is_working() {
            self.port = None;
            return;
        }
        // Whoever wants something else meanwhile gets no answer to what was wanted before.
        let search = self.store.search();
        if self.port.as_ref().is_none_or(|port| !port.is_for(search)) {
            self.port = Some(port::Port::start(search, ctx.link().callback(RootMessage::Reply)));
            self.shown_at = 0;
        }
    }

    /// Opens the way to the answers when something is first asked, and asks what is to be asked.
    fn ask(&mut self, ctx: &Context<App>) {
        let asks_nothing = Slot::ALL.into_iter().all(|slot| self.store.wish(slot).is_none());
        if self.asking.is_none() && asks_nothing {
            return;
        }
        let open = || asking::Asking::open(ctx.link().callback(RootMessage::Answered));
        self.asking.get_or_insert_with(open).go_on(&self.store);
    }

    /// Puts answers where they stand.
    fn show_answers(&mut self) {
        for (slot, (place, shown)) in Slot::ALL.into_iter().zip(&mut self.answers) {
            let told = self.store.told(slot);
            if told != *shown
                && let Some(place) = place.cast::<Element>()
            {
                let had_focus = page::focused().is_some_and(|had| place.contains(Some(&had)));
                place.set_inner_html(&told);
                *shown = told;
                if slot == Slot::Question {
                    effects::plot(&place);
                }
                let question = self.store.inquiry.question.clone();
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
        self.store.searching.hear(response, elapsed);
        if self.store.searching.is_working() {
            port.run();
            if elapsed < self.shown_at + SHOW_MS {
                return false;
            }
            self.shown_at = elapsed;
        }
        true
    }

    /// Has the text brought that a link needs.
    fn bring(&mut self, link: RunLink) {
        self.wanted = Some(link.clone());
        let on = self.on.clone();
        spawn_local(async move {
            let file = fetch::scenario(wanted(&link)).text().await;
            on.emit(Intent::Brought(link, file));
        });
    }

    /// Carries out what a key means; false if it means nothing.
    fn key(&mut self, event: &KeyboardEvent) -> bool {
        let shown = self.store.shown();
        let brokers: Vec<u8> = shown.scene.brokers.iter().map(|broker| broker.id).collect();
        match keys::intent(event, self.store.speed, &brokers) {
            Some(Intent::CloseMenu)
                if self.store.menu.is_none() && self.store.inquiry.question.is_none() =>
            {
                false
            }
            Some(intent) => {
                self.store.apply(intent);
                true
            }
            None => false,
        }
    }

    fn tick(&mut self, at: u32) {
        // The first frame after a rest has no predecessor to measure from.
        let passed = if self.frame_at == 0 { 16 } else { at.saturating_sub(self.frame_at) };
        self.frame_at = at;
        self.store.apply(Intent::Tick(passed));
    }

    /// Asks for the next frame while the film runs.
    fn go_on(&mut self, ctx: &Context<App>) {
        if self.store.player().playing {
            let link = ctx.link().clone();
            let frame =
                request_animation_frame(move |at| link.send_message(RootMessage::Frame(at as u32)));
            self.frame = Some(frame);
        } else {
            self.frame = None;
            self.frame_at = 0;
        }
    }

    /// Tells a screen reader what happened, and says whether that is something new; not while the
    /// film runs fast.
    fn speak(&mut self, ctx: &Context<App>) -> bool {
        self.later = None;
        let now = Date::now() as u64;
        let rest = LIVE_MS.saturating_sub(now.saturating_sub(self.live.1));
        let fast = SPEED_NORMAL < self.store.speed;
        if self.store.player().playing && (fast || 0 < rest) {
            return false;
        }
        let shown = self.store.shown();
        let text = match self.store.position() {
            0 => String::new(),
            _ => caption::at_time(self.store.lang, shown.now.at, &shown.now.sentence.what),
        };
        if text == self.live.0 {
            return false;
        }
        if 0 < rest {
            // A reader who steps quickly hears where that has led to.
            let link = ctx.link().clone();
            let speak = move || link.send_message(RootMessage::Speak);
            self.later = Some(Timeout::new(rest as u32, speak));
            return false;
        }
        self.live = (text, now);
        true
    }

    /// Writes the address a moment after the last change.
    fn show_address(&mut self) {
        let fragment = self.store.link().write();
        if !self.store.player().playing && self.document.is_new_address(&fragment) {
            self.address = Some(Timeout::new(300, move || prefs::show_fragment(&fragment)));
        }
    }
}
