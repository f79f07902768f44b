/**
 * Holds back remote edits during IME composition: Chinese, Japanese, Korean, and nearly any
 * language on Android. The browser ends a composition when its text is redrawn, for example when a
 * line is inserted above. The partial text would then stay, followed by the finished word.
 */
import type { OpenNote } from "../../../runtime/notes/api.ts";

/**
 * Android keyboards compose every word at the caret, long after the user has gone on to read. Only such a word stops
 * holding back remote edits; text that awaits conversion holds them for as long as it takes.
 */
const restMsMax = 5_000;
const plainWord =
  /^[\p{ASCII}\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{sc=Arabic}\p{sc=Hebrew}]*$/u;
/** The wait after a composition, for the editor to read it and a Korean syllable to start. */
const afterEndMs = 30;

/** Returns a function that stops it. */
export function holdWhileComposing(text: EventTarget, note: Pick<OpenNote, "hold">): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const releaseAfter = (ms: number): void => {
    clearTimeout(timer);
    timer = setTimeout(() => note.hold(false), ms);
  };
  const hold = (event: Event): void => {
    note.hold(true);
    clearTimeout(timer);
    const { data } = event as CompositionEvent;
    // Untranslated: part of the user agent.
    if (navigator.userAgent.includes("Android") && plainWord.test(data)) releaseAfter(restMsMax);
  };
  const quit = new AbortController();
  const { signal } = quit;
  for (const type of ["compositionstart", "compositionupdate"])
    text.addEventListener(type, hold, { signal });
  // Browsers omit `compositionend` when the composed text is removed from the page.
  for (const type of ["compositionend", "focusout", "input"]) {
    text.addEventListener(
      type,
      (event) => {
        if (!(event as InputEvent).isComposing) releaseAfter(afterEndMs);
      },
      { signal },
    );
  }
  return () => {
    quit.abort();
    clearTimeout(timer);
    note.hold(false);
  };
}
