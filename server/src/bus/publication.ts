/**
 * Encodes the messages that relays exchange on the bus: committed batches, stored registers, ephemeral
 * messages and changes to logs. They are trusted like the store, but decoded with bounds checks
 * because a cluster may run two versions at once.
 */
import { decode, type Reader } from "@skein/shared/bytes/reader.ts";
import { Malformed } from "@skein/shared/bytes/malformed.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import {
  bytesOfId,
  idBytes,
  type ReplicaId,
  replicaId,
  type SpaceTag,
} from "@skein/shared/id/id.ts";
import { digestBytes } from "@skein/shared/log/digest.ts";
import { hashBytes, signatureBytes } from "@skein/shared/log/entry.ts";
import { type Branch, ifBranch } from "@skein/shared/log/branch.ts";
import { parseRegister } from "@skein/shared/log/register.ts";
import { publicKeyBytes } from "@skein/shared/log/replica-key.ts";
import type { LogHead, StoredRegister, VerifiedBatch } from "@skein/shared/log/store.ts";
import { entriesOfItems, readItems, writeEntries } from "@skein/shared/protocol/items.ts";
import { limits } from "@skein/shared/protocol/limits.ts";

export type Publication =
  | { readonly kind: "batch"; readonly batch: VerifiedBatch }
  | { readonly kind: "register"; readonly register: StoredRegister }
  | {
      readonly kind: "ephemeral";
      readonly to: ReplicaId | "all";
      readonly publicKey: Uint8Array;
      readonly ephemeral: Uint8Array;
    }
  /** One of this signer's logs was split at a fork. The result is in the store. */
  | { readonly kind: "split"; readonly signer: ReplicaId }
  /** All logs that one command pruned, together so that receivers compare heads only once. */
  | { readonly kind: "began"; readonly heads: readonly LogHead[] }
  /** The space's keys have changed: the store has the newest certificate. */
  | { readonly kind: "rekeyed" }
  /** The store has a new list of retired replicas. */
  | { readonly kind: "retired" }
  /** A relay has loaded the space. Others compare these digests to see if they missed anything. */
  | { readonly kind: "opened"; readonly logs: Uint8Array; readonly registers: Uint8Array };

const version = 1;
/** Kind 4 is retired. It announced a single pruned log. */
const kinds = {
  batch: 1,
  register: 2,
  ephemeral: 3,
  began: 5,
  split: 6,
  branchBatch: 7,
  opened: 8,
  rekeyed: 9,
  retired: 10,
} as const;
const everybody = new Uint8Array(idBytes.replica);

export function encodePublication(publication: Publication): Uint8Array<ArrayBuffer> {
  const isOfBranch = publication.kind === "batch" && publication.batch.branch !== undefined;
  const writer = new Writer().u8(version).u8(kinds[isOfBranch ? "branchBatch" : publication.kind]);
  switch (publication.kind) {
    case "batch": {
      const { batch } = publication;
      if (batch.branch !== undefined) writeBranch(writer, batch.branch);
      writer
        .raw(bytesOfId(batch.replica))
        .raw(batch.publicKey)
        .raw(batch.previous)
        .varint(batch.first);
      writeEntries(writer, batch.first, batch.entries, undefined);
      for (const hash of batch.hashes) writer.raw(hash);
      return writer.raw(batch.signature).finish();
    }
    case "register":
      return writer.raw(publication.register.publicKey).raw(publication.register.bytes).finish();
    case "ephemeral":
      return writer
        .raw(publication.to === "all" ? everybody : bytesOfId(publication.to))
        .raw(publication.publicKey)
        .raw(publication.ephemeral)
        .finish();
    case "split":
      return writer.raw(bytesOfId(publication.signer)).finish();
    case "rekeyed":
    case "retired":
      return writer.finish();
    case "opened":
      return writer.raw(publication.logs).raw(publication.registers).finish();
    case "began":
      return writer
        .list(publication.heads, (row, { replica, publicKey, from, to, hash }) => {
          row.raw(bytesOfId(replica)).raw(publicKey).varint(from).varint(to).raw(hash);
        })
        .finish();
  }
}

export function decodePublication(space: SpaceTag, bytes: Uint8Array): Publication | Malformed {
  return decode(bytes, (reader): Publication => {
    const read = reader.u8();
    if (read !== version) throw new Malformed(`publication version ${read}`, "version");
    const kind = reader.u8();
    switch (kind) {
      case kinds.branchBatch:
      case kinds.batch: {
        const branch = kind === kinds.branchBatch ? readBranch(reader) : undefined;
        const replica = replicaId(reader.raw(idBytes.replica));
        const publicKey = reader.raw(publicKeyBytes).slice();
        const previous = reader.raw(hashBytes).slice();
        const first = reader.varint();
        const entries = entriesOfItems(readItems(reader, first), undefined);
        if (entries instanceof Malformed) throw entries;
        const hashes = entries.map(() => reader.raw(hashBytes).slice());
        const signature = reader.raw(signatureBytes).slice();
        return {
          kind: "batch",
          batch: {
            replica,
            publicKey,
            previous,
            first,
            entries,
            hashes,
            signature,
            ...ifBranch(branch),
          },
        };
      }
      case kinds.register: {
        const publicKey = reader.raw(publicKeyBytes).slice();
        const bytes = reader.rest().slice();
        const parts = parseRegister(bytes);
        if (parts instanceof Malformed) throw parts;
        if (parts.space !== space) throw new Malformed("the register belongs to another space");
        const { replica, name, number, bodyHash } = parts;
        return {
          kind: "register",
          register: { replica, publicKey, name, number, bodyHash, bytes },
        };
      }
      case kinds.ephemeral: {
        const to = reader.raw(idBytes.replica);
        const publicKey = reader.raw(publicKeyBytes).slice();
        return {
          kind: "ephemeral",
          to: to.every((byte) => byte === 0) ? "all" : replicaId(to),
          publicKey,
          ephemeral: reader.rest().slice(),
        };
      }
      case kinds.split:
        return { kind: "split", signer: replicaId(reader.raw(idBytes.replica)) };
      case kinds.rekeyed:
        return { kind: "rekeyed" };
      case kinds.retired:
        return { kind: "retired" };
      case kinds.opened: {
        const [logs, registers] = [reader.raw(digestBytes), reader.raw(digestBytes)];
        return { kind: "opened", logs: logs.slice(), registers: registers.slice() };
      }
      case kinds.began: {
        const heads = reader.list(limits.logsEverMax, (row) => {
          const replica = replicaId(row.raw(idBytes.replica));
          const publicKey = row.raw(publicKeyBytes).slice();
          const [from, to] = [row.varint(), row.varint()];
          return { replica, publicKey, from, to, hash: row.raw(hashBytes).slice() };
        });
        return { kind: "began", heads };
      }
      default:
        throw new Malformed(`publication of unknown kind ${kind}`);
    }
  });
}

// A branch: signer 16 ‖ seq varint ‖ hash 32.

const writeBranch = (writer: Writer, { signer, seq, hash }: Branch): Writer =>
  writer.raw(bytesOfId(signer)).varint(seq).raw(hash);

const readBranch = (reader: Reader): Branch => ({
  signer: replicaId(reader.raw(idBytes.replica)),
  seq: reader.varint(),
  hash: reader.raw(hashBytes).slice(),
});
