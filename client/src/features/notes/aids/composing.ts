/**
 * Has others' changes wait while a word is composed: Chinese, Japanese, Korean, and on Android nearly any. The browser
 * ends a composition whose text is drawn anew, as it is when a line comes above it; what was composed until then would
 * stay, and the finished word come behind it.
 */
import type { OpenNote } from "../../../runtime/api/notes.ts";

/** Android goes on composing the word at the caret when its writer has long gone on to read. */
const restMsMax = 5_000;
/** The editor has read the word by then, and the next syllable of a Korean one has begun. */
const afterEndMs = 30;

/** Returns its own end. */
export function holdWhileComposing(text: EventTarget, note: Pick<OpenNote, "hold">): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const holdFor = (ms: number) => () => {
    note.hold(true);
    clearTimeout(timer);
    timer = setTimeout(() => note.hold(false), ms);
  };
  const quit = new AbortController();
  const { signal } = quit;
  text.addEventListener("compositionupdate", holdFor(restMsMax), { signal });
  text.addEventListener("compositionend", holdFor(afterEndMs), { signal });
  return () => {
    quit.abort();
    clearTimeout(timer);
    note.hold(false);
  };
}
