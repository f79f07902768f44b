/** Reads a device's keys from its disk, and decrypts what the relay stores with them. */
import { IdentityRecord } from "@skein/client/engine/core/identity.ts";
import { SpaceRecords } from "@skein/client/engine/core/space-records.ts";
import { lazyBulk } from "@skein/client/engine/crypto/bulk.ts";
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import { type CopiedKeys, readableWith } from "../../support/copied-keys.ts";
import type { Device } from "./device.ts";
import type { Simulation } from "./simulation.ts";

export async function copyKeys(sim: Simulation, device: Device): Promise<CopiedKeys> {
  const [disk] = device.browser.disks.values();
  const suite = await webSuite(sim.world.crypto, lazyBulk);
  const kv = disk?.open();
  const identity = kv && (await new IdentityRecord(kv, suite).read());
  if (kv === undefined || identity === undefined) throw new Error(`${device.name} has no keys.`);
  const records = (await new SpaceRecords(kv).all()).map(({ value }) => value);
  const spaces = [...records, ...device.savedKeys];
  return { suite, spaces, seed: identity.seed, agreement: identity.device.agreement };
}

/** All that a modified app could decrypt with those keys and the relay's store, as one text. */
export async function decryptable(sim: Simulation, device: Device): Promise<string> {
  const prunedNonce: CopiedKeys["prunedNonce"] = async (space, log, seq) => {
    for (const { app } of sim.inUse.flatMap(({ tabs }) => tabs)) {
      const nonce = await app.space(space)?.core.device.store.sessionNonce(space, log, seq);
      if (nonce !== undefined) return nonce;
    }
    return undefined;
  };
  return readableWith({ ...(await copyKeys(sim, device)), prunedNonce }, sim.relay.store);
}
