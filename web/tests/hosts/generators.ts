// What differs between the generators, apart from their recipes in docs/hosts.md.

import type { Page } from "playwright-core";

export interface Generator {
  /** Its name on the command line and in `sites/`. */
  id: string;
  /** Its heading in docs/hosts.md. */
  name: string;
  /** npm packages, the generator first, each at its latest release; or a command that prints the version of an installed program. */
  from: string[] | string;
  /** The site's package.json before anything is installed. */
  manifest?: object;
  post: string;
  /** A second page and the post's link to it. */
  other?: { file: string; link: string };
  output: string;
  slides?: boolean;
  /** Whether links are followed without loading a new document. */
  router?: boolean;
  /** Scripts that hydration waits for. */
  hydration?: RegExp;
  /** A selector that matches once the site's own scripts have started. */
  ready?: string;
  /** What the theme requests from other hosts. Those requests are blocked, which is no error of the figure's. */
  blocked?: RegExp;
  switchToDark?: (page: Page) => Promise<unknown>;
}

const click = (...selectors: string[]) => async (page: Page) => {
  for (const selector of selectors) await page.locator(`${selector}:visible`).first().click();
};

export const GENERATORS: Generator[] = [
  {
    id: "jekyll", name: "Jekyll", from: "jekyll --version",
    post: "index.md", other: { file: "other.md", link: "other.html" }, output: "_site",
  },
  {
    id: "hugo", name: "Hugo", from: "hugo version",
    post: "content/_index.md", other: { file: "content/other.md", link: "other/" }, output: "public",
  },
  {
    id: "hexo", name: "Hexo", manifest: { hexo: {} },
    from: ["hexo", "hexo-theme-landscape", "hexo-renderer-marked", "hexo-renderer-ejs", "hexo-renderer-stylus"],
    post: "source/index.md", other: { file: "source/other.md", link: "other.html" }, output: "public", blocked: /fork-awesome/,
  },
  {
    id: "eleventy", name: "Eleventy", from: ["@11ty/eleventy"],
    post: "index.md", other: { file: "other.md", link: "other/" }, output: "_site",
  },
  {
    id: "mkdocs", name: "MkDocs Material", from: `python3 -c "import material; print(material.__version__)"`,
    post: "docs/index.md", other: { file: "docs/other.md", link: "other.md" }, output: "site",
    router: true, switchToDark: click("label[title=Dark]"),
  },
  {
    id: "docusaurus", name: "Docusaurus",
    from: ["@docusaurus/core", "@docusaurus/preset-classic", "react", "react-dom"],
    post: "docs/index.md", other: { file: "docs/other.md", link: "other.md" }, output: "build",
    router: true, hydration: /assets\/js\/(?!main|runtime)/, ready: "html[data-has-hydrated=true]",
    switchToDark: click("[class*=colorModeToggle] button"),
  },
  {
    id: "vitepress", name: "VitePress", from: ["vitepress"],
    post: "index.md", other: { file: "other.md", link: "other.md" }, output: ".vitepress/dist",
    router: true, hydration: /\.lean\.js$/, ready: ".VPSwitchAppearance[title*=theme]",
    switchToDark: click(".VPSwitchAppearance"),
  },
  {
    id: "astro", name: "Astro", from: ["astro"],
    post: "src/pages/index.md", other: { file: "src/pages/other.md", link: "other/" }, output: "dist", router: true,
  },
  {
    id: "mdbook", name: "mdBook", from: "mdbook --version",
    post: "src/index.md", other: { file: "src/other.md", link: "other.md" }, output: "book",
    switchToDark: click("#mdbook-theme-toggle", "#mdbook-theme-navy"),
  },
  {
    id: "sphinx", name: "Sphinx", from: "sphinx-build --version",
    post: "index.md", other: { file: "other.md", link: "other.md" }, output: "_build", switchToDark: click(".theme-toggle"),
  },
  { id: "pandoc", name: "pandoc", from: "pandoc --version", post: "post.md", output: "site" },
  {
    id: "reveal", name: "reveal.js", from: ["reveal.js"], post: "slides.md", output: ".", slides: true, ready: ".reveal.ready",
    switchToDark: (page) => page.locator("#theme").evaluate((link: HTMLLinkElement) => (link.href = link.href.replace("white.css", "black.css"))),
  },
  {
    id: "marp", name: "Marp", from: ["@marp-team/marp-cli"], post: "slides.md", output: "site", slides: true,
    switchToDark: (page) => page.locator("section").first().evaluate((slide) => slide.classList.add("invert")),
  },
];
