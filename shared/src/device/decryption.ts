/**
 * Decrypts ("opens") batches of log entries. Each writer session (a running tab) has a nonce, from
 * which its key and CRDT peer ids derive. This file finds those nonces and attaches them.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import type { Keyring } from "../crypto/keyring.ts";
import { decryptBatch } from "../crypto/entry-cipher.ts";
import type { EpochId, ReplicaId } from "../id/id.ts";
import { ifBranch } from "../log/branch.ts";
import type { Entry, Batch } from "../log/entry.ts";
import type { Plain } from "../log/plain.ts";
import type { DecryptedEntry } from "./delivery.ts";
import type { WriterNonces } from "./store.ts";

/** Operations whose payload begins with a peer reference (docs/protocol.md section 4.3). */
const peerKinds: ReadonlySet<number> = new Set([0x20, 0x40]);

/** Consecutive verified entries with the hash before them and their own. */
export interface HashedBatch extends Pick<Batch, "replica" | "branch" | "first"> {
  readonly entries: readonly Entry[];
  readonly previous: Uint8Array;
  readonly hashes: readonly Uint8Array[];
}

export interface Decryption {
  readonly keyring: Keyring;
  /** Reads the nonce of an earlier writer session from the store. */
  readonly sessionNonce: (replica: ReplicaId, seq: number) => Promise<Uint8Array | undefined>;
}

export interface DecryptedBatch {
  /** In order; ends before the first entry whose epoch's key is not known. */
  readonly decrypted: readonly DecryptedEntry[];
  readonly unknownEpoch: EpochId | undefined;
}

/** @param nonces a mutable cache of the log's session nonces, by each session's first seq. */
export async function decryptEntries(
  decryption: Decryption,
  batch: HashedBatch,
  nonces: Map<number, Uint8Array>,
): Promise<DecryptedBatch> {
  const { replica, first, entries } = batch;
  const openedAts = entries.map(({ writer }, index) =>
    writer.kind === "opens" ? first + index : first + index - writer.distance,
  );
  entries.forEach(({ writer }, index) => {
    if (writer.kind === "opens") nonces.set(first + index, writer.nonce.slice());
  });
  for (const seq of new Set(openedAts)) await nonceAt(decryption, replica, seq, nonces);

  const results = await decryptBatch(decryption.keyring, batch, (seq) => nonces.get(seq));
  const decrypted: DecryptedEntry[] = [];
  /** Most entries refer only to their own session, so they share one nonce map per session. */
  const noncesBySession = new Map<number, WriterNonces>();
  for (const [index, result] of results.entries()) {
    const seq = first + index;
    const [entry, hash, openedAt] = [entries[index], batch.hashes[index], openedAts[index]];
    if (entry === undefined || hash === undefined || openedAt === undefined) {
      throw new Error("an entry of the batch has no hash");
    }
    if (result === "unknown epoch") return { decrypted, unknownEpoch: entry.epoch };
    const plain = typeof result === "string" ? undefined : result;
    const others = peerOrigins(plain, seq).filter((at) => at !== openedAt);
    let own = others.length === 0 ? noncesBySession.get(openedAt) : undefined;
    if (own === undefined) {
      own = await noncesAt(decryption, replica, [openedAt, ...others], nonces);
      if (others.length === 0) noncesBySession.set(openedAt, own);
    }
    const { epoch } = entry;
    decrypted.push({
      replica,
      seq,
      hash,
      epoch,
      plain,
      nonces: own,
      openedAt,
      ...ifBranch(batch.branch),
    });
  }
  return { decrypted, unknownEpoch: undefined };
}

/** Seqs of the entries that opened the writer sessions which `plain` refers to. */
function peerOrigins(plain: Plain | undefined, seq: number): number[] {
  const origins: number[] = [];
  for (const { kind, payload } of plain?.operations ?? []) {
    if (!peerKinds.has(kind)) continue;
    const distance = decode(payload, (reader) => {
      const value = reader.varint();
      reader.rest();
      return value;
    });
    if (!isMalformed(distance) && distance < seq) origins.push(seq - distance);
  }
  return origins;
}

async function noncesAt(
  decryption: Decryption,
  replica: ReplicaId,
  seqs: readonly number[],
  nonces: Map<number, Uint8Array>,
): Promise<WriterNonces> {
  const found = new Map<number, Uint8Array>();
  for (const seq of seqs) {
    const nonce = await nonceAt(decryption, replica, seq, nonces);
    if (nonce !== undefined) found.set(seq, nonce);
  }
  return found;
}

async function nonceAt(
  decryption: Decryption,
  replica: ReplicaId,
  seq: number,
  nonces: Map<number, Uint8Array>,
): Promise<Uint8Array | undefined> {
  const known = nonces.get(seq);
  if (known !== undefined || seq < 1) return known;
  const nonce = await decryption.sessionNonce(replica, seq);
  if (nonce !== undefined) nonces.set(seq, nonce);
  return nonce;
}
