/** Ana removes Eve. Ben gets the new keys from the relay, and rotates again before he has read the removal. */
import { describe, expect, it } from "vitest";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { staying } from "@skein/shared/space/epochs.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import { encryptGrants } from "@skein/shared/space/rotation.ts";
import { type Device, nameOf } from "./membership-device.ts";
import { World } from "./membership.ts";

async function afterRemoval() {
  // With `tricks`, all three owners are honest.
  const world = await World.begin(new Prng(1), { tricks: true }, new Prng(1));
  const [ana, ben, cleo, dan, eve] = world.devices as [Device, Device, Device, Device, Device];
  await ana.keys.change({ kind: "remove", member: eve.person.member, cut: [] });
  await world.stage.calm();
  const known = ({ keys }: Device) => keys.allWithin([...world.logs.values()].flat());
  return { world, ana, ben, cleo, dan, eve, known };
}

describe.each(["demotes", "removes"] as const)(
  "when one owner has removed a member and a second owner, unaware of that, %s another member",
  (action) => {
    async function afterBoth() {
      const scene = await afterRemoval();
      const { world, ana, ben, cleo, dan } = scene;
      await ben.keys.visit();
      expect(ben.keys.current).toBe(ana.keys.current);
      const { member } = dan.person;
      await ben.keys.change(
        action === "removes"
          ? { kind: "remove", member, cut: [] }
          : { kind: "role", member, role: "reader" },
      );
      await world.stage.calm();
      expect(await scene.known(scene.eve)).toContain(ben.keys.current);
      await cleo.hear(ana, 1);
      // Her next entry may be the rotation that she makes as soon as she has read both.
      const seq = cleo.heldTo(cleo.replica) + 1;
      await cleo.hear(ben, 1);
      await cleo.writeRuling({ kind: "seen", logs: [] });
      const key = world.encryptedUnder.get(nameOf({ replica: cleo.replica, seq }));
      expect(key).toBeDefined();
      return { ...scene, key };
    }

    it("a device that sees both changes encrypts with a key that no removed member can derive", async () => {
      const { world, ana, cleo, dan, eve, known, key } = await afterBoth();
      expect(await known(eve)).not.toContain(key);
      expect((await known(dan)).has(key ?? "")).toBe(action === "demotes");
      await world.settle();
      expect(ana.shown).toBe(cleo.shown);
    });
  },
);

it("the simulation's leak check counts a key sent to a removed member by an honest owner, but not one sent by an attacker", async () => {
  const { world, ana, ben, dan, eve, known } = await afterRemoval();
  const { suite, space, stage, logs, membership: document } = world;
  const { certificates, contentKeys, seeds } = ana.keys.held;
  const contentKey = contentKeys.at(-1) as Uint8Array;
  const grants = await encryptGrants(
    suite,
    space.tag,
    { seeds, contentKey },
    staying(ben.gate.membership),
  );
  const grant = ({ replica }: Device): Uint8Array => {
    const payload = encodeEpoch(certificates.at(-1) as Uint8Array, grants);
    const log = logs.get(replica) ?? [];
    const operations = [{ kind: membershipKinds.epoch, payload }];
    const plain = { deps: [], lamport: 99, document, operations };
    log.push({ ...log[0]!, seq: log.length + 1, plain });
    return payload;
  };
  stage.passedOn.add(grant(dan));
  expect(await known(eve)).not.toContain(toHex(contentKey));
  grant(ben);
  expect(await known(eve)).toContain(toHex(contentKey));
});
