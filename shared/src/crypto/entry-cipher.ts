/**
 * Encrypts and decrypts log entries (docs/protocol.md section 4). Encrypting an entry also
 * adds it to the hash chain and signs it. Reading only decrypts, because the whole batch
 * of entries under one signature was already verified. A decryption failure is returned as a
 * value, and is the same on every device.
 */
import { isMalformed } from "../bytes/malformed.ts";
import type { EpochId, ReplicaId, SpaceTag } from "../id/id.ts";
import { signerOf } from "../log/branch.ts";
import { bulkEntriesMin, labels } from "../log/chain.ts";
import {
  type Entry,
  headerAad,
  headerAadBytes,
  type HeaderFields,
  headMessage,
  type WriterSession,
} from "../log/entry.ts";
import { decodePlain, encodePlain, type Plain } from "../log/plain.ts";
import type { VerifiedBatch } from "../log/store.ts";
import { countedNonce, nonceBytes } from "./counted-nonce.ts";
import type { Keyring } from "./keyring.ts";
import type { HashedEntries, DecryptedBody, EncryptionKey, SigningKey, Suite } from "./suite.ts";

export const tagBytes = 16;

/** The writing replica and the keys of its space. */
export interface EntryEncryptor {
  readonly keyring: Keyring;
  readonly space: SpaceTag;
  readonly replica: ReplicaId;
  /** 32 bytes. Its hash is `replica`. */
  readonly publicKey: Uint8Array;
  readonly secret: SigningKey;
}

export interface EntryDraft {
  readonly seq: number;
  /** Hash of entry seq − 1; zeros for seq 1. */
  readonly previous: Uint8Array;
  readonly writer: WriterSession;
  /** The nonce of the writer session (one running tab), even if an earlier entry started it. */
  readonly nonce: Uint8Array;
  readonly plain: Plain;
}

export interface EncryptedEntry {
  readonly entry: Entry;
  readonly hash: Uint8Array<ArrayBuffer>;
  /** The signature of the log with this entry as its head. */
  readonly signature: Uint8Array<ArrayBuffer>;
}

/**
 * Encrypts and signs an entry under the current epoch. A seq and session nonce must never be reused
 * with another plaintext, so commit the result unchanged or not at all.
 */
export async function encryptEntry(
  encryptor: EntryEncryptor,
  draft: EntryDraft,
): Promise<EncryptedEntry> {
  const { keyring, space, replica, secret } = encryptor;
  const { suite, current: epoch } = keyring;
  const { seq, previous, writer, nonce } = draft;
  const key = await keyring.logKey(epoch, replica, nonce);
  if (key === undefined) throw new Error("the current epoch has no key");

  const plain = encodePlain(draft.plain, seq);
  const fields: HeaderFields = {
    suite: suite.id,
    space,
    replica,
    seq,
    previous,
    epoch,
    writer,
    bodyLength: plain.length + tagBytes,
  };
  const aad = headerAad(fields);
  const encrypted = await suite.encrypt(key, countedNonce(seq), plain, aad);
  const hash = suite.hash(labels.entry, aad, suite.hash(labels.body, encrypted));
  const message = headMessage(space, replica, seq, hash);
  const signature = await suite.sign(secret, labels.head, message);
  return { entry: { epoch, writer, body: { kind: "encrypted", encrypted } }, hash, signature };
}

/** The part of a keyring that decryption needs. */
export type EntryDecryptor = Pick<Keyring, "suite" | "space" | "logKey">;

export type Decrypted =
  | Plain
  /** The epoch's key is missing. Retry when a key arrives. */
  | "unknown epoch"
  /** All devices ignore the entry: its tag, encoding or session is invalid, or it was erased. */
  | "void";

/** A verified entry's position in its log, which is part of the authenticated data. */
export interface EntryPlace {
  readonly replica: ReplicaId;
  readonly seq: number;
  /** Hash of entry seq − 1; zeros for seq 1. */
  readonly previous: Uint8Array;
}

/**
 * Decrypts all entries of a verified batch concurrently, so that the asynchronous cipher calls
 * overlap.
 * @param nonceAt returns the nonce of the session that started at `seq`. Called only for entries
 * before this batch.
 */
