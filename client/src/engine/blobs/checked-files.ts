/**
 * Remembers which files a relay was found to have, with a digest of its blobs at that time. While
 * it still has those blobs, a reconnect needs to ask only for newer files.
 */
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { StoredFile } from "@skein/shared/device/file-reads.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import type { BlobDigest } from "@skein/shared/protocol/relay-storage.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { relayStorage } from "../relays/relay-storage.ts";

interface LastCheck {
  readonly form: 1;
  readonly relay: BlobDigest;
  /** It covered the files that were stored before this time, except `skipped`. */
  readonly atMs: number;
  readonly skipped: readonly BlobId[];
}

/** A device's files at one time. */
export interface HeldFiles {
  readonly atMs: number;
  /** The relay should have these. */
  readonly sent: readonly StoredFile[];
  /** Still being attached, uploaded or downloaded. */
  readonly others: readonly StoredFile[];
}

export interface FileCheck {
  readonly unchecked: readonly StoredFile[];
  /** Call it if the relay has all of those. */
  record(): Promise<void>;
}

/** Undefined if every file has to be listed. */
export async function beginCheck(core: SpaceCore, held: HeldFiles): Promise<FileCheck | undefined> {
  // With several relays, the digest could be of another one than the files are checked at.
  if (core.record.get().relays.length > 1) return undefined;
  const { kv } = core.device;
  const key = [core.tag, "checked files"];
  const row = await kv.read([stores.expiries], (tx) => tx.get(stores.expiries, key));
  const last = row as LastCheck | undefined;
  const answer = await (await relayStorage(core)).compare(last?.relay ?? { upTo: 0, digest: "" });
  if (answer === undefined) return undefined;

  // The clock may have been set back.
  const checkedToMs = answer.isUnchanged && last && last.atMs <= held.atMs ? last.atMs : -Infinity;
  const skipped = new Set(last?.skipped);
  const unchecked = held.sent.filter(
    ({ object, atMs }) => atMs >= checkedToMs || skipped.has(nameOfObject(object)),
  );
  return {
    unchecked,
    async record() {
      if (unchecked.length === 0) return;
      const check: LastCheck = {
        form: 1,
        relay: answer.latest,
        atMs: held.atMs,
        skipped: held.others.map(({ object }) => nameOfObject(object)),
      };
      await kv.write([stores.expiries], "relaxed", async (tx) => {
        tx.put(stores.expiries, key, check);
      });
    },
  };
}
