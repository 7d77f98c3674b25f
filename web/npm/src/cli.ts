#!/usr/bin/env node
// The package's `highwater` command.

import { existsSync, statSync } from "node:fs";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

import { blogScriptName, skinSnippet } from "../../publish/export/blog.ts";
import { isMarkdown, looksLikeNote } from "../../publish/note/syntax.ts";
import { copyAssets } from "./assets.ts";
import type { Attributes } from "./attributes.ts";
import { type Block, locate } from "./blocks.ts";
import { compile, type CompiledFigure, type CompileOptions } from "./compile.ts";
import { ScenarioError } from "./error.ts";
import { readInput } from "./files.ts";
import { isOwnPage, notePage, scenarioPage } from "./html.ts";
import type { NoteChoices } from "./note.ts";
import { EXIT, printable, report, save } from "./output.ts";
import { readSources, type Source } from "./sources.ts";
import type { Problem } from "./types.ts";
import { WriteError } from "./write.ts";

const USAGE = `Check and draw Kafka replication scenarios

Usage:
  highwater check SOURCE...             Report syntax errors, failed expectations, stuck scripts and warnings
  highwater render SOURCE... [OPTIONS]  Check scenarios and draw them as SVG
  highwater html SOURCE [OPTIONS]       Make one HTML file of a note or a scenario; it needs no server
  highwater markdown NOTE [OPTIONS]     Save a note as Markdown with pictures, for velog, GitHub and Notion
  highwater blog-script --lang en|ko    Write the one script that a blog's skin needs, as on Tistory
  highwater assets FOLDER               Copy the files that figures load, for example to public/highwater
  highwater --help | --version

A SOURCE is a .hw file, a Markdown file with hw blocks, a folder of those, or a library scenario.

Options of render:
  -o, --output FILE     Write one picture to this file instead of standard output
      --out-dir FOLDER  Write NAME.svg for NAME.hw, and NAME-1.svg, NAME-2.svg, ... for NAME.md
      --moment N        Draw this scene; by default the block's, or the first with records
      --scene N         The same, but a text without captions has a scene for each of its first events
      --animated        Animate all scenes
      --narrow          Lay the picture out for a phone
      --side 1|2        The side of the contrast
      --settings TEXT   Settings as in a link: "rf=3&min=2"
      --before TEXT     The settings of a second run, which is drawn beside it
      --lang en|ko
      --theme auto|light|dark

Options of html:
  -o, --output FILE     By default NAME.html, beside the source
      --controls NAMES  The sliders: any of rf,min,unclean,acks
      --breaks          Keep the line breaks within a paragraph; the default in an Obsidian vault
      --no-breaks       Join the lines of a paragraph
      --unpublished     Export a note that its front matter marks as unpublished
      --moment, --scene, --side, --settings, --before, --lang, --theme  As for render

Options of markdown:
  -o, --output FOLDER   By default NOTE-with-pictures; NAME.zip packs the files
      --narrow, --lang, --breaks, --no-breaks, --unpublished  As for render and html

Option of blog-script:
  -o, --output FOLDER   By default the current folder

Option of every command that writes:
      --force           Replace a file that would be kept

Without --force, render and html replace only a file that -o names or that Highwater wrote,
and markdown and blog-script replace none. No command replaces its own input.

Exit codes: 0 success, 1 a check failed or a script ended early, 2 bad input, 3 unwritable output.`;

const FIGURE_OPTIONS = {
  output: { type: "string", short: "o" },
  scene: { type: "string" },
  moment: { type: "string" },
  side: { type: "string" },
  settings: { type: "string" },
  before: { type: "string" },
  lang: { type: "string" },
  theme: { type: "string" },
  force: { type: "boolean" },
} as const;

const NOTE_OPTIONS = { breaks: { type: "boolean" }, "no-breaks": { type: "boolean" }, unpublished: { type: "boolean" } } as const;

const RENDER_OPTIONS = { ...FIGURE_OPTIONS, "out-dir": { type: "string" }, animated: { type: "boolean" }, narrow: { type: "boolean" } } as const;

const HTML_OPTIONS = { ...FIGURE_OPTIONS, ...NOTE_OPTIONS, controls: { type: "string" } } as const;

