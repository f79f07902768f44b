/**
 * Warns the user about a write that was lost on leaving the page. WebKit can move a page to the
 * back/forward cache without `beforeunload`, which ends its unfinished writes.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { besideDatabase } from "./beside-database.ts";
import type { SpaceCore } from "./space-core.ts";

/**
 * Until the returned function is called, entering that cache stores a warning, and the text, in
 * `localStorage` for the next page (devices/work-journal.ts).
 */
export function warnIfInterrupted(
  core: SpaceCore,
  warning: () => string,
  text?: () => string,
): () => void {
  const { platform, env } = core.device;
  const record = (): void => {
    // No tab holds a lock for this id, so the next page shows the warning at once.
    const name = `work/${toHex(env.random.bytes(8))}/0`;
    besideDatabase(core, name, (marks, key) => marks.setItem(key, warning()));
    if (text) besideDatabase(core, `${name}/text`, (marks, key) => marks.setItem(key, text()));
  };
  let stopWatching: (() => void) | undefined;
  const stop = platform.page.onLeave(() => {
    stopWatching ??= platform.page.suspended?.subscribe(record);
  });
  return () => {
    stop();
    stopWatching?.();
  };
}

const quotedCharactersMax = 300;

/** Omit the text of a disappearing message, since the warning could outlast it. */
export function unsentWarning(text?: string): string {
  const warning = "You left Skein while a message was being saved. Check that it was sent";
  if (text === undefined) return `${warning}.`;
  const start = Array.from(text).slice(0, quotedCharactersMax).join("");
  return `${warning}: “${start}${start === text ? "" : "…"}”`;
}
