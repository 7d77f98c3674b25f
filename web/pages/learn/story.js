// The story's page: words explain themselves, and a lecture shows one figure at a time.

import { enableContents, forwardToPart } from "./contents.ts";
import { offerToResume } from "./resume.ts";

// Words: pressing one shows what the list at the end of the page says of it.

let note;

function closeNote() {
  if (!note) return;
  const { button, element } = note;
  note = undefined;
  element.remove();
  button.setAttribute("aria-expanded", "false");
}

function openNote(button) {
  closeNote();
  const { term } = button.dataset;
  const said = document.getElementById(`word-${term}`).nextElementSibling;
  const element = document.createElement("span");
  element.className = "note";
  element.setAttribute("role", "status");
  button.after(element);
  element.append(...[...said.childNodes].map((part) => part.cloneNode(true)));
  element.style.top = `${button.offsetTop + button.offsetHeight + 6}px`;
  button.setAttribute("aria-expanded", "true");
  note = { button, element };
}

function explainWords() {
  for (const button of document.querySelectorAll(".term")) {
    button.type = "button";
    button.setAttribute("aria-expanded", "false");
  }
  addEventListener("click", ({ target }) => {
    const button = target.closest?.(".term");
    if (button && note?.button !== button) openNote(button);
    else if (!target.closest?.(".note")) closeNote();
  });
  addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || !note) return;
    note.button.focus();
    closeNote();
  });
}

// A lecture: the figure of one chapter fills the screen, and the keys of a presenter go on and back.

const [WIDTH, HEIGHT] = [768, 430];
const ON = ["ArrowRight", "PageDown", " ", "Enter"];
const BACK = ["ArrowLeft", "PageUp"];

function lecture() {
  const figures = [...document.querySelectorAll("main section > highwater-figure")];
  const chapters = figures.map((figure) => figure.parentElement.id);
  let at = Math.max(chapters.indexOf(location.hash.slice(1)), 0);
  let figure;
  const link = document.querySelector("a[rel=next]");
  const nextPart = link && new URL(link.href);
  nextPart?.searchParams.set("lecture", "");

  /** Shows a chapter's figure: a new one, so that the story's own stay as they were. */
  const show = (chapter, atEnd = false) => {
    at = chapter;
    figure = figures[at].cloneNode(true);
    if (atEnd) figure.setAttribute("scene", "99");
    stage.replaceChildren(figure);
    fit();
    history.replaceState(null, "", `#${chapters[at]}`);
  };
  const fit = () => {
    const scale = Math.min(innerWidth / WIDTH, innerHeight / HEIGHT);
    figure.style.transform = `translate(-50%, -50%) scale(${scale})`;
  };
  const next = () => {
    const { state, playing, untold } = figure;
    if (!state) return figure.next?.();
    if (playing || untold || state.scene < state.scenes) figure.next();
    else if (at + 1 < figures.length) show(at + 1);
    else if (nextPart) location.assign(nextPart);
  };
  const back = () => {
    if (!figure.state) return;
    if (1 < figure.state.scene) figure.back();
    else if (0 < at) show(at - 1, true);
  };
  const leave = () => {
    const here = new URL(location.href);
    here.searchParams.delete("lecture");
    here.hash = chapters[at];
    listening.abort();
    document.documentElement.classList.remove("lecturing");
    document.body.replaceChildren(...story);
    history.replaceState(null, "", here);
    document.getElementById(chapters[at]).scrollIntoView();
  };

  const listening = new AbortController();
  const { signal } = listening;
  const story = [...document.body.childNodes];
  const stage = document.createElement("main");
  stage.className = "lecture";
  document.body.replaceChildren(stage);
  show(at);
  addEventListener("resize", fit, { signal });
  // Who has clicked one goes on with the lecture. A click by keyboard has no detail.
  stage.addEventListener("click", ({ detail }) => detail > 0 && document.activeElement?.blur());
  // Before the figure hears it: it has keys of its own.
  addEventListener("keydown", (event) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const pressed = event.composedPath()[0];
    // Who went to a button by keyboard means that button.
    const isMeant = [" ", "Enter"].includes(event.key) && pressed.matches?.("button:focus-visible, a:focus-visible, [role=button]:focus-visible");
    const act = isMeant ? undefined : ON.includes(event.key) ? next : BACK.includes(event.key) ? back : event.key === "Escape" && leave;
    if (!act) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  }, { capture: true, signal });
}

// site.js hides a page that it redirects.
if (!document.documentElement.hidden) {
  const isLecture = new URLSearchParams(location.search).has("lecture");
  document.documentElement.classList.toggle("lecturing", isLecture);
  addEventListener("DOMContentLoaded", () => {
    if (forwardToPart()) return;
    addEventListener("hashchange", forwardToPart);
    explainWords();
    enableContents();
    offerToResume();
    if (isLecture) lecture();
  });
}
