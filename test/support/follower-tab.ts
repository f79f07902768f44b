import { expect, vi } from "vitest";
import { another, eventually, type Talker } from "./app-people.ts";

/** Opens another tab of the same device, and waits until it shows the leader's connection. */
export async function follower(leading: Talker): Promise<Talker> {
  const talker = await another(leading);
  await vi.waitFor(
    () => expect(talker.space.sync.get().network.kind).toBe("connected"),
    eventually,
  );
  return talker;
}
