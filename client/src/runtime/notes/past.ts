/**
 * Computes a note's version history from the versions that this device has stored and the updates
 * since. The updates are replayed on demand, so nothing extra is written during editing. Before a
 * snapshot replaces them, `storeNoteHistory` stores the versions that they yield.
 */
import * as Y from "yjs";
import { dominates, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { peerSeed, yjsClientId } from "@skein/shared/crdt/engine/peer.ts";
import { resolveUpdate } from "@skein/shared/crdt/engine/yjs-update.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { TailUpdate } from "@skein/shared/device/tail-rows.ts";
import {
  changeVersions,
  type StoredVersion,
  readStoredVersions,
  type MovedTextRange,
  type VersionText,
} from "@skein/shared/read-models/version-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { endsInitialText } from "@skein/shared/note/initial-text.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { type SuggestionState, suggestionStates } from "@skein/shared/note/suggestions.ts";
import { type Content, sizeOf } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { nodesOf } from "../../model/export/space-file.ts";
import type { Device } from "../../engine/core/device.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { Authorship, type Written } from "../../model/history/authorship.ts";
import { isBookkeeping } from "../../model/history/bookkeeping.ts";
import {
  type EditSize,
  gradualLosses,
  isLargeLoss,
  mayBeLarge,
} from "../../model/history/losses.ts";
import { type AppliedEdit, mergesIn } from "../../model/history/merges.ts";
import {
  continues,
  joined,
  type Sitting,
  sittingOver,
  sittingsOf,
} from "../../model/history/sittings.ts";
import { thinned } from "../../model/history/thinning.ts";
import { isCarrier } from "./carriers.ts";
import { Causality } from "./causality.ts";

/** The part of a space that the history needs. */
export interface NotesHolder extends Pick<
  SpaceCore,
  "tag" | "ownReplicas" | "memberOf" | "signerOf"
> {
  readonly device: Pick<Device, "kv" | "models" | "suite" | "env"> & Partial<Pick<Device, "store">>;
  /** Without these and the store, the logs cannot say which edits were made apart. */
  readonly keyring?: SpaceCore["keyring"];
  readonly vector?: SpaceCore["vector"];
}

export interface PastVersion {
  readonly version: StoredVersion;
  /** The version's number in the database, or undefined if it is not stored yet. */
  readonly number: number | undefined;
  /** The content of a version that is not stored yet. */
  readonly text: PastText | undefined;
  /** Another member contributed to it since the user last read the note. */
  readonly isNew: boolean;
}

/** A version's content and its authors (`VersionText`). */
export type PastText = Omit<VersionText, "content"> & { readonly content: Content };

export interface Past {
  /** Oldest first. */
  readonly versions: readonly PastVersion[];
  /**
   * The number of a stored version whose editing session continued. A later version replaces it.
   */
  readonly replaced: number | undefined;
  /** The number of the newest stored version. */
  readonly newest: number;
  readonly moved: readonly MovedTextRange[];
  readonly suggestions?: readonly SuggestionState[];
}

/** The `fromMs` of the version that a device first received, whose start is unknown. */
export const unknownStartMs = 0;

/** The key prefix of a version that came in a snapshot, without the edits that led to it. */
export const fromSnapshotKeyPrefix = "came ";

/** The key prefix of the version that a note was imported or copied as. */
const initialKeyPrefix = "initial ";

export const isInitial = ({ key }: StoredVersion): boolean => key.startsWith(initialKeyPrefix);

export const cameFromSnapshot = ({ key }: Pick<StoredVersion, "key">): boolean =>
  key.startsWith(fromSnapshotKeyPrefix);

/**
 * @param seen how far the user had read when they opened the note, or undefined to mark nothing as
 * new.
 */
export async function readNoteHistory(
  core: NotesHolder,
  note: DocumentId,
  seen: VersionVector | undefined,
): Promise<Past> {
  const { device, tag } = core;
  const own = core.ownReplicas();
  const isNew = (replica: ReplicaId, seq: number): boolean =>
    seen !== undefined && !own.has(replica) && seq > (seen.get(replica) ?? 0);
  const [{ versions: kept, moved }, state] = await Promise.all([
    readStoredVersions(device.kv, tag, note),
    device.models.document(tag, note),
  ]);
  const before = [...kept].map(([number, version]): PastVersion => ({
    version,
    number,
    text: undefined,
    isNew: [...version.vector].some(([replica, seq]) => isNew(replica, seq)),
  }));
  const newest = before.at(-1)?.number ?? 0;
  if (state.pending) return { versions: before, replaced: undefined, newest, moved };

  const vector = new Map<ReplicaId, number>(before.at(-1)?.version.vector);
  const told = new Map(vector);
  const player = new UpdateReplayer(core, note, state.snapshot?.bytes, moved);
  const fresh: (Pick<StoredVersion, "key" | "vector" | "clocks"> & {
    sitting: Sitting;
    text: PlayedText;
  })[] = [];
  const edits = editsOf(core, state.updates, (update) => {
    const { replica, seq } = update.id;
    return { isTold: seq <= (told.get(replica) ?? 0), isNew: isNew(replica, seq) };
  });
  if (state.snapshot !== undefined && !dominates(told, state.snapshot.vector)) {
    // The device received a snapshot with other members' edits, but not the edits themselves.
    const came = [...state.snapshot.vector].filter(([log, seq]) => seq > (told.get(log) ?? 0));
    for (const [replica, seq] of came) vector.set(replica, seq);
    const clocks = await device.models.clocks(tag);
    const lastMs = Math.max(0, ...came.map(([replica]) => clocks.get(replica) ?? 0));
    const nextMs = edits[0]?.atMs ?? device.env.clock.now();
    const toMs = lastMs === 0 ? nextMs : Math.min(lastMs, nextMs);
    fresh.push({
      sitting: {
        by: came.map(([replica]) => replica),
        fromMs: kept.size === 0 ? unknownStartMs : toMs,
        toMs,
        isNew: came.some(([replica, seq]) => isNew(replica, seq)),
      },
      key: `${fromSnapshotKeyPrefix}${state.snapshot.upTo}`,
      vector: new Map(vector),
      clocks: player.clocks,
      text: player.text(),
    });
  }
  // Updates that a stored version already covers must still be replayed. They come first, and
  // produce no version.
  const initial = edits.findIndex(({ update }) => endsInitialText(update.payload)) + 1;
  const starts = new Set([
    ...sittingsOf(edits.slice(0, initial)).map(({ at }) => at),
    ...sittingsOf(edits.slice(initial)).map(({ at }) => at + initial),
  ]);
  const sizes = state.updates.map((update) => player.sizeOf(update));
  const { keyring, vector: logs } = core;
  const { store } = device;
  const causality =
    keyring && logs && store && new Causality({ keyring, vector: logs, device: { store } });
  const merges = await mergesIn(state.updates.map(asApplied), async (later, earlier) =>
    causality?.follows(later.id, earlier.id),
  );
  const losses = gradualLosses(sizes);
  /** The version being collected begins at the edit `from`, and `at` is the next edit. */
  let [from, at] = [0, 0];
  const uncredited = new Set<number>();
  const endVersion = (text: PlayedText): void => {
    const first = edits[from]?.update.id;
    const key = `${from < initial ? initialKeyPrefix : ""}${first?.replica}:${first?.seq}:${first?.index}`;
    const all = edits.slice(from, at);
    const credited = all.filter(({ place }) => !uncredited.has(place));
    const stored = before.at(-1);
    const previous = fresh.at(-1)?.sitting ?? (stored && sittingOf(core, stored));
    const sitting =
      credited.length > 0
        ? sittingOver(credited)
        : previous
          ? { ...previous, fromMs: previous.toMs }
          : sittingOver(all);
    fresh.push({ sitting, key, vector: new Map(vector), text });
    from = at;
  };
  /** Whether the last stored version must stay, even if its editing session continues. */
  let keepsStored = false;
  /** Bookkeeping belongs to the version before it, so the next edit starts a version in its place. */
  let isStartDue = false;
  for (const [place, update] of state.updates.entries()) {
    const isEdit = edits[at]?.place === place;
    const isTurn = merges.has(place) || losses.has(place);
    const size = sizes[place];
    const isStart: boolean = isStartDue || starts.has(at);
    const mayEnd = isTurn || isStart || (size && mayBeLarge(size, () => player.content));
    const before = isEdit && mayEnd ? player.text() : undefined;
    const isCredited = player.play(update);
    if (!isCredited) uncredited.add(place);
    if (isEdit) isStartDue = !isCredited && (isStart || isTurn);
    if (before !== undefined && isCredited) {
      const isLoss = (): boolean => isLargeLoss(before.content, player.content);
      if (at === 0) keepsStored = isTurn || isLoss();
      else if (isTurn || isStart || isLoss()) endVersion(before);
    }
    const { replica, seq } = update.id;
    vector.set(replica, Math.max(seq, vector.get(replica) ?? 0));
    if (isEdit) at++;
  }
  if (at > from) endVersion(player.text());
  if (player.isCarrier) {
    player.close();
    return { versions: [], replaced: undefined, newest, moved };
  }
  const authors = await writersOf(core, note, player.clients, state.updates);
  const current = { newest, moved: player.moved, suggestions: player.suggestions };
  player.close();

  const replicas = new Map([
    ...(before.at(-1)?.version.by ?? []).map((log) => [core.memberOf(log) ?? log, log] as const),
    ...edits.map(({ by, update }) => [by, update.id.replica] as const),
  ]);
  const replicaOf = (name: string) => replicas.get(name) ?? (name as ReplicaId);
  const made = fresh.map(({ sitting, text: played, ...known }): PastVersion => {
    const text = textOf(played, authors);
    const by = sitting.by.map(replicaOf);
    const { fromMs, toMs } = sitting;
    const version = { ...known, by, fromMs, toMs, bytes: sizeOf(text.content) };
    return { version, number: undefined, text, isNew: sitting.isNew };
  });

  // If editing continued across a compaction, the last stored version and the first new one are one
  // editing session.
  const [last, next] = [before.at(-1), made[0]];
  const isOurs = last?.version.from === undefined;
  if (last === undefined || next === undefined || last.isNew !== next.isNew || !isOurs) {
    return { versions: [...before, ...made], replaced: undefined, ...current };
  }
  const [one, other] = [last, next].map((each) => sittingOf(core, each));
  if (
    one === undefined ||
    other === undefined ||
    keepsStored ||
    isInitial(last.version) ||
    !continues(one, other)
  ) {
    return { versions: [...before, ...made], replaced: undefined, ...current };
  }
  const { fromMs, toMs } = joined(one, other);
  const { key } = isInitial(next.version) ? next.version : last.version;
  const version = { ...last.version, ...next.version, key, fromMs, toMs };
  const versions = [...before.slice(0, -1), { ...next, version }, ...made.slice(1)];
  return { versions, replaced: last.number, ...current };
}

/**
 * For each client id, the number of characters that the note had when the device last received it
 * in a snapshot.
 */
export async function clocksAtLastSnapshot(
  core: NotesHolder,
  note: DocumentId,
  kept: Iterable<StoredVersion>,
): Promise<ReadonlyMap<number, number>> {
  const known = [...kept].findLast(({ clocks }) => clocks !== undefined)?.clocks;
  if (known !== undefined) return Y.decodeStateVector(known);
  // Older app versions stored no clocks. The current snapshot's are an upper bound.
  const { snapshot } = await core.device.models.document(core.tag, note);
  const player = new UpdateReplayer(core, note, snapshot?.bytes, []);
  const { clocks } = player;
  player.close();
  return Y.decodeStateVector(clocks);
}

/** The original authors of text that others have moved, as far as this device knows. */
export async function readMovedText(
  core: NotesHolder,
  note: DocumentId,
): Promise<readonly MovedTextRange[]> {
  const { device, tag } = core;
  const [{ moved }, { snapshot, updates, pending }] = await Promise.all([
    readStoredVersions(device.kv, tag, note),
    device.models.document(tag, note),
  ]);
  if (pending) return moved;
  const player = new UpdateReplayer(core, note, snapshot?.bytes, moved);
  for (const update of updates) player.play(update);
  const all = player.moved;
  player.close();
  return all;
}

/**
 * Stores the versions that the updates yield. Call it before a snapshot replaces them.
 * @param seen makes a version end at the user's read position. Undefined if that is unknown.
 */
export async function storeNoteHistory(
  core: NotesHolder,
  note: DocumentId,
  seen: VersionVector | undefined,
): Promise<void> {
  const { versions, replaced, newest, moved } = await readNoteHistory(core, note, seen);
  const all = versions.map(({ version }) => version);
  // History from another device does not say whether its oldest version was imported.
  const pinned = all[0]?.from === undefined ? all.findLastIndex(isInitial) : 0;
  const gone = thinned(all, core.device.env.clock.now(), pinned);
  if (gone.size === 0 && versions.every(({ number }) => number !== undefined)) return;
  const told = new Map<number, StoredVersion>();
  const added: (StoredVersion & { readonly text: VersionText })[] = [];
  let absorbed: StoredVersion | undefined;
  for (const [at, { version, number, text }] of versions.entries()) {
    // The authors of a pruned version are credited in the next version that is kept.
    const whole: StoredVersion =
      absorbed === undefined
        ? version
        : {
            ...version,
            by: [...new Set([...absorbed.by, ...version.by])],
            fromMs: Math.min(absorbed.fromMs, version.fromMs),
          };
    absorbed = gone.has(at) ? whole : undefined;
    if (gone.has(at)) continue;
    if (text !== undefined) added.push(kept(whole, text));
    else if (number !== undefined && whole !== version) told.set(number, whole);
  }
  const lost = versions.flatMap(({ number }, at) =>
    number !== undefined && gone.has(at) ? [number] : [],
  );
  const change = { after: newest, told, added, moved };
  await changeVersions(core.device.kv, core.tag, note, {
    ...change,
    gone: replaced === undefined ? lost : [...lost, replaced],
  });
}

function kept(
  version: StoredVersion,
  text: PastText,
): StoredVersion & { readonly text: VersionText } {
  const content = JSON.stringify(nodesOf(text.content));
  return { ...version, bytes: content.length, text: { ...text, content } };
}

/**
 * Stores the history of all notes. Call it before another device's snapshot replaces the space's
 * data.
 */
export async function storeAllNoteHistories(core: SpaceCore): Promise<void> {
  for (const { document, updates } of await core.device.models.tails(core.tag)) {
    if (updates > 0 && !core.isCatalog(document)) {
      await storeNoteHistory(core, document, undefined);
    }
  }
}

const sittingOf = (core: NotesHolder, { version, isNew }: PastVersion): Sitting => ({
  by: version.by.map((replica) => core.memberOf(replica) ?? replica),
  fromMs: version.fromMs,
  toMs: version.toMs,
  isNew,
});

interface IndexedEdit {
  readonly by: string;
  readonly atMs: number;
  readonly isNew: boolean;
  readonly update: TailUpdate;
  /** The update's index in the document's tail. */
  readonly place: number;
}

const editsOf = (
  core: NotesHolder,
  updates: readonly TailUpdate[],
  know: (update: TailUpdate) => { readonly isTold: boolean; readonly isNew: boolean },
): readonly IndexedEdit[] =>
  updates.flatMap((update, place) => {
    const { isTold, isNew } = know(update);
    if (isTold) return [];
    const { replica } = update.id;
    const by = core.memberOf(replica) ?? replica;
    return [{ by, atMs: update.timeMs ?? update.appliedAtMs, isNew, update, place }];
  });

const asApplied = ({
  id,
  lamport,
  timeMs,
  appliedAtMs,
}: TailUpdate): AppliedEdit & Pick<TailUpdate, "id"> => ({
  id,
  by: id.replica,
  lamport,
  writtenMs: timeMs ?? appliedAtMs,
  appliedMs: appliedAtMs,
});

interface PlayedText {
  readonly content: Content;
  readonly written: readonly Written[];
}

/** Replays a note's updates one at a time. */
class UpdateReplayer {
  readonly clients = new Set<number>();
  readonly #session: NoteSession<never>;
  readonly #authors: NoteAuthors;
  readonly #authorship: Authorship;
  readonly #content: LiveContent;

  constructor(
    { device }: NotesHolder,
    note: DocumentId,
    snapshot: Uint8Array | undefined,
    moved: readonly MovedTextRange[],
  ) {
    this.#authors = new NoteAuthors(device.suite, note);
    // This session never edits. A corrupted note is reported when it is opened.
    this.#session = new NoteSession({ clock: device.env.clock, emit: () => {}, snapshot });
    this.#authorship = new Authorship(this.#session.doc, moved);
    this.#content = new LiveContent(noteContent(this.#session.doc));
  }

  get moved(): readonly MovedTextRange[] {
    return this.#authorship.movedIn(noteContent(this.#session.doc));
  }

  get suggestions(): readonly SuggestionState[] {
    return [...suggestionStates(this.#session.doc).values()];
  }

  get isCarrier(): boolean {
    return isCarrier(this.#session.doc);
  }

  get clocks(): Uint8Array {
    return Y.encodeStateVector(this.#session.doc);
  }

  get content(): Content {
    return this.#content.content;
  }

  sizeOf(update: TailUpdate): EditSize {
    const [authored] = this.#authors.authored([update]);
    const parts = authored && resolveUpdate(authored.update, authored.client);
    const { span, deletions = [] } = parts === undefined || isMalformed(parts) ? {} : parts;
    return {
      by: update.id.replica,
      inserted: span === undefined ? 0 : span.end - span.start,
      deleted: deletions.reduce((sum, { length }) => sum + length, 0),
    };
  }

  /** Returns whether the update's member is credited with it. */
  play(update: TailUpdate): boolean {
    let isCredited = true;
    const judge = (transaction: Y.Transaction): void => {
      if (isBookkeeping(transaction)) isCredited = false;
    };
    this.#session.doc.on("afterTransaction", judge);
    this.#session.receive(this.#authors.authored([update]));
    this.#session.doc.off("afterTransaction", judge);
    return isCredited;
  }

  text(): PlayedText {
    const written = this.#authorship.of(noteContent(this.#session.doc));
    for (const [, client] of written) this.clients.add(client);
    return { content: this.#content.content, written };
  }

  close(): void {
    this.#content.close();
    this.#session.close();
  }
}

function textOf(
  { content, written }: PlayedText,
  replicas: ReadonlyMap<number, ReplicaId>,
): PastText {
  const authors: ReplicaId[] = [];
  const letters = written.map(([count, client]) => {
    const replica = replicas.get(client);
    if (replica !== undefined && !authors.includes(replica)) authors.push(replica);
    return [count, replica === undefined ? -1 : authors.indexOf(replica)] as const;
  });
  return { content, authors, letters };
}

/** The number of client ids to try per writer session and note. A session usually has only one. */
const countersMax = 8;

/**
 * Finds the replica behind each Yjs client id. The ids are derived from writer sessions, and the
 * device knows the nonces of all sessions, even those whose entries it lacks.
 * @param updates their sessions are tried first.
 */
export async function writersOf(
  core: NotesHolder,
  note: DocumentId,
  clients: Iterable<number>,
  updates: readonly Pick<TailUpdate, "id" | "nonce">[],
): Promise<ReadonlyMap<number, ReplicaId>> {
  const { device, tag } = core;
  const writers = new Map<number, ReplicaId>();
  const left = new Set(clients);
  const find = (replica: ReplicaId, nonce: Uint8Array, counter: number): void => {
    const client = yjsClientId(peerSeed(device.suite, replica, note, nonce, counter));
    if (left.delete(client)) writers.set(client, replica);
  };
  const recent = new Map(updates.map(({ id, nonce }) => [nonce, id.replica] as const));
  for (const [nonce, replica] of recent) find(replica, nonce, 0);
  if (left.size === 0) return writers;
  const rows = await device.kv.read([stores.sessions], (tx) =>
    tx.range(stores.sessions, beginningWith(tag)),
  );
  for (let counter = 0; counter < countersMax && left.size > 0; counter++) {
    for (const { key, value } of rows) {
      find(core.signerOf(partOf<ReplicaId>(key, 1)), value as Uint8Array, counter);
      if (left.size === 0) break;
    }
  }
  return writers;
}
