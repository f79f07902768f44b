/**
 * Helpers for snapshot tests: the entries of a `TestSpace` encrypted into real logs, and devices
 * that replay them into manifests. Signatures are blank, because they are verified at an earlier
 * stage.
 */
import type { Blob } from "../../crypto/encrypted-object.ts";
import { decryptPart } from "./decrypt-part.ts";
import { labelledSha256 } from "../../crypto/labelled-hash.ts";
import { Keyring } from "../../crypto/keyring.ts";
import { nobleSuite } from "../../crypto/noble-suite.contract.ts";
import { encryptEntry } from "../../crypto/entry-cipher.ts";
import type { SigningKey, Suite } from "../../crypto/suite.ts";
import type { Random } from "../../env.ts";
import { type BlobId, prefixOf, type ReplicaId } from "../../id/id.ts";
import { chainHashes, labels, zeroHash } from "../../log/chain.ts";
import type { Entry } from "../../log/entry.ts";
import { MemoryLogStore } from "../../log/memory-store.ts";
import type { VerifiedBatch } from "../../log/store.ts";
import { replicaIdOf } from "../../log/replica-key.ts";
import { filled, nonceOf, space } from "../ready-entries.contract.ts";
import type { ReadyEntry } from "../store.ts";
import type { TailUpdate } from "../tail-rows.ts";
import { checkpointRules } from "../../read-models/snapshot/checkpoint-rules.ts";
import {
  advance,
  type Advance,
  type CheckpointPorts,
  type SnapshotEngines,
} from "./checkpoint-builder.ts";
import type { Manifest, Stored } from "./manifest.ts";

let thrown = 0;
/** A random source that never repeats. */
const random: Random = {
  bytes(length) {
    const count = new Uint8Array(8);
    new DataView(count.buffer).setUint32(4, thrown++);
    return labelledSha256("dice", count).slice(0, length);
  },
  fraction: () => 0,
};

export const suite: Suite = {
  ...nobleSuite(random),
  sign: async () => new Uint8Array(64),
  verify: async () => true,
};

/** Three replicas with their keys: an id is the hash of its key. */
const keys = [1, 2, 3].map((byte) => filled(32, byte));
export const writers = keys.map((key) => replicaIdOf(suite, key)) as [
  ReplicaId,
  ReplicaId,
  ReplicaId,
];
const publicKeyOf = (replica: ReplicaId): Uint8Array =>
  keys[writers.indexOf(replica)] ?? filled(32, 0);

const keyring = new Keyring(suite, space, filled(32, 0x77));

/** The logs built from `entries`. Each log is one writer session, started by its first entry. */
export class EncryptedHistory {
  readonly store = new MemoryLogStore();
  /** One batch per entry, in the order they were written. */
  readonly batches: VerifiedBatch[] = [];
  readonly #heads = new Map<ReplicaId, { seq: number; hash: Uint8Array }>();

  static async of(entries: readonly ReadyEntry[]): Promise<EncryptedHistory> {
    const history = new EncryptedHistory();
    for (const entry of entries) await history.add(entry);
    return history;
  }

  async add(entry: ReadyEntry, under = keyring): Promise<void> {
    const { replica, seq } = entry;
    const publicKey = publicKeyOf(replica);
    const previous = this.#heads.get(replica)?.hash ?? zeroHash;
    const encrypted = await this.#encrypt(entry, previous, under);
    const batch = { replica, first: seq, entries: [encrypted], signature: new Uint8Array(64) };
    const hashes = chainHashes(suite, space, batch, previous);
    const verified: VerifiedBatch = { ...batch, publicKey, previous, hashes };
    this.batches.push(verified);
    const [appended] = await this.store.append(space, [verified]);
    if (appended?.kind !== "held") throw new Error("an entry that does not continue its log");
    this.#heads.set(replica, { seq, hash: hashes[0] ?? zeroHash });
  }

