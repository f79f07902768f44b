/**
 * Measures sync costs with production ciphers: the wire bytes per keystroke from a complete relay
 * to a reader, and the time to verify and decrypt a missed log. The baselines are the design's
 * minimum (the keystroke plus signature and encryption overhead) and direct calls to Node's
 * ciphers.
 */
import { createDecipheriv, createPublicKey, hash, verify } from "node:crypto";
import * as Y from "yjs";
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import { concatBytes, fromHex } from "@skein/shared/bytes/bytes.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import {
  type EntryEncryptor,
  decryptBatch,
  encryptEntry,
} from "@skein/shared/crypto/entry-cipher.ts";
import type { SigningPair, Suite } from "@skein/shared/crypto/suite.ts";
import { RelayLink } from "@skein/shared/device/link.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { Lock } from "@skein/shared/device/writer.ts";
import type { Env } from "@skein/shared/env.ts";
import { documentId, type ReplicaId } from "@skein/shared/id/id.ts";
import { chainHashes, labels, verifyHead, zeroHash } from "@skein/shared/log/chain.ts";
import { type Entry, headerAad, headMessage, type Batch } from "@skein/shared/log/entry.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { labelled } from "@skein/shared/log/suite.ts";
import { encodeNoteUpdate } from "@skein/shared/crdt/engine/note-operation.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { peerSeed, yjsClientId } from "@skein/shared/crdt/engine/peer.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import type { Connection } from "@skein/shared/sync/connection.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { MemoryBusHub } from "../../server/src/bus/memory.ts";
import { Relay } from "../../server/src/sync/relay.ts";
import { MemoryRelayStore } from "../../server/src/store/memory.ts";
import { relaySuite } from "../../server/src/base/suite.ts";
import { Tab } from "@skein/shared/simulated/party.ts";
import { catchUpInChromium } from "./catch-up.ts";
import { type Bench, fastest, type Figure } from "./figure.ts";

const note = documentId(new Uint8Array(8).fill(1));
const updateKind = 0x40;
const origin = "http://localhost:8787";
const alone: Lock = (body) => body();

/** Type numbers of the frames that carry entries (docs/protocol.md section 8). */
const entryFrames: ReadonlySet<number | undefined> = new Set([0x13, 0x14]);

const broke = (error: unknown): never => {
  throw error;
};

const random = {
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => Math.random(),
};

export const syncBench: Bench = {
  name: "sync",
  about: "bytes of a keystroke on the wire; time to catch up with a log that was missed",
  async run(say) {
    const suite = await webSuite();
    return [
      ...(await keyFigures(say)),
      ...(await catchUp(suite, say)),
      ...(await chromiumCatchUp(say)),
    ];
  },
};

// Bytes

export async function keyFigures(say: (words: string) => void): Promise<Figure[]> {
  const suite = await webSuite();
  const figures: Figure[] = [];
  for (const { keys, what, reference, goal } of [
    { keys: 1, what: "lone key, relay → client", reference: 105, goal: "<= 130" },
    { keys: 3, what: "key while typing, 3 an entry", reference: 36, goal: "<= 40" },
  ]) {
    say(`typing ${keys} a time`);
    const value = await bytesPerKey(suite, keys);
    figures.push({ figure: what, value, unit: "bytes", reference, goal });
  }
  return figures;
}

/** The bytes per keystroke of all entry frames that the relay sends to a reader. */
async function bytesPerKey(suite: Suite, keysPerEntry: number): Promise<number> {
  const entries = 200;
  const world = await TypingWorld.begin(suite);
  // Type some text first, so that varints are as long as in the middle of a real note.
  await world.type("x".repeat(20_000));
  for (let warm = 0; warm < 150; warm++) await world.type("y");
  world.bytes = 0;
  for (let entry = 0; entry < entries; entry++) await world.type("z".repeat(keysPerEntry));
  return world.bytes / (entries * keysPerEntry);
}

/** An author and a reader at a relay, with an open note. */
class TypingWorld {
  /** The bytes of entry frames sent from the relay to the reader. */
  bytes = 0;
  readonly #suite: Suite;
  readonly #space: NewSpace;
  readonly #relay: Relay;
  readonly #env: Env = { clock: { now: () => this.#nowMs }, random };
  readonly #author: Tab;
  readonly #reader: Tab;
  readonly #session: NoteSession<{ readonly client: number; readonly clock: number }>;
  #nowMs = 1_700_000_000_000;
  #written: Promise<unknown> = Promise.resolve();

