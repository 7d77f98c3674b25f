import type { Report } from "wasm:editor";

/** The scene, from 1, of the last line that was played up to the cursor's line. */
export function sceneAt(lines: Report["sides"][number], cursor: number): number {
  const earlier = lines.filter(([line]) => line <= cursor).sort(([first], [second]) => first - second);
  return earlier.at(-1)?.[1] ?? 1;
}
