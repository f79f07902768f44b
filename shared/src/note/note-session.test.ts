import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import * as Y from "yjs";
import { equalBytes, toHex } from "../bytes/bytes.ts";
import { canonicalState } from "../crdt/engine/yjs-canonical.ts";
import {
  type AuthoredUpdate,
  remoteOrigin,
  type WritingPeer,
} from "../crdt/engine/yjs-document.ts";
import { limits } from "../protocol/limits.ts";
import { noteContent, noteCopies, noteSchemaVersion, schemaOf } from "./note-schema.ts";
import {
  flushIntervalMs,
  type NoteEffect,
  type NoteOperation,
  NoteSession,
  noteUpdateBytesMax,
} from "./note-session.ts";

interface Peer extends WritingPeer {
  readonly counter: number;
}

/** A tab with one open note, a manual clock, and a disk whose commits the test completes. */
class Tab {
  now = 1_000_000;
  readonly effects: NoteEffect<Peer>[] = [];
  /** The pending commits. */
  open: readonly NoteOperation<Peer>[] | undefined;
  readonly log: NoteOperation<Peer>[] = [];
  wakeAt: number | undefined;
  readonly session: NoteSession<Peer>;

  constructor(client: number, options: { snapshot?: Uint8Array; tail?: AuthoredUpdate[] } = {}) {
    let counter = 0;
    this.session = new NoteSession<Peer>({
      ...options,
      clock: { now: () => this.now },
      emit: (effect) => this.#take(effect),
      nextPeer: () => ({ client: client + counter, counter: counter++, clock: 0 }),
    });
  }

  #take(effect: NoteEffect<Peer>): void {
    this.effects.push(effect);
    if (effect.kind === "wake") this.wakeAt = effect.at;
    if (effect.kind !== "persist") return;
    if (this.open) throw new Error("a second persist while one is open");
    this.open = effect.operations;
  }

  commit(): readonly NoteOperation<Peer>[] {
    const { open } = this;
    if (!open) throw new Error("nothing to commit");
    this.open = undefined;
    this.log.push(...open);
    this.session.persisted();
    return open;
  }

  /** Advances the clock, and fires the timer if it is due. */
  wait(ms: number): void {
    this.now += ms;
    if (this.wakeAt === undefined || this.wakeAt > this.now) return;
    this.wakeAt = undefined;
    this.session.woke();
  }

  get text(): Y.XmlText {
    const content = noteContent(this.session.doc);
    if (content.length === 0) content.insert(0, [new Y.XmlText()]);
    const text = content.get(0);
    if (!(text instanceof Y.XmlText)) throw new Error("no text");
    return text;
  }

  type(keys: string): void {
    for (const key of keys) this.text.insert(this.text.length, key);
  }
}

const authored = (operations: readonly NoteOperation<Peer>[]): AuthoredUpdate[] =>
  operations.map(({ peer, update }) => ({ client: peer.client, update }));

const shown = (session: NoteSession<Peer>): string => String(noteContent(session.doc).toJSON());
const stateOf = (session: NoteSession<Peer>): string => toHex(canonicalState(session.doc));
const [ana, ben] = [2 ** 52 + 10, 2 ** 51 + 10] as const;

/** A tab whose note had its first line saved some time ago. */
function begun(client = ana): Tab {
  const tab = new Tab(client);
  tab.text.insert(0, ".");
  tab.commit();
  if (tab.open) tab.commit();
  tab.wait(10_000);
  if (tab.open) tab.commit();
  tab.wait(10_000);
  return tab;
}

