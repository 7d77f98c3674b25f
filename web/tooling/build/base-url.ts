// The address at which the site is published.

function problemWith(text: string): string | undefined {
  if (!/^https?:\/\/[^/]/i.test(text)) return "it must begin with https:// or http:// and a host";
  if (/[\s"<>\\]/.test(text)) return "it has a space, a quote, an angle bracket or a backslash";
  if (!URL.canParse(text)) return "its host or port is invalid";
  if (/[?#]/.test(text)) return "it must have no query or fragment";
  const { username, password, pathname } = new URL(text);
  if (username || password) return "it must have no user name or password";
  if (/\.html?$/i.test(pathname)) return "it must name the site's folder, not a page";
  return undefined;
}

/** The result ends with a slash. An empty text means that the address is not known. */
export function parseBaseUrl(text: string): URL | undefined {
  if (text === "") return undefined;
  const problem = problemWith(text);
  if (problem) throw new Error(`invalid base URL \`${text}\` (--base-url or HIGHWATER_SITE): ${problem}. Example: https://example.org/highwater/`);
  return new URL(text.replace(/\/*$/, "/"));
}

/** Reads HIGHWATER_SITE, and exits with a message if it is invalid. */
export function baseUrlOrExit(): URL | undefined {
  try {
    return parseBaseUrl(process.env.HIGHWATER_SITE?.trim() ?? "");
  } catch (error) {
    console.error(`error: ${(error as Error).message}`);
    process.exit(2);
  }
}