  static async begin(suite: Suite): Promise<TypingWorld> {
    const space = await newSpace(suite, random);
    const pairs = [await suite.newSigningPair(), await suite.newSigningPair()] as const;
    const world = new TypingWorld(suite, space, pairs);
    await world.#connect(world.#author, () => {});
    await world.#connect(world.#reader, (frame) => {
      if (entryFrames.has(frame[0])) world.bytes += frame.length;
    });
    return world;
  }

  private constructor(
    suite: Suite,
    space: NewSpace,
    [author, reader]: readonly [SigningPair, SigningPair],
  ) {
    this.#suite = suite;
    this.#space = space;
    this.#relay = new Relay({
      env: this.#env,
      suite: relaySuite(),
      store: new MemoryRelayStore(),
      bus: new MemoryBusHub().connect(),
      explain: () => ({ code: codes.unavailable, retryAfterMs: 0, detail: "" }),
      maySendEphemeral: () => true,
      onEnded: () => {},
      onBug: broke,
    });
    this.#author = this.#tab(author);
    this.#reader = this.#tab(reader);
    const { writer, replicaId } = this.#author;
    const seed = peerSeed(suite, replicaId, note, writer.nonce, 0);
    this.#session = new NoteSession({
      clock: this.#env.clock,
      nextPeer: () => ({ client: yjsClientId(seed), clock: 0 }),
      emit: (effect) => {
        if (effect.kind !== "persist") return;
        this.#written = writer.append(note, ({ seq, openedAt }) =>
          effect.operations.map(({ update }) => {
            const peer = { distance: seq - openedAt, counter: 0 };
            return { kind: updateKind, payload: encodeNoteUpdate({ peer, update }) };
          }),
        );
      },
    });
  }

  /** Writes one entry and waits until the reader has applied it. */
  async type(text: string): Promise<void> {
    this.#nowMs += 400;
    const { doc } = this.#session;
    doc.transact(() => {
      const content = noteContent(doc);
      if (content.length === 0) {
        const paragraph = new Y.XmlElement("paragraph");
        paragraph.insert(0, [new Y.XmlText()]);
        content.insert(0, [paragraph]);
      }
      const paragraph = content.get(0) as Y.XmlElement;
      const typed = paragraph.get(0) as Y.XmlText;
      // Insert one character at a time, as an editor does. The session batches them.
      for (const key of text) typed.insert(typed.length, key);
    });
    this.#session.flush();
    await this.#written;
    this.#session.persisted();
    const { head } = await this.#author.store.writerBase(this.#space.tag, this.#author.replicaId);
    while (
      (this.#reader.replica?.applied.vector.get(this.#author.replicaId) ?? 0) < (head?.to ?? 0)
    ) {
      await turn();
    }
  }

  #tab(pair: SigningPair): Tab {
    return new Tab({
      env: this.#env,
      suite: this.#suite,
      kv: new MemoryDisk(deviceStores).open(),
      space: this.#space,
      pair,
      lock: alone,
      onBug: broke,
    });
  }

  async #connect(tab: Tab, onDown: (frame: Uint8Array) => void): Promise<void> {
    await tab.lead();
    const ends: { theirs?: Connection } = {};
    const link = new RelayLink({
      env: this.#env,
      suite: this.#suite,
      origin,
      durable: true,
      effects: new Effects(broke),
      wire: {
        send: (frame) => setImmediate(() => ends.theirs?.receive(frame)),
        close: () => {},
      },
      host: {
        onGreeted: () => {},
        onEnded: (_link, end) => broke(new Error(`${end.code} ${end.detail}`)),
        onSpaceState: () => {},
        onPresent: () => {},
      },
    });
    ends.theirs = this.#relay.connect(
      {
        send: (frame) => {
          onDown(frame);
          setImmediate(() => link.connection.receive(frame));
        },
        close: () => {},
      },
      origin,
    );
    const writeKey = (await this.#suite.signingPairFromSeed(this.#space.seeds.write)).secret;
    link.add(tab.access(writeKey));
    while (link.session(this.#space.tag)?.isFollowing !== true) await turn();
  }
}

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

// Time

const missedEntries = 100_000;
const missedAuthors = 40;

/** Measures the total wait including disk time, and each of its overlapping phases separately. */
async function chromiumCatchUp(say: (words: string) => void): Promise<Figure[]> {
  say(`catching up ${missedEntries} entries of ${missedAuthors} authors in Chromium, three times`);
  const took = await catchUpInChromium(missedEntries, missedAuthors, 3);
  const part = (name: "verify" | "open" | "store"): Figure => ({
    figure: `  of which ${name}, by itself`,
    value: took.parts[name],
    unit: "ms",
    reference: took.bare[name],
    goal: null,
  });
  const { verify, open, store } = took.bare;
  return [
    {
      figure: `catch-up of ${took.entries} entries in Chromium: verified, opened, stored`,
      value: took.together,
      unit: "ms",
      // The baseline: direct, sequential WebCrypto and IndexedDB calls.
      reference: verify + open + store,
      goal: "<= 1.5 ×",
    },
    part("verify"),
    part("open"),
    part("store"),
    {
      figure: `the same with a relay in the page, until all can be seen`,
      value: took.whole,
      unit: "ms",
      reference: took.together,
      goal: null,
    },
  ];
}

const logLength = 10_000;
/** The batch length that a store returns. */
const batchLength = 1_000;

interface EncryptedLog {
  readonly suite: Suite;
  readonly keyring: Keyring;
  readonly encryptor: EntryEncryptor;
  readonly nonce: Uint8Array;
  readonly batches: readonly Batch[];
}

/** Measures verifying and decrypting a missed log, excluding disk time. */
async function catchUp(suite: Suite, say: (words: string) => void): Promise<Figure[]> {
  say(`encrypting ${logLength} entries`);
  const log = await encryptLog(suite);
  say("checking and opening them");
  const rawKey = await rawKeyOf(log);
  const [best = 0, reference = 0] = await fastest(5, [
    () => checkAndDecrypt(log),
    () => openRaw(log, rawKey),
  ]);
  return [
    {
      figure: `verify and open ${logLength} entries`,
      value: best,
      unit: "ms",
      reference,
      goal: "<= 2 ×",
    },
    {
      figure: "the same, as throughput",
      value: (logLength / best) * 1_000,
      unit: "entries/s",
      reference: (logLength / reference) * 1_000,
      goal: null,
    },
  ];
}

async function encryptLog(suite: Suite): Promise<EncryptedLog> {
  const space = await newSpace(suite, random);
  const pair = await suite.newSigningPair();
  const keyring = new Keyring(suite, space.tag, space.contentKey);
  const replica: ReplicaId = replicaIdOf(suite, pair.publicKey);
  const encryptor = { keyring, space: space.tag, replica, ...pair };
  const nonce = random.bytes(16);
  const batches: Batch[] = [];
  let previous: Uint8Array = zeroHash;
  let entries: Entry[] = [];
  for (let seq = 1; seq <= logLength; seq++) {
    const {
      entry,
      hash: entryHash,
      signature,
    } = await encryptEntry(encryptor, {
      seq,
      previous,
      writer: seq === 1 ? { kind: "opens", nonce } : { kind: "continues", distance: seq - 1 },
      nonce,
      plain: {
        deps: [],
        lamport: seq,
        document: note,
        // A short message, as most are.
        operations: [{ kind: 0x30, payload: random.bytes(60) }],
      },
    });
    previous = entryHash;
    entries.push(entry);
    if (entries.length < batchLength) continue;
    batches.push({ replica, first: seq - batchLength + 1, entries, signature });
    entries = [];
  }
  return { suite, keyring, encryptor, nonce, batches };
}

/** Follows the production path: checks the hash chain and one signature per batch, then decrypts. */
async function checkAndDecrypt({
  suite,
  keyring,
  encryptor,
  nonce,
  batches,
}: EncryptedLog): Promise<void> {
  const { space, publicKey } = encryptor;
  let previous: Uint8Array = zeroHash;
  for (const batch of batches) {
    const hashes = chainHashes(suite, space, batch, previous);
    if (!(await verifyHead(suite, space, batch, hashes, publicKey))) throw new Error("a bad head");
    const opened = await decryptBatch(keyring, { ...batch, previous, hashes }, () => nonce);
    for (const plain of opened) if (typeof plain === "string") throw new Error(`it is ${plain}`);
    previous = hashes[hashes.length - 1] ?? previous;
  }
}

/** The content key as bytes, derived by hand (docs/protocol.md section 4). */
async function rawKeyOf({ suite, encryptor, nonce }: EncryptedLog): Promise<Uint8Array> {
  const [contentKey] = encryptor.keyring.keys;
  if (contentKey === undefined) throw new Error("a keyring has a key");
  const context = concatBytes(fromHex(encryptor.replica), nonce);
  return suite.deriveBytes(contentKey, "skein/log/1", context);
}

/** The baseline in plain Node: two hashes and a decryption per entry, and a signature per batch. */
function openRaw({ suite, encryptor, batches }: EncryptedLog, key: Uint8Array): void {
  const { space, replica, publicKey } = encryptor;
  const spki = concatBytes(fromHex("302a300506032b6570032100"), publicKey);
  const author = createPublicKey({ key: Buffer.from(spki), format: "der", type: "spki" });
  let previous: Uint8Array = zeroHash;
  for (const { first, entries, signature } of batches) {
    let seq = first;
    for (const { epoch, writer, body } of entries) {
      if (body.kind !== "encrypted") throw new Error("all are encrypted");
      const bodyLength = body.encrypted.length;
      const fields = { suite: suite.id, space, replica, seq, previous, epoch, writer, bodyLength };
      const aad = headerAad(fields);
      const bodyHash = hash("sha256", labelled(labels.body, body.encrypted), "buffer");
      previous = hash("sha256", labelled(labels.entry, aad, bodyHash), "buffer");
      const iv = Buffer.alloc(12);
      iv.writeUInt32BE(seq, 8);
      const decipher = createDecipheriv("aes-256-gcm", key, iv);
      decipher.setAAD(aad);
      decipher.setAuthTag(body.encrypted.subarray(bodyLength - 16));
      decipher.update(body.encrypted.subarray(0, bodyLength - 16));
      decipher.final();
      seq++;
    }
    const message = labelled(labels.head, headMessage(space, replica, seq - 1, previous));
    if (!verify(null, message, author, signature)) throw new Error("a bad head");
  }
}
