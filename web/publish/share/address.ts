// Whether readers can reach the site that a snippet refers to.

const PRIVATE_HOSTS = [
  /^[^.:]*$/,
  /\.(localhost|local|internal|lan|home\.arpa)$/,
  /^(0|10|127)(\.\d+){3}$/,
  /^(192\.168|169\.254|172\.(1[6-9]|2\d|3[01]))(\.\d+){2}$/,
  /^\[(::1?\]|f[cd]\w\w:|fe80:)/,
];

export function addressProblem(base = "file:///"): "addressFile" | "addressLocal" | "addressInsecure" | undefined {
  const { protocol, hostname } = new URL(base);
  if (protocol === "file:") return "addressFile";
  if (PRIVATE_HOSTS.some((pattern) => pattern.test(hostname))) return "addressLocal";
  return protocol === "http:" ? "addressInsecure" : undefined;
}

/** The site's folder, given its address or that of one of its top-level pages. */
export function parseBase(input: string): string | undefined {
  try {
    const { protocol, origin, pathname } = new URL(input.includes("://") ? input : `https://${input}`);
    if (!/^https?:$/.test(protocol) || origin.includes("%")) return undefined;
    return `${origin}${pathname.replace(/\/([^/]*\.html)?$/, "")}/`;
  } catch {
    return undefined;
  }
}
