/**
 * Exports a note's version history for other devices, and merges the history that they share
 * (read-models/shared-note-history.ts) into this device's own. Shared versions fill the gaps where this
 * device received the note from a snapshot, without the edits that led to it.
 */
import { dominates, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type {
  SharedNoteHistory,
  SharedNoteVersion,
} from "@skein/shared/read-models/shared-note-history.ts";
import {
  type StoredVersion,
  readStoredVersions,
  type MovedTextRange,
  type PlacedVersion,
  placeVersions,
  type VersionText,
  versionText,
} from "@skein/shared/read-models/version-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { nodesOf, readNodes } from "../../model/export/space-file.ts";
import {
  fromSnapshotKeyPrefix,
  storeNoteHistory,
  clocksAtLastSnapshot,
  type NotesHolder,
  type PastVersion,
  readNoteHistory,
  unknownStartMs,
  cameFromSnapshot,
} from "../notes/past.ts";
import { versionBytesMax } from "../../model/history/thinning.ts";

/**
 * Collects the note's history for sharing. Returns undefined if it adds nothing to the note itself.
 */
export async function historyToShare(
  core: NotesHolder,
  note: DocumentId,
): Promise<SharedNoteHistory | undefined> {
  const { versions, moved } = await readNoteHistory(core, note, undefined);
  if (versions.length < 2 && moved.length === 0) return undefined;
  return { note, versions: await newestVersions(core, note, versions), moved };
}

/** Reads the versions' text. If the history is too long, it keeps the newest. */
export async function newestVersions(
  core: NotesHolder,
  note: DocumentId,
  versions: readonly PastVersion[],
): Promise<SharedNoteVersion[]> {
  const handed: SharedNoteVersion[] = [];
  let letters = 0;
  for (const each of versions.toReversed()) {
    const version = await handedVersion(core, note, each);
    if (version === undefined) continue;
    letters += version.blocks.reduce((sum, block) => sum + block.length + 1, 0);
    if (letters > sharedCharactersMax) break;
    handed.unshift(version);
  }
  return handed;
}

/** The limit in characters. Each takes up to three bytes in UTF-8, and an object holds 32 MiB. */
const sharedCharactersMax = 8_000_000;

async function handedVersion(
  { device, tag }: NotesHolder,
  note: DocumentId,
  { version, number, text }: PastVersion,
): Promise<SharedNoteVersion | undefined> {
  const claimed = text ?? (number && (await versionText(device.kv, tag, note, number)));
  if (!claimed) return undefined;
  const nodes =
    typeof claimed.content === "string"
      ? (JSON.parse(claimed.content) as unknown[])
      : nodesOf(claimed.content);
  const { by, fromMs, toMs, vector, from } = version;
  return {
    by,
    fromMs,
    toMs,
    vector,
    from,
    blocks: nodes.map((node) => JSON.stringify(node)),
    letters: claimed.letters.map(([count, author]) => [count, claimed.authors[author]] as const),
  };
}

/** Whether the device ever received the note from a snapshot, and so lacks part of its history. */
export async function lacksHistory(
  { device, tag }: NotesHolder,
  note: DocumentId,
): Promise<boolean> {
  const { versions } = await readStoredVersions(device.kv, tag, note);
  if (versions.size > 0) return [...versions.values()].some(cameFromSnapshot);
  const { snapshot, pending } = await device.models.document(tag, note);
  return snapshot !== undefined && !pending;
}

/**
 * Merges a shared history into the local one. Returns false if it fills no gap.
 * @param by the device that shared it.
 */
export async function mergeSharedHistory(
  core: NotesHolder,
  { note, versions, moved }: SharedNoteHistory,
  by: { readonly replica: ReplicaId; readonly isOwn: boolean },
): Promise<boolean> {
  const { device, tag } = core;
  // Store the local history first: its gaps limit what other devices may fill in.
  await storeNoteHistory(core, note, undefined);
  const mine = await readStoredVersions(device.kv, tag, note);
  let bytesLeft = [...mine.versions.values()].reduce(
    (left, { from, bytes }) => (from === undefined ? left - bytes : left),
    versionBytesMax,
  );
  const own = new Set([...core.ownReplicas(), ...(by.isOwn ? [by.replica] : [])]);
  const isFirsthand: IsFirsthand = ({ from }) => from !== undefined && own.has(from);
  const theirs: Handed[] = [];
  for (const [at, version] of [...versions.entries()].toReversed()) {
    const text = textOf(version);
    // Take the newest versions that fit beside the local ones. Skip content that no editor could
    // have produced.
    bytesLeft -= text.content.length;
    if (bytesLeft < 0) break;
    if (readNodes(text.content) === undefined) continue;
    const { letters: _, blocks: __, ...reported } = version;
    // Only the user's own devices are trusted to say where a version came from.
    const from = (by.isOwn ? version.from : undefined) ?? by.replica;
    // A version that one of those devices got from a snapshot is preceded by a gap here too.
    const isGiven = own.has(from) && version.fromMs === unknownStartMs;
    const key = `${isGiven ? fromSnapshotKeyPrefix : ""}${by.replica} ${version.toMs} ${at}`;
    theirs.unshift({ ...reported, key, from, text, bytes: text.content.length });
  }
  const joined = joinedVersions(mine.versions, theirs, isFirsthand);
  if (joined === undefined) return false;
  const newest = [...mine.versions.keys()].at(-1) ?? 0;
  // Accept authorship claims only for characters that came in a snapshot. This device saw the later
  // ones being inserted.
  const given = await clocksAtLastSnapshot(core, note, mine.versions.values());
  const isGiven = ({ client, clock }: MovedTextRange) => clock < (given.get(client) ?? 0);
  // If one of the user's devices knows the note from its start, other members' claims about who
  // wrote moved text are ignored.
  const isOwnPast = joined
    .slice(0, 1)
    .some((first) => isFirsthand(first) && !cameFromSnapshot(first));
  const known = isOwnPast && by.isOwn ? mine.moved.filter((each) => !isGiven(each)) : mine.moved;
  const claimed = (isOwnPast && !by.isOwn ? [] : moved).filter(isGiven).map((each) => ({
    ...each,
    length: Math.min(each.length, (given.get(each.client) ?? 0) - each.clock),
  }));
  const allMoved = [...known, ...unknownMoves(known, claimed)];
  return placeVersions(device.kv, tag, note, newest, joined, allMoved);
}

function textOf({ blocks, letters }: SharedNoteVersion): VersionText {
  const authors = [...new Set(letters.flatMap(([, author]) => author ?? []))];
  const placeOf = new Map(authors.map((author, at) => [author, at] as const));
  return {
    content: `[${blocks.join()}]`,
    authors,
    letters: letters.map(([count, author]) => [
      count,
      author === undefined ? -1 : (placeOf.get(author) ?? -1),
    ]),
  };
}

type Handed = StoredVersion & { readonly text: VersionText };

/** Whether another of the user's devices observed the version itself. */
type IsFirsthand = (version: Pick<StoredVersion, "from">) => boolean;

/**
 * Returns the merged versions, oldest first, or undefined if none of `theirs` fits into a gap. A
 * gap that another member has filled is refilled from a source with more versions, or from one of
 * the user's devices. Versions from the user's devices are never replaced.
 */
function joinedVersions(
  mine: ReadonlyMap<number, StoredVersion>,
  theirs: readonly Handed[],
  isFirsthand: IsFirsthand,
): readonly PlacedVersion[] | undefined {
  const joined: PlacedVersion[] = [];
  let known: VersionVector = new Map();
  let reported: PlacedVersion[] = [];
  let isMore = false;
  for (const [number, version] of mine) {
    const placed = { ...version, text: number };
    if (version.from !== undefined && !isFirsthand(version) && !cameFromSnapshot(version)) {
      reported.push(placed);
      continue;
    }
    const { vector } = version;
    const gapVersions = cameFromSnapshot(version)
      ? theirs.filter((each) => !dominates(known, each.vector) && dominates(vector, each.vector))
      : [];
    const [first, last] = [gapVersions[0], gapVersions.at(-1)];
    const isLonger = gapVersions.length > reported.length + (version.from === undefined ? 0 : 1);
    const isOwn = gapVersions.some(isFirsthand) && !isFirsthand(version);
    if (first !== undefined && last !== undefined && (isLonger || isOwn)) {
      isMore = true;
      // This device has its own text for the version at the end of the gap. Only its authors and
      // times are taken from the shared one.
      const isSame = dominates(last.vector, vector);
      const { by, fromMs, toMs, from } = last;
      const key = isFirsthand(last) ? last.key : version.key;
      const rest = isSame ? { ...placed, key, by, fromMs, toMs, ...(from && { from }) } : placed;
      // Keep other members' versions for the periods that the user's own device does not cover.
      const before = reported.filter((each) => cameFromSnapshot(first) && isBefore(each, first));
      const behind = reported.filter((each) => isOwn && isBefore(last, each));
      const all = [
        ...before,
        ...(isSame ? gapVersions.slice(0, -1) : gapVersions),
        ...behind,
        rest,
      ];
      joined.push(...all.map((each, at) => (known.size + at === 0 ? each : asMoment(each))));
    } else joined.push(...reported, placed);
    reported = [];
    known = vector;
  }
  return isMore ? [...joined, ...reported] : undefined;
}

const isBefore = ({ vector: one }: StoredVersion, { vector: other }: StoredVersion): boolean =>
  dominates(other, one) && !dominates(one, other);

/** Gives a version from a snapshot a start time, because it now follows other versions. */
const asMoment = <Version extends StoredVersion>(version: Version): Version =>
  version.fromMs === unknownStartMs ? { ...version, fromMs: version.toMs } : version;

/** Returns the claimed ranges of moved text that overlap neither a known range nor each other. */
function unknownMoves(
  known: readonly MovedTextRange[],
  claimed: readonly MovedTextRange[],
): readonly MovedTextRange[] {
  const knownBy = Map.groupBy(known, ({ client }) => client);
  return [...Map.groupBy(claimed, ({ client }) => client)].flatMap(([client, theirs]) => {
    const ours = (knownBy.get(client) ?? []).toSorted(byClock);
    let [at, end] = [0, 0];
    return theirs.toSorted(byClock).filter((each) => {
      while ((ours[at]?.clock ?? Number.POSITIVE_INFINITY) < each.clock) {
        end = Math.max(end, endOf(ours[at]));
        at++;
      }
      const isNew = end <= each.clock && (ours[at]?.clock ?? endOf(each)) >= endOf(each);
      if (isNew) end = endOf(each);
      return isNew && each.length > 0;
    });
  });
}

const byClock = (a: MovedTextRange, b: MovedTextRange): number => a.clock - b.clock;
const endOf = (moved: MovedTextRange | undefined): number =>
  moved === undefined ? 0 : moved.clock + moved.length;
