/**
 * Builds the credentials with which this device connects to a space at a relay or a peer. `keyRequest` is
 * a request for the current keys, from a device that lacks them.
 */
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import type { Mode } from "@skein/shared/protocol/messages.ts";
import { roleAtRelay, shownKeys } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";

export async function spaceAccess(
  core: SpaceCore,
  exchange: SpaceAccess["exchange"],
  keys: { readonly keyRequest: Uint8Array | undefined },
  isPeer: boolean,
): Promise<SpaceAccess> {
  const { device, tag, encryptor, replica } = core;
  const record = core.record.get();
  const { seeds, certificates } = isPeer ? record : shownKeys(record);
  const onlyReads = seeds.role === "reader" || (!isPeer && roleAtRelay(record) === "reader");
  const mode: Mode = onlyReads ? "read" : "write";
  const seed = onlyReads ? seeds.read : seeds.write;
  const { secret } = await device.suite.signingPairFromSeed(seed);
  return {
    tag,
    mode,
    certificates,
    accessKey: secret,
    replica,
    replicaPublicKey: encryptor.publicKey,
    replicaKey: encryptor.secret,
    exchange,
    ...(keys.keyRequest && { keyRequest: keys.keyRequest }),
    isUnasked: record.admission.kind === "named",
  };
}
