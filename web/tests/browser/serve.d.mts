export function serve(
  folder: string,
  options?: { prefix?: string; headers?: Record<string, string> },
): Promise<{ url: string; close: () => Promise<void> }>;
