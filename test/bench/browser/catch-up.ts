/**
 * Measures a device catching up in a page: the production replica on IndexedDB and WebCrypto,
 * connected in memory to a relay with the missed entries. The time includes the relay's work,
 * except for originally receiving the entries. The outer `catch-up.ts` drives this page.
 */
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import { openIdbKv } from "@skein/client/storage/idb-kv.ts";
import { lazyBulk } from "@skein/client/engine/crypto/bulk.ts";
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import { decryptBatch, encryptEntry } from "@skein/shared/crypto/entry-cipher.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import { appStore } from "@skein/shared/read-models/device-store.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { RelayLink } from "@skein/shared/device/link.ts";
import type { Env } from "@skein/shared/env.ts";
import { type DocumentId, documentId, prefixOf, type ReplicaId } from "@skein/shared/id/id.ts";
import { chainHashes, checkBatch, verifyHead, zeroHash } from "@skein/shared/log/chain.ts";
import { type Entry, headerAadBytes } from "@skein/shared/log/entry.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import type { VerifiedBatch } from "@skein/shared/log/store.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import type { Connection } from "@skein/shared/sync/connection.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { MemoryBusHub } from "../../../server/src/bus/memory.ts";
import { Relay } from "../../../server/src/sync/relay.ts";
import { MemoryRelayStore } from "../../../server/src/store/memory.ts";
import { Tab } from "@skein/shared/simulated/party.ts";

/** The duration of each phase in ms, measured in isolation. */
export interface Parts {
  readonly verify: number;
  readonly open: number;
  readonly store: number;
}

/** The timings of one catch-up. */
export interface CatchUp {
  readonly entries: number;
  /** From connecting until the last entry is in the read models, in ms. */
  readonly whole: number;
  readonly parts: Parts;
  /** The time to verify, decrypt and store runs as they arrive, without applying them. */
  readonly together: number;
  /** The baseline: direct WebCrypto and IndexedDB calls on the same bytes. */
  readonly bare: Parts;
}

const random = {
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => Math.random(),
};
const env: Env = {
  clock: { now: () => Math.floor(performance.now()) + 1_700_000_000_000 },
  random,
};
const broke = (error: unknown): never => {
  throw error;
};

interface World {
  readonly suite: Suite;
  readonly space: NewSpace;
  readonly store: MemoryRelayStore;
  readonly nonces: ReadonlyMap<ReplicaId, Uint8Array>;
  readonly entries: number;
}

async function catchUp(entries: number, authors: number): Promise<CatchUp> {
  const suite = await webSuite(crypto, lazyBulk);
  const space = await newSpace(suite, random);
  const store = new MemoryRelayStore();
  await store.putCertificate(space.tag, {
    n: 0,
    bytes: space.certificate,
    hash: new Uint8Array(32),
  });
  const { nonces, batches } = await conversation(suite, space, entries, authors);
  await store.append(space.tag, batches);
  const world = { suite, space, store, nonces, entries };
  const parts = await measureParts(world);
  const bare = await measureBare(world);
  const together = await measureTogether(world);
  return { entries, whole: await measureWhole(world), parts, together, bare };
}

/** Builds a conversation in which each message depends on the previous one, across authors. */
async function conversation(suite: Suite, space: NewSpace, entries: number, authors: number) {
  const keyring = new Keyring(suite, space.tag, space.contentKey);
  const people = [];
  for (let author = 0; author < authors; author++) {
    const pair = await suite.newSigningPair();
    const replica = replicaIdOf(suite, pair.publicKey);
    const encryptor = { keyring, space: space.tag, replica, ...pair };
    people.push({ encryptor, nonce: random.bytes(16), seq: 0, head: zeroHash });
  }
  /** One entry per batch, as during live chat. */
  const batches: VerifiedBatch[] = [];
  let last: { replica: ReplicaId; seq: number } | undefined;
  for (let count = 1; count <= entries; count++) {
    const author = (count * 7 + Math.floor(count / 11)) % authors;
    const person = people[author];
    if (person === undefined) throw new Error("somebody writes");
    const { encryptor, nonce, head: previous } = person;
    const { replica, publicKey } = encryptor;
    const seq = ++person.seq;
    const text = `${author} says for the ${seq}th time that the plums are ripe.`;
    const { entry, hash, signature } = await encryptEntry(encryptor, {
      seq,
      previous,
      writer: seq === 1 ? { kind: "opens", nonce } : { kind: "continues", distance: seq - 1 },
      nonce,
      plain: {
        deps:
          last === undefined || last.replica === replica
            ? []
            : [{ replica: prefixOf(last.replica), seq: last.seq }],
        lamport: count,
        document: channelOf(count),
        operations: [post(text)],
      },
    });
    batches.push({
      replica,
      first: seq,
      entries: [entry],
      signature,
      publicKey,
      previous,
      hashes: [hash],
    });
    person.head = hash;
    last = { replica, seq };
  }
  return {
    batches,
    nonces: new Map(people.map(({ encryptor, nonce }) => [encryptor.replica, nonce])),
  };
}

