// Tells formatted text on the clipboard from code and from Markdown, which editors also copy as HTML.

const STRUCTURE = /<(?:h[1-6]|li|t[dh]|blockquote|img|svg|canvas|math|iframe|video|audio|embed|object|highwater-figure)[\s>]/i;

/** Editors color their text with `span` and `div`, and neither counts. */
const INLINE = /<(?:a|b|strong|i|em|s|del|su[bp])[\s>]/i;

/** A heading, a fence or a link as text. A mail or a chat program shows Markdown so, and links its addresses. */
const MARKDOWN = /(?:^|>)(?:#{1,6} |```)|\]\(/m;

/** The HTML of the clipboard, if its plain text would lose something. */
export function formattedText(html: string): string | undefined {
  const prose = html.replace(/<pre\b[^]*?<\/pre>/gi, "");
  const hasCodeInProse = /<p[\s>]/i.test(prose) && /<(?:pre|code)[\s>]/i.test(html);
  return STRUCTURE.test(prose) || ((INLINE.test(prose) || hasCodeInProse) && !MARKDOWN.test(prose)) ? html : undefined;
}
