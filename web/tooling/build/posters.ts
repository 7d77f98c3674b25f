// The first frame of each film of the loading screen, which is part of the page.

import { readdirSync } from "node:fs";
import { join } from "node:path";

import type { Film } from "../../pages/playground/film.ts";
import { read, staging } from "./site.ts";

export type Poster = Record<"film" | "lang" | "size" | "picture", string | undefined>;

export function readPosters(): Poster[] {
  return readdirSync(join(staging, "film")).map((name) => {
    const [lang, size] = name.split(/[-.]/);
    const film = `film/${name}`;
    return { film, lang, size, picture: (JSON.parse(read(film).toString()) as Film).frames[0].picture };
  });
}
