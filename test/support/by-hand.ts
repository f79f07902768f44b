/** Connects two devices by exchanging connection codes manually. */
import { expect, vi } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import type { HandAnswer } from "@skein/client/engine/api/sync.ts";
import { eventually } from "./app-people.ts";

export function codeOf(answer: HandAnswer): string {
  if (answer.kind !== "code") throw new Error(JSON.stringify(answer));
  return answer.code;
}

/** Resolves when the two are connected. */
export async function byHand(here: Space, there: Space): Promise<void> {
  const offer = await vi.waitFor(async () => codeOf(await here.invites.makeHandCode()), eventually);
  const answer = await vi.waitFor(
    async () => codeOf(await there.invites.takeHandCode(offer)),
    eventually,
  );
  expect(await here.invites.takeHandCode(answer)).toMatchObject({ kind: "connecting" });
  await vi.waitFor(() => expect(there.sync.get().devicesDirect).toBeGreaterThan(0), eventually);
}
