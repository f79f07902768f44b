import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { Removals } from "./removals.ts";

describe("a message that somebody deletes", () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  const begun = () => {
    const removals = new Removals();
    const remove = vi.fn<() => Promise<void>>(() => Promise.resolve());
    return { removals, remove, undo: removals.begin("m", remove) };
  };

  it("is hidden at once, and deleted once the notice has gone", async () => {
    const { removals, remove } = begun();
    expect(removals.hidden.get()).toEqual(new Set(["m"]));
    await vi.advanceTimersByTimeAsync(8_000);
    expect(remove).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(remove).toHaveBeenCalledOnce();
    expect(removals.hidden.get()).toEqual(new Set());
  });

  it("is there again when that is taken back, and nobody hears of it", async () => {
    const { removals, remove, undo } = begun();
    expect(undo()).toBe(true);
    expect(removals.hidden.get()).toEqual(new Set());
    removals.finish();
    await vi.advanceTimersByTimeAsync(20_000);
    expect(remove).not.toHaveBeenCalled();
  });

  it("is deleted at once when the page goes away, and then there is nothing to take back", async () => {
    const { removals, remove, undo } = begun();
    removals.finish();
    expect(undo()).toBe(false);
    await vi.advanceTimersByTimeAsync(20_000);
    expect(remove).toHaveBeenCalledOnce();
  });
});
