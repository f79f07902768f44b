/**
 * Signs a restored device's unsent entries again after a snapshot, and updates the positions that
 * they refer to. A session is one running tab, whose nonce determines its key and CRDT peer ids.
 *
 * Invariants:
 * 1. Nothing is encrypted under an original session nonce. An entry without a body
 *    reopens that session, so that note and catalog edits keep their peer ids.
 * 2. A new session's nonce is a hash of everything that determines its entries. Copies with the
 *    same unsent entries produce the same bytes, and no key and nonce encrypt two plaintexts.
 */
import { Reader } from "../../bytes/reader.ts";
import { Writer } from "../../bytes/writer.ts";
import type { RawOperation } from "../../crdt/crdt.ts";
import {
  type EntryEncryptor,
  type EncryptedEntry,
  encryptEntry,
  tagBytes,
} from "../../crypto/entry-cipher.ts";
import { bytesOfId } from "../../id/id.ts";
import { ifBranch } from "../../log/branch.ts";
import { labels, zeroHash } from "../../log/chain.ts";
import { headerAad, headMessage, sessionNonceBytes, type WriterSession } from "../../log/entry.ts";
import { clockKind } from "../../log/plain.ts";
import type { LogHead, VerifiedBatch } from "../../log/store.ts";
import type { DecryptedEntry } from "../delivery.ts";
import { placementOf } from "../placement.ts";
import type { Manifest, ManifestLog } from "./manifest.ts";
import type { Move, Rebase } from "./unsent.ts";
import type { RebaseRules } from "./rebase.ts";

const nonceLabel = "skein/rebase/1";

/** Throws a `RangeError` if an entry no longer fits. */
export async function reissue(
  encryptor: EntryEncryptor,
  manifest: Manifest,
  base: ManifestLog,
  head: LogHead,
  entries: readonly DecryptedEntry[],
  rules?: RebaseRules,
): Promise<Pick<Rebase, "batches" | "moves" | "lamport">> {
  const chain = new Chain(encryptor, base, head);
  const moves = new Map<number, Move>();
  /** The new position of each session, by its old one. */
  const reopened = new Map<number, number>();
  let { lamport } = manifest;
  let clock: RawOperation = {
    kind: clockKind,
    payload: new Writer().varint(base.timeMs ?? 0).finish(),
  };

  for (const group of bySession(entries)) {
    for (const [openedAt, nonce] of group.flatMap(({ nonces }) => [...nonces])) {
      if (reopened.has(openedAt)) continue;
      reopened.set(openedAt, chain.seq);
      await chain.addErased({ kind: "opens", nonce });
    }
    // Later sessions must not count: another copy may have this one without them.
    for (const { plain } of group) lamport = Math.max(lamport, plain?.lamport ?? 0);
    const nonce = chain.nonceFor(group, manifest, lamport);
    for (const [distance, { seq: oldSeq, plain }] of group.entries()) {
      const { seq, previous } = chain;
      const writer: WriterSession =
        distance === 0 ? { kind: "opens", nonce } : { kind: "continues", distance };
      lamport = Math.max(lamport + 1, seq);
      moves.set(oldSeq, { oldLamport: plain?.lamport, seq, lamport });
      if (plain === undefined) {
        await chain.addErased(writer);
        continue;
      }
      const operations = plain.operations.map((operation) =>
        placementOf(operation.kind) === "tail"
          ? withPeerMoved(operation, oldSeq, seq, reopened)
          : (rules?.moved(operation, encryptor.replica, moves) ?? operation),
      );
      clock = operations.find(({ kind }) => kind === clockKind) ?? clock;
      // Its dependencies are still needed, and an entry cannot be empty.
      if (operations.length === 0) operations.push(clock);
      const draft = { seq, previous, writer, nonce, plain: { ...plain, lamport, operations } };
      chain.add(await encryptEntry(encryptor, draft));
    }
  }
  while (chain.seq <= head.to)
    await chain.addErased({ kind: "continues", distance: chain.seq - 1 });
  return { batches: chain.batches, moves, lamport };
}

/** Consecutive entries of one session. */
function bySession(entries: readonly DecryptedEntry[]): DecryptedEntry[][] {
  const groups: DecryptedEntry[][] = [];
  for (const entry of entries) {
    const last = groups.at(-1);
    if (last?.[0]?.openedAt === entry.openedAt) last.push(entry);
    else groups.push([entry]);
  }
  return groups;
}

function withPeerMoved(
  { kind, payload }: RawOperation,
  oldSeq: number,
  seq: number,
  reopened: ReadonlyMap<number, number>,
): RawOperation {
  const reader = new Reader(payload);
  const openedAt = reopened.get(oldSeq - reader.varint());
  if (openedAt === undefined) throw new RangeError("an edit names no writer session");
  return {
    kind,
    payload: new Writer()
      .varint(seq - openedAt)
      .raw(reader.rest())
      .finish(),
  };
}

/** The new end of the log. Each entry is a batch of its own, as the writer makes them. */
class Chain {
  readonly batches: VerifiedBatch[] = [];
  /** The sequence number of the next entry. */
  seq: number;
  previous: Uint8Array;
  readonly #encryptor: EntryEncryptor;
  readonly #head: LogHead;

  constructor(encryptor: EntryEncryptor, base: ManifestLog, head: LogHead) {
    this.#encryptor = encryptor;
    this.#head = head;
    this.seq = base.seq + 1;
    this.previous = base.hash;
  }

  add({ entry, hash, signature }: EncryptedEntry): void {
    const { replica, publicKey, branch } = this.#head;
    const place = { replica, first: this.seq++, previous: this.previous, ...ifBranch(branch) };
    this.batches.push({ ...place, publicKey, entries: [entry], hashes: [hash], signature });
    this.previous = hash;
  }

  async addErased(writer: WriterSession): Promise<void> {
    const { keyring, space, replica, secret } = this.#encryptor;
    const { suite, current: epoch } = keyring;
    const { seq, previous } = this;
    const body = { kind: "erased", hash: zeroHash, length: tagBytes } as const;
    const header = { suite: suite.id, space, replica, seq, previous, epoch, writer };
    const hash = suite.hash(
      labels.entry,
      headerAad({ ...header, bodyLength: body.length }),
      body.hash,
    );
    const signature = await suite.sign(secret, labels.head, headMessage(space, replica, seq, hash));
    this.add({ entry: { epoch, writer, body }, hash, signature });
  }

  nonceFor(group: readonly DecryptedEntry[], manifest: Manifest, lamport: number): Uint8Array {
    const { suite, current } = this.#encryptor.keyring;
    const input = new Writer().raw(this.previous).raw(bytesOfId(current)).varint(lamport);
    input.list(manifest.logs, (writer, { hash }) => writer.raw(hash));
    // Cancelling a message keeps its entry's hash.
    for (const { hash, plain } of group) input.raw(hash).u8(plain === undefined ? 0 : 1);
    return suite.hash(nonceLabel, input.finish()).slice(0, sessionNonceBytes);
  }
}
