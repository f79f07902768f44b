/**
 * An independent record of what happened in a run, against which each claim is checked when it is
 * made. README.md lists the invariants. It never asks the code under test: it observes disk
 * transactions, and records writes as the simulator makes them.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { draftPost, postOf } from "@skein/shared/chat/post.ts";
import { dominates, seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { readPeer } from "@skein/shared/crdt/engine/peer.ts";
import { type ModelOf, modelOf } from "@skein/shared/read-models/operation-kinds.ts";
import type { AppliedState, Operation, ReadyEntry } from "@skein/shared/device/store.ts";
import type { SnapshotNotice } from "@skein/shared/device/snapshot/notice.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { TailUpdate } from "@skein/shared/device/tail-rows.ts";
import type { WriterPosition } from "@skein/shared/device/writer.ts";
import { documentId, type DocumentId, type ReplicaId } from "@skein/shared/id/id.ts";
import { batchEntriesMax } from "@skein/shared/log/entry.ts";
import { decodeNoteUpdate, encodeNoteUpdate } from "@skein/shared/crdt/engine/note-operation.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Connection, Ending } from "@skein/shared/sync/connection.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Ground } from "./ground.ts";
import { cleared, type Commit } from "./sim-disk.ts";
import { SimChat } from "./sim-chat.ts";
import { SimExpiry } from "./sim-expiry.ts";
import type { SimDevice } from "./sim-device.ts";
import type { SimRelay } from "./sim-relay.ts";
import type { SimTab } from "./sim-tab.ts";

export const channel: DocumentId = documentId(new Uint8Array(8).fill(0xc4));
export const note: DocumentId = documentId(new Uint8Array(8).fill(0xd0));
export const catalog: DocumentId = documentId(new Uint8Array(8).fill(0xca));

/** The older app version does not understand note updates. */
export const olderModelOf: ModelOf = (kind) => (kind === updateKind ? "deferred" : modelOf(kind));

const clockKind = 0x02;
const changeKind = 0x20;
const postKind = 0x30;
const updateKind = 0x40;

/** A user's write: a message, a note edit or a catalog change. */
export interface Write {
  readonly name: string;
  readonly device: SimDevice;
  readonly document: DocumentId;
  /** How many rows its entry adds to the read model of its document. */
  readonly rows: number;
  /** The device's applied vector at the time of writing. `pastLamport` is its greatest Lamport time. */
  readonly past: VersionVector;
  readonly pastLamport: number;
  /** Whether it is a disappearing message. */
  readonly disappears: boolean;
  /** The seq of its entry, once that is committed or applied. */
  entry: number | undefined;
}

/** Row counts in the read models: channel messages, note updates and catalog changes. */
interface Rows {
  messages: number;
  updates: number;
  changes: number;
}

/** An applied entry, with the total rows that its log has added up to that entry. */
interface Known extends Readonly<Rows> {
  readonly hash: Uint8Array;
  readonly lamport: number;
  readonly write: Write;
}

/** The state that a device has displayed or stored in its read models. */
interface Shown extends Rows {
  /** The entries reported to views, by log. A frozen leader may report them late. */
  readonly told: Map<ReplicaId, Set<number>>;
  /** The committed applied vector. `appliedEver` is its maximum over time. */
  applied: VersionVector;
  readonly appliedEver: Map<ReplicaId, number>;
  /** The snapshot parts that have not arrived yet. */
  readonly pending: Set<string>;
  beforeSnapshot: VersionVector;
  /** The keys of operations that wait for an app version that understands them. */
  readonly deferred: Set<string>;
  /** Set when all entries are reapplied. A frozen leader may still report earlier ones. */
  tellsAgain: boolean;
  /** Set once a snapshot is installed, after which updates are not numbered from the start. */
  isInstalled: boolean;
  readonly clocks: Map<ReplicaId, VersionVector>;
  readonly marks: Map<ReplicaId, VersionVector>;
}

interface Attempts {
  readonly atMs: number[];
}

/** Connection attempts per device and relay. Backoff allows about twelve, and new tabs add more. */
const attemptsAMinuteMax = 60;
/** Per tab. A timer that fires every 10 ms for a second is a busy loop. */
const alarmsASecondMax = 100;
/** The most entries of one log that are read ahead of delivery: the threshold plus one full run. */
const aheadMax = 2 * limits.batchEntriesMax;