export async function decryptBatch(
  decryptor: EntryDecryptor,
  checked: Pick<VerifiedBatch, "replica" | "branch" | "first" | "entries" | "previous" | "hashes">,
  nonceAt: (seq: number) => Uint8Array | undefined,
): Promise<Decrypted[]> {
  const { first, entries, previous, hashes } = checked;
  const replica = signerOf(checked);
  // Consecutive entries usually share a session, so look up the key only when it changes.
  let epoch: EpochId | undefined;
  let nonce: Uint8Array | undefined;
  let key: Promise<EncryptionKey> | undefined;
  const pending = entries.map((entry, index): Promise<EncryptionKey> | "void" | "unknown epoch" => {
    const sessionNonce = sessionNonceOf(checked, index, entry.writer, nonceAt);
    if (sessionNonce === undefined || entry.body.kind === "erased") return "void";
    if (sessionNonce !== nonce || entry.epoch !== epoch) {
      [epoch, nonce] = [entry.epoch, sessionNonce];
      key = decryptor.logKey(epoch, replica, nonce);
    }
    return key ?? "unknown epoch";
  });
  const derived = new Map(
    await Promise.all([...new Set(pending)].map(async (each) => [each, await each] as const)),
  );
  const keys = pending.map((each) => derived.get(each) ?? "void");
  const bodies = await decryptInBulk(
    decryptor.suite,
    { space: decryptor.space, batch: { replica, first, entries }, previous, hashes },
    keys.map((each) => (typeof each === "string" ? undefined : each)),
  );
  return keys.map((each, index) =>
    typeof each === "string" ? each : readBody(bodies[index], first + index),
  );
}

function decryptInBulk(
  suite: Suite,
  entries: HashedEntries,
  keys: readonly (EncryptionKey | undefined)[],
): Promise<readonly DecryptedBody[]> {
  const bulk = keys.length < bulkEntriesMin ? undefined : suite.bulk;
  return bulk?.decrypt(entries, keys) ?? decryptBodies(suite, entries, keys);
}

/** Concurrent decryptions: enough to overlap, few enough that their garbage is collected young. */
const decryptBatchSize = 128;

/** Decrypts each body with the key at the same index in `keys`. */
export async function decryptBodies(
  suite: Suite,
  { space, batch: entryBatch, previous, hashes }: HashedEntries,
  keys: readonly (EncryptionKey | undefined)[],
): Promise<DecryptedBody[]> {
  const { replica, first, entries } = entryBatch;
  const scratch = newScratch();
  const bodies: DecryptedBody[] = [];
  while (bodies.length < entries.length) {
    const from = bodies.length;
    const batch = entries.slice(from, from + decryptBatchSize).map((entry, offset) => {
      const index = from + offset;
      const key = keys[index];
      const before = hashes[index - 1] ?? previous;
      const place = { replica, seq: first + index, previous: before };
      return key === undefined ? noBody : decryptWith(suite, space, key, place, entry, scratch);
    });
    bodies.push(...(await Promise.all(batch)));
  }
  return bodies;
}

const noBody: Promise<undefined> = Promise.resolve(undefined);

/** Reusable buffers for the nonce and header. `open` reads them synchronously. */
interface Scratch {
  readonly nonce: Uint8Array<ArrayBuffer>;
  readonly aad: Uint8Array<ArrayBuffer>;
}

const newScratch = (): Scratch => ({
  nonce: new Uint8Array(nonceBytes),
  aad: new Uint8Array(headerAadBytes),
});

function decryptWith(
  suite: Suite,
  space: SpaceTag,
  key: EncryptionKey,
  { replica, seq, previous }: EntryPlace,
  { epoch, writer, body }: Entry,
  { nonce, aad }: Scratch,
): Promise<DecryptedBody> {
  if (body.kind === "erased") return noBody;
  const bodyLength = body.encrypted.length;
  const fields = { suite: suite.id, space, replica, seq, previous, epoch, writer, bodyLength };
  return suite.decrypt(key, countedNonce(seq, nonce), body.encrypted, headerAad(fields, aad));
}

function readBody(bytes: DecryptedBody, seq: number): Decrypted {
  if (bytes === undefined) return "void";
  const plain = decodePlain(bytes, seq);
  return isMalformed(plain) ? "void" : plain;
}

function sessionNonceOf(
  { first, entries }: Pick<VerifiedBatch, "first" | "entries">,
  index: number,
  writer: WriterSession,
  nonceAt: (seq: number) => Uint8Array | undefined,
): Uint8Array | undefined {
  if (writer.kind === "opens") return writer.nonce;
  const decryptor = entries[index - writer.distance]?.writer;
  if (decryptor === undefined) return nonceAt(first + index - writer.distance);
  return decryptor.kind === "opens" ? decryptor.nonce : undefined;
}
