/** Unread notes in the app simulator, together with a crash and a linked device. */
import { afterAll, expect, it } from "vitest";
import type { Step } from "./options.ts";
import { AppThread } from "./thread.ts";

const thread = new AppThread(true);
afterAll(() => thread.close());

it("reading, dismissing and muting changed notes leave no fault", async () => {
  const steps: readonly Step[] = [
    ["readChanges", 1, 0],
    ["linkDevice", 2, "sync"],
    ["markNotesRead", 3, 0],
    ["crash", 4, "sync"],
    ["muteNote", 5, "sync"],
  ];
  const world = { seed: 1, people: 2, diskMsMax: 5, cryptoMsMax: 1 };
  const { violations, lines } = await thread.run({ ...world, steps });
  expect(violations).toEqual([]);
  expect(lines.join("\n")).toMatch(/reads the changes[^]*as read[^]*mutes and unmutes/);
});
