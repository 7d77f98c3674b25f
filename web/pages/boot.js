// What the reader sees while the page starts, when it can't, and when its program stops later.
//
// It is a classic script in plain syntax on purpose: a
// browser too old for modules or WebAssembly must still be able to say so. It never touches a
// page that runs.
(function () {
  "use strict";

  var over = false;
  document.documentElement.setAttribute("data-boot", "");

  function finish() {
    over = true;
    window.removeEventListener("error", onError, true);
    window.removeEventListener("unhandledrejection", onRejection);
  }

  function fail(reason) {
    if (over) return;
    finish();
    // While the page is read, what the card is made of may be there in part.
    if (document.readyState !== "loading") show("boot-failed", reason);
    else document.addEventListener("DOMContentLoaded", function () { show("boot-failed", reason); });
  }

  function show(name, reason) {
    var app = document.getElementById("app");
    var card = document.getElementById(name).content.cloneNode(true);
    card.querySelector("[data-boot-reason]").textContent = reason;
    card.querySelector("[data-boot-reload]").addEventListener("click", function () {
      location.reload();
    });
    app.textContent = "";
    app.appendChild(card);
  }

  // Resource failures don't bubble, so the listener below is registered for the capture phase.
  function onError(event) {
    var source = event.target;
    if (source && source !== window && (source.src || source.href)) {
      // A missing icon is no reason to stop; a missing script, style sheet or module is.
      if (/^(SCRIPT|LINK)$/.test(source.tagName) && !/icon/.test(source.rel || "")) {
        fail("not loaded: " + (source.src || source.href));
      }
    } else if (source && source.tagName === "SCRIPT") {
      fail("a script of the page could not be loaded");
    } else {
      fail(String(event.message || "unknown error"));
    }
  }

  function onRejection(event) {
    fail(String(event.reason));
  }

  // A program that panics throws what it has to say. One without memory can't say anything: it traps.
  function onStop(event) {
    var error = event.error || event.reason;
    if (error instanceof WebAssembly.RuntimeError || /^panicked/.test(error && error.message)) {
      window.removeEventListener("error", onStop);
      window.removeEventListener("unhandledrejection", onStop);
      show("crashed", String(error));
    }
  }

  window.addEventListener("error", onError, true);
  window.addEventListener("unhandledrejection", onRejection);
  window.addEventListener("TrunkApplicationStarted", function () {
    finish();
    window.addEventListener("error", onStop);
    window.addEventListener("unhandledrejection", onStop);
  });

  // The poster speaks the reader's language, and is no answer to a link that asks for something else.
  var known = /^(ko|en)/;
  var languages = [(/[?&]lang=(ko|en)/.exec(location.search) || [])[1]];
  try {
    languages.push(localStorage.getItem("highwater.lang"));
  } catch (error) {
    // A page that may store nothing asks the browser.
  }
  languages = languages.concat(navigator.languages || navigator.language).filter(function (lang) {
    return known.test(lang);
  });
  if (languages[0]) document.documentElement.lang = known.exec(languages[0])[0];

  // The system's colours, unless the link asks for others.
  var theme = /[?&]theme=(light|dark)(&|$)/.exec(location.search);
  if (theme) document.documentElement.setAttribute("data-theme", theme[1]);

  // What the program asks for first is asked for before it is there. The bundler defines CATALOG_VERSION.
  function early(address) {
    var link = document.createElement("link");
    link.rel = "preload";
    link.as = "fetch";
    link.crossOrigin = "anonymous";
    link.href = address;
    document.head.appendChild(link);
  }
  early("words/" + document.documentElement.lang + ".txt?" + CATALOG_VERSION);
  if (!/^(#(playground|write)?)?$/.test(location.hash)) document.documentElement.className = "elsewhere";

  if (typeof WebAssembly !== "object") fail("no WebAssembly in this browser");
  else if (!("noModule" in document.createElement("script"))) fail("no JavaScript modules in this browser");
})();
