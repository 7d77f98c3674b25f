// The script for a blog's skin is one file with the element, the engine, one catalog and the library.

export const blogScriptName = (lang: string): string => `highwater-${lang}.js`;

/**
 * The lines for the skin's HTML, which load the file only on a page with a figure. The address is in an attribute,
 * where a service can rewrite it to its upload server, and the type keeps a browser from loading it.
 */
export const skinSnippet = (lang: string): string => String.raw`<script id="highwater-file" type="text/plain" src="./images/${blogScriptName(lang)}"></script>
<script>
addEventListener("DOMContentLoaded", () => {
  const isScenario = (block) => /^\s*scenario\s+[a-z0-9-]+/m.test(block.innerText);
  if (!Array.from(document.querySelectorAll("pre")).some(isScenario)) return;
  const script = document.createElement("script");
  script.src = document.getElementById("highwater-file").src;
  document.head.append(script);
});
</script>
`;
