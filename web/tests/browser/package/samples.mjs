// Scenarios and Markdown for the tests of the package.

export const CAPTION = "{{ 6 * 7 }} {x} </script><b>한글</b> &amp; 100% $& it's";

export const GOOD = `scenario one-write
cluster brokers=3 generation=strict
topic orders rf=3 min.insync.replicas=2

say en "${CAPTION}"
produce m acks=all
until acked m
say en "Done."
expect leader = 0`;

/** Line 6, column 1. */
export const MISSPELLED = GOOD.replace("produce", "prodce");

/** Line 9. */
export const FAILING = GOOD.replace("leader = 0", "leader = 1");

export const fence = (text, meta = "") => `\`\`\`hw ${meta}\n${text}\n\`\`\``;

export const indent = (text, prefix) => text.replace(/^/gm, prefix);

/** `LINE:COLUMN` of the misspelling, as an editor shows it. */
export function placeOfMisspelling(markdown) {
  const lines = markdown.slice(0, markdown.indexOf("prodce")).split("\n");
  return `${lines.length}:${lines.at(-1).length + 1}`;
}