describe("typing", () => {
  it("saves the first keystroke immediately, and later ones every 400 ms", () => {
    const tab = begun();
    tab.type("a");
    expect(tab.open).toHaveLength(1);
    tab.commit();
    tab.wait(100);
    tab.type("b");
    tab.wait(100);
    tab.type("c");
    expect(tab.open).toBeUndefined();
    tab.wait(199);
    expect(tab.open).toBeUndefined();
    tab.wait(1);
    expect(tab.open).toHaveLength(1);
    tab.commit();
    expect(tab.session.saved).toBe(true);
  });

  it("is saved immediately again after a pause", () => {
    const tab = begun();
    tab.type("a");
    tab.commit();
    tab.wait(flushIntervalMs);
    tab.type("b");
    expect(tab.open).toHaveLength(1);
  });

  it("is merged into one operation while the disk is busy", () => {
    const tab = begun();
    tab.type("a");
    for (let key = 0; key < 20; key++) {
      tab.wait(100);
      tab.type("x");
    }
    tab.commit();
    expect(tab.open).toHaveLength(1);
    tab.commit();
    expect(tab.session.saved).toBe(true);
    const other = new Tab(ben);
    other.session.receive(authored(tab.log));
    expect(shown(other.session)).toBe(shown(tab.session));
  });

  it("is still saved when the clock stops or jumps back", () => {
    const tab = begun();
    tab.type("a");
    tab.commit();
    tab.type("b");
    tab.session.woke();
    expect(tab.open).toHaveLength(1);
    tab.commit();
    tab.now -= 10 * 365 * 86_400_000;
    tab.type("c");
    expect(tab.open).toHaveLength(1);
  });

  it("is saved immediately when the page closes", () => {
    const tab = begun();
    tab.type("a");
    tab.commit();
    tab.type("b");
    tab.session.flush();
    expect(tab.open).toHaveLength(1);
  });

  it("does not count as saved until the disk confirms it", () => {
    const tab = begun();
    expect(tab.session.saved).toBe(true);
    tab.type("a");
    expect(tab.session.saved).toBe(false);
    tab.commit();
    expect(tab.session.saved).toBe(true);
  });
});

describe("a commit that has not completed", () => {
  it("when the note is closed prevents the next editing session from reusing its Yjs client id", () => {
    const tab = begun();
    expect(tab.session.resumable()).toEqual({ peer: tab.session.peer, clock: 2 });
    tab.type("lost");
    tab.session.close();
    expect(tab.session.resumable()).toBeUndefined();
  });

  it("prevents taking a snapshot of the note until it has saved the edit", () => {
    const tab = begun();
    tab.type("a");
    expect(tab.session.snapshot()).toBeUndefined();
    while (tab.open) tab.commit();
    expect(tab.session.snapshot()).toBeInstanceOf(Uint8Array);
  });
});

describe("closing a note", () => {
  it("saves the last keystrokes", () => {
    const tab = begun();
    tab.type("a");
    tab.commit();
    tab.type("b");
    tab.session.close();
    tab.commit();
    expect(tab.session.resumable()?.clock).toBe(4);
    const other = new Tab(ben);
    other.session.receive(authored(tab.log));
    expect(shown(other.session)).toBe(".ab");
  });

  it("saves the last keystrokes after a commit that is still pending", () => {
    const tab = begun();
    tab.type("a");
    tab.type("b");
    tab.session.close();
    tab.commit();
    tab.commit();
    expect(tab.open).toBeUndefined();
    expect(tab.session.resumable()?.clock).toBe(4);
  });

  it("ends the session permanently", () => {
    const tab = begun();
    tab.session.close();
    tab.session.close();
    tab.session.woke();
    tab.session.flush();
    expect(tab.open).toBeUndefined();
  });
});

describe("an update from the log", () => {
  it("is displayed without disturbing unsaved typing", () => {
    const [here, there] = [begun(), new Tab(ben)];
    there.session.receive(authored(here.log));
    there.text.insert(0, "theirs");
    there.commit();
    here.type("mine");
    here.session.receive(authored(there.log));
    while (here.open) here.commit();
    here.session.flush();
    while (here.open) here.commit();
    there.session.receive(authored(here.log).slice(2));
    there.session.receive(authored(here.log));
    expect(shown(here.session)).toBe("theirs.mine");
    expect(stateOf(there.session)).toBe(stateOf(here.session));
  });

  it("changes nothing if this session wrote it", () => {
    const tab = begun();
    tab.type("abc");
    while (tab.open) tab.commit();
    const before = stateOf(tab.session);
    const outcomes = tab.session.receive(authored(tab.log));
    expect(outcomes.map(({ kind }) => kind)).toEqual(tab.log.map(() => "known"));
    expect(stateOf(tab.session)).toBe(before);
  });

  it("ends the session with one error if another writer used its client id", () => {
    const tab = new Tab(ana);
    const twin = begun(ana);
    tab.type("unsent");
    tab.session.receive(authored(twin.log));
    tab.session.receive(authored(twin.log));
    const ends = tab.effects.filter(({ kind }) => kind === "ended");
    expect(ends).toHaveLength(1);
    tab.session.woke();
    expect(tab.session.resumable()).toBeUndefined();
    expect(tab.session.snapshot()).toBeUndefined();
  });

  it("makes a reopened note switch to a new author id, without an error, if another tab is still writing with the old one", () => {
    const first = begun();
    const tail = authored(first.log);
    const resumed: Peer = { client: ana, counter: 0, clock: 2 };
    const peers = [resumed, { client: ana + 9, counter: 1, clock: 0 }];
    const effects: NoteEffect<Peer>[] = [];
    const session = new NoteSession<Peer>({
      clock: { now: () => 0 },
      emit: (effect) => effects.push(effect),
      tail,
      nextPeer: () => peers.shift() ?? resumed,
    });
    expect(session.peer?.counter).toBe(0);
    first.type("more");
    while (first.open) first.commit();
    session.receive(authored(first.log).slice(tail.length));
    expect(session.peer?.counter).toBe(1);
    expect(effects).toEqual([]);
  });
});