  async #encrypt(
    { replica, seq, deps, lamport, document, operations }: ReadyEntry,
    previous: Uint8Array,
    under: Keyring,
  ): Promise<Entry> {
    const nonce = nonceOf(replica);
    const writer =
      seq === 1
        ? { kind: "opens" as const, nonce }
        : { kind: "continues" as const, distance: seq - 1 };
    if (document === undefined) {
      const hash = suite.hash(labels.body, filled(3, 3));
      return { epoch: under.current, writer, body: { kind: "erased", hash, length: 99 } };
    }
    const named = deps.map((dep) => ({ replica: prefixOf(dep.replica), seq: dep.seq }));
    const plain = { deps: named, lamport, document, operations };
    const publicKey = publicKeyOf(replica);
    const secret = {} as SigningKey;
    const encryptor = { keyring: under, space, replica, publicKey, secret };
    const { entry } = await encryptEntry(encryptor, { seq, previous, writer, nonce, plain });
    return entry;
  }

  get vector(): ReadonlyMap<ReplicaId, number> {
    return new Map([...this.#heads].map(([replica, { seq }]) => [replica, seq]));
  }

  hashOf(replica: ReplicaId): Uint8Array | undefined {
    return this.#heads.get(replica)?.hash;
  }

  /** `entry` as stored in its log. */
  encrypted(entry: ReadyEntry): ReadyEntry {
    const batch = this.batches.find(
      (each) => each.replica === entry.replica && each.first === entry.seq,
    );
    return { ...entry, hash: batch?.hashes[0] ?? zeroHash };
  }
}

/** All objects that a manifest references, decrypted. */
export async function openAll(
  { blobs, ports }: Pick<Checkpointer, "blobs" | "ports">,
  manifest: Manifest,
): Promise<Map<Stored, Uint8Array>> {
  const all = new Map<Stored, Uint8Array>();
  for (const stored of storedIn(manifest)) {
    const opened = await decryptPart(suite, ports.compression, stored.object, async (id) =>
      blobs.get(id),
    );
    if (opened === "void" || "kind" in opened) throw new Error("an object that is not there");
    all.set(stored, opened);
  }
  return all;
}

export const storedIn = ({ sessions, parts }: Manifest): readonly Stored[] => [
  sessions,
  ...parts.flatMap((part): readonly Stored[] => (part.kind === "channel" ? part.segments : [part])),
];

/** An engine that lists the updates it received, in a canonical order. */
const listingEngines: SnapshotEngines = {
  advance: async (_document, snapshot, updates) => {
    const held = snapshot === undefined ? [] : new TextDecoder().decode(snapshot).split("\n");
    const lines = [...held, ...updates.map(lineOf)];
    return { bytes: utf8(lines.join("\n")), digest: suite.hash("test", utf8(lines.sort().join())) };
  },
};

/** The text that `listingEngines` records for an update. */
export const lineOf = ({
  id,
  payload,
  nonce,
}: Pick<TailUpdate, "id" | "payload" | "nonce">): string =>
  [id.replica, id.seq, id.index, nonce.join("."), payload.join(".")].join(" ");
const utf8 = (text: string) => new TextEncoder().encode(text);

/** A device that makes manifests of a history. */
export class Checkpointer {
  readonly blobs = new Map<BlobId, Uint8Array>();
  readonly ports: CheckpointPorts;
  readonly admitted = new Set<ReplicaId>(writers);
  manifest: Manifest | undefined;
  reads = 0;

  constructor({ store }: EncryptedHistory, options: Partial<CheckpointPorts> = {}) {
    this.ports = {
      log: {
        heads: () => store.heads(space),
        read: (replica, first, bytesMax) => store.read(space, replica, first, bytesMax),
        hashes: (replica, first, last) => store.hashes(space, replica, first, last),
      },
      blobs: {
        get: async (id) => {
          this.reads++;
          return this.blobs.get(id);
        },
        put: async (blobs: readonly Blob[]) => {
          for (const { id, bytes } of blobs) this.blobs.set(id, bytes);
        },
      },
      keyring,
      gate: {
        admitted: (replica) => this.admitted.has(replica),
        passes: ({ replica }) => (this.admitted.has(replica) ? "through" : "held back"),
        examine: async () => undefined,
      },
      engines: listingEngines,
      random,
      cutLimits: {
        messagesMin: 3,
        messagesMax: 9,
        textUnitsMax: 200,
        boundaryMask: 1,
        tailMessages: 0,
      },
      ...options,
    };
  }

  async step(target: ReadonlyMap<ReplicaId, number>, entriesMax = 1_000): Promise<Advance> {
    const outcome = await advance(this.ports, this.manifest, target, entriesMax, checkpointRules);
    if (outcome.kind === "advanced") this.manifest = outcome.manifest;
    return outcome;
  }

  /** Steps until the target is reached. */
  async reach(target: ReadonlyMap<ReplicaId, number>, entriesMax = 1_000): Promise<Manifest> {
    for (;;) {
      const outcome = await this.step(target, entriesMax);
      if (outcome.kind !== "advanced") throw new Error(JSON.stringify(outcome));
      const { manifest } = outcome;
      const reached = new Map(manifest.logs.map(({ replica, seq }) => [replica, seq]));
      if ([...target].every(([replica, seq]) => (reached.get(replica) ?? 0) >= seq)) {
        return manifest;
      }
    }
  }
}
