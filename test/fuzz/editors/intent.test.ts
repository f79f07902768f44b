/** A slice of the intent fuzzer. `pnpm fuzz intent --inputs 2000` runs more seeds. */
import { expect, inject, it } from "vitest";
import { newDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import { keyOf } from "../../../client/src/model/content/content.ts";
import { LiveContent } from "../../../client/src/model/content/live-content.ts";
import type { Writer } from "./headless-writer.ts";
import { runIntent } from "./intent.ts";

const { first, count } = inject("editorStories") ?? { first: 1, count: 40 };

/**
 * History and published notes read through a cache, which must follow every change.
 * They also write by content, which must give exactly that content.
 */
function followContent({ doc }: Writer): () => void {
  const live = new LiveContent(noteContent(doc));
  const other = newDocument();
  defineNote(other);
  const copy = new LiveContent(noteContent(other));
  return () => {
    copy.put(live.content, null);
    expect(keyOf(copy.content)).toBe(keyOf(live.content));
    const fresh = new LiveContent(noteContent(doc));
    expect(keyOf(live.content)).toBe(keyOf(fresh.content));
    fresh.close();
  };
}

it.each(Array.from({ length: count }, (_, at) => first + at))(
  "concurrent edits keep each text in its row and column, and each task's checked state (seed %i)",
  (seed) => expect(runIntent(seed, followContent)).toBeUndefined(),
);
