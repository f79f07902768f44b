import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { Cursors } from "./cursors.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("tells where a cursor is once others can know the words behind which it stands", () => {
  let sent = 0;
  let isSaved = true;
  const cursors = new Cursors(
    new Y.Doc(),
    () => void sent++,
    () => isSaved,
  );
  const move = (to: number) => {
    cursors.awareness.setLocalStateField("cursor", to);
    vi.advanceTimersByTime(100);
  };
  move(1);
  expect(sent).toBe(1);
  isSaved = false;
  move(2);
  move(3);
  expect(sent).toBe(1);
  isSaved = true;
  cursors.saved();
  expect(sent).toBe(2);
  // Nothing new.
  cursors.saved();
  expect(sent).toBe(2);
  move(4);
  expect(sent).toBe(3);
  cursors.close();
});
