// Recognizes notes and their parts without a Markdown parser.

/** The text of the comments by which the preview finds the place of a line. */
export const PART_MARK = "part";

export const isMarkdown = (path: string): boolean => /\.(md|mdx|markdown|mdown|mkd|qmd|rmd)$/i.test(path);

/** Whether a text is Markdown and not a scenario. A heading alone is not enough, because it looks like a comment. */
export function looksLikeNote(text: string): boolean {
  const firstStatement = /^[ \t]*([^#\s].*)/m.exec(text)?.[1] ?? "";
  if (/^(scenario|cluster|topic) /.test(firstStatement)) return false;
  return /^(```|~~~|---|\+\+\+|[-*>|] |!\[)/m.test(text) || (/^#+ /m.test(text) && /^[^a-z]/.test(firstStatement));
}

const IMAGE_TYPES: Partial<Record<string, string>> = {
  ".avif": "avif", ".bmp": "bmp", ".gif": "gif", ".jpeg": "jpeg", ".jpg": "jpeg", ".png": "png", ".svg": "svg+xml", ".webp": "webp",
};

export const imageExtensions = (): string => Object.keys(IMAGE_TYPES).join(", ");

/** The media type of an image file, or undefined for any other file. */
export function imageType(path: string): string | undefined {
  const subtype = IMAGE_TYPES[/\.\w+$/.exec(path.toLowerCase())?.[0] ?? ""];
  return subtype && `image/${subtype}`;
}

/** After a blank line, only a key tells front matter from text between two horizontal rules. Comments may precede the key. */
const FRONT_MATTER_START = /\s*(?=\+\+\+[^\S\n]*\n|---[^\S\n]*\n\s*(?:#.*\n\s*)*(?:[\p{L}\d_.-]+(?: [\p{L}\d_-]+)?|"[^"\n]+"|'[^'\n]+') ?[:=])/uy;

const FRONT_MATTER = new RegExp(String.raw`(?:${FRONT_MATTER_START.source}|(?!.*\n\n))(---|\+\+\+)[^\S\n]*\n[^]*?^(?:\1|\.\.\.)[^\S\n]*$|\{\s+"[^]*?^\}$`, "muy");

export const hasUnclosedFrontMatter = (source: string): boolean => !frontMatterOf(source) && new RegExp(FRONT_MATTER_START).test(source);

/** The front matter in YAML, TOML or JSON, with its delimiters. */
export const frontMatterOf = (source: string): string => new RegExp(FRONT_MATTER).exec(source)?.[0] ?? "";

/** What follows the language in an info string: `hw`, pandoc's `{.hw}` or MyST's `{code-block} hw`. Undefined for other languages. */
export function metaOf(info: string): string | undefined {
  if (/^\s*\{\s*(?:#\S+\s+)?\.hw[\s}]/.test(info)) return "";
  return /^\s*(?:\{code(?:-block)?\}\s+)?hw(?=$|[\s{:,])(.*)/i.exec(info)?.[1].trim();
}

/** A Markdown code block that no backticks in the text can end. */
export function fenced(info: string, text: string): string {
  const longest = (text.match(/`+/g) ?? []).reduce((length, run) => Math.max(length, run.length), 2);
  const fence = "`".repeat(longest + 1);
  return `${fence}${info}\n${text.trim()}\n${fence}\n`;
}

/** A Korean text about Kafka has many Latin letters, and an English one may quote a Korean word. */
export function languageOf(text: string): "ko" | "en" {
  const count = (letters: RegExp) => text.match(letters)?.length ?? 0;
  return count(/\p{Script=Hangul}/gu) * 10 > count(/[a-z]/gi) ? "ko" : "en";
}
