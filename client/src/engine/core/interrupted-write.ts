/** Warns the user about a write that was lost, and keeps its text for them to copy. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { t } from "../../language/t.ts";
import { besideDatabase } from "./beside-database.ts";
import type { SpaceCore } from "./space-core.ts";

/** Stores the warning in `localStorage` until the user dismisses it (devices/work-journal.ts). */
export function recordLostWrite(core: SpaceCore, warning: string, text?: string): void {
  // No tab holds a lock for this id, so the warning is shown at once.
  const name = `work/${toHex(core.device.env.random.bytes(8))}/0`;
  besideDatabase(core, name, (marks, key) => marks.setItem(key, warning));
  if (text !== undefined) {
    besideDatabase(core, `${name}/text`, (marks, key) => marks.setItem(key, text));
  }
}

/**
 * WebKit can move a page to the back/forward cache without `beforeunload`, which ends its unfinished
 * writes. Until the returned function is called, that records a warning for the next page.
 */
export function warnIfInterrupted(
  core: SpaceCore,
  warning: () => string,
  text?: () => string,
): () => void {
  const { platform } = core.device;
  const record = (): void => recordLostWrite(core, warning(), text?.());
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
  if (text === undefined)
    return t("You left Skein while a message was being saved. Check that it was sent.");
  const start = Array.from(text).slice(0, quotedCharactersMax).join("");
  return t("You left Skein while a message was being saved. Check that it was sent: “{text}”", {
    text: start === text ? text : `${start}…`,
  });
}
