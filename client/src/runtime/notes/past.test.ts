import { expect, it } from "vitest";
import * as Y from "yjs";
import { peerSeed, yjsClientId } from "@skein/shared/crdt/engine/peer.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import type { SharedNoteHistory } from "@skein/shared/read-models/shared-note-history.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import { appendUpdates, replaceTail, type TailUpdate } from "@skein/shared/device/tail-rows.ts";
import { versionText } from "@skein/shared/read-models/version-rows.ts";
import {
  documentId,
  type MemberId,
  memberId,
  type ReplicaId,
  replicaId,
  spaceTag,
} from "@skein/shared/id/id.ts";
import { encodeNoteUpdate } from "@skein/shared/crdt/engine/note-operation.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { plainText } from "../../model/content/content.ts";
import { readNodes } from "../../model/export/space-file.ts";
import { historyToShare, mergeSharedHistory } from "../history/shared-versions.ts";
import {
  storeNoteHistory,
  type NotesHolder,
  type PastVersion,
  readNoteHistory,
  unknownStartMs,
} from "./past.ts";

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;
const space = spaceTag(new Uint8Array(16).fill(1));
const note = documentId(new Uint8Array(8).fill(2));
const suite = nobleSuite({ bytes: (length) => new Uint8Array(length), fraction: () => 0 });

/** A device that stores one note, and the users who edit it. */
class LobbyKeys {
  nowMs = 1_800_000_000_000;
  readonly kv = new MemoryDisk(deviceStores).open();
  readonly models = new ReadModels(this.kv);
  readonly members = new Map<ReplicaId, MemberId>();
  readonly people: Writer[] = [];
  /** Other devices of the same person. */
  readonly own = new Set<ReplicaId>();
  readonly core: NotesHolder = {
    tag: space,
    ownReplicas: () => this.own,
    memberOf: (replica) => this.members.get(replica),
    signerOf: (log) => log,
    device: {
      ...{ kv: this.kv, models: this.models.documents, suite: suite as never },
      env: { clock: { now: () => this.nowMs } } as never,
    },
  };

  async take(updates: readonly TailUpdate[]): Promise<void> {
    await this.kv.write([stores.documents, stores.tails], "relaxed", (tx) =>
      appendUpdates(tx, space, note, updates),
    );
    for (const person of this.people) person.hear(updates);
  }

  /** Compacts as the leader tab does when there are many updates. */
  async compact(): Promise<void> {
    await storeNoteHistory(this.core, note, new Map());
    const { upTo } = await this.models.documents.document(space, note);
    const bytes = this.people[0]?.session.snapshot();
    if (bytes === undefined) throw new Error("something is in no log yet");
    const scope = [stores.documents, stores.tails, stores.snapshots, stores.pending];
    await this.kv.write(scope, "relaxed", (tx) => replaceTail(tx, space, note, bytes, upTo));
  }

  async contentOf({ text, number }: PastVersion) {
    if (text !== undefined) return text.content;
    const kept = await versionText(this.kv, space, note, number ?? 0);
    return readNodes(kept?.content ?? "") ?? [];
  }
}

class Writer {
  readonly session: NoteSession<{ client: number; clock: number; counter: number }>;
  readonly replica: ReplicaId;
  readonly #registerStore: LobbyKeys;
  readonly #nonce: Uint8Array;
  #seq = 0;
  #written: TailUpdate[] = [];