const MARKDOWN_OPTIONS = { ...NOTE_OPTIONS, output: FIGURE_OPTIONS.output, lang: FIGURE_OPTIONS.lang, force: FIGURE_OPTIONS.force, narrow: { type: "boolean" } } as const;

/** Whether a text is a picture that Highwater wrote. A drawing program that saves one changes its first tag. */
const isOwnPicture = (text: string) => /^<svg xmlns="[^"]+" viewBox="[^<>]* class="stage diagram"/.test(text);

function chosenBreaks(breaks?: boolean, joinsLines?: boolean): boolean | undefined {
  if (breaks && joinsLines) throw new Error("--breaks and --no-breaks exclude each other");
  return joinsLines ? false : breaks;
}

/** Reports the warnings and errors of a block, and returns its figure if it has no errors. */
function compileBlock(block: Block, file: string, options: CompileOptions): CompiledFigure | undefined {
  const onWarnings = (warnings: Problem[]) => {
    for (const warning of locate(warnings, block)) report(new ScenarioError([{ ...warning, message: `warning: ${warning.message}` }], file), 0);
  };
  const result = compile(block, { ...options, onWarnings });
  if ("picture" in result) return result;
  if (result.isInvalid && !isMarkdown(file) && !/\.hw$/i.test(file) && looksLikeNote(block.text)) {
    report(`${file}: this file looks like a Markdown note; rename it to .md`, EXIT.badInput);
  } else {
    report(new ScenarioError(locate(result.problems, block), file), result.isInvalid ? EXIT.badInput : EXIT.failed);
  }
}

/** Reports every error, and returns the scenarios that have none. */
async function compileAll(names: string[], options: CompileOptions, isPublished = true): Promise<{ passed: (Source & CompiledFigure)[]; total: number }> {
  if (names.length === 0) throw new Error("expected a .hw file, a Markdown file or a folder");
  const sources = await readSources(names, isPublished, (error) => report(error, EXIT.badInput));
  const passed = sources.flatMap((source) => {
    const figure = compileBlock(source, source.file, options);
    return figure ? { ...source, ...figure } : [];
  });
  return { passed, total: sources.length };
}

async function check(args: string[]): Promise<void> {
  const { passed, total } = await compileAll(parseArgs({ args, allowPositionals: true }).positionals, {}, false);
  if (total > 0) console.log(`${passed.length} passed, ${total - passed.length} failed`);
  else if (!process.exitCode) console.log("no scenarios found");
}

async function render(args: string[]): Promise<void> {
  const { positionals, values } = parseArgs({ args, allowPositionals: true, options: RENDER_OPTIONS });
  const { output, "out-dir": folder, animated, narrow, force, ...overrides } = values;
  if (output && folder) throw new Error("--output and --out-dir exclude each other");
  if (animated && overrides.scene) throw new Error("--scene and --animated exclude each other");
  if (animated && overrides.moment) throw new Error("--moment and --animated exclude each other");
  if (output && !/\.svg$/i.test(output)) throw new Error(`${output}: expected a .svg file; the native \`highwater svg\` also writes PNG and GIF`);

  const { passed } = await compileAll(positionals, { overrides, animated, narrow });
  if (process.exitCode) return;
  if (passed.length === 0) throw new Error(`no scenarios found in ${positionals.join(", ")}`);
  if (folder) {
    checkOutputsDiffer(passed);
    save(new Map(passed.map((source) => [join(folder, source.output), source.picture.svg])), force ?? isOwnPicture);
  } else if (passed.length > 1) {
    throw new Error(`found ${passed.length} scenarios; use --out-dir FOLDER`);
  } else if (output) {
    save(new Map([[output, passed[0].picture.svg]]), true);
  } else {
    process.stdout.write(passed[0].picture.svg);
  }
}

function checkOutputsDiffer(sources: Source[]): void {
  const files = new Map<string, string>();
  for (const { output, file } of sources) {
    // File systems may ignore case.
    const other = files.get(output.toLowerCase());
    if (other) throw new Error(`${other} and ${file} would both be written to ${output}; name their common folder instead, or render them into separate folders`);
    files.set(output.toLowerCase(), file);
  }
}

