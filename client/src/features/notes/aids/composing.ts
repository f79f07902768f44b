/**
 * Has others' changes wait while a word is composed: Chinese, Japanese, Korean, and on Android nearly any. The browser
 * ends a composition whose text is drawn anew, as it is when a line comes above it; what was composed until then would
 * stay, and the finished word come behind it.
 */
import type { OpenNote } from "../../../runtime/api/notes.ts";

/**
 * Android keyboards compose every word at the caret, long after the user has gone on to read. Only such a word stops
 * holding back remote edits; text that awaits conversion holds them for as long as it takes.
 */
const restMsMax = 5_000;
const plainWord =
  /^[\p{ASCII}\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{sc=Arabic}\p{sc=Hebrew}]*$/u;
/** The editor has read the word by then, and the next syllable of a Korean one has begun. */
const afterEndMs = 30;

/** Returns its own end. */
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
