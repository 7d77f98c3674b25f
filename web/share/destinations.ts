// What each destination accepts. docs/writing.md has the reasons.

import type { Messages } from "./messages.ts";

export type FileType = "gif" | "png" | "svg" | "animatedSvg";


/** These load Highwater from a site, so they are offered only if readers can reach one. */
const HOSTED_FORMS = ["link", "frameLink", "frame", "element", "block", "markdownLink"] as const;
export type HostedForm = (typeof HOSTED_FORMS)[number];
export type LocalForm = "html" | "fileFrame" | "markdownPicture" | "mermaid" | FileType[];

export const isHosted = (form: Step["form"]): form is HostedForm => HOSTED_FORMS.some((hosted) => hosted === form);

/** An instruction, with the text to copy or the files to download. */
export interface Step {
  instruction: keyof Messages;
  form: HostedForm | LocalForm;
  /** Offered only in place of the hosted forms. */
  isFallback?: true;
  /** An alternative is folded under this label. */
  alternative?: FigureLabel;
}

export interface Destination {
  name: keyof Messages;
  steps: Step[];
  /** Whether the tests follow these steps. Nothing is posted on a service. */
  isTested?: true;
}

const PICTURE: Step = { instruction: "picture", form: ["gif", "png"] };
const ATTACHMENT: Step = { instruction: "htmlAttach", form: "html", isFallback: true };

export const DESTINATIONS: Destination[] = [
  { name: "link", steps: [{ instruction: "linkCopy", form: "link" }, { instruction: "htmlSend", form: "html" }], isTested: true },
  { name: "tistory", steps: [{ instruction: "tistoryFrame", form: "frame" }, PICTURE, ATTACHMENT] },
  {
    name: "velog",
    steps: [
      { instruction: "velogPicture", form: ["gif", "png"] },
      { instruction: "linkBelow", form: "markdownLink" },
      { instruction: "velogCodePen", form: "element", alternative: "CopyCodePen" },
    ],
  },
  { name: "notion", steps: [{ instruction: "notionEmbed", form: "frameLink" }, PICTURE, ATTACHMENT] },
  { name: "obsidian", steps: [PICTURE, { instruction: "obsidianFrame", form: "frame" }, ATTACHMENT] },
  {
    name: "naver",
    steps: [
      { instruction: "naverPicture", form: ["gif", "png"] },
      { instruction: "linkBelow", form: "link" },
    ],
  },
  {
    name: "github",
    steps: [
      { instruction: "githubPicture", form: ["animatedSvg"] },
      { instruction: "githubMarkdown", form: "markdownPicture" },
      { instruction: "githubMermaid", form: "mermaid", alternative: "CopyMermaid" },
    ],
  },
  {
    name: "site",
    isTested: true,
    steps: [
      { instruction: "siteFile", form: "html", isFallback: true },
      { instruction: "siteFileFrame", form: "fileFrame", isFallback: true },
      { instruction: "siteElement", form: "element" },
      { instruction: "siteBlock", form: "block", alternative: "CopyBlock" },
      { instruction: "siteFrame", form: "frame", alternative: "CopyFrame" },
    ],
  },
  {
    name: "slides",
    steps: [
      { instruction: "slidesPicture", form: ["png", "gif", "svg"] },
      { instruction: "slidesFile", form: "html" },
      { instruction: "slidesFrame", form: "frame", alternative: "CopyFrame" },
    ],
  },
];
