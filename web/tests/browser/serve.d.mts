export function serve(
  folder: string,
  options?: { prefix?: string; gzip?: boolean; headers?: Record<string, string> },
): Promise<{ url: string; close: () => Promise<void> }>;
