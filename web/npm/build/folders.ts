// The contents of the two archives.

import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";

export const repository = fileURLToPath(new URL("../../..", import.meta.url));

/** The npm package's sources, and the lock that trunk leaves behind. */
const NOT_FOR_SITES = /^(api|\.trunk-lock)$/;

/** The playground and the editor stay: `<highwater-play>` shows the one, and a figure's menu opens both. */
const NOT_FOR_EMBEDS = [
  NOT_FOR_SITES,
  /\.(br|gz)$/,
  /^(before|cluster_bg|docs|foresee_bg|learn|library|offline|played|robots|sitemap|story)\b/,
  // The editor's picker runs search.js on entries of its own.
  /^search$/,
  // Of a library scenario's pages and pictures, the editor loads only the poster.
  /^(en|ko)\/(?!.*-1\.svg$)/,
  // A site generator would turn these into pages.
  /\.md$/,
];

const ABSENT_PAGES = ["before.html", "learn.html", "library.html", "docs/"];

export function copyLicenses(folder: string): void {
  for (const name of ["LICENSE-APACHE", "LICENSE-MIT"]) cpSync(join(repository, name), join(folder, name));
}

function copy(dist: string, folder: string, excluded: RegExp[]): void {
  const filter = (path: string) => !excluded.some((pattern) => pattern.test(relative(dist, path).replaceAll(sep, "/")));
  cpSync(dist, folder, { recursive: true, filter });
  copyLicenses(folder);
}

function edit(path: string, change: (text: string) => string): void {
  writeFileSync(path, change(readFileSync(path, "utf8")));
}

/** Removes links to absent pages, and the link cards and canonical URLs of the site that `dist` was built for. */
function withoutSiteLinks(html: string): string {
  return html
    .replace(new RegExp(`<a [^>]*href="[^"]*\\b(?:${ABSENT_PAGES.join("|")})[^>]*>[^<]*</a>`, "g"), "")
    .replace(/\s*<(?:meta (?:property="og:|name="twitter:)|link rel="(?:canonical|alternate)")[^>]*>/g, "");
}

export function writeSite(dist: string, folder: string): void {
  copy(dist, folder, [NOT_FOR_SITES]);
}

export function writeEmbed(dist: string, folder: string, version: string): void {
  copy(dist, folder, NOT_FOR_EMBEDS);
  writeFileSync(join(folder, "highwater-version.txt"), `${version}\n`);
  // Tells the scripts not to link to absent pages. The files are strict, and that directive has to stay first.
  for (const name of ["figure.js", "write-figure.js", "boot.js", "site.js"]) {
    edit(join(folder, name), (code) => code.replace(/^("use strict";)?/, "$1self.highwaterEmbedOnly=true;"));
  }
  for (const name of readdirSync(folder).filter((name) => name.endsWith(".html"))) edit(join(folder, name), withoutSiteLinks);
  // The playground shows a link to a recording only where this style sheet lists one.
  mkdirSync(join(folder, "played"));
  writeFileSync(join(folder, "played/marks.css"), "");
  appendFileSync(join(folder, "workbench.css"), `${ABSENT_PAGES.map((page) => `a[href^="${page}"]`).join()}{display:none!important}\n`);
}
