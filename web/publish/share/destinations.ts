// The ways to publish at each destination. docs/writing.md has the reasons.

import type { Messages } from "./messages.ts";

export type FileType = "gif" | "png" | "svg" | "animatedSvg";

/** These load Highwater from a site, so they are offered only if readers can reach one. */
const HOSTED_FORMS = ["link", "frameLink", "frame", "element", "block", "markdownLink"] as const;
/** These set up a blog's skin, and need a site that has its script. */
const BLOG_FORMS = ["blogScript", "skinSnippet", "blogBlock"] as const;
export type HostedForm = (typeof HOSTED_FORMS)[number];
export type BlogForm = (typeof BLOG_FORMS)[number];
export type LocalForm = "html" | "fileFrame" | "markdownPicture" | "mermaid" | FileType[];

export const isHosted = (form: Step["form"]): form is HostedForm => HOSTED_FORMS.some((hosted) => hosted === form);

export const isForBlog = (form: Step["form"]): form is BlogForm => BLOG_FORMS.some((blog) => blog === form);

/** An instruction, with the text to copy or the files to download. */
export interface Step {
  instruction: keyof Messages;
  form: HostedForm | BlogForm | LocalForm;
  /** Its way also works without it. */
  isOptional?: true;
}

export interface Way {
  name: keyof Messages;
  steps: Step[];
}

export interface Destination {
  name: keyof Messages;
  /** The first that is possible is the recommended one. */
  ways: Way[];
  /** Whether the tests follow these steps. Nothing is posted on a service. */
  isTested?: true;
}

const way = (name: keyof Messages, instruction: keyof Messages, form: Step["form"], ...more: Step[]): Way => ({ name, steps: [{ instruction, form }, ...more] });

const PICTURE = way("wayPicture", "picture", ["gif", "png"]);
const ATTACHMENT = way("wayFile", "htmlAttach", "html");

export const DESTINATIONS: Destination[] = [
  { name: "link", ways: [way("wayLink", "linkCopy", "link"), way("wayFile", "htmlSend", "html")], isTested: true },
  {
    name: "tistory",
    ways: [
      way("waySkin", "tistoryFile", "blogScript", { instruction: "tistorySkin", form: "skinSnippet" }, { instruction: "tistoryBlock", form: "blogBlock" }),
      way("wayFrame", "tistoryFrame", "frame"),
      PICTURE,
      ATTACHMENT,
    ],
  },
  {
    name: "velog",
    ways: [
      way("wayPicture", "velogPicture", ["gif", "png"], { instruction: "linkBelow", form: "markdownLink", isOptional: true }),
      way("wayCodePen", "velogCodePen", "element"),
    ],
  },
  { name: "notion", ways: [way("wayEmbed", "notionEmbed", "frameLink"), PICTURE, ATTACHMENT] },
  { name: "obsidian", ways: [PICTURE, way("wayFrame", "obsidianFrame", "frame"), ATTACHMENT] },
  { name: "naver", ways: [way("wayPicture", "naverPicture", ["gif", "png"], { instruction: "linkBelow", form: "link", isOptional: true })] },
  {
    name: "github",
    ways: [
      way("wayPicture", "githubPicture", ["animatedSvg"], { instruction: "githubMarkdown", form: "markdownPicture" }),
      way("wayMermaid", "githubMermaid", "mermaid"),
    ],
  },
  {
    name: "site",
    isTested: true,
    ways: [
      way("wayElement", "siteElement", "element"),
      way("wayBlock", "siteBlock", "block"),
      way("wayFrame", "siteFrame", "frame"),
      way("wayFile", "siteFile", "html", { instruction: "siteFileFrame", form: "fileFrame" }),
    ],
  },
  {
    name: "slides",
    ways: [way("wayPicture", "slidesPicture", ["png", "gif", "svg"]), way("wayFile", "slidesFile", "html"), way("wayFrame", "slidesFrame", "frame")],
  },
];
