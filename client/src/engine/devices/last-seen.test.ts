import { expect, it } from "vitest";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { reportedSeenMs } from "./last-seen.ts";

it.each([
  ["7365656e2031373438383635363030", 1_748_865_600_000],
  ["7365656e20736f6f6e", 0],
  ["63616c6c73", 0],
])("the stored item %s reports the time %i", (hex, seenMs) => {
  const replica = "phone" as ReplicaId;
  const features = new Map([[replica, { number: 1, items: [fromHex(hex)] }]]);
  expect(reportedSeenMs({ board: { features } } as unknown as SpaceCore, replica)).toBe(seenMs);
});