  static async at(registerStore: LobbyKeys, id: number): Promise<Writer> {
    const writer = new Writer(registerStore, id);
    await registerStore.kv.write([stores.sessions], "relaxed", async (tx) => {
      tx.put(stores.sessions, [space, writer.replica, 1], writer.#nonce);
    });
    return writer;
  }

  private constructor(registerStore: LobbyKeys, id: number) {
    this.#registerStore = registerStore;
    this.replica = replicaId(new Uint8Array(16).fill(id));
    this.#nonce = new Uint8Array(16).fill(id);
    registerStore.members.set(this.replica, memberId(new Uint8Array(16).fill(id)));
    const seed = peerSeed(suite, this.replica, note, this.#nonce, 0);
    this.session = new NoteSession({
      clock: { now: () => registerStore.nowMs },
      emit: (effect) => {
        if (effect.kind !== "persist") return;
        this.#written.push(
          ...effect.operations.map(({ update }): TailUpdate => {
            const seq = ++this.#seq;
            const payload = encodeNoteUpdate({ peer: { distance: seq - 1, counter: 0 }, update });
            return {
              ...{ id: { replica: this.replica, seq, index: 0 }, lamport: seq, kind: 0x40 },
              ...{
                payload,
                nonce: this.#nonce,
                timeMs: registerStore.nowMs,
                appliedAtMs: registerStore.nowMs,
              },
            };
          }),
        );
      },
      nextPeer: () => ({ client: yjsClientId(seed), clock: 0, counter: 0 }),
    });
    registerStore.people.push(this);
  }

  get content(): Y.XmlFragment {
    return noteContent(this.session.doc);
  }

  hear(updates: readonly TailUpdate[]): void {
    const others = updates.filter(({ id }) => id.replica !== this.replica);
    const client = yjsClientId(
      peerSeed(
        suite,
        others[0]?.id.replica ?? this.replica,
        note,
        others[0]?.nonce ?? this.#nonce,
        0,
      ),
    );
    const read = others.map(({ payload }) => ({ client, update: payload.subarray(2) }));
    if (read.length > 0) this.session.receive(read);
  }

  async edit(change: (content: Y.XmlFragment) => void): Promise<void> {
    this.session.doc.transact(() => change(this.content));
    this.session.flush();
    this.session.persisted();
    const written = this.#written;
    this.#written = [];
    await this.#registerStore.take(written);
  }
}

function line(words: string): Y.XmlElement {
  const element = new Y.XmlElement("paragraph");
  element.insert(0, [new Y.XmlText(words)]);
  return element;
}

const textAt = (content: Y.XmlFragment, at: number): Y.XmlText =>
  (content.get(at) as Y.XmlElement).get(0) as Y.XmlText;

it("edits a minute apart stay one version in a note's history, even if the note's storage is compacted between them", async () => {
  const registerStore = new LobbyKeys();
  const ana = await Writer.at(registerStore, 1);
  await ana.edit((content) => content.push([line("Carrots")]));
  await registerStore.compact();
  const [before] = (await readNoteHistory(registerStore.core, note, undefined)).versions;
  registerStore.nowMs += minuteMs;
  await ana.edit((content) => content.push([line("Beans")]));
  const { versions } = await readNoteHistory(registerStore.core, note, undefined);
  expect(versions).toHaveLength(1);
  expect(versions[0]?.version.key).toBe(before?.version.key);
  await registerStore.compact();
  const kept = (await readNoteHistory(registerStore.core, note, undefined)).versions;
  expect(kept).toHaveLength(1);
  expect(kept[0] && plainText(await registerStore.contentOf(kept[0]))).toBe("Carrots\nBeans");
});

const essay = Array.from({ length: 200 }, (_, at) => `word${at}`).join(" ");

it.each<[string, number, (content: Y.XmlFragment) => void, number]>([
  ["deleting a passage", 1, (content) => textAt(content, 0).delete(100, 100), 2],
  ["holding Backspace", 12, (content) => textAt(content, 0).delete(100, 10), 2],
  ["deleting a few words", 1, (content) => textAt(content, 0).delete(100, 20), 1],
  [
    "pasting over a passage",
    1,
    (content) => {
      textAt(content, 0).delete(100, 100);
      textAt(content, 0).insert(100, "Other text. ".repeat(20));
    },
    2,
  ],
  [
    "splitting a line",
    1,
    (content) => {
      textAt(content, 0).delete(100, essay.length - 100);
      content.push([line(essay.slice(100))]);
    },
    1,
  ],
])(
  "starts a version within an editing session only for a large deletion: %s",
  async (_, times, change, count) => {
    const registerStore = new LobbyKeys();
    const ana = await Writer.at(registerStore, 1);
    await ana.edit((content) => content.push([line(essay)]));
    for (let at = 0; at < times; at++) await ana.edit(change);
    const { versions } = await readNoteHistory(registerStore.core, note, undefined);
    const texts = await Promise.all(
      versions.map(async (each) => plainText(await registerStore.contentOf(each))),
    );
    expect(texts.slice(0, -1)).toEqual(count === 2 ? [essay] : []);
  },
);

it("old versions in a note's history are merged into one that lists all their authors", async () => {
  const registerStore = new LobbyKeys();
  const [ana, ben] = [await Writer.at(registerStore, 1), await Writer.at(registerStore, 2)];
  await ana.edit((content) => content.push([line("0")]));
  for (let at = 1; at < 6; at++) {
    registerStore.nowMs += 10 * minuteMs;
    await (at % 2 === 1 ? ben : ana).edit((content) => content.push([line(`${at}`)]));
  }
  registerStore.nowMs += 100 * dayMs;
  await ana.edit((content) => content.push([line("new")]));
  expect((await readNoteHistory(registerStore.core, note, undefined)).versions).toHaveLength(7);
  await registerStore.compact();
  const { versions } = await readNoteHistory(registerStore.core, note, undefined);
  const texts = await Promise.all(
    versions.map(async (each) => plainText(await registerStore.contentOf(each))),
  );
  expect(texts).toEqual(["0\n1\n2\n3\n4\n5", "0\n1\n2\n3\n4\n5\nnew"]);
  expect(versions.map(({ version }) => version.by)).toEqual([
    [ana.replica, ben.replica],
    [ana.replica],
  ]);
});

it("starts a note's history with the content that the device first received", async () => {
  const registerStore = new LobbyKeys();
  const [ana, ben] = [await Writer.at(registerStore, 1), await Writer.at(registerStore, 2)];
  await ana.edit((content) => content.push([line("Carrots")]));
  await ben.edit((content) => textAt(content, 0).insert(7, "!!"));
  await registerStore.compact();
  await registerStore.kv.write([stores.versions], "relaxed", async (tx) => {
    tx.deleteRange(stores.versions, [space], [`${space}\0`]);
  });
  registerStore.nowMs += 10 * minuteMs;
  await ana.edit((content) => content.push([line("Beans")]));
  const [first, second] = (await readNoteHistory(registerStore.core, note, undefined)).versions;
  expect(first?.version).toMatchObject({ fromMs: 0, by: [ana.replica, ben.replica] });
  expect(first?.text).toMatchObject({
    letters: [
      [7, 0],
      [2, 1],
    ],
    authors: [ana.replica, ben.replica],
  });
  expect(second && plainText(await registerStore.contentOf(second))).toBe("Carrots!!\nBeans");
});

/** Simulates receiving the note from a snapshot, without its history. */
const forgetVersions = (registerStore: LobbyKeys): Promise<void> =>
  registerStore.kv.write([stores.versions], "relaxed", async (tx) => {
    tx.deleteRange(stores.versions, [space], [`${space}\0`]);
  });

it("a note's history gains earlier versions and their authors when another device shares them", async () => {
  const registerStore = new LobbyKeys();
  const [ana, ben] = [await Writer.at(registerStore, 1), await Writer.at(registerStore, 2)];
  await ana.edit((content) => content.push([line("Carrots and beans")]));
  registerStore.nowMs += 10 * minuteMs;
  // Enter in the middle of a line reinserts the second half, which stays attributed to Ana.
  await ben.edit((content) => {
    textAt(content, 0).delete(7, 10);
    content.push([line(" and beans")]);
  });
  registerStore.nowMs += 10 * minuteMs;
  await ana.edit((content) => content.push([line("Kale")]));
  await registerStore.compact();
  const known = await readNoteHistory(registerStore.core, note, undefined);
  const texts = async () => {
    const { versions } = await readNoteHistory(registerStore.core, note, undefined);
    return Promise.all(
      versions.map(async (each) => plainText(await registerStore.contentOf(each))),
    );
  };
  const told = await texts();
  const handed = await historyToShare(registerStore.core, note);
  if (handed === undefined) throw new Error("nothing to tell");

  await forgetVersions(registerStore);
  expect(await texts()).toEqual(told.slice(-1));
  // The note is edited further before the shared history arrives.
  registerStore.nowMs += 10 * minuteMs;
  await ana.edit((content) => content.push([line("Peas")]));
  await registerStore.compact();
  const by = { replica: ben.replica, isOwn: false };
  expect(await mergeSharedHistory(registerStore.core, handed, by)).toBe(true);
  const { versions, moved } = await readNoteHistory(registerStore.core, note, undefined);
  expect(await texts()).toEqual([...told, `${told.at(-1)}\nPeas`]);
  expect(versions.map(({ version }) => version.from)).toEqual([
    ...told.map(() => ben.replica),
    undefined,
  ]);
  expect(versions.map(({ version }) => version.by)).toEqual([
    ...known.versions.map(({ version }) => version.by),
    [ana.replica],
  ]);
  expect(moved).toEqual(known.moved);
  expect(known.moved).toHaveLength(1);
  // The gap is closed.
  expect(await mergeSharedHistory(registerStore.core, handed, by)).toBe(false);
});

it("rejects note history from another device if its content is malformed", async () => {
  const registerStore = new LobbyKeys();
  const ana = await Writer.at(registerStore, 1);
  await ana.edit((content) => content.push([line("Carrots")]));
  registerStore.nowMs += 10 * minuteMs;
  await ana.edit((content) => content.push([line("Beans")]));
  const handed = await historyToShare(registerStore.core, note);
  const version = handed?.versions[0];
  if (handed === undefined || version === undefined) throw new Error("nothing to tell");
  const versions = [
    { ...version, blocks: ['{"type":'] },
    { ...version, blocks: ['"words"'] },
  ];
  const by = { replica: ana.replica, isOwn: true };
  expect(await mergeSharedHistory(registerStore.core, { ...handed, versions }, by)).toBe(false);
});

it("a note's history from another device is rejected if it claims edits that do not exist, and is replaced by a fuller one", async () => {
  const registerStore = new LobbyKeys();
  const [ana, ben] = [await Writer.at(registerStore, 1), await Writer.at(registerStore, 2)];
  for (const words of ["Carrots", "Beans", "Kale"]) {
    await ana.edit((content) => content.push([line(words)]));
    registerStore.nowMs += 10 * minuteMs;
  }
  await registerStore.compact();
  const handed = await historyToShare(registerStore.core, note);
  const [first, ...others] = handed?.versions ?? [];
  if (handed === undefined || first === undefined) throw new Error("nothing to tell");
  await forgetVersions(registerStore);
  const told = async () =>
    (await readNoteHistory(registerStore.core, note, undefined)).versions.map(
      ({ version }) => version.from,
    );

  // A device that joined late has little history, and a dishonest one could cut the history off
  // here.
  const by = (writer: Writer) => ({ replica: writer.replica, isOwn: false });
  const everything = new Map([[ana.replica, Number.MAX_SAFE_INTEGER]]);
  const lie = { ...first, vector: everything };
  expect(
    await mergeSharedHistory(registerStore.core, { ...handed, versions: [lie] }, by(ben)),
  ).toBe(false);
  expect(
    await mergeSharedHistory(registerStore.core, { ...handed, versions: [first] }, by(ben)),
  ).toBe(true);
  expect(await told()).toEqual([ben.replica, undefined]);
  expect(await mergeSharedHistory(registerStore.core, handed, by(ana))).toBe(true);
  expect(await told()).toEqual([first, ...others].map(() => ana.replica));

  await ana.edit((content) => content.push([line("Peas")]));
  await registerStore.compact();
  const { versions } = await readNoteHistory(registerStore.core, note, undefined);
  expect(versions).toHaveLength(4);
  const last = versions.at(-1);
  expect(last && plainText(await registerStore.contentOf(last))).toBe("Carrots\nBeans\nKale\nPeas");
});

/** Ana wrote three lines at different times. The device received the note without that history. */
async function givenNote() {
  const registerStore = new LobbyKeys();
  const people = await Promise.all([1, 2, 3].map((id) => Writer.at(registerStore, id)));
  const [ana, ben, own] = people as [Writer, Writer, Writer];
  registerStore.own.add(own.replica);
  for (const words of ["Carrots", "Beans", "Kale"]) {
    await ana.edit((content) => content.push([line(words)]));
    registerStore.nowMs += 10 * minuteMs;
  }
  await registerStore.compact();
  const handed = await historyToShare(registerStore.core, note);
  if (handed === undefined) throw new Error("nothing to tell");
  await forgetVersions(registerStore);
  const [hers, his] = [ana, ben].map(({ session }) => session.doc.clientID) as [number, number];
  return {
    ...{ registerStore, ana, ben, own, handed },
    /** Falsely attributes all of Ana's past and future text to Ben. */
    lie: [{ client: hers, clock: 0, length: 2 ** 40, from: his }],
    tell: ({ replica }: Writer, what: Partial<SharedNoteHistory>) =>
      mergeSharedHistory(
        registerStore.core,
        { ...handed, ...what },
        { replica, isOwn: replica === own.replica },
      ),
    toldBy: async () =>
      (await readNoteHistory(registerStore.core, note, undefined)).versions.map(
        ({ version }) => version.from,
      ),
    /** The authors of the note's characters after Ana writes one more line. */
    authors: async () => {
      await ana.edit((content) => content.push([line("Peas")]));
      const { text } =
        (await readNoteHistory(registerStore.core, note, undefined)).versions.at(-1) ?? {};
      return text?.letters.map(([count, author]) => [count, text.authors[author]]);
    },
  };
}

it("another device's note history cannot change the author of text written after this device received the note", async () => {
  const { registerStore, ana, ben, lie, tell, authors } = await givenNote();
  await ana.edit((content) => content.push([line("Leeks")]));
  await registerStore.compact();
  expect(await tell(ben, { moved: lie })).toBe(true);
  expect(await authors()).toEqual([
    ["CarrotsBeansKale".length, ben.replica],
    ["LeeksPeas".length, ana.replica],
  ]);
});

it.each(["before", "after"])(
  "prefers note history from the user's own device when it arrives %s another member's longer history",
  async (when) => {
    const { ana, ben, own, handed, lie, tell, toldBy, authors } = await givenNote();
    const versions = handed.versions.flatMap((each) => [each, each]);
    const wasBelieved = when === "after" && (await tell(ben, { versions, moved: lie }));
    expect(wasBelieved).toBe(when === "after");
    expect(await tell(own, {})).toBe(true);
    expect(await tell(ben, { versions, moved: lie })).toBe(false);
    expect(await toldBy()).toEqual(handed.versions.map(() => own.replica));
    expect(await authors()).toEqual([["CarrotsBeansKalePeas".length, ana.replica]]);
  },
);

it.each(["before", "after"])(
  "gaps in a note's history from the user's own device are filled by another member (own device answers %s the member)",
  async (when) => {
    const { ben, own, handed, tell, toldBy } = await givenNote();
    const versions = handed.versions
      .slice(1)
      .map((each, at) => (at === 0 ? { ...each, fromMs: unknownStartMs } : each));
    if (when === "before") await tell(own, { versions });
    await tell(ben, {});
    if (when === "after") await tell(own, { versions });
    const [first, , last] = await toldBy();
    expect([first, last]).toEqual([ben.replica, own.replica]);
    expect(await toldBy()).toHaveLength(3);
  },
);