/** Reports every problem, and returns the page of a note without errors. */
async function pageOfNote(file: string, overrides: Attributes, choices: NoteChoices): Promise<string | undefined> {
  const { readNote, reportLinks } = await import("./note.ts");
  const note = readNote(file, choices);
  if (!note) return undefined;
  const lang = overrides.lang ?? note.lang;
  const figures = note.blocks.flatMap((block) => compileBlock(block, file, { defaults: { lang: lang.startsWith("ko") ? "ko" : "en" }, overrides }) ?? []);
  if (process.exitCode) return undefined;
  reportLinks(note, figures, file);
  return notePage(note, lang, figures);
}

async function pageOfScenario(name: string, overrides: Attributes): Promise<string | undefined> {
  const { passed } = await compileAll([name], { overrides });
  return process.exitCode ? undefined : scenarioPage(passed[0], passed[0].attributes);
}

async function html(args: string[]): Promise<void> {
  const { positionals, values: { output, breaks, "no-breaks": joinsLines, unpublished, force, ...overrides } } = parseArgs({ args, allowPositionals: true, options: HTML_OPTIONS });
  const [name] = positionals;
  if (positionals.length !== 1 || statSync(name, { throwIfNoEntry: false })?.isDirectory()) {
    throw new Error("expected one Markdown file, .hw file or library scenario");
  }
  const path = output ?? `${name.slice(0, name.length - extname(name).length)}.html`;
  if (!/\.html?$/i.test(path)) throw new Error(`${path}: expected a .html file`);
  const choices = { breaks: chosenBreaks(breaks, joinsLines), unpublished };
  const page = isMarkdown(name) && existsSync(name) ? await pageOfNote(name, overrides, choices) : await pageOfScenario(name, overrides);
  if (page) save(new Map([[path, page]]), force ?? (output !== undefined || isOwnPage));
}

async function markdown(args: string[]): Promise<void> {
  const { positionals, values } = parseArgs({ args, allowPositionals: true, options: MARKDOWN_OPTIONS });
  const [file] = positionals;
  if (positionals.length !== 1 || !isMarkdown(file)) throw new Error("expected one Markdown file");
  const { writeMarkdown } = await import("./markdown.ts");
  await writeMarkdown(file, { ...values, breaks: chosenBreaks(values.breaks, values["no-breaks"]) }, (block, lang) => compileBlock(block, file, { defaults: { lang } }));
}

function blogScript(args: string[]): void {
  const { output, lang, force } = MARKDOWN_OPTIONS;
  const { values } = parseArgs({ args, options: { output, lang, force } });
  if (values.lang !== "ko" && values.lang !== "en") throw new Error("expected --lang ko or --lang en");
  const name = blogScriptName(values.lang);
  save(new Map([[join(values.output ?? ".", name), readInput(fileURLToPath(new URL(`../assets/${name}`, import.meta.url)))]]), values.force ?? false);
  console.log(`\nUpload this file to your skin, and paste these lines before </head>:\n\n${skinSnippet(values.lang)}`);
}

function assets(args: string[]): void {
  const { positionals, values } = parseArgs({ args, allowPositionals: true, options: { force: FIGURE_OPTIONS.force } });
  if (positionals.length !== 1) throw new Error("expected one folder, such as public/highwater");
  copyAssets(positionals[0], values);
  console.log(printable(`copied to ${positionals[0]}; load figure.js from there`));
}

async function main([command, ...args]: string[]): Promise<void> {
  if (command === "help" || [command, ...args].some((word) => word === "--help" || word === "-h")) console.log(USAGE);
  else if (command === "--version" || command === "-V") console.log(`highwater ${PACKAGE_VERSION}`);
  else if (command === "check") await check(args);
  else if (command === "render") await render(args);
  else if (command === "html") await html(args);
  else if (command === "markdown") await markdown(args);
  else if (command === "blog-script") blogScript(args);
  else if (command === "assets") assets(args);
  else throw new Error(command ? `unknown command \`${command}\`; the npm package has check, render, html, markdown, blog-script and assets` : USAGE);
}

process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (error.code !== "EPIPE") report(error, EXIT.notWritten);
});

main(process.argv.slice(2)).catch((error: unknown) => {
  // Read errors are reported where they happen, so a failed system call here was about an output.
  report(error, error instanceof WriteError || (error instanceof Error && "syscall" in error) ? EXIT.notWritten : EXIT.badInput);
});
