/**
 * Wraps a store with a limit on the bytes written to each space per minute. A write over the limit
 * rejects with `SpaceTooFast`, and the room tells the sender when to retry.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { bodyBytes } from "@skein/shared/log/entry.ts";
import type { Rate } from "../limits/rate.ts";
import { blobCost, entryCost, registerCost, type RelayStore, restoredBytes } from "./store.ts";

export class SpaceTooFast extends Error {
  override readonly name = "SpaceTooFast";
  readonly retryAfterMs: number;

  constructor(retryAfterMs: number) {
    super("this space has exceeded its write rate limit");
    this.retryAfterMs = retryAfterMs;
  }
}

export function pacedStore(
  store: RelayStore,
  bytesBySpace: Rate,
  onWrite?: (space: SpaceTag) => void,
): RelayStore {
  const admit = async (space: SpaceTag, bytes: number): Promise<void> => {
    const retryAfterMs = await bytesBySpace.take(space, bytes);
    if (retryAfterMs > 0) throw new SpaceTooFast(retryAfterMs);
    onWrite?.(space);
  };
  return {
    heads: (space) => store.heads(space),
    async append(space, batches) {
      let bytes = 0;
      for (const batch of batches) bytes += entryCost(batch.entries.length, bodyBytes(batch));
      await admit(space, bytes);
      return store.append(space, batches);
    },
    begin: (space, bases) => store.begin(space, bases),
    async split(space, { proof, ...split }) {
      if (proof === undefined) return store.split(space, split);
      const bytes = entryCost(proof.entries.length, bodyBytes(proof));
      // Never split without storing the proof of the fork. The next comparison of heads tries
      // again.
      if ((await bytesBySpace.take(space, bytes)) > 0) return { kind: "moved" };
      return store.split(space, { ...split, proof });
    },
    read: (space, replica, first, bytesMax) => store.read(space, replica, first, bytesMax),
    hashes: (space, replica, first, last) => store.hashes(space, replica, first, last),
    registers: (space) => store.registers(space),
    addressedRegisters: (space, filter) => store.addressedRegisters(space, filter),
    async putRegisters(space, registers) {
      let bytes = 0;
      for (const register of registers) bytes += registerCost(register.bytes.length);
      await admit(space, bytes);
      return store.putRegisters(space, registers);
    },
    certificate: (space) => store.certificate(space),
    putCertificate: (space, certificate, before) =>
      store.putCertificate(space, certificate, before),
    async putRotation(space, rotation) {
      await admit(space, rotation.bytes.length);
      return store.putRotation(space, rotation);
    },
    rotations: (space, previous) => store.rotations(space, previous),
    dropRegisters: (space, groups) => store.dropRegisters(space, groups),
    putMarkers: (space, keys) => store.putMarkers(space, keys),
    sponsorSpace: (space, sponsor, countMax, activeSinceMs) =>
      store.sponsorSpace(space, sponsor, countMax, activeSinceMs),
    clearSponsor: (space) => store.clearSponsor(space),
    usage: (space) => store.usage(space),
    keepBlobs: (space, ids, untilMs) => store.keepBlobs(space, ids, untilMs),
    async putBlob(space, id, bytes, untilMs) {
      await admit(space, blobCost(bytes.length));
      return store.putBlob(space, id, bytes, untilMs);
    },
    blob: (space, id) => store.blob(space, id),
    listBlobs: (space, countMax) => store.listBlobs(space, countMax),
    dropBlobs: (space, ids, untilMs) => store.dropBlobs(space, ids, untilMs),
    sweepBlobs: (nowMs, countMax) => store.sweepBlobs(nowMs, countMax),
    reclaimBlobs: (scope, endedByMs, countMax) => store.reclaimBlobs(scope, endedByMs, countMax),
    dropBodies: (space, log, bodies) => store.dropBodies(space, log, bodies),
    putExpiries: (space, log, bodies, dueMs) => store.putExpiries(space, log, bodies, dueMs),
    eraseExpired: (nowMs, countMax) => store.eraseExpired(nowMs, countMax),
    async restoreBodies(space, log, bodies) {
      await admit(space, restoredBytes(bodies));
      await store.restoreBodies(space, log, bodies);
    },
    putCommand: (space, command) => store.putCommand(space, command),
    command: (space) => store.command(space),
    dueCommands: (nowMs, countMax, after) => store.dueCommands(nowMs, countMax, after),
    commandDone: (space, number) => store.commandDone(space, number),
    putInvite: (space, invite, nowMs) => store.putInvite(space, invite, nowMs),
    revokeInvite: (space, codeHash) => store.revokeInvite(space, codeHash),
    peekInvite: (codeHash, nowMs) => store.peekInvite(codeHash, nowMs),
    useInvite: (codeHash, nowMs) => store.useInvite(codeHash, nowMs),
    ping: () => store.ping(),
    close: () => store.close(),
  };
}