/** A conversation stays in its channel for a while. */
const channelOf = (count: number): DocumentId =>
  documentId(new Uint8Array(8).fill(1 + (Math.floor(count / 50) % 8)));

function post(text: string): RawOperation {
  const draft = draftPost(text, env.clock.now());
  if (draft.kind !== "ready") throw new Error(`a text that is ${draft.kind}`);
  return draft.operation;
}

/** The batches as the relay serves them. */
async function* relayBatches({ store, space }: World): AsyncGenerator<VerifiedBatch> {
  for (const { replica, publicKey, to } of await store.heads(space.tag)) {
    let previous: Uint8Array = zeroHash;
    for (let first = 1; first <= to;) {
      const batch = await store.read(space.tag, replica, first, limits.batchBytesMax);
      if (batch === undefined) throw new Error(`no entry ${first}`);
      yield { ...batch, publicKey, previous, hashes: [] };
      first += batch.entries.length;
      const hashes = await store.hashes(space.tag, replica, first - 1, first - 1);
      previous = hashes[0] ?? previous;
    }
  }
}

async function measureParts(world: World): Promise<Parts> {
  const { suite, space, nonces } = world;
  const batches: VerifiedBatch[] = [];
  for await (const batch of relayBatches(world)) batches.push(copied(batch));

  const verifyFrom = performance.now();
  const verified: VerifiedBatch[] = [];
  for (const batch of batches) {
    const hashes = chainHashes(suite, space.tag, batch, batch.previous);
    if (!(await verifyHead(suite, space.tag, batch, hashes, batch.publicKey))) {
      throw new Error("a bad head");
    }
    verified.push({ ...batch, hashes });
  }
  const verify = performance.now() - verifyFrom;

  const keyring = new Keyring(suite, space.tag, space.contentKey);
  const openFrom = performance.now();
  for (const batch of verified) {
    for (const plain of await decryptBatch(keyring, batch, () => nonces.get(batch.replica))) {
      if (typeof plain === "string") throw new Error(`it is ${plain}`);
    }
  }
  const open = performance.now() - openFrom;

  const kv = await freshKv("parts");
  const device = appStore(kv, suite);
  const storeFrom = performance.now();
  // Store one flow control window at a time, which is how much arrives during a commit.
  for (let at = 0; at < verified.length; at += batchesPerWindow) {
    await device.append(space.tag, verified.slice(at, at + batchesPerWindow));
  }
  const store = performance.now() - storeFrom;
  kv.close();
  return { verify, open, store };
}

const batchesPerWindow = 6;

async function measureTogether(world: World): Promise<number> {
  const { suite, space, nonces } = world;
  const batches: VerifiedBatch[] = [];
  for await (const batch of relayBatches(world)) batches.push(copied(batch));
  const keyring = new Keyring(suite, space.tag, space.contentKey);
  const kv = await freshKv("together");
  const device = appStore(kv, suite);
  const checked = async (batch: VerifiedBatch): Promise<VerifiedBatch> => {
    const placed = { space: space.tag, batch, previous: batch.previous };
    const { hashes, isSigned } = await checkBatch(suite, placed, batch.publicKey);
    if (!isSigned) throw new Error("a bad head");
    return { ...batch, hashes };
  };
  const opened = async (batch: VerifiedBatch): Promise<void> => {
    for (const plain of await decryptBatch(keyring, batch, () => nonces.get(batch.replica))) {
      if (typeof plain === "string") throw new Error(`it is ${plain}`);
    }
  };
  const from = performance.now();
  let underway: Promise<unknown> = Promise.resolve();
  for (let at = 0; at < batches.length; at += batchesPerWindow) {
    const verified = await Promise.all(batches.slice(at, at + batchesPerWindow).map(checked));
    // The next window is verified while this one is decrypted and stored.
    await underway;
    underway = Promise.all([device.append(space.tag, verified), ...verified.map(opened)]);
  }
  await underway;
  const together = performance.now() - from;
  kv.close();
  return together;
}

async function measureBare(world: World): Promise<Parts> {
  const { subtle } = crypto;
  const bodies: Uint8Array<ArrayBuffer>[] = [];
  let batches = 0;
  for await (const { entries } of relayBatches(world)) {
    batches++;
    for (const { body } of entries)
      if (body.kind === "encrypted") bodies.push(body.encrypted.slice());
  }

  const pair = (await subtle.generateKey("Ed25519", false, ["sign", "verify"])) as CryptoKeyPair;
  const head = new Uint8Array(32);
  const signature = await subtle.sign("Ed25519", pair.privateKey, head);
  const verifyFrom = performance.now();
  for (let batch = 0; batch < batches; batch++) {
    await subtle.verify("Ed25519", pair.publicKey, signature, head);
  }
  const verify = performance.now() - verifyFrom;

  const aes = { name: "AES-GCM", length: 256 };
  const key = await subtle.generateKey(aes, false, ["encrypt", "decrypt"]);
  const gcm = {
    name: "AES-GCM",
    iv: new Uint8Array(12),
    additionalData: new Uint8Array(headerAadBytes),
  };
  const encrypt = async (body: Uint8Array<ArrayBuffer>) =>
    new Uint8Array(await subtle.encrypt(gcm, key, body.subarray(cipherTagBytes)));
  const encrypted: Uint8Array<ArrayBuffer>[] = [];
  for (const body of bodies) encrypted.push(await encrypt(body));
  const openFrom = performance.now();
  for (let at = 0; at < encrypted.length; at += openedAtOnce) {
    const some = encrypted.slice(at, at + openedAtOnce);
    await Promise.all(some.map((body) => subtle.decrypt(gcm, key, body)));
  }
  const open = performance.now() - openFrom;
  return { verify, open, store: await storeBare(encrypted) };
}

