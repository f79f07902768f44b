/** Unread notes in the app simulator, together with a crash and a linked device. */
import { afterAll, expect, it } from "vitest";
import { catchingUpSteps } from "./catching-up-steps.ts";
import { AppThread } from "./thread.ts";

const thread = new AppThread(true);
afterAll(() => thread.close());

it("reading, dismissing and muting changed notes leave no fault", async () => {
  const { violations, lines } = await thread.run(catchingUpSteps);
  expect(violations).toEqual([]);
  expect(lines.join("\n")).toMatch(/reads the changes[^]*as read[^]*mutes and unmutes/);
});
