/**
 * Exports a note's version history for other devices, and merges the history that they share
 * (shared/device/handed-past.ts) into this device's own. Shared versions fill the gaps where this
 * device received the note from a snapshot, without the edits that led to it.
 */
import { dominates, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { HandedPast, HandedVersion } from "@skein/shared/device/handed-past.ts";
import {
  type KeptVersion,
  keptVersions,
  type MovedLetters,
  type PlacedVersion,
  placeVersions,
  type VersionText,
  versionText,
} from "@skein/shared/device/version-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { nodesOf, readNodes } from "../../model/export/space-file.ts";
import {
  givenKey,
  keepPast,
  lettersGiven,
  type NotesHolder,
  type PastVersion,
  readPast,
  sinceEver,
  wasGiven,
} from "../notes/past.ts";
import { versionBytesMax } from "../../model/history/thinning.ts";

/**
 * Collects the note's history for sharing. Returns undefined if it adds nothing to the note itself.
 */
export async function pastToHandOn(
  core: NotesHolder,
  note: DocumentId,
): Promise<HandedPast | undefined> {
  const { versions, moved } = await readPast(core, note, undefined);
  if (versions.length < 2 && moved.length === 0) return undefined;
  const handed: HandedVersion[] = [];
  let letters = 0;
  // If the history is too long, keep the newest versions.
  for (const each of versions.toReversed()) {
    const version = await handedVersion(core, note, each);
    if (version === undefined) continue;
    letters += version.blocks.reduce((sum, block) => sum + block.length + 1, 0);
    if (letters > handedLettersMax) break;
    handed.unshift(version);
  }
  return { note, versions: handed, moved };
}

/** The limit in characters. Each takes up to three bytes in UTF-8, and an object holds 32 MiB. */
const handedLettersMax = 8_000_000;

async function handedVersion(
  { device, tag }: NotesHolder,
  note: DocumentId,
  { version, number, text }: PastVersion,
): Promise<HandedVersion | undefined> {
  const said = text ?? (number && (await versionText(device.kv, tag, note, number)));
  if (!said) return undefined;
  const nodes =
    typeof said.content === "string"
      ? (JSON.parse(said.content) as unknown[])
      : nodesOf(said.content);
  const { by, fromMs, toMs, vector, from } = version;
  return {
    ...{ by, fromMs, toMs, vector, from },
    blocks: nodes.map((node) => JSON.stringify(node)),
    letters: said.letters.map(([count, author]) => [count, said.authors[author]] as const),
  };
}

/** Whether the device ever received the note from a snapshot, and so lacks part of its history. */
export async function lacksPast({ device, tag }: NotesHolder, note: DocumentId): Promise<boolean> {
  const { versions } = await keptVersions(device.kv, tag, note);
  if (versions.size > 0) return [...versions.values()].some(wasGiven);
  const { snapshot, pending } = await device.models.document(tag, note);
  return snapshot !== undefined && !pending;
}

/**
 * Merges a shared history into the local one. Returns false if it fills no gap.
 * @param by the device that shared it.
 */
export async function takePast(
  core: NotesHolder,
  { note, versions, moved }: HandedPast,
  by: { readonly replica: ReplicaId; readonly isOwn: boolean },
): Promise<boolean> {
  const { device, tag } = core;
  // Store the local history first: its gaps limit what other devices may fill in.
  await keepPast(core, note, undefined);
  const mine = await keptVersions(device.kv, tag, note);
  let room = [...mine.versions.values()].reduce(
    (left, { from, bytes }) => (from === undefined ? left - bytes : left),
    versionBytesMax,
  );
  const own = new Set([...core.ownReplicas(), ...(by.isOwn ? [by.replica] : [])]);
  const isOwnWord: IsOwnWord = ({ from }) => from !== undefined && own.has(from);
  const theirs: Handed[] = [];
  for (const [at, version] of [...versions.entries()].toReversed()) {
    const text = textOf(version);
    // Take the newest versions that fit beside the local ones. Skip content that no editor could
    // have produced.
    room -= text.content.length;
    if (room < 0) break;
    if (readNodes(text.content) === undefined) continue;
    const { letters: _, blocks: __, ...told } = version;
    // Only the user's own devices are trusted to say where a version came from.
    const from = (by.isOwn ? version.from : undefined) ?? by.replica;
    // A version that one of those devices got from a snapshot is preceded by a gap here too.
    const isGiven = own.has(from) && version.fromMs === sinceEver;
    const key = `${isGiven ? givenKey : ""}${by.replica} ${version.toMs} ${at}`;
    theirs.unshift({ ...told, key, from, text, bytes: text.content.length });
  }
  const joined = joinedVersions(mine.versions, theirs, isOwnWord);
  if (joined === undefined) return false;
  const newest = [...mine.versions.keys()].at(-1) ?? 0;
  // Accept authorship claims only for characters that came in a snapshot. This device saw the later
  // ones being inserted.
  const given = await lettersGiven(core, note, mine.versions.values());
  const isGiven = ({ client, clock }: MovedLetters) => clock < (given.get(client) ?? 0);
  // If one of the user's devices knows the note from its start, other members' claims are ignored.
  const isOwnPast = joined.slice(0, 1).some((first) => isOwnWord(first) && !wasGiven(first));
  const known = isOwnPast && by.isOwn ? mine.moved.filter((each) => !isGiven(each)) : mine.moved;
  const said = (isOwnPast && !by.isOwn ? [] : moved).filter(isGiven).map((each) => ({
    ...each,
    length: Math.min(each.length, (given.get(each.client) ?? 0) - each.clock),
  }));
  const allMoved = [...known, ...unknownMoves(known, said)];
  return placeVersions(device.kv, tag, note, newest, joined, allMoved);
}

function textOf({ blocks, letters }: HandedVersion): VersionText {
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

type Handed = KeptVersion & { readonly text: VersionText };

/** Whether another of the user's devices observed the version itself. */
type IsOwnWord = (version: Pick<KeptVersion, "from">) => boolean;

/**
 * Returns the merged versions, oldest first, or undefined if none of `theirs` fits into a gap. A
 * gap that another member has filled is refilled from a source with more versions, or from one of
 * the user's devices. Versions from the user's devices are never replaced.
 */
function joinedVersions(
  mine: ReadonlyMap<number, KeptVersion>,
  theirs: readonly Handed[],
  isOwnWord: IsOwnWord,
): readonly PlacedVersion[] | undefined {
  const joined: PlacedVersion[] = [];
  let known: VersionVector = new Map();
  let told: PlacedVersion[] = [];
  let isMore = false;
  for (const [number, version] of mine) {
    const placed = { ...version, text: number };
    if (version.from !== undefined && !isOwnWord(version) && !wasGiven(version)) {
      told.push(placed);
      continue;
    }
    const { vector } = version;
    const way = wasGiven(version)
      ? theirs.filter((each) => !dominates(known, each.vector) && dominates(vector, each.vector))
      : [];
    const [first, last] = [way[0], way.at(-1)];
    const isLonger = way.length > told.length + (version.from === undefined ? 0 : 1);
    const isOwn = way.some(isOwnWord) && !isOwnWord(version);
    if (first !== undefined && last !== undefined && (isLonger || isOwn)) {
      isMore = true;
      // This device has its own text for the version at the end of the gap. Only its authors and
      // times are taken from the shared one.
      const isSame = dominates(last.vector, vector);
      const { by, fromMs, toMs, from } = last;
      const key = isOwnWord(last) ? last.key : version.key;
      const rest = isSame ? { ...placed, key, by, fromMs, toMs, ...(from && { from }) } : placed;
      // Keep other members' versions for the periods that the user's own device does not cover.
      const before = told.filter((each) => wasGiven(first) && isBefore(each, first));
      const behind = told.filter((each) => isOwn && isBefore(last, each));
      const all = [...before, ...(isSame ? way.slice(0, -1) : way), ...behind, rest];
      joined.push(...all.map((each, at) => (known.size + at === 0 ? each : asMoment(each))));
    } else joined.push(...told, placed);
    told = [];
    known = vector;
  }
  return isMore ? [...joined, ...told] : undefined;
}

const isBefore = ({ vector: one }: KeptVersion, { vector: other }: KeptVersion): boolean =>
  dominates(other, one) && !dominates(one, other);

/** Gives a version from a snapshot a start time, because it now follows other versions. */
const asMoment = <Version extends KeptVersion>(version: Version): Version =>
  version.fromMs === sinceEver ? { ...version, fromMs: version.toMs } : version;

/** Returns the claimed moves that overlap neither a known move nor each other. */
function unknownMoves(
  known: readonly MovedLetters[],
  said: readonly MovedLetters[],
): readonly MovedLetters[] {
  const knownBy = Map.groupBy(known, ({ client }) => client);
  return [...Map.groupBy(said, ({ client }) => client)].flatMap(([client, theirs]) => {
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

const byClock = (a: MovedLetters, b: MovedLetters): number => a.clock - b.clock;
const endOf = (moved: MovedLetters | undefined): number =>
  moved === undefined ? 0 : moved.clock + moved.length;
