// Adds the tags for link previews and search engines to every page of the built site, and writes the sitemap.

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, posix, sep } from "node:path";

import { CARD } from "./cards.ts";
import { MOVED_PAGES } from "./moved-pages.ts";

/** Released addresses, and the pages that they are copies of. */
const COPIES: Partial<Record<string, string>> = { "workbench.html": "index.html", "en/index.html": "en/learn.html" };
/** Pages that have no content of their own. */
const UNLISTED = ["figure.html", "offline.html"];
const DEFAULT_CARD = "two-crashes";

/** Addresses, from the top of the site. */
interface Page {
  canonical: string;
  /** By hreflang. */
  alternates: Record<string, string>;
  image: string;
}

/** A page of the manual without a translation is a copy of the English one. */
function describeManualPage(path: string, isTranslated: boolean): Page {
  const english = `docs/${posix.basename(path)}`;
  const alternates = { ko: isTranslated ? `docs/ko/${posix.basename(path)}` : english, en: english, "x-default": english };
  const lang = path === english ? "en" : "ko";
  return { canonical: alternates[lang], alternates, image: `${lang}/${DEFAULT_CARD}.png` };
}

function describePage(path: string, files: Set<string>): Page {
  const name = path.replace(/^(ko|en)\//, "");
  const english = `en/${name}`;
  if (!files.has(english) || COPIES[english]) {
    // One page has both languages.
    const canonical = path === "index.html" ? "./" : path;
    return { canonical, alternates: { ko: canonical, en: canonical, "x-default": canonical }, image: `en/${DEFAULT_CARD}.png` };
  }
  const lang = path === english ? "en" : "ko";
  // Without `?lang`, a Korean page at the top of the site redirects a crawler to the English one.
  const alternates = { ko: files.has(`ko/${name}`) ? `ko/${name}` : `${name}?lang=ko`, en: english, "x-default": english };
  const slug = posix.basename(name, ".html");
  return { canonical: alternates[lang], alternates, image: `${lang}/${files.has(`${lang}/${slug}-card.svg`) ? slug : DEFAULT_CARD}.png` };
}

const absolute = (address: string, base: URL) => new URL(address, base).href.replaceAll("&", "&amp;");

function addTags(html: string, path: string, page: Page, base?: URL): string {
  // Both texts are HTML already.
  const title = /<title>([^<]*)<\/title>/.exec(html);
  const description = /<meta\s+name="description"\s+content="([^"]*)"/.exec(html)?.[1];
  if (!title) throw new Error(`${path} has no <title>`);
  const link = (address: string) => (base ? absolute(address, base) : "../".repeat(path.split("/").length - 1) + address);
  const properties = {
    type: page.canonical === "./" ? "website" : "article",
    site_name: "Highwater",
    title: title[1].replace(/ — Highwater$/, "").replaceAll('"', "&quot;"),
    description,
    url: base && link(page.canonical),
    image: link(page.image),
    "image:width": CARD.width,
    "image:height": CARD.height,
  };
  const tags = Object.entries(properties).flatMap(([name, value]) => (value ? `<meta property="og:${name}" content="${value}" />` : []));
  tags.push('<meta name="twitter:card" content="summary_large_image" />');
  if (base) tags.push(`<link rel="canonical" href="${link(page.canonical)}" />`);
  if (base || page.alternates.ko !== page.alternates.en) {
    tags.push(...Object.entries(page.alternates).map(([lang, address]) => `<link rel="alternate" hreflang="${lang}" href="${link(address)}" />`));
  }
  return html.replace(title[0], (element) => [element, ...tags].join("\n    "));
}

/** Without a base URL, addresses are relative, and whatever has to be absolute is left out. */
export function writeMetadata(site: string, base?: URL): void {
  const files = new Set(readdirSync(site, { recursive: true, encoding: "utf8" }).map((path) => path.replaceAll(sep, "/")));
  const listed = new Set<string>();
  for (const path of [...files].filter((path) => path.endsWith(".html"))) {
    const isTranslated = () => readFileSync(join(site, "docs/ko", posix.basename(path)), "utf8").includes('<article lang="ko">');
    const page = path.startsWith("docs/") ? describeManualPage(path.replace(/[^/]+(?=\.html$)/, (name) => MOVED_PAGES[name] ?? name), isTranslated()) : describePage(COPIES[path] ?? path, files);
    writeFileSync(join(site, path), addTags(readFileSync(join(site, path), "utf8"), path, page, base));
    if (!UNLISTED.includes(path)) listed.add(page.canonical);
  }
  if (!base) return;
  const entries = [...listed].sort().map((address) => `  <url><loc>${absolute(address, base)}</loc></url>\n`);
  writeFileSync(
    join(site, "sitemap.xml"),
    `<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${entries.join("")}</urlset>\n`,
  );
  // Crawlers read robots.txt only at the top of a host.
  if (base.pathname === "/") writeFileSync(join(site, "robots.txt"), `Sitemap: ${base.href}sitemap.xml\n`);
}
