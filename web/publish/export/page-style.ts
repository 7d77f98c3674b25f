// The style sheet of a page that is one file. It is a module, since the build, Share and the npm package all write such pages.

export const PAGE_CSS = `
:root { color-scheme: light dark; --paper: #fcfbf8; --ink: #1b1d21; --line: #d9d6ce; --code: #f0eee8; }
@media screen and (prefers-color-scheme: dark) { :root { --paper: #121417; --ink: #ecebe7; --line: #3b4047; --code: #23272d; } }
body {
  margin: 0; background: var(--paper); color: var(--ink); word-break: keep-all; overflow-wrap: break-word;
  font: 17px/1.65 system-ui, -apple-system, "Segoe UI", "Noto Sans KR", "Noto Sans CJK KR", sans-serif;
}
main { max-width: 768px; margin: 24px auto; padding: 0 12px; }
h1, h2, h3 { line-height: 1.3; }
img { max-width: 100%; height: auto; }
select { max-width: 100%; min-height: 44px; margin-bottom: 12px; font: inherit; }
code, pre { border-radius: 6px; background: var(--code); font: 14px/1.5 ui-monospace, "DejaVu Sans Mono", monospace; }
:not(pre) > code { padding: 1px 4px; }
pre { padding: 10px 12px; overflow-x: auto; }
table { display: block; margin-block: 1em; overflow-x: auto; border-collapse: collapse; }
th, td { padding: 4px 10px; border: 1px solid var(--line); }
blockquote { margin-inline: 0; padding-inline-start: 14px; border-inline-start: 3px solid var(--line); }
.framed main:has(> highwater-figure:first-child) { max-width: none; margin: 0; padding: 0; }
.framed main > highwater-figure:first-child { height: min(var(--highwater-height), 100vh); min-height: 0; margin: 0; }
`;
