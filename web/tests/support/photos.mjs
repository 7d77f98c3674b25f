// Photos of 16 × 8 pixels. Each has a location, texts that begin with PRIVATE in its EXIF and XMP data, and the orientation "rotate by 90°".

import { readdirSync, readFileSync } from "node:fs";

const folder = new URL("photos/", import.meta.url);

export const PHOTOS = Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(new URL(name, folder))]));

/** A note that shows each photo from its file, and one from a `data:` URL. */
export const PHOTO_NOTE = `# Photos\n\n${Object.keys(PHOTOS).map((name) => `![](${name})`).join(" ")} ![](data:image/jpeg;base64,${PHOTOS["photo.jpg"].toString("base64")})\n`;

/** The images that a page or a Markdown text has as `data:` URLs. */
export const embeddedImages = (text) => [...text.matchAll(/["(]data:image\/\w+;base64,([\w+/=]+)/g)].map(([, base64]) => Buffer.from(base64, "base64"));
