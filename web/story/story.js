// The story's page: old links go to the workbench, words explain themselves and press what they name, the library can be
// searched, a lecture shows one figure at a time.

const page = document.currentScript;
const root = new URL(".", page.src);
const ids = page.dataset.ids.split(" ");

/** The language that a reader chose last, on whichever page, or that the browser asks for first. */
function preferred() {
  const languages = [stored("highwater.lang"), ...navigator.languages].map((lang) => lang?.slice(0, 2));
  return languages.find((lang) => lang === "ko" || lang === "en") ?? "en";
}

/** What the browser has under a name; with a value, puts that there first. A page that may store nothing has nothing. */
function stored(name, value) {
  try {
    if (value) localStorage.setItem(name, value);
    return localStorage.getItem(name);
  } catch {
    return undefined;
  }
}

/** Sends the reader on, who sees nothing of this page meanwhile. */
function leave(address) {
  document.documentElement.hidden = true;
  location.replace(address);
  return true;
}

/** The workbench was the front page once. What is no place of the story is a link to it, with all that it says. */
function forward() {
  const query = new URLSearchParams(location.search);
  const isPlace = location.hash.length < 2 || ids.includes(location.hash.slice(1));
  if (query.has("embed") || !isPlace) {
    return leave(new URL(`workbench.html${location.search}${location.hash}`, root));
  }
  // `en/` names a language, and the site's own address none: there the reader's is taken.
  const isNamed = new URL(".", location.href).href !== root.href;
  const wanted = query.get("lang") ?? (isNamed ? undefined : preferred());
  if (["ko", "en"].includes(wanted) && wanted !== document.documentElement.lang) {
    const there = new URL(page.dataset.elsewhere, location.href);
    query.delete("lang");
    for (const [name, value] of query) there.searchParams.append(name, value);
    there.hash = location.hash;
    return leave(there);
  }
  return false;
}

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
  const said = document.querySelector(`[data-word="${term}"]`).nextElementSibling;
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

/** What the text below a figure asks to be pressed can be pressed right there. */
function reachFigures() {
  for (const named of document.querySelectorAll("highwater-figure ~ p kbd")) {
    const name = named.textContent;
    const figure = named.closest("section").querySelector("highwater-figure");
    const button = document.createElement("button");
    button.type = "button";
    button.append(name);
    button.addEventListener("click", () => {
      figure.scrollIntoView({ block: "nearest" });
      const buttons = figure.shadowRoot?.querySelectorAll("button") ?? [];
      [...buttons].find((one) => one.textContent === name)?.click();
    });
    named.replaceChildren(button);
  }
}

// Search: the library's lines carry the words that find them, in both languages.

/** Letters and digits are all that counts: "NotEnoughReplicas" finds NOT_ENOUGH_REPLICAS. */
const plain = (text) => text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "");

/** What is looked for: every word, or the error alone where a line of a log was pasted. */
function wanted(text) {
  const error = /\w+(?=Exception)|[A-Z]+(_[A-Z]+)+/.exec(text);
  return (error ? [error[0]] : text.split(/\s+/)).map(plain);
}

function letFind() {
  const form = document.querySelector(".find");
  const [field, status] = form.children;
  const lines = [...document.querySelectorAll(".path li")];
  const texts = lines.map((line) => plain(`${line.textContent} ${line.dataset.find}`));
  form.hidden = false;
  form.addEventListener("input", () => {
    const words = wanted(field.value);
    lines.forEach((line, at) => (line.hidden = !words.every((word) => texts[at].includes(word))));
    status.textContent = lines.every((line) => line.hidden) ? status.dataset.missing : "";
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    document.querySelector(".path li:not([hidden]) a")?.click();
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

if (!forward()) {
  addEventListener("hashchange", forward);
  const isLecture = new URLSearchParams(location.search).has("lecture");
  document.documentElement.classList.toggle("lecturing", isLecture);
  addEventListener("DOMContentLoaded", () => {
    explainWords();
    reachFigures();
    document.querySelector("a[hreflang]").addEventListener("click", ({ currentTarget: { hreflang } }) => {
      stored("highwater.lang", hreflang);
    });
    letFind();
    if (isLecture) lecture();
  });
}
