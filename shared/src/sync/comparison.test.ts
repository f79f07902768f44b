import { expect, it } from "vitest";
import { Author, newEnv, ownAppend, settle, TestParty } from "./parties.contract.ts";

it("an entry written while connecting to an up-to-date relay is uploaded, even if the device is postponing downloads", async () => {
  const env = newEnv();
  const author = await Author.make();
  const relay = new TestParty("relay", env);
  const device = new TestParty("device", env, [author.replica]);
  const first = await author.write(1);
  for (const party of [device, relay]) await ownAppend(party, first);
  device.exchange.holdBack();
  const inTransit: Uint8Array[] = [];
  relay.tap = (frame) => {
    inTransit.push(frame);
    return false;
  };
  const { ours } = device.connect(relay);
  while (device.session === undefined) {
    await settle();
    for (const frame of inTransit.splice(0, 1)) ours.receive(frame);
  }
  await ownAppend(device, await author.write(1));
  relay.tap = () => true;
  for (const frame of inTransit) ours.receive(frame);
  await expect.poll(() => relay.exchange.holdings.to(author.replica), { timeout: 4_000 }).toBe(2);
});
