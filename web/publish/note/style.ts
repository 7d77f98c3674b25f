// What a note adds to the style sheet of a page that is one file.

export const NOTE_CSS = `
:root { --blue: #1a57b0; --green: #1d6b38; --amber: #8a5200; --red: #b3261e; --gray: #5c626b; --marked: #fbe99a; }
@media screen and (prefers-color-scheme: dark) {
  :root { --blue: #8fb8f8; --green: #86d19d; --amber: #ecb662; --red: #f59b93; --gray: #a3a9b3; --marked: #5c4c0c; }
}
th, td { min-width: 3em; }
td.long { min-width: 14em; }
figure { margin-inline: 0; }
figcaption { color: var(--gray); font-size: 0.9em; }
video, svg { max-width: 100%; }
mark { background: var(--marked); color: inherit; }
summary { cursor: pointer; }
ul > .task { list-style: none; }
ul > .task input { margin-inline-start: -1.4em; }
[data-callout] {
  --accent: var(--blue); margin-block: 1em; padding: 4px 14px; border-inline-start: 3px solid var(--accent); border-radius: 6px; background: var(--code);
}
[data-callout] > * { margin-block: 8px; }
[data-callout] > :first-child { color: var(--accent); font-weight: 600; }
[data-callout=tip], [data-callout=hint], [data-callout=success] { --accent: var(--green); }
[data-callout=warning], [data-callout=attention], [data-callout=question] { --accent: var(--amber); }
[data-callout=caution], [data-callout=danger], [data-callout=error], [data-callout=failure], [data-callout=bug] { --accent: var(--red); }
.hljs-comment, .hljs-meta { color: var(--gray); }
.hljs-keyword, .hljs-name, .hljs-deletion { color: var(--red); }
.hljs-string, .hljs-regexp, .hljs-addition { color: var(--green); }
.hljs-number, .hljs-literal, .hljs-variable, .hljs-built_in { color: var(--amber); }
.hljs-title, .hljs-type, .hljs-attr, .hljs-attribute, .hljs-section { color: var(--blue); }
`;
