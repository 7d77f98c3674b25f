/** Former pages of the manual, and the pages that have their content. The site has a copy of that page at the former address. */
export const MOVED_PAGES: Record<string, string> = { answers: "queries", before: "my-cluster", "github-pages": "deployment", vectors: "simulation" };
