/** A relay fetches what devices list of others' logs without waiting for the periodic comparison. */
import { expect, it } from "vitest";
import { limits } from "../protocol/limits.ts";
import { Author, newEnv, ownAppend, settle, TestParty } from "./parties.contract.ts";

it("a relay that reaches its limit of open requests fetches a device's remaining logs without a pause", async () => {
  const env = newEnv();
  const [device, relay] = [new TestParty("device", env), new TestParty("relay", env)];
  for (let count = 0; count <= 2 * limits.wantsMax; count++) {
    await ownAppend(device, await (await Author.make()).write(1));
  }
  device.connect(relay);
  await settle();
  expect(relay.exchange.holdings.logs.size).toBe(2 * limits.wantsMax + 1);
});
