// The images of note drafts. They are in IndexedDB, because a few screenshots would fill localStorage.

import { createStore, delMany, get, keys, setMany } from "idb-keyval";

import { newId } from "../drafts.ts";

const store = createStore("highwater", "images");

export class ImageStore {
  /** Data URLs by id. They last as long as the page, so neither full storage nor a deleted draft loses one. */
  readonly urls = new Map<string, string>();
  /** The ids of the images that only the page has. */
  readonly unstored = new Set<string>();

  /** Returns the id of the image. `synchronize` stores it. */
  async add(image: Blob): Promise<string> {
    const reader = new FileReader();
    await new Promise((onloadend) => Object.assign(reader, { onloadend }).readAsDataURL(image));
    if (reader.error) throw reader.error;
    const id = newId();
    this.urls.set(id, reader.result as string);
    this.unstored.add(id);
    return id;
  }

  /** Reads the images that only the database has, and stores those that only the page has. Returns whether it read any. */
  async synchronize(ids: string[]): Promise<boolean> {
    if (ids.length === 0) return false;
    const known = this.urls.size;
    try {
      const stored = new Set(await keys(store));
      for (const id of ids.filter((id) => !this.urls.has(id))) {
        const url = await get<string>(id, store);
        if (url) this.urls.set(id, url);
      }
      await setMany([...this.urls].filter(([id]) => ids.includes(id) && !stored.has(id)), store);
      for (const id of ids) this.unstored.delete(id);
    } catch {
      for (const id of ids) if (this.urls.has(id)) this.unstored.add(id);
    }
    return this.urls.size > known;
  }

  async delete(ids: string[]): Promise<void> {
    // Undo needs the images in memory.
    await this.synchronize(ids);
    for (const id of ids) this.unstored.add(id);
    if (ids.length > 0) await delMany(ids, store);
  }

  content(id: string): Uint8Array<ArrayBuffer> {
    return Uint8Array.from(atob(this.urls.get(id)?.split(",")[1] ?? ""), (character) => character.charCodeAt(0));
  }

  blob(id: string): Blob {
    return new Blob([this.content(id)], { type: this.urls.get(id)?.split(/[:;]/)[1] });
  }

  bytes(id: string): number {
    return (this.urls.get(id)?.length ?? 0) * 3 / 4;
  }
}