describe("opening a note", () => {
  it("restores it from a snapshot and the later updates", () => {
    const tab = begun();
    tab.type("kept");
    while (tab.open) tab.commit();
    tab.session.flush();
    while (tab.open) tab.commit();
    const snapshot = tab.session.snapshot();
    if (!snapshot) throw new Error("no snapshot");
    const held = tab.log.length;
    tab.wait(1_000);
    tab.type("!");
    tab.commit();
    const again = new Tab(ben, { snapshot, tail: authored(tab.log).slice(held) });
    expect(stateOf(again.session)).toBe(stateOf(tab.session));
    expect(shown(again.session)).toBe(".kept!");
  });

  it("fails immediately on a malformed snapshot", () => {
    const tab = new Tab(ana, { snapshot: Uint8Array.from([9, 9]) });
    expect(tab.effects).toEqual([{ kind: "ended", reason: "the note's snapshot is not readable" }]);
    tab.session.flush();
    expect(tab.session.snapshot()).toBeUndefined();
  });

  it("merges another tab's version of the note, and continues", () => {
    const [here, there] = [begun(), new Tab(ben)];
    there.session.receive(authored(here.log));
    there.text.insert(1, " theirs");
    there.commit();
    const snapshot = there.session.snapshot();
    here.type("mine");
    expect(snapshot && here.session.merge(snapshot)).toBe(true);
    expect(here.session.merge(Uint8Array.of(9))).toBe(false);
    while (here.open) here.commit();
    here.session.flush();
    while (here.open) here.commit();
    there.session.receive(authored(here.log));
    expect(stateOf(there.session)).toBe(stateOf(here.session));
    expect(here.effects.filter(({ kind }) => kind === "ended")).toEqual([]);
  });

  it("uses a fresh client id if the derived one is taken", () => {
    const tab = begun();
    const again = new Tab(ana, { tail: authored(tab.log) });
    expect(again.session.peer?.counter).toBe(1);
    again.type("x");
    expect(again.open?.[0]?.peer.counter).toBe(1);
  });
});

describe("large edits", () => {
  it("are split into entries, at most 64 per commit, and arrive complete", () => {
    const tab = begun();
    tab.text.insert(1, "0123456789 ".repeat(240_000));
    expect(tab.open).toHaveLength(64);
    while (tab.open) tab.commit();
    for (const { update } of tab.log) expect(update.length).toBeLessThan(noteUpdateBytesMax);
    // Dependencies (64 of 13 bytes), Lamport time, document, kinds, peer, Padmé and the tag.
    expect(noteUpdateBytesMax + 1_024).toBeLessThan(limits.bodyBytesMax * (1 - 1 / 32));
    const other = new Tab(ben);
    other.session.receive(authored(tab.log));
    const [theirs, mine] = [other, tab].map(({ session }) => canonicalState(session.doc));
    expect(theirs && mine && equalBytes(theirs, mine)).toBe(true);
  });

  it("lose an embedded image that is too big to save, which is reported, but keep their text", () => {
    const tab = begun();
    tab.session.doc.transact(() => {
      tab.text.insert(1, "kept");
      tab.text.insertEmbed(1, { image: `data:${"x".repeat(100_000)}` });
    });
    expect(tab.effects.filter(({ kind }) => kind === "omitted")).toHaveLength(1);
    tab.commit();
    expect(shown(tab.session)).toBe(".kept");
    const other = new Tab(ben);
    other.session.receive(authored(tab.log));
    expect(stateOf(other.session)).toBe(stateOf(tab.session));
  });
});

