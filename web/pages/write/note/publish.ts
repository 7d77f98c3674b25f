// Asks where a note will be published, and offers the form that is accepted there.

import { button, element } from "../../../elements/figure/dom.ts";
import { skinSnippet } from "../../../publish/export/blog.ts";
import { scriptButton } from "../../../publish/share/blog.ts";
import { copyField } from "../../../publish/share/copy.ts";
import { openDestinationDialog } from "../../../publish/share/destination-dialog.ts";
import { MESSAGES, type Messages } from "../../../publish/share/messages.ts";
import type { Lang } from "../../../publish/share/subject.ts";
import { format, withCode } from "../../../publish/share/text.ts";
import { lang, messages } from "./messages.ts";

export interface Publication {
  title: string;
  lang: Lang;
  /** The note as HTML, with a code block for each figure. */
  blogPost: () => string;
  /** The lines of the blocks with options, which not every site reads. */
  linesWithOptions: number[];
  /** What the author was trying in the preview. */
  tried?: string;
  saveHtml: () => unknown;
  saveWithPictures: () => unknown;
}

interface Destination {
  name: keyof Messages;
  ways: ("file" | "skin" | "pictures" | "generator")[];
}

const DESTINATIONS: Destination[] = [
  { name: "link", ways: ["file"] },
  { name: "tistory", ways: ["skin"] },
  ...(["velog", "notion", "naver", "github"] as const).map((name): Destination => ({ name, ways: ["pictures"] })),
  { name: "site", ways: ["file", "generator"] },
];

let chosen = DESTINATIONS[0];

const step = (instruction: string, content: HTMLElement) => element("section", {}, element("p", {}, ...withCode(instruction)), content);

export function openPublishDialog(note: Publication): void {
  const share = MESSAGES[lang];
  const steps = element("div", { class: "steps" });
  // The page reports the progress and the result.
  const save = (label: string, action: () => unknown) => element("div", { class: "save" }, button(label, () => {
    dialog.close();
    action();
  }, { class: "primary" }));
  const warning = (text: string) => element("p", { class: "warning" }, ...withCode(text));
  const aboutOptions = (text: string) => (note.linesWithOptions.length > 0 ? [warning(format(text, { lines: note.linesWithOptions.join(", ") }))] : []);
  const tried = note.tried === undefined ? [] : [warning(format(messages.trialNotPublished, { choice: note.tried }))];
  const ways = {
    file: () => [step(messages.publishFile, save(messages.saveHtml, note.saveHtml))],
    pictures: () => [step(messages.publishPictures, save(messages.savePictures, note.saveWithPictures))],
    generator: () => [step(messages.publishGenerator, element("a", { href: `docs/${lang === "ko" ? "ko/" : ""}embedding.html`, target: "_blank" }, messages.generatorGuide)), ...aboutOptions(messages.optionsNeedPlugin)],
    skin: () => [
      step(messages.publishPost, copyField(note.blogPost(), { ...share, copy: messages.copyPost })),
      ...aboutOptions(messages.optionsNeedScript),
      step(share.tistoryFile, scriptButton(new URL(".", location.href).href, note.lang)),
      step(share.tistorySkin, copyField(skinSnippet(note.lang), share)),
    ],
  };
  const onChange = (destination: Destination) => {
    chosen = destination;
    const isTested = destination.ways.includes("file");
    steps.replaceChildren(...tried, ...destination.ways.flatMap((way) => ways[way]()), element("small", {}, share[isTested ? "tried" : "notTried"]));
  };
  const dark = matchMedia("(prefers-color-scheme: dark)").matches;
  const dialog = openDestinationDialog({ lang, dark, title: note.title, destinations: DESTINATIONS, chosen, onChange }, steps);
}
