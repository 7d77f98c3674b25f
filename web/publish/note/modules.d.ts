// The published types of these plugins are for an older markdown-it.

declare module "markdown-it-footnote" {
  export default function footnotes(parser: object): void;
}

declare module "markdown-it-mark" {
  export default function marks(parser: object): void;
}