export class Books {
  /** The writes that are committed on their author's device, and so shown as waiting. */
  readonly waiting: Write[] = [];
  readonly endings = new Map<number, number>();
  readonly #ground: Ground;
  readonly #writesByName = new Map<string, Write>();
  /** Keyed by the updates that the CRDT engines produced (`nameOfPart`). */
  readonly #writesByPart = new Map<string, Write>();
  readonly #entries = new Map<ReplicaId, Known[]>();
  readonly #devices = new Map<ReplicaId, SimDevice>();
  /** The hashes of each device's own committed entries, by seq. */
  readonly #own = new Map<SimDevice, Map<number, string>>();
  readonly #shown = new Map<SimDevice, Shown>();
  readonly #relays = new WeakMap<
    Connection,
    { readonly relay: SimRelay; readonly times: number }
  >();
  readonly #peers = new WeakMap<Connection, SimDevice>();
  readonly #attempts = new Map<string, Attempts>();
  readonly #ephemerals = new Set<string>();
  #hasForked = false;
  /** The replica that forks deliberately. Its logs are checked only for final agreement. */
  #mistrusted: ReplicaId | undefined;

  /** Changes to messages. Undefined in seeds without them. */
  readonly chat: SimChat | undefined;
  readonly #expiry: SimExpiry | undefined;
  readonly #deferred = new Map<SimDevice, StoredRegister[]>();
  /** By the hash of the last entry. */
  readonly #expected = new Map<string, readonly ReadyEntry[]>();

  constructor(ground: Ground) {
    this.#ground = ground;
    const { seed, amendments, disappearing } = ground.options;
    this.#expiry = disappearing ? new SimExpiry(seed) : undefined;
    const personOf = (log: ReplicaId) => (this.#devices.get(log)?.index ?? 1) % 2;
    this.chat = amendments ? new SimChat(seed, personOf) : undefined;
  }

  /**
   * Whether a log has two entries at one seq. Log ids are then ambiguous until every party has
   * split the log, so the checks that rely on them are skipped. Written content and final agreement
   * are still checked.
   */
  get hasForked(): boolean {
    return this.#hasForked;
  }

  /** Two devices write one log from now on. */
  twoAreOne(): void {
    this.#hasForked = true;
  }

  mistrust(replica: ReplicaId): void {
    this.#mistrusted = replica;
  }

  /** Whether one of the simulated devices writes the log. */
  isHonest(replica: ReplicaId): boolean {
    if (this.#ground.formerMembers?.has(replica) === true) return false;
    return this.#mistrusted === undefined || this.#devices.has(replica);
  }

  #honest(vector: VersionVector): VersionVector {
    if (this.#mistrusted === undefined && this.#ground.formerMembers === undefined) return vector;
    return new Map([...vector].filter(([replica]) => this.isHonest(replica)));
  }

  get writeCount(): number {
    return this.#writesByName.size;
  }

  know(device: SimDevice): void {
    this.#devices.set(device.replica, device);
    this.#shown.set(device, {
      told: new Map(),
      applied: new Map(),
      appliedEver: new Map(),
      pending: new Set(),
      beforeSnapshot: new Map(),
      deferred: new Set(),
      tellsAgain: false,
      isInstalled: false,
      messages: 0,
      updates: 0,
      changes: 0,
      clocks: new Map(),
      marks: new Map(),
    });
  }

  // Writing

  /** Records a new write, which depends on everything that the device has applied. */
  write(
    { device, isOlder }: SimTab,
    nowMs: number,
  ): { readonly write: Write; readonly build: Build } {
    const { dice, options } = this.#ground;
    const most = options.textBytesMax;
    const padding = most > 1_000 ? dice.between(Math.floor(most / 2), most) : 0;
    const isPost = options.documents || dice.chance(0.6) || isOlder;
    const expiry = isPost ? (this.#expiry?.operations(nowMs) ?? []) : [];
    const write = this.#begin(device, isPost ? channel : note, 1, expiry.length > 0);
    const text = `${write.name} ${"x".repeat(padding)}`;
    const amendments = this.chat?.amend(device.replica, write.past) ?? [];
    const posts = [post(text, nowMs), ...amendments, ...expiry];
    return {
      write,
      build: (position) => (isPost ? posts : [update(text, position)]),
    };
  }

  /** Like `write`, for the named updates or changes that a CRDT engine produced. */
  writeParts(device: SimDevice, document: DocumentId, parts: readonly string[]): Write {
    const write = this.#begin(device, document, parts.length);
    for (const part of parts) this.#writesByPart.set(part, write);
    return write;
  }

  #begin(device: SimDevice, document: DocumentId, rows: number, disappears = false): Write {
    const name = `m${this.writeCount}`;
    const applied = device.leader?.tab.replica?.applied;
    const write: Write = {
      name,
      device,
      document,
      rows,
      past: this.#honest(applied?.vector ?? new Map()),
      pastLamport: applied?.lamport ?? 0,
      disappears,
      entry: undefined,
    };
    this.#writesByName.set(name, write);
    return write;
  }

