import { expect, it, vi } from "vitest";
import type { ReplicaId } from "../id/id.ts";
import { type KeyedRumour, RumourVerifier } from "./rumour-verifier.ts";

const update = (number: number, typing = false): KeyedRumour => ({
  key: new Uint8Array(32),
  rumour: {
    replica: String(number).repeat(32) as ReplicaId,
    incarnation: 1,
    version: 1,
    status: "online",
    where: undefined,
    typing,
    signature: new Uint8Array(64),
  },
});

it("verifies concurrent copies once, and an altered update again", async () => {
  const verify = vi.fn<(update: KeyedRumour) => Promise<boolean>>(({ rumour }) =>
    Promise.resolve(!rumour.typing),
  );
  const verifier = new RumourVerifier(verify);
  const receive = () => verifier.validPrefix([1, 2, 3, 4, 5].map((number) => update(number)));
  for (const valid of await Promise.all([receive(), receive()])) expect(valid).toHaveLength(5);
  expect(verify).toHaveBeenCalledTimes(5);
  expect(await verifier.validPrefix([update(1), update(2, true), update(3)])).toEqual([
    update(1).rumour,
  ]);
});
