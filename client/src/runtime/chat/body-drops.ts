/**
 * Chooses the key with which this device signs "drops": commands that tell relays to erase expired
 * or deleted messages. A device may do so for its own log, and an owner for any log.
 */
import type { BodyDropsOptions } from "@skein/shared/read-models/body-drops.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

const isOwn = (core: SpaceCore, log: ReplicaId): boolean => core.signerOf(log) === core.replica;

export const mayCommandDrops = (core: SpaceCore, log: ReplicaId): boolean =>
  isOwn(core, log) || core.record.get().seeds.role === "owner";

export const dropKeyIn =
  (core: SpaceCore): BodyDropsOptions["keyOf"] =>
  async (log) => {
    if (isOwn(core, log)) return { by: "author", secret: core.encryptor.secret };
    const { seeds } = core.record.get();
    if (seeds.role !== "owner") return undefined;
    const { secret } = await core.device.suite.signingPairFromSeed(seeds.admin);
    return { by: "owner", secret };
  };