describe("a newer note schema version", () => {
  it("is detected on opening the note, and deleting content in its read-only view leaves the note unchanged", () => {
    const newer = begun();
    newer.session.doc.getMap("meta").set("schema", noteSchemaVersion + 1);
    newer.session.flush();
    while (newer.open) newer.commit();
    const reader = new NoteSession<Peer>({
      clock: { now: () => 0 },
      emit: () => {},
      tail: authored(newer.log),
    });
    expect(schemaOf(reader.doc)).toBe(noteSchemaVersion + 1);
    expect(reader.peer).toBeUndefined();
    const view = reader.readingView();
    noteContent(view).delete(0, 1);
    expect(shown(reader)).toBe(".");
    expect(reader.snapshot()).toBeInstanceOf(Uint8Array);
    reader.close();
  });

  it("is recognised only from a valid version number", () => {
    const tab = begun();
    expect(schemaOf(tab.session.doc)).toBe(1);
    for (const value of ["2", -1, 1.5, null]) {
      tab.session.doc.getMap("meta").set("schema", value);
      expect(schemaOf(tab.session.doc)).toBe(1);
    }
  });

  it("is recorded in the same update that adds a block which requires it", () => {
    const tab = begun();
    noteContent(tab.session.doc).push([new Y.XmlElement("paragraph")]);
    tab.wait(flushIntervalMs);
    tab.commit();
    expect(schemaOf(tab.session.doc)).toBe(1);
    const quote = new Y.XmlElement("blockquote");
    quote.insert(0, [new Y.XmlElement("table")]);
    noteContent(tab.session.doc).push([quote]);
    tab.wait(flushIntervalMs);
    expect(tab.commit()).toHaveLength(1);
    const other = new Tab(ben);
    other.session.receive(authored(tab.log));
    expect(schemaOf(other.session.doc)).toBe(2);
  });

  it("is recorded when text gets a formatting mark that requires it", () => {
    const tab = begun();
    tab.text.format(0, 1, { bold: {} });
    expect(schemaOf(tab.session.doc)).toBe(1);
    tab.text.format(0, 1, { highlight: { color: "yellow" } });
    expect(schemaOf(tab.session.doc)).toBe(4);
    tab.text.format(0, 1, { superscript: {} });
    expect(schemaOf(tab.session.doc)).toBe(6);
  });

  it("is set when a note first stores metadata about copied text", () => {
    const tab = begun();
    noteCopies(tab.session.doc).set("7:0", [1, 0, 1, 0]);
    expect(schemaOf(tab.session.doc)).toBe(5);
  });

  it("an incoming edit that makes the editor throw is still applied, and the error is reported", () => {
    const [here, there] = [begun(), new Tab(ben)];
    there.session.doc.on("afterTransaction", (transaction) => {
      if (transaction.origin === remoteOrigin) throw new Error("the editor broke");
    });
    there.session.receive(authored(here.log));
    expect(there.effects.map(({ kind }) => kind)).toEqual(["observer failed"]);
    expect(shown(there.session)).toBe(".");
  });
});

describe("with any disk delays", () => {
  it("the log contains all typed text once, in order", async () => {
    const act = fc.oneof(
      { weight: 4, arbitrary: fc.record({ do: fc.constant("type" as const), ms: fc.nat(300) }) },
      { weight: 3, arbitrary: fc.record({ do: fc.constant("commit" as const), ms: fc.nat(300) }) },
      { weight: 1, arbitrary: fc.record({ do: fc.constant("wait" as const), ms: fc.nat(3_000) }) },
    );
    await fc.assert(
      fc.property(fc.array(act, { maxLength: 60 }), (acts) => {
        const tab = begun();
        let typed = "";
        for (const step of acts) {
          if (step.do === "type") {
            const key = String.fromCharCode(97 + (typed.length % 26));
            typed += key;
            tab.type(key);
          } else if (step.do === "commit" && tab.open) tab.commit();
          tab.wait(step.ms);
        }
        tab.session.close();
        while (tab.open) tab.commit();
        const other = new Tab(ben);
        const outcomes = other.session.receive(authored(tab.log));
        expect(outcomes.every(({ kind }) => kind === "applied")).toBe(true);
        expect(shown(other.session)).toBe(`.${typed}`);
        expect(stateOf(other.session)).toBe(stateOf(tab.session));
        expect(tab.session.resumable()).toBeDefined();
      }),
    );
  });
});
