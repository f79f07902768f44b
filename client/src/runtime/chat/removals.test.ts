import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { Removals } from "./removals.ts";

describe("a deleted message", () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  const begun = () => {
    const removals = new Removals();
    const remove = vi.fn<() => Promise<void>>(() => Promise.resolve());
    return { removals, remove, undo: removals.begin("m", remove) };
  };

  it("is hidden immediately, and really deleted only when the time to undo has passed", async () => {
    const { removals, remove } = begun();
    expect(removals.hidden.get()).toEqual(new Set(["m"]));
    await vi.advanceTimersByTimeAsync(8_000);
    expect(remove).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(remove).toHaveBeenCalledOnce();
    expect(removals.hidden.get()).toEqual(new Set());
  });

  it("reappears on undo, and no deletion is sent", async () => {
    const { removals, remove, undo } = begun();
    expect(undo()).toBe(true);
    expect(removals.hidden.get()).toEqual(new Set());
    removals.finish();
    await vi.advanceTimersByTimeAsync(20_000);
    expect(remove).not.toHaveBeenCalled();
  });

  it("is deleted immediately when the page closes, and can no longer be restored", async () => {
    const { removals, remove, undo } = begun();
    removals.finish();
    expect(undo()).toBe(false);
    await vi.advanceTimersByTimeAsync(20_000);
    expect(remove).toHaveBeenCalledOnce();
  });
});
