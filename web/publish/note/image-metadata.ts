// Removes what cameras and editors record in an image, such as its location. The pixels, colors and orientation stay.

import { buffer, crc32, detectFormat, jpeg, png, removeMetadataSync, tiff, webp } from "picscrub";

const { concat, fromAscii, indexOf, toAscii } = buffer;

const KEPT = { preserveOrientation: true, preserveColorProfile: true };
const ORIENTATION_TAG = 0x112;
const JPEG = { startOfScan: 0xffda, endOfImage: [0xff, 0xd9], colorTransform: 0xffee };
/** The bytes up to the end of the first chunk. */
const [PNG_HEADER, WEBP_HEADER] = [33, 30];
const WEBP_XMP_FLAG = 4;
/** draw.io keeps its whole source in `content`, and Inkscape records the paths of files. */
const EDITOR_ATTRIBUTE = /\s+(?:content|(?:sodipodi|inkscape):[\w-]+)\s*=\s*(?:"[^"]*"|'[^']*')/g;

function uint32(value: number, isLittleEndian = false): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setUint32(0, value, isLittleEndian);
  return bytes;
}

/** EXIF data with nothing but the orientation of `exif`. The library keeps the orientation only of a JPEG. */
function orientationOnly(exif?: Uint8Array): Uint8Array | undefined {
  if (!exif) return undefined;
  const data = exif.subarray(toAscii(exif, 0, 4) === "Exif" ? 6 : 0);
  const { littleEndian, ifdOffset } = tiff.parseHeader(data);
  const value = tiff.parseIfd(data, ifdOffset, littleEndian).entries.find(({ tag }) => tag === ORIENTATION_TAG)?.rawValueBytes[littleEndian ? 0 : 1];
  // A TIFF header, and a directory whose one entry is a number of 16 bits.
  return value && value > 1 ? concat(fromAscii("MM\0*"), uint32(8), Uint8Array.of(0, 1, 1, 0x12, 0, 3), uint32(1), uint32(value << 16), uint32(0)) : undefined;
}

function cleanJpeg(image: Uint8Array): Uint8Array {
  const segments = jpeg.parseSegments(image);
  // Phones append further images and videos, which have metadata of their own.
  const end = indexOf(image, JPEG.endOfImage, segments.find(({ marker }) => marker === JPEG.startOfScan)?.offset);
  const clean = jpeg.remove(end < 0 ? image : image.subarray(0, end + 2), KEPT);
  // The library drops the segment that tells how the colors are encoded.
  const colorTransform = segments.filter(({ marker }) => marker === JPEG.colorTransform).map(({ data }) => data);
  return concat(clean.subarray(0, 2), ...colorTransform, clean.subarray(2));
}

function cleanPng(image: Uint8Array): Uint8Array {
  const clean = png.remove(image, KEPT);
  const exif = orientationOnly(png.parseChunks(image).find(({ type }) => type === "eXIf")?.data);
  if (!exif) return clean;
  const chunk = concat(fromAscii("eXIf"), exif);
  return concat(clean.subarray(0, PNG_HEADER), uint32(exif.length), chunk, uint32(crc32(chunk)), clean.subarray(PNG_HEADER));
}

function cleanWebp(image: Uint8Array): Uint8Array {
  const clean = webp.remove(image, KEPT);
  const exif = orientationOnly(webp.parseChunks(image).find(({ fourcc }) => fourcc === "EXIF")?.data);
  if (!exif) return clean;
  // The original's first chunk announces the EXIF data.
  const header = Uint8Array.from(image.subarray(8, WEBP_HEADER));
  header[12] &= ~WEBP_XMP_FLAG;
  const body = concat(header, clean.subarray(toAscii(clean, 12, 4) === "VP8X" ? WEBP_HEADER : 12), fromAscii("EXIF"), uint32(exif.length, true), exif);
  return concat(fromAscii("RIFF"), uint32(body.length, true), body);
}

/** The library's own rules for SVG also remove ids and namespaces that a drawing may need. */
function cleanSvg(image: Uint8Array): Uint8Array {
  const text = toAscii(image).replace(/<!--[^]*?-->|<metadata\b[^<>]*(?<!\/)>[^]*?<\/metadata>/g, "");
  return fromAscii(cleanDataUrls(text.replace(/<[\w:]+(?:\s+[\w:.-]+\s*=\s*(?:"[^"]*"|'[^']*'))+/g, (tag) => tag.replace(EDITOR_ATTRIBUTE, ""))));
}

/** The library fills the EXIF item with zeros, and libavif rejects an item without a TIFF header. */
function cleanHeif(image: Uint8Array): Uint8Array {
  const { data: clean } = removeMetadataSync(image, KEPT);
  for (const { 0: header, index } of toAscii(image).matchAll(/(?:\0\0\0.Exif\0\0)?(?:MM\0\*|II\*\0)/g)) {
    const end = index + header.length;
    // The header leads to a directory without entries.
    if (clean.subarray(index, end + 10).every((byte) => byte === 0)) clean.set(concat(fromAscii(header), uint32(8, header.endsWith("\0"))), index);
  }
  return clean;
}

/** Throws if the image is damaged. A format without metadata, such as BMP, is returned as it is. */
export function withoutMetadata(image: Uint8Array): Uint8Array {
  const format = detectFormat(image);
  const clean = { jpeg: cleanJpeg, png: cleanPng, webp: cleanWebp, svg: cleanSvg, heic: cleanHeif, avif: cleanHeif, unknown: () => image }[format as string];
  return clean ? clean(image) : removeMetadataSync(image, KEPT).data;
}

function toBase64(bytes: Uint8Array): string {
  const parts = [];
  for (let start = 0; start < bytes.length; start += 8192) parts.push(String.fromCharCode(...bytes.subarray(start, start + 8192)));
  return btoa(parts.join(""));
}

/** Removes the metadata of each image that a text has as a `data:` URL. */
export function cleanDataUrls(text: string): string {
  return text.replace(/(data:image\/[\w+.;=-]+;base64,)([^"'<>)]*)/gi, (_, start: string, base64: string) => {
    return start + toBase64(withoutMetadata(fromAscii(atob(base64.replace(/&#\w+;|%0[AD]/gi, "")))));
  });
}
