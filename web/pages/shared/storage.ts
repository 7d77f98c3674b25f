// The browser's local storage, which a browser or a sandboxed frame can forbid. Nothing is remembered then.

export function store(key: string, value: string): void {
  try {
    localStorage.setItem(key, value);
  } catch {
    // Every page works without its stored values.
  }
}

export function stored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}
