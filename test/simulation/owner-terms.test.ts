/** Which operations count as an owner's after revocations and successions. */
import { beforeEach, expect, it } from "vitest";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import { OwnerTerms } from "@skein/shared/space/owner-terms.ts";
import { ScriptedSpace } from "./scripted-space.ts";

let space: ScriptedSpace;
beforeEach(() => {
  space = new ScriptedSpace();
});

/** An entry that stands for a deletion or an announcement. */
function act(by: Parameters<ScriptedSpace["write"]>[0]): Stamp {
  space.write(by, [{ kind: "seen", logs: [] }]);
  const written = space.operations.at(-1);
  if (written === undefined) throw new Error("nothing was written");
  return written;
}

async function areOwners(...stamps: Stamp[]): Promise<boolean[]> {
  const terms = new OwnerTerms((log) => log);
  terms.add(space.operations);
  const membership = await space.membership();
  return stamps.map((stamp) => terms.isByOwner(membership, stamp));
}

it("a revoked device has owner rights only for the changes that it made before the revocation", async () => {
  const laptop = await space.found(true);
  const phone = await space.introduce({ identity: laptop.identity });
  const accomplice = await space.admit(laptop, "editor");
  const before = act(phone);
  await space.revoke(laptop, phone);
  const after = act(phone);
  const inNewLog = act(await space.introduce(phone));
  for (const carrier of [phone, accomplice]) await space.revoke(carrier, phone);
  expect(await areOwners(before, after, inNewLog, act(laptop))).toEqual([true, false, false, true]);

  await space.revoke(await space.introduce({ identity: laptop.identity }), laptop);
  await space.revoke(laptop, phone);
  expect(await areOwners(before, after, act(laptop))).toEqual([true, false, false]);
});

it("an editor who becomes owner because the only owner left has owner rights from that moment until being demoted", async () => {
  const ana = await space.found(false);
  const ben = await space.admit(ana, "editor");
  const [founders, before] = [act(ana), act(ben)];
  await space.remove(ana, ana);
  const during = act(ben);
  expect.soft(await areOwners(founders, before, during)).toEqual([true, false, true]);
  await space.setRole(await space.admit(ben, "owner"), ben, "editor");
  expect(await areOwners(before, during, act(ben))).toEqual([false, true, false]);
});

it("an editor who uses an invite for owners has owner rights only for what they write afterwards", async () => {
  const ana = await space.found(true);
  const ben = await space.admit(ana, "editor");
  const before = act(ben);
  await space.join(await space.invite(ana, "owner"), { identity: ben.identity });
  expect(await areOwners(before, act(ben))).toEqual([false, true]);
});
