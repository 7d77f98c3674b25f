// Tells formatted text on the clipboard from code and from Markdown, which editors also copy as HTML.

/** Editors color their text with `span` and `div`, and neither counts. */
const FORMATTING = /<(?:h[1-6]|li|t[dh]|blockquote|a|b|strong|i|em|s|del|su[bp]|img|svg|canvas|math|iframe|video|audio|embed|object|highwater-figure)[\s>]/i;

const CODE_BLOCK = /<pre\b[^]*?<\/pre>/gi;

/** The HTML of the clipboard, if its plain text would lose something. */
export function formattedText(html: string): string | undefined {
  const prose = html.replace(CODE_BLOCK, "");
  const hasCodeInProse = /<p[\s>]/i.test(prose) && /<(?:pre|code)[\s>]/i.test(html);
  return FORMATTING.test(prose) || hasCodeInProse ? html : undefined;
}
