/**
 * What a note said earlier, as far as this device knows: versions that it has kept, and those that follow from
 * the updates since. These are played back one after the other, so that nothing need be written down while
 * people write; before a snapshot takes their place, what they tell is kept (`keepPast`).
 */
import * as Y from "yjs";
import { dominates, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { peerSeed, yjsClientId } from "@skein/shared/crdt/engine/peer.ts";
import { NoteAuthors } from "@skein/shared/device/authored-updates.ts";
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { TailUpdate } from "@skein/shared/device/tail-rows.ts";
import {
  changeVersions,
  type KeptVersion,
  keptVersions,
  type MovedLetters,
  type VersionText,
} from "@skein/shared/device/version-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { endsInitialText } from "@skein/shared/note/initial-text.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { type Content, sizeOf } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { nodesOf } from "../../model/export/space-file.ts";
import type { Device } from "../core/device.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { Authorship, type Written } from "../../model/history/authorship.ts";
import { continues, joined, type Sitting, sittingsOf } from "../../model/history/sittings.ts";
import { thinned } from "../../model/history/thinning.ts";

/** What of a space is needed for that. */
export interface NotesHolder extends Pick<
  SpaceCore,
  "tag" | "ownReplicas" | "memberOf" | "signerOf"
> {
  readonly device: Pick<Device, "kv" | "models" | "suite" | "env">;
}

export interface PastVersion {
  readonly version: KeptVersion;
  /** In the database; undefined for one that is not kept yet. */
  readonly number: number | undefined;
  /** Of those that are not kept yet. */
  readonly text: PastText | undefined;
  /** Somebody else had a part in it since this person last looked. */
  readonly isNew: boolean;
}

/** What it said, and who had written that (`VersionText`). */
export type PastText = Omit<VersionText, "content"> & { readonly content: Content };

export interface Past {
  /** Oldest first. */
  readonly versions: readonly PastVersion[];
  /** A kept version that went on since: it is told by a later one. */
  readonly replaced: number | undefined;
  /** Number of the newest kept version. */
  readonly newest: number;
  readonly moved: readonly MovedLetters[];
}

/** `fromMs` of what a note said when a device began to know it. */
export const sinceEver = 0;

/** Begins the key of a version that a device was given, without the way there. */
export const givenKey = "came ";

/** Begins the key of the version that a note was imported or copied as. */
const initialKey = "initial ";

const isInitial = ({ key }: KeptVersion): boolean => key.startsWith(initialKey);

export const wasGiven = ({ key }: Pick<KeptVersion, "key">): boolean => key.startsWith(givenKey);

/** @param seen how far this person had read when they came; undefined if that is of no interest. */
export async function readPast(
  core: NotesHolder,
  note: DocumentId,
  seen: VersionVector | undefined,
): Promise<Past> {
  const { device, tag } = core;
  const own = core.ownReplicas();
  const isNew = (replica: ReplicaId, seq: number): boolean =>
    seen !== undefined && !own.has(replica) && seq > (seen.get(replica) ?? 0);
  const [{ versions: kept, moved }, state] = await Promise.all([
    keptVersions(device.kv, tag, note),
    device.models.document(tag, note),
  ]);
  const before = [...kept].map(([number, version]): PastVersion => ({
    ...{ version, number, text: undefined },
    isNew: [...version.vector].some(([replica, seq]) => isNew(replica, seq)),
  }));
  const newest = before.at(-1)?.number ?? 0;
  if (state.pending) return { versions: before, replaced: undefined, newest, moved };

  const vector = new Map<ReplicaId, number>(before.at(-1)?.version.vector);
  const told = new Map(vector);
  const player = new Player(core, note, state.snapshot?.bytes, moved);
  const fresh: (Pick<KeptVersion, "key" | "vector" | "clocks"> & {
    sitting: Sitting;
    text: PlayedText;
  })[] = [];
  const strokes = strokesOf(core, state.updates, (update) => {
    const { replica, seq } = update.id;
    return { isTold: seq <= (told.get(replica) ?? 0), isNew: isNew(replica, seq) };
  });
  if (state.snapshot !== undefined && !dominates(told, state.snapshot.vector)) {
    // The device was given what others had made of it meanwhile, and not the way there.
    const came = [...state.snapshot.vector].filter(([log, seq]) => seq > (told.get(log) ?? 0));
    for (const [replica, seq] of came) vector.set(replica, seq);
    const clocks = await device.models.clocks(tag);
    const lastMs = Math.max(0, ...came.map(([replica]) => clocks.get(replica) ?? 0));
    const nextMs = strokes[0]?.atMs ?? device.env.clock.now();
    const toMs = lastMs === 0 ? nextMs : Math.min(lastMs, nextMs);
    fresh.push({
      sitting: {
        by: came.map(([replica]) => replica),
        fromMs: kept.size === 0 ? sinceEver : toMs,
        toMs,
        isNew: came.some(([replica, seq]) => isNew(replica, seq)),
      },
      key: `${givenKey}${state.snapshot.upTo}`,
      vector: new Map(vector),
      clocks: player.clocks,
      text: player.text(),
    });
  }
  // What is told already has to be played all the same: it comes first, and makes no version.
  const initial = strokes.findIndex(({ update }) => endsInitialText(update.payload)) + 1;
  const sittings = [
    ...sittingsOf(strokes.slice(0, initial)),
    ...sittingsOf(strokes.slice(initial)).map((each) => ({ ...each, at: each.at + initial })),
  ];
  let at = 0;
  for (const [index, sitting] of sittings.entries()) {
    const end = strokes[sittings[index + 1]?.at ?? strokes.length]?.place ?? state.updates.length;
    for (; at < end; at++) {
      const update = state.updates[at];
      if (update === undefined) continue;
      player.play(update);
      const { replica, seq } = update.id;
      vector.set(replica, Math.max(seq, vector.get(replica) ?? 0));
    }
    const first = strokes[sitting.at]?.update.id;
    const key = `${sitting.at < initial ? initialKey : ""}${first?.replica}:${first?.seq}:${first?.index}`;
    fresh.push({ sitting, key, vector: new Map(vector), text: player.text() });
  }
  for (; at < state.updates.length; at++) {
    const update = state.updates[at];
    if (update !== undefined) player.play(update);
  }
  const authors = await writersOf(core, note, player.clients, state.updates);
  const movedNow = player.moved;
  player.close();

  const replicas = new Map(strokes.map(({ by, update }) => [by, update.id.replica] as const));
  const replicaOf = (name: string) => replicas.get(name) ?? (name as ReplicaId);
  const made = fresh.map(({ sitting, text: played, ...known }): PastVersion => {
    const text = textOf(played, authors);
    const by = sitting.by.map(replicaOf);
    const { fromMs, toMs } = sitting;
    const version = { ...known, by, fromMs, toMs, bytes: sizeOf(text.content) };
    return { version, number: undefined, text, isNew: sitting.isNew };
  });

  // Whoever wrote on after a snapshot was made is still at the same sitting.
  const [last, next] = [before.at(-1), made[0]];
  const isOurs = last?.version.from === undefined;
  if (last === undefined || next === undefined || last.isNew !== next.isNew || !isOurs) {
    return { versions: [...before, ...made], replaced: undefined, newest, moved: movedNow };
  }
  const [one, other] = [last, next].map((each) => sittingOf(core, each));
  if (
    one === undefined ||
    other === undefined ||
    isInitial(last.version) ||
    !continues(one, other)
  ) {
    return { versions: [...before, ...made], replaced: undefined, newest, moved: movedNow };
  }
  const { fromMs, toMs } = joined(one, other);
  const { key } = isInitial(next.version) ? next.version : last.version;
  const version = { ...last.version, ...next.version, key, fromMs, toMs };
  const versions = [...before.slice(0, -1), { ...next, version }, ...made.slice(1)];
  return { versions, replaced: last.number, newest, moved: movedNow };
}

/** By client id how many letters there were when the device was last given the note. */
export async function lettersGiven(
  core: NotesHolder,
  note: DocumentId,
  kept: Iterable<KeptVersion>,
): Promise<ReadonlyMap<number, number>> {
  const known = [...kept].findLast(({ clocks }) => clocks !== undefined)?.clocks;
  if (known !== undefined) return Y.decodeStateVector(known);
  // Earlier versions of the app kept none: no more than there are now.
  const { snapshot } = await core.device.models.document(core.tag, note);
  const player = new Player(core, note, snapshot?.bytes, []);
  const { clocks } = player;
  player.close();
  return Y.decodeStateVector(clocks);
}

/** Whose letters others have moved, as far as this device saw it. */
export async function movedLetters(
  core: NotesHolder,
  note: DocumentId,
): Promise<readonly MovedLetters[]> {
  const { device, tag } = core;
  const [{ moved }, { snapshot, updates, pending }] = await Promise.all([
    keptVersions(device.kv, tag, note),
    device.models.document(tag, note),
  ]);
  if (pending) return moved;
  const player = new Player(core, note, snapshot?.bytes, moved);
  for (const update of updates) player.play(update);
  const all = player.moved;
  player.close();
  return all;
}

/**
 * Before a snapshot takes the place of updates: what they tell of the past is kept.
 * @param seen so that a version ends where this person has read to; undefined if nobody knows.
 */
export async function keepPast(
  core: NotesHolder,
  note: DocumentId,
  seen: VersionVector | undefined,
): Promise<void> {
  const { versions, replaced, newest, moved } = await readPast(core, note, seen);
  if (versions.every(({ number }) => number !== undefined)) return;
  const all = versions.map(({ version }) => version);
  // History from another device does not say whether its oldest version was imported.
  const pinned = all[0]?.from === undefined ? all.findLastIndex(isInitial) : 0;
  const gone = thinned(all, core.device.env.clock.now(), pinned);
  const told = new Map<number, KeptVersion>();
  const added: (KeptVersion & { readonly text: VersionText })[] = [];
  let absorbed: KeptVersion | undefined;
  for (const [at, { version, number, text }] of versions.entries()) {
    // Who changed something between two versions that stay is named with the later one.
    const whole: KeptVersion =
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

function kept(version: KeptVersion, text: PastText): KeptVersion & { readonly text: VersionText } {
  const content = JSON.stringify(nodesOf(text.content));
  return { ...version, bytes: content.length, text: { ...text, content } };
}

/** Before all of a space is replaced by what somebody else has made of it. */
export async function keepPasts(core: SpaceCore): Promise<void> {
  for (const { document, updates } of await core.device.models.tails(core.tag)) {
    if (updates > 0 && document !== core.documents.catalog) {
      await keepPast(core, document, undefined);
    }
  }
}

const sittingOf = (core: NotesHolder, { version, isNew }: PastVersion): Sitting => ({
  by: version.by.map((replica) => core.memberOf(replica) ?? replica),
  fromMs: version.fromMs,
  toMs: version.toMs,
  isNew,
});

interface PlacedStroke {
  readonly by: string;
  readonly atMs: number;
  readonly isNew: boolean;
  readonly update: TailUpdate;
  /** In the tail. */
  readonly place: number;
}

const strokesOf = (
  core: NotesHolder,
  updates: readonly TailUpdate[],
  know: (update: TailUpdate) => { readonly isTold: boolean; readonly isNew: boolean },
): readonly PlacedStroke[] =>
  updates.flatMap((update, place) => {
    const { isTold, isNew } = know(update);
    if (isTold) return [];
    const { replica } = update.id;
    const by = core.memberOf(replica) ?? replica;
    return [{ by, atMs: update.timeMs ?? update.appliedAtMs, isNew, update, place }];
  });

interface PlayedText {
  readonly content: Content;
  readonly written: readonly Written[];
}

/** The note's document, brought from one moment to the next. */
class Player {
  readonly clients = new Set<number>();
  readonly #session: NoteSession<never>;
  readonly #authors: NoteAuthors;
  readonly #authorship: Authorship;
  readonly #content: LiveContent;

  constructor(
    { device }: NotesHolder,
    note: DocumentId,
    snapshot: Uint8Array | undefined,
    moved: readonly MovedLetters[],
  ) {
    this.#authors = new NoteAuthors(device.suite, note);
    // Nobody edits here; that a note is damaged is told to who opens it.
    this.#session = new NoteSession({ clock: device.env.clock, emit: () => {}, snapshot });
    this.#authorship = new Authorship(this.#session.doc, moved);
    this.#content = new LiveContent(noteContent(this.#session.doc));
  }

  get moved(): readonly MovedLetters[] {
    return this.#authorship.movedIn(noteContent(this.#session.doc));
  }

  get clocks(): Uint8Array {
    return Y.encodeStateVector(this.#session.doc);
  }

  play(update: TailUpdate): void {
    this.#session.receive(this.#authors.authored([update]));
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

/** Ids that one writer session has in a note: mostly one. */
const countersMax = 8;

/**
 * Whose client ids those are. They derive from writer sessions, and the device knows the nonces of all that ever
 * were, also where it has none of the entries.
 * @param updates in which they are looked for first.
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