  wrote(write: Write, seq: number): void {
    const { device, name } = write;
    this.waiting.push(write);
    this.#ground.say(`device ${device.index} wrote ${name} as ${seq}`);
    if (this.#hasForked) return;
    write.entry ??= seq;
    if (seqOf(device.disk.durable, device.replica) < seq) {
      this.#ground.violated(`device ${device.index} shows ${name} as waiting before its commit`);
    }
  }

  // Applying

  /**
   * Records the entries that a leader is about to apply, and checks that they are the same
   * everywhere.
   */
  learn(entries: readonly ReadyEntry[]): void {
    if (this.#hasForked) return;
    for (const entry of entries) {
      const { replica, seq, hash, lamport } = entry;
      if (!this.isHonest(replica)) continue;
      const known = this.#entriesOf(replica);
      const before = known[seq - 1];
      if (before !== undefined) {
        if (!equalBytes(before.hash, hash)) {
          this.#ground.violated(`two entries stand at ${short(replica)}:${seq}`);
        }
        continue;
      }
      const write = this.#writtenAs(entry);
      if (write === undefined || write.device.replica !== replica) {
        this.#ground.violated(`nobody wrote ${short(replica)}:${seq}`);
        continue;
      }
      if (write.entry !== undefined && write.entry !== seq) {
        this.#ground.violated(`${write.name} was written once and stands twice in its log`);
      }
      write.entry = seq;
      this.chat?.learn(entry, write.past);
      const last = known[seq - 2];
      if (last !== undefined && lamport <= last.lamport && !this.#mayBeEarly(write.device)) {
        this.#ground.violated(`${short(replica)}:${seq} does not come after the entry before it`);
      }
      const rowsIn = (document: DocumentId): number =>
        write.document === document ? write.rows : 0;
      known[seq - 1] = {
        hash: hash.slice(),
        lamport,
        write,
        messages: (last?.messages ?? 0) + rowsIn(channel),
        updates: (last?.updates ?? 0) + rowsIn(note),
        changes: (last?.changes ?? 0) + rowsIn(catalog),
      };
    }
  }

  /** Own entries are learned only if their commit succeeds, since others may take their place. */
  expect(entries: readonly ReadyEntry[]): void {
    const last = entries.at(-1);
    if (last !== undefined) this.#expected.set(toHex(last.hash), entries);
  }

  /** Checks that views receive the entries after `before` in causal order, without repeats or gaps. */
  applied(tab: SimTab, entries: readonly ReadyEntry[], before: VersionVector): void {
    if (this.#hasForked) return;
    const { device } = tab;
    const who = `device ${device.index}`;
    const { told, tellsAgain } = this.#shownBy(device);
    const seen = new Map(before);
    for (const { replica, seq, deps, lamport, operations } of entries) {
      const what = `${short(replica)}:${seq}`;
      this.#ground.say(`${who} applied ${what}`);
      if (!this.isHonest(replica)) continue;
      if (seq !== seqOf(seen, replica) + 1) {
        this.#ground.violated(`${who} applied ${what} after ${seqOf(seen, replica)}`);
      }
      const toldOf = told.get(replica) ?? new Set();
      told.set(replica, toldOf);
      if (toldOf.has(seq) && !tellsAgain)
        this.#ground.violated(`${who} told its views of ${what} twice`);
      toldOf.add(seq);
      for (const dep of deps) {
        if (!this.isHonest(dep.replica) || seqOf(seen, dep.replica) >= dep.seq) continue;
        this.#ground.violated(`${who} applied ${what} before what it names`);
      }
      const write = this.#entriesOf(replica)[seq - 1]?.write;
      if (write !== undefined && !dominates(seen, write.past)) {
        this.#ground.violated(`${who} applied ${what} before what its author had seen`);
      }
      // An erased entry has no Lamport time of its own.
      if (write !== undefined && operations.length > 0 && lamport <= write.pastLamport) {
        this.#ground.violated(`${what} does not come after what its author had seen`);
      }
      seen.set(replica, seq);
    }
  }

  /** Checks after a commit that the read models reflect each applied entry exactly once. */
  committed(device: SimDevice, commit: Commit): void {
    const shown = this.#shownBy(device);
    const who = `device ${device.index}`;
    let touched = false;
    for (const { store, key, value } of commit) {
      const document = (key as readonly string[])[1];
      if (store === stores.applied) {
        const { vector } = value as AppliedState;
        const isInstalled = commit.some(({ value: row }) => row === cleared);
        if (this.#hasForked) shown.appliedEver.clear();
        else if (isInstalled) this.#installed(device, shown, vector);
        else if (!dominates(vector, this.#honest(shown.applied))) {
          this.#ground.violated(`${who}'s applied vector went back`);
        }
        shown.applied = vector;
        for (const [replica, seq] of vector) raise(shown.appliedEver, replica, seq);
      } else if (store === stores.heads && (key as readonly string[])[1] === device.replica) {
        const head = value as { to: number; hash: Uint8Array };
        this.#ownHead(device, head);
        this.learn(this.#expected.get(toHex(head.hash)) ?? []);
        continue;
      } else if (store === stores.channels && document === channel) {
        shown.messages = (value as { count: number }).count;
      } else if (store === stores.documents && document === note) {
        shown.updates = (value as { last: number }).last;
      } else if (store === stores.documents && document === catalog) {
        shown.changes = (value as { last: number }).last;
      } else if (store === stores.deferred) {
        const name = (key as readonly string[]).join(" ");
        if (value === undefined) {
          shown.deferred.delete(name);
          this.#ground.fire("deferred operation replayed");
        } else {
          shown.deferred.add(name);
          this.#ground.fire("operation deferred");
        }
      } else if (store === stores.pending) {
        const name = (key as readonly string[]).slice(1).join(" ");
        if (value === cleared) {
          shown.pending.clear();
          // The channel's row was cleared with the others. It is rewritten if there are messages.
          shown.messages = 0;
        } else if (value === undefined) {
          shown.pending.delete(name);
          this.#ground.fire("part came later");
        } else shown.pending.add(name);
        continue;
      } else continue;
      touched = true;
    }
    if (touched) this.#compareModels(device, shown);
  }

  /** A snapshot has replaced the applied state. Entries beyond it are applied again. */
  #installed(device: SimDevice, shown: Shown, vector: VersionVector): void {
    const isNew = [...shown.appliedEver.keys()].every((replica) => replica === device.replica);
    this.#ground.struck(isNew ? "snapshot taken in" : "snapshot taken in over entries");
    shown.isInstalled = true;
    shown.tellsAgain = this.#mistrusted !== undefined;
    shown.beforeSnapshot = new Map(shown.appliedEver);
    for (const [replica, toldOf] of shown.told) {
      for (const seq of toldOf) if (seq > seqOf(vector, replica)) toldOf.delete(seq);
    }
    this.#ground.say(`device ${device.index} takes in a snapshot`);
  }

  /** Detects an own entry that takes the seq of another, as can happen after a profile restore. */
  #ownHead(device: SimDevice, { to, hash }: { to: number; hash: Uint8Array }): void {
    const { faults, forks } = this.#ground.options;
    if (faults["profile restored"] === 0) return;
    const own = this.#own.get(device) ?? new Map<number, string>();
    this.#own.set(device, own);
    const before = own.get(to);
    own.set(to, toHex(hash));
    if (before === undefined || before === own.get(to) || this.#hasForked) return;
    if (!forks) this.#ground.violated(`device ${device.index} forked its log at ${to}`);
    this.#hasForked = true;
    this.#ground.struck("log forked");
  }

  /** Checks the disk after a power cut. Whole relaxed transactions may be lost, but no strict ones. */
  async powerCut(device: SimDevice): Promise<void> {
    const { tag } = this.#ground.space;
    if (this.#hasForked) return;
    await device.disk.inspect().read([stores.heads], async (tx) => {
      for (const [replica, seq] of this.#honest(device.disk.durable)) {
        const row = (await tx.get(stores.heads, [tag, replica])) as { to: number } | undefined;
        if ((row?.to ?? 0) >= seq) continue;
        this.#ground.violated(
          `device ${device.index} lost ${short(replica)}:${seq} with its power`,
        );
      }
    });
    await this.#readBack(device);
  }

  /** Resets the record of a device whose storage was restored from a backup. */
  async restored(device: SimDevice): Promise<void> {
    const shown = this.#shownBy(device);
    shown.clocks.clear();
    shown.marks.clear();
    await this.#readBack(device);
  }

  async #readBack(device: SimDevice): Promise<void> {
    const shown = this.#shownBy(device);
    const { tag } = this.#ground.space;
    const scope = [stores.applied, stores.channels, stores.documents, stores.deferred];
    await device.disk.inspect().read(scope, async (tx) => {
      const state = (await tx.get(stores.applied, tag)) as AppliedState | undefined;
      const counts = (await tx.get(stores.channels, [tag, channel])) as
        | { count: number }
        | undefined;
      const lastOf = async (document: DocumentId): Promise<number> => {
        const row = (await tx.get(stores.documents, [tag, document])) as
          | { last: number }
          | undefined;
        return row?.last ?? 0;
      };
      shown.applied = state?.vector ?? new Map();
      shown.messages = counts?.count ?? 0;
      shown.updates = await lastOf(note);
      shown.changes = await lastOf(catalog);
      shown.deferred.clear();
      for (const { key } of await tx.range(stores.deferred, beginningWith(tag))) {
        shown.deferred.add((key as readonly string[]).join(" "));
      }
    });
    for (const [replica, toldOf] of shown.told) {
      for (const seq of toldOf) if (seq > seqOf(shown.applied, replica)) toldOf.delete(seq);
    }
    this.#compareModels(device, shown);
  }

  /** Checks that a relay has, or once had, the manifest of a snapshot that a device announces. */
  published({ index, relays }: SimDevice, { published }: SnapshotNotice): void {
    for (const id of published?.root.chunks ?? []) {
      if (relays.some(({ store }) => store.blobsEver.has(id))) continue;
      this.#ground.violated(`device ${index} has published what no relay keeps`);
    }
  }

  // Receipts

  connected(connection: Connection, relay: SimRelay): void {
    this.#relays.set(connection, { relay, times: relay.store.restored.times });
  }

  connectedTo(connection: Connection, peer: SimDevice): void {
    this.#peers.set(connection, peer);
  }

  /** Checks that a relay or peer that acknowledges a device's log up to `seq` has it on disk. */
  stored(tab: SimTab, session: Session, seq: number): void {
    const { device } = tab;
    const peer = this.#peers.get(session.connection);
    if (peer !== undefined) return this.#storedBy(device, peer, seq);
    const connected = this.#relays.get(session.connection);
    if (connected === undefined) throw new Error("a session over no connection");
    const { relay, times } = connected;
    const { durable, restored } = relay.store;
    // The store was restored after this connection opened, and the device has not noticed the
    // disconnection.
    const isStale = restored.times > times;
    const held = seqOf(isStale ? restored.before : durable, device.replica);
    this.#ground.say(`device ${device.index} is told that ${relay.name} holds ${seq}`);
    if (held >= seq || this.#hasForked) return;
    this.#ground.violated(
      `device ${device.index} was told that ${relay.name} holds ${seq}, it holds ${held}`,
    );
  }

  #storedBy({ index, replica }: SimDevice, peer: SimDevice, seq: number): void {
    const held = seqOf(peer.disk.durableEver, replica);
    this.#ground.say(`device ${index} is told that device ${peer.index} holds ${seq}`);
    if (held >= seq || this.#hasForked) return;
    this.#ground.violated(
      `device ${index} was told that device ${peer.index} holds ${seq}, it holds ${held}`,
    );
  }

  /** Checks that the entries that a device acknowledges would survive a power cut. */
  confirmed({ index, disk }: SimDevice, replica: ReplicaId, seq: number): void {
    if (seqOf(disk.durable, replica) >= seq || this.#hasForked || !this.isHonest(replica)) return;
    this.#ground.violated(`device ${index} confirms ${short(replica)}:${seq}, which it could lose`);
  }

  /**
   * Checks that the delivery clock and read marks shown for another device are true and never
   * decrease.
   */
  receipts(tab: SimTab, replica: ReplicaId): void {
    if (this.#hasForked || this.#ground.formerMembers?.has(replica) === true) return;
    const subject = this.#devices.get(replica);
    if (subject === undefined) return this.#ground.violated("a register of nobody");
    const shown = this.#shownBy(tab.device);
    const { board } = tab.tab;
    const about = `device ${tab.device.index} shows device ${subject.index}`;
    const { appliedEver, pending, beforeSnapshot } = this.#shownBy(subject);

    const clock = this.#honest(board.clock(replica));
    const clockBefore = tab.clocksShown.get(replica);
    if (clock !== clockBefore || this.#mistrusted !== undefined) {
      for (const [author, seq] of clock) {
        if (seqOf(subject.disk.durableEver, author) < seq) {
          this.#ground.violated(`${about} to have ${short(author)}:${seq}, which it could lose`);
        }
        if (seqOf(appliedEver, author) < seq) {
          this.#ground.violated(`${about} to have ${short(author)}:${seq}, which it never applied`);
        }
        // A device that reloads a snapshot after a fork already had these entries, and a restored
        // profile may have.
        const isTold = pending.size > 0 && !this.#ground.options.forks;
        if (isTold && seqOf(beforeSnapshot, author) < seq) {
          this.#ground.violated(`${about} to have ${short(author)}:${seq}, which is still to come`);
        }
      }
      if (clockBefore !== undefined && !dominates(clock, this.#honest(clockBefore))) {
        this.#ground.violated(`${about} to have less than it showed before`);
      }
      tab.clocksShown.set(replica, clock);
      raiseAll(shown.clocks, replica, clock);
    }

    const mark = board.readMark(channel, replica);
    const markBefore = tab.marksShown.get(replica);
    if (mark !== markBefore) {
      if (!dominates(subject.readTo, mark)) {
        this.#ground.violated(`${about} to have read what nobody there read`);
      }
      if (markBefore !== undefined && !dominates(mark, markBefore)) {
        this.#ground.violated(`${about} to have read less than it showed before`);
      }
      tab.marksShown.set(replica, mark);
      raiseAll(shown.marks, replica, mark);
    }
  }

  /** The receipts that a device has shown so far, for comparison with its next leader's. */
  shownBy(device: SimDevice): { readonly clocks: Vectors; readonly marks: Vectors } {
    const { clocks, marks } = this.#shownBy(device);
    return { clocks: new Map(clocks), marks: new Map(marks) };
  }

  /** Records a receipt that the device shows before it is stored. */
  deferred(device: SimDevice, register: StoredRegister): void {
    getOrInsert(this.#deferred, device, (): StoredRegister[] => []).push(register);
  }

  /** The replicas of which a deferred receipt did not reach the disk. The next sync returns it. */
  #lostReceipts(device: SimDevice, stored: readonly StoredRegister[]): ReadonlySet<ReplicaId> {
    const onDisk = new Map(stored.map((each) => [`${each.replica} ${each.name}`, each]));
    const { clocks, marks } = this.#shownBy(device);
    const lost = new Set<ReplicaId>();
    for (const register of this.#deferred.get(device) ?? []) {
      const held = onDisk.get(`${register.replica} ${register.name}`);
      // A device that lost a deferred version uses its number again, for another value.
      const isStored =
        held !== undefined &&
        (held.number > register.number || equalBytes(held.bodyHash, register.bodyHash));
      if (isStored) continue;
      lost.add(register.replica);
      // Later leaders are compared with what is shown from now on.
      clocks.delete(register.replica);
      marks.delete(register.replica);
    }
    return lost;
  }

  /** Checks that a new leader tab shows at least the stored receipts that the previous one showed. */
  leads(
    tab: SimTab,
    before: { readonly clocks: Vectors; readonly marks: Vectors },
    stored: readonly StoredRegister[],
  ): void {
    if (this.#hasForked) return;
    const { board } = tab.tab;
    const lost = this.#lostReceipts(tab.device, stored);
    const mayForget = (replica: ReplicaId): boolean =>
      lost.has(replica) || this.#mayForget(replica);
    for (const [replica, clock] of before.clocks) {
      if (mayForget(replica) || dominates(board.clock(replica), this.#honest(clock))) {
        continue;
      }
      this.#ground.violated(`device ${tab.device.index} forgot what others have`);
    }
    for (const [replica, mark] of before.marks) {
      if (mayForget(replica) || dominates(board.readMark(channel, replica), mark)) continue;
      this.#ground.violated(`device ${tab.device.index} forgot what others have read`);
    }
    for (const replica of this.#devices.keys()) this.receipts(tab, replica);
  }

  /** A restored device that cannot read its newest entry does not know that entry's Lamport time. */
  #mayBeEarly({ isRestored }: SimDevice): boolean {
    return isRestored && this.#ground.fired.has("flipped bits");
  }

  /**
   * A restored device may reuse a register's version number. Stores keep one of the two values, and
   * the other returns a second later, when the device publishes their merge.
   */
  #mayForget(replica: ReplicaId): boolean {
    return this.#devices.get(replica)?.isRestored === true;
  }

  sendEphemeral(from: ReplicaId, text: string): void {
    this.#ephemerals.add(`${from} ${text}`);
  }

  heard(tab: SimTab, from: ReplicaId, text: string): void {
    const name = `${from} ${text}`;
    if (!this.#ephemerals.has(name)) this.#ground.violated(`nobody sent ${text}`);
    // Two copies of one replica may send the same message.
    if (tab.heard.has(name) && !this.#hasForked) {
      this.#ground.violated(`device ${tab.device.index} heard ${text} twice`);
    }
    tab.heard.add(name);
    this.#ground.fire("ephemeral message heard");
  }

  // Other checks

  /** Checks that a store writes data only for known replicas. */
  stores(who: string, replica: ReplicaId): void {
    if (this.#devices.has(replica) || replica === this.#mistrusted) return;
    if (this.#ground.formerMembers?.has(replica) === true) return;
    this.#ground.violated(`${who} stores something of a party that only ever sent rubbish`);
  }

  /** Records how an honest connection ended. */
  ended(end: Ending): void {
    this.endings.set(end.code, (this.endings.get(end.code) ?? 0) + 1);
    this.#ground.say(`a connection ended with ${end.code} by ${end.by}: ${end.detail}`);
    if (honestEndings.has(end.code)) return;
    this.#ground.violated(`an honest connection ended with ${end.code}: ${end.detail}`);
  }

  attempt(device: SimDevice, relay: SimRelay): void {
    const { nowMs } = this.#ground;
    const name = `${device.index} ${relay.name}`;
    const attempts = this.#attempts.get(name) ?? { atMs: [] };
    this.#attempts.set(name, attempts);
    attempts.atMs.push(nowMs);
    while ((attempts.atMs[0] ?? nowMs) < nowMs - 60_000) attempts.atMs.shift();
    if (attempts.atMs.length <= attemptsAMinuteMax) return;
    this.#ground.violated(
      `device ${device.index} tried to reach ${relay.name} ${attempts.atMs.length} times in a minute`,
    );
  }

  alarm(tab: SimTab): void {
    const { nowMs } = this.#ground;
    const second = Math.floor(nowMs / 1_000);
    if (tab.alarms.second !== second) tab.alarms = { second, count: 0 };
    tab.alarms.count++;
    if (tab.alarms.count === alarmsASecondMax) {
      this.#ground.violated(`device ${tab.device.index} spins: ${tab.wakes()}`);
    }
  }

  /** Checks that the sessions' queues stay within their limits. */
  backlog(sessions: Iterable<Session>): void {
    for (const session of sessions) {
      const { sentBytes, receivedBytes, wants, logs } = session.backlog;
      const isBounded =
        sentBytes <= sentBytesMax &&
        // A comparison can overlap a window in flight, and cause all of it to be resent.
        receivedBytes <= 2 * sentBytesMax &&
        wants <= limits.wantsMax &&
        logs <= limits.logsEverMax + limits.logsMax + limits.rowsMax;
      if (sentBytes >= limits.windowBytes) this.#ground.fire("window full");
      if (isBounded) continue;
      this.#ground.violated(
        `a session holds ${sentBytes} bytes sent, ${receivedBytes} received, ${wants} questions, ${logs} logs`,
      );
    }
  }

  ahead(device: SimDevice, entries: number): void {
    if (entries <= aheadMax) return;
    this.#ground.violated(`device ${device.index} has read ${entries} entries of a log ahead`);
  }

  /** Read models hold the effect of each applied entry once. */
  #compareModels(device: SimDevice, shown: Shown): void {
    if (this.#hasForked) return;
    const should: Rows = { messages: 0, updates: 0, changes: 0 };
    for (const [replica, seq] of shown.applied) {
      const known = this.#entriesOf(replica)[seq - 1];
      should.messages += known?.messages ?? 0;
      should.updates += known?.updates ?? 0;
      should.changes += known?.changes ?? 0;
    }
    const isCounted = this.#ground.options.disappearing
      ? shown.messages <= should.messages
      : shown.messages === should.messages;
    const isExact =
      isCounted &&
      (shown.isInstalled ||
        (shown.updates + shown.deferred.size === should.updates &&
          shown.changes === should.changes));
    if (isExact) return;
    this.#ground.violated(
      `device ${device.index} shows ${inWords(shown)}, applied are ${inWords(should)}`,
    );
  }

  /** How many updates of the note and changes of the catalog a device's database holds. */
  rowsOf(device: SimDevice): Readonly<Rows> {
    return this.#shownBy(device);
  }

  /** The entry's hash, as seen by the first device that applied it. */
  hashOf(replica: ReplicaId, seq: number): Uint8Array | undefined {
    return (
      this.#ground.formerMembers?.hashOf(replica, seq) ?? this.#entriesOf(replica)[seq - 1]?.hash
    );
  }

  writeNamed(name: string): Write | undefined {
    return this.#writesByName.get(name);
  }

  /** The name of the write that produced an update in a document's read model. */
  nameOf(update: Operation & Partial<Pick<TailUpdate, "nonce">>): string | undefined {
    return this.#writeOf(update, () => update.nonce)?.name;
  }

  #writtenAs({ replica, operations, nonces, seq }: ReadyEntry): Write | undefined {
    const device = this.#devices.get(replica);
    // A disappearing message's dependencies are in a separate, earlier entry.
    const isSilent = operations.every(({ kind }) => kind === clockKind);
    if (this.#expiry !== undefined && isSilent && device !== undefined) {
      const nothing = { name: "", rows: 0, disappears: false, past: new Map(), pastLamport: 0 };
      return { ...nothing, device, document: channel, entry: seq };
    }
    for (const operation of operations) {
      const write = this.#writeOf(operation, (distance) => nonces.get(seq - distance));
      if (write !== undefined) return write;
    }
    return undefined;
  }

  #writeOf({ kind, payload }: Operation, nonceAt: NonceAt): Write | undefined {
    const text = kind === postKind ? textOfPost(payload) : textOfUpdate(kind, payload);
    const named = this.#writesByName.get(text?.split(" ", 1)[0] ?? "");
    return named ?? this.#writesByPart.get(partOf(kind, payload, nonceAt) ?? "");
  }

  #entriesOf(replica: ReplicaId): Known[] {
    let known = this.#entries.get(replica);
    if (known === undefined) this.#entries.set(replica, (known = []));
    return known;
  }

  #shownBy(device: SimDevice): Shown {
    const shown = this.#shown.get(device);
    if (shown === undefined) throw new Error("a device the books do not know");
    return shown;
  }
}

type Build = (position: WriterPosition) => readonly RawOperation[];
type Vectors = ReadonlyMap<ReplicaId, VersionVector>;

/**
 * The allowed close codes of honest connections: network faults, store faults and deliberate
 * closes.
 */
const honestEndings: ReadonlySet<number> = new Set([
  codes.closed,
  codes.goingAway,
  codes.restart,
  codes.deadline,
]);

const inWords = ({ messages, updates, changes }: Rows): string =>
  `${messages} messages, ${updates} updates and ${changes} changes`;

const short = (replica: ReplicaId): string => replica.slice(0, 4);

function raise(vector: Map<ReplicaId, number>, replica: ReplicaId, seq: number): void {
  if (seqOf(vector, replica) < seq) vector.set(replica, seq);
}

/** Merges the vectors that a device's tabs have shown. */
function raiseAll(
  vectors: Map<ReplicaId, VersionVector>,
  replica: ReplicaId,
  more: VersionVector,
): void {
  const all = new Map(vectors.get(replica));
  for (const [author, seq] of more) raise(all, author, seq);
  vectors.set(replica, all);
}

function post(text: string, nowMs: number): RawOperation {
  const draft = draftPost(text, nowMs);
  if (draft.kind !== "ready") throw new Error(`a text that is ${draft.reason}`);
  return draft.operation;
}

/** An opaque update, which only has to arrive once and in order. */
function update(text: string, { seq, openedAt }: WriterPosition): RawOperation {
  const peer = { distance: seq - openedAt, counter: 0 };
  const payload = encodeNoteUpdate({ peer, update: new TextEncoder().encode(text) });
  return { kind: updateKind, payload };
}

function textOfPost(payload: Uint8Array): string | undefined {
  return postOf({ kind: postKind, payload })?.text;
}

function textOfUpdate(kind: number, payload: Uint8Array): string | undefined {
  if (kind !== updateKind) return undefined;
  const decoded = decodeNoteUpdate(payload);
  return isMalformed(decoded) ? undefined : new TextDecoder().decode(decoded.update);
}

/** Returns the nonce of the writer session that began `distance` entries earlier. */
type NonceAt = (distance: number) => Uint8Array | undefined;

/** The name includes the session nonce, because two users can produce identical updates. */
export const nameOfPart = (nonce: Uint8Array, counter: number, part: Uint8Array): string =>
  `${toHex(nonce)}/${counter}/${toHex(part)}`;

function partOf(kind: number, payload: Uint8Array, nonceAt: NonceAt): string | undefined {
  if (kind !== updateKind && kind !== changeKind) return undefined;
  const read = decode(payload, (reader) => ({ peer: readPeer(reader), part: reader.rest() }));
  if (isMalformed(read)) return undefined;
  const nonce = nonceAt(read.peer.distance);
  return nonce && nameOfPart(nonce, read.peer.counter, read.part);
}

/** A run may start while the window has any room. It adds its bodies and 64 bytes per entry. */
const sentBytesMax = limits.windowBytes + limits.batchBytesMax + 64 * batchEntriesMax;
