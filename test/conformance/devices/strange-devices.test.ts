/**
 * A device that falsely claims to be another member's: what happens to its writes, and what others
 * see.
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { introductionPayload } from "@skein/shared/crypto/identity.ts";
import { encodeMembershipOperation } from "@skein/shared/space/membership-operation.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  talking,
  textsIn,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

it("a device that impersonates a member is listed as unknown, and its content is hidden", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { tab } = await arrive(world, "Mallory");
  const mallorys = await joined(tab, await inviteFrom(ana.space));
  const { core } = mallorys;
  // Uses a certificate that Ana's device publishes.
  const { deviceCertificate } = ana.space.core.identity();
  const payload = introductionPayload(deviceCertificate, core.record.get().replica.certificate);
  const introduce = encodeMembershipOperation({ kind: "introduce", payload });
  vi.spyOn(core, "admission").mockResolvedValue([introduce]);
  await (await openGeneral(mallorys)).post("It is me, Ana");

  for (const { space, channel } of [ana, ben]) {
    // client/src/views/sync/devices.test.tsx tests the sync panel's text.
    await vi.waitFor(() => expect(space.sync.get().unknownDevices).toBe(1), eventually);
    expect(textsIn(channel)).toEqual([]);
    const devices = space.members.get().map(({ name, devices: { length } }) => [name, length]);
    expect(devices).toEqual([
      ["Ana", 1],
      ["Ben", 1],
    ]);
  }
});
