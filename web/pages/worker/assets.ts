// Where a script at the top of the site finds modules and catalogs.

export const moduleOptions = (name: string) => ({ module_or_path: new URL(`${name}_bg.wasm?${BUILD_ID}`, import.meta.url) });

export async function fetchCatalog(name: string, base = import.meta.url): Promise<string> {
  const response = await fetch(new URL(`words/${name}.txt?${CATALOG_VERSION}`, base));
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  return response.text();
}

/** The catalog of My cluster, which has the texts of its reports as well. */
export const fetchClusterCatalog = (lang: string, base?: string) => fetchCatalog(`cluster-${lang}`, base);