const openedAtOnce = 128;
const cipherTagBytes = 16;

/** Stores records of 100 bodies each, with one transaction per flow control window. */
async function storeBare(bodies: readonly Uint8Array<ArrayBuffer>[]): Promise<number> {
  const opening = indexedDB.open(`bench-bare-${Date.now()}`);
  opening.addEventListener("upgradeneeded", () => opening.result.createObjectStore("segments"));
  const database = await new Promise<IDBDatabase>((resolve, reject) => {
    opening.addEventListener("success", () => resolve(opening.result));
    opening.addEventListener("error", () => reject(new Error("no database")));
  });
  const records: Uint8Array[] = [];
  for (let at = 0; at < bodies.length; at += segmentEntries) {
    records.push(concatBytes(...bodies.slice(at, at + segmentEntries)));
  }
  const perTransaction = Math.max(1, Math.round((batchesPerWindow * limits.batchEntriesMax) / 100));
  const from = performance.now();
  for (let at = 0; at < records.length; at += perTransaction) {
    const transaction = database.transaction("segments", "readwrite", { durability: "relaxed" });
    const store = transaction.objectStore("segments");
    for (const [index, record] of records.slice(at, at + perTransaction).entries()) {
      store.put(record, at + index);
    }
    await new Promise<void>((resolve, reject) => {
      transaction.addEventListener("complete", () => resolve());
      transaction.addEventListener("abort", () => reject(new Error("not stored")));
    });
  }
  const took = performance.now() - from;
  database.close();
  return took;
}

const segmentEntries = 100;

/** Gives each body its own buffer, as when it arrives from a socket. */
const copied = (batch: VerifiedBatch): VerifiedBatch => ({
  ...batch,
  entries: batch.entries.map((entry): Entry =>
    entry.body.kind === "encrypted"
      ? { ...entry, body: { kind: "encrypted", encrypted: entry.body.encrypted.slice() } }
      : entry,
  ),
});

async function measureWhole(world: World): Promise<number> {
  const { suite, space, store, entries } = world;
  const kv = await freshKv("whole");
  const tab = new Tab({
    env,
    suite,
    kv,
    space,
    pair: await suite.newSigningPair(),
    lock: (body) => body(),
    onBug: broke,
  });
  await tab.lead();
  const relay = new Relay({
    env,
    suite,
    store,
    bus: new MemoryBusHub().connect(),
    explain: () => ({ code: codes.unavailable, retryAfterMs: 0, detail: "" }),
    maySendEphemeral: () => true,
    onEnded: () => {},
    onBug: broke,
  });
  const ends: { theirs?: Connection } = {};
  const link: RelayLink = new RelayLink({
    env,
    suite,
    origin: location.origin,
    durable: true,
    effects: new Effects(broke),
    wire: { send: (frame) => later(() => ends.theirs?.receive(frame)), close: () => {} },
    host: {
      onGreeted: () => {},
      onEnded: (_link, end) => broke(new Error(`${end.code} ${end.detail}`)),
      onSpaceState: () => {},
      onPresent: () => {},
    },
  });
  ends.theirs = relay.connect(
    { send: (frame) => later(() => link.connection.receive(frame)), close: () => {} },
    location.origin,
  );
  const begun = performance.now();
  const writeKey = (await suite.signingPairFromSeed(space.seeds.write)).secret;
  link.add(tab.access(writeKey));
  const ticking = setInterval(() => {
    link.tick();
    tab.replica?.tick();
  }, 20);
  await new Promise<void>((done) => {
    tab.onChange = () => {
      if ((tab.replica?.applied.version ?? 0) > 0 && tab.applied.length >= entries) done();
    };
  });
  clearInterval(ticking);
  const whole = performance.now() - begun;
  tab.close();
  kv.close();
  return whole;
}

async function freshKv(name: string): Promise<Kv> {
  const database = `bench-${name}-${Date.now()}`;
  const opening = await openIdbKv({ name: database, onEnd: () => {}, onBlocked: () => {} });
  if (opening.kind !== "open") throw new Error(`database ${opening.kind}: ${opening.detail}`);
  return opening.kv;
}

/** Deliver in a separate task, like a socket message, but without a timer's delay. */
const channel = new MessageChannel();
const tasks: (() => void)[] = [];
channel.port1.addEventListener("message", () => tasks.shift()?.());
channel.port1.start();
function later(task: () => void): void {
  tasks.push(task);
  channel.port2.postMessage(undefined);
}

Object.assign(globalThis, { catchUp });
