import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { Cursors } from "./cursors.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("the user's cursor position is not sent to others until the user's edits are saved", () => {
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
  // The cursor has not changed.
  cursors.saved();
  expect(sent).toBe(2);
  move(4);
  expect(sent).toBe(3);
  cursors.close();
});
