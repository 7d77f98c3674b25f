// before.html: takes the texts, has the program `foresee` answer, and shows what it says.
//
// What is asked and answered is said in Rust (`web/src/bin/foresee.rs`). A classic script in the head, so that the page is
// in its reader's language from the beginning.
(() => {
  const root = document.documentElement;
  // web/build fills in BEFORE_TEXTS from the catalogues.
  const say = (key, lang = root.lang) => BEFORE_TEXTS[lang][key];

  /** A topic that lost a partition of a real cluster: recordings/4.4.0/second-partition.elr.txt. */
  const EXAMPLE = {
    description: [
      "Topic: orders\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2,unclean.leader.election.enable=false",
      "\tTopic: orders\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\tElr: \tLastKnownElr: ",
      "\tTopic: orders\tPartition: 1\tLeader: 0\tReplicas: 0\tIsr: 0\tElr: 1,2\tLastKnownElr: ",
    ].join("\n"),
    plan: '{"version":1,"partitions":[\n  {"topic":"orders","partition":1,"replicas":[0,1,2]}\n]}',
  };

  /** The language that a reader chose last, on whichever page; with one, remembers it. */
  const remembered = (lang) => {
    try {
      if (lang) localStorage.setItem("highwater.lang", lang);
      return localStorage.getItem("highwater.lang");
    } catch {
      // A page that may store nothing asks the browser.
      return undefined;
    }
  };
  const languages = [new URLSearchParams(location.search).get("lang"), remembered(), ...navigator.languages];
  root.lang = languages.map((lang) => /^(ko|en)/.exec(lang)?.[0]).find(Boolean) ?? "en";

  let worker;
  /** Asks the program in a worker, or here where the browser gives none. Whoever asks again gives up the question before. */
  const ask = (question) =>
    new Promise((resolve, reject) => {
      worker?.terminate();
      worker = new Worker("worker.js?foresee", { type: "module" });
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = reject;
      worker.postMessage(question);
    }).catch(async () => {
      const { load } = await import("./services.js");
      return { Ok: await (await load("foresee")).handle(question) };
    });

  document.addEventListener("DOMContentLoaded", () => {
    const [form, said, answer, other] = ["question", "said", "answer", "other-language"].map((id) =>
      document.getElementById(id));
    const { description, plan, minimum } = form.elements;
    const chosen = () => form.elements.change.value;
    let asked = 0;

    const showLanguage = () => {
      const isKorean = root.lang === "ko";
      document.title = `${say("title")} — Highwater`;
      other.lang = other.hreflang = isKorean ? "en" : "ko";
      other.textContent = say("language", other.lang);
      other.href = `?lang=${other.lang}${location.hash}`;
      document.querySelector(".brand").href = `./?lang=${root.lang}`;
    };

    const wrong = (field, reason) => {
      said.textContent = reason;
      said.className = "wrong";
      field.setAttribute("aria-invalid", "true");
      field.focus();
    };

    const run = async () => {
      const number = (asked += 1);
      answer.hidden = true;
      said.className = "";
      for (const field of [description, plan, minimum]) field.removeAttribute("aria-invalid");
      const change = chosen();
      const empty = [description, plan].find((field) => !field.value.trim() && (field === description || change === "plan"));
      if (empty) return wrong(empty, say("empty"));
      if (change === "minimum" && !minimum.checkValidity()) return wrong(minimum, say("minimum"));
      said.textContent = say("working");
      const kinds = [...form.querySelectorAll("[name=kind]:checked")].map((box) => box.value);
      const argument = { now: kinds, plan: plan.value, minimum: Number(minimum.value) }[change];
      const question = { lang: root.lang, description: description.value, change: { [change]: argument } };
      // The outer result says whether the worker ran, the inner one whether the input was valid.
      const { Ok: report } = await ask(question).catch(() => ({}));
      if (number !== asked) return;
      if (report?.Ok) {
        said.textContent = say("done");
        answer.innerHTML = report.Ok;
        answer.hidden = false;
      } else if (report?.Err) {
        wrong(form.elements[report.Err.field], `${say(report.Err.field)} ${report.Err.message}`);
      } else {
        said.textContent = say("failed");
        said.className = "wrong";
      }
    };

    const showChange = () => {
      for (const part of form.querySelectorAll("[data-change]")) part.hidden = part.dataset.change !== chosen();
    };

    const choose = (change) => {
      form.elements.change.value = change;
      showChange();
    };

    form.addEventListener("change", ({ target }) => {
      showChange();
      // An answer is for what is chosen, and so is one that is on its way.
      if (target.name === "kind" && (!answer.hidden || said.textContent === say("working"))) run();
    });
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      run();
    });
    document.getElementById("example").addEventListener("click", () => {
      description.value = EXAMPLE.description;
      plan.value = EXAMPLE.plan;
      run();
    });
    // An answer may advise a plan, which can be played at once.
    answer.addEventListener("click", ({ target }) => {
      if (!target.dataset.ask) return;
      plan.value = target.dataset.ask;
      choose("plan");
      run();
    });
    // What was entered stays when the language changes.
    other.addEventListener("click", (event) => {
      event.preventDefault();
      root.lang = other.lang;
      remembered(root.lang);
      history.replaceState(null, "", other.href);
      showLanguage();
      if (!answer.hidden || said.textContent) run();
    });
    showLanguage();
    choose(location.hash === "#reassign" ? "plan" : chosen());
  });
})();
