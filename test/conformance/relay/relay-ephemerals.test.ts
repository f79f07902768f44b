/**
 * Gossip needs two things from a relay: initial peers, and delivery of addressed ephemeral
 * messages.
 */
import { afterEach, expect, it } from "vitest";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { startRelay } from "../../support/relay.ts";
import { RelayClient, type TestReplica, TestSpace } from "../../support/relay-client.ts";

const cleanups: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

interface Inside {
  readonly client: RelayClient;
  readonly replica: TestReplica;
  readonly present: readonly ReplicaId[];
}

async function room(): Promise<{ readonly space: TestSpace; enter: () => Promise<Inside> }> {
  const relay = await startRelay();
  cleanups.push(() => relay.close());
  const space = await TestSpace.found();
  const enter = async (): Promise<Inside> => {
    const [replica, client] = [await space.newReplica(), await RelayClient.connect(relay.port)];
    cleanups.push(() => client.close());
    await client.greet();
    const welcome = await client.enter(space, [replica]);
    if (welcome?.type !== "welcome") throw new Error("nobody may come in");
    return { client, replica, present: welcome.present };
  };
  return { space, enter };
}

it("gives a new client a varying sample of at most 20 online peers", async () => {
  const { enter } = await room();
  const ana = await enter();
  expect(ana.present).toEqual([]);
  expect((await enter()).present).toEqual([ana.replica.id]);
  while ((await enter()).present.length < limits.presentMax);
  for (let more = 0; more < 4; more++) await enter();
  const [one, other] = [await enter(), await enter()];
  expect(one.present).toHaveLength(limits.presentMax);
  expect(new Set(one.present).size).toBe(limits.presentMax);
  expect(one.present).not.toContain(one.replica.id);
  expect(other.present).not.toEqual(one.present);
});

it("delivers an addressed ephemeral message only to its recipient, and rejects a forged sender", async () => {
  const { space, enter } = await room();
  const [ana, ben, cleo] = [await enter(), await enter(), await enter()];
  const say = async (from: Inside, as: TestReplica, to: ReplicaId | undefined): Promise<string> => {
    const ephemeral = await as.sendEphemeral(to);
    const { publicKey } = as.pair;
    from.client.send({
      type: "ephemeral",
      space: from.client.numberOf(space),
      publicKey,
      ephemeral,
    });
    return toHex(ephemeral);
  };
  const hear = async ({ client }: Inside) =>
    toHex((await client.next("ephemeral"))?.ephemeral ?? new Uint8Array());
  const [forBen, forAll] = [
    await say(ana, ana.replica, ben.replica.id),
    await say(ana, ana.replica, undefined),
  ];
  expect([await hear(ben), await hear(ben)]).toEqual([forBen, forAll]);
  // The first message that Cleo receives is the last one sent.
  expect(await hear(cleo)).toBe(forAll);
  await say(cleo, ben.replica, ana.replica.id);
  expect(await cleo.client.closed).toBeGreaterThan(0);
  expect(cleo.client.bye?.code).toBe(codes.forbidden);
});
