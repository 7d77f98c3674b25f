// Runs in the preview of the playground, and replaces it with trunk's page, which follows edits. The address keeps the run.

async function reloadIfReplaced(): Promise<void> {
  const response = await fetch(location.href, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
  if (response && !response.headers.has("highwater-preview")) location.reload();
}

setInterval(() => void reloadIfReplaced(), 2000);
