// Finds and reads a note's local images.

import { existsSync, statSync } from "node:fs";
import { basename, dirname, extname, join, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";

import { MAX_IMAGE_MEGABYTES } from "../../publish/note/addresses.ts";
import { withoutMetadata } from "../../publish/note/image-metadata.ts";
import type { NoteOptions } from "../../publish/note/render.ts";
import { imageExtensions, imageType } from "../../publish/note/syntax.ts";
import { readInput } from "./files.ts";
import { attachmentFinder } from "./vault.ts";

/** Generators publish the contents of these folders at the top of a site. */
const STATIC_FOLDERS = [".", "static", "public", "assets", "source", "content", "docs"];

const PROJECT_FILES = [".git", "_config.yml", "_posts", "hugo.toml", "hugo.yaml", "config.toml", "package.json"];

const isProject = (folder: string) => PROJECT_FILES.some((name) => existsSync(join(folder, name)));

/** The folder and those above it, up to the top of its project. */
function foldersUpToProject(folder: string): string[] {
  const isTop = dirname(folder) === folder || isProject(folder);
  return isTop ? [folder] : [folder, ...foldersUpToProject(dirname(folder))];
}

const withStaticFolders = (roots: string[]) => roots.flatMap((root) => STATIC_FOLDERS.map((name) => join(root, name)));

/** Gives an image its address in the output. */
export type ImageAddress = (path: string, content: Buffer, type: string) => string;

export const dataUrl: ImageAddress = (_, content, type) => `data:${type};base64,${Buffer.from(withoutMetadata(content)).toString("base64")}`;

export function imageFinder(note: string, vault: string | undefined, address: ImageAddress): NoteOptions["findImage"] {
  const folder = dirname(resolve(note));
  const parents = foldersUpToProject(folder);
  const siteFolders = withStaticFolders([".", ...parents]);
  // Hexo and Hugo keep a post's images in a folder with its name.
  const nearFolders = vault ? [] : [join(folder, basename(note, extname(note))), ...withStaticFolders(parents.slice(-1))];
  // A vault is often published without its `.obsidian` folder.
  const findAttachment = attachmentFinder(vault ?? parents.find(isProject) ?? folder);

  function find(name: string, isWikiLink: boolean, imageFolder?: string): string {
    // macOS saves Korean file names decomposed.
    const paths = [name, name.normalize("NFC"), name.normalize("NFD")].flatMap((spelling) => [
      resolve(folder, spelling),
      ...(imageFolder ? siteFolders.map((root) => join(root, imageFolder, spelling)) : []),
      ...(vault ? [join(vault, spelling)] : []),
      ...(spelling.startsWith("/") ? siteFolders : nearFolders).map((root) => join(root, spelling)),
    ]);
    const found = paths.find((path) => existsSync(path) && statSync(path).isFile()) ?? ((vault || isWikiLink) && findAttachment(name));
    if (!found) throw new Error(`no such file: ${paths[0]}`);
    return found;
  }

  return (name, hints) => {
    const path = find(/^file:/i.test(name) ? fileURLToPath(encodeURI(name)) : name, hints.isWikiLink, hints.folder);
    const type = imageType(path);
    if (!type) throw new Error(`expected one of ${imageExtensions()}`);
    const bytes = statSync(path).size;
    if (bytes > MAX_IMAGE_MEGABYTES * 1e6) throw new Error(`larger than ${MAX_IMAGE_MEGABYTES} MB`);
    return { url: address(path.replaceAll(sep, "/"), readInput(path), type), bytes };
  };
}
