/**
 * Versions of a note that another device has handed on (shared/device/handed-past.ts), among those that this one
 * has. They belong where it was given what others had made of the note, and not the way there.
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

/** What this device knows of a note's past; undefined where that is no more than the note itself tells. */
export async function pastToHandOn(
  core: NotesHolder,
  note: DocumentId,
): Promise<HandedPast | undefined> {
  const { versions, moved } = await readPast(core, note, undefined);
  if (versions.length < 2 && moved.length === 0) return undefined;
  const handed: HandedVersion[] = [];
  let letters = 0;
  // Of a long one what is newest.
  for (const each of versions.toReversed()) {
    const version = await handedVersion(core, note, each);
    if (version === undefined) continue;
    letters += version.blocks.reduce((sum, block) => sum + block.length + 1, 0);
    if (letters > handedLettersMax) break;
    handed.unshift(version);
  }
  return { note, versions: handed, moved };
}

/** In UTF-8 each takes up to three bytes, and an object has room for 32 MiB. */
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

/** Whether the device was given the note at some time, and does not know how it came to be. */
export async function lacksPast({ device, tag }: NotesHolder, note: DocumentId): Promise<boolean> {
  const { versions } = await keptVersions(device.kv, tag, note);
  if (versions.size > 0) return [...versions.values()].some(wasGiven);
  const { snapshot, pending } = await device.models.document(tag, note);
  return snapshot !== undefined && !pending;
}

/** False if nothing of it was lacking here. @param by the device that hands it on. */
export async function takePast(
  core: NotesHolder,
  { note, versions, moved }: HandedPast,
  by: { readonly replica: ReplicaId; readonly isOwn: boolean },
): Promise<boolean> {
  const { device, tag } = core;
  // What this device was given itself says how far others may tell.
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
    // What is newest has room beside what is known here. Nothing else would any editor have written.
    room -= text.content.length;
    if (room < 0) break;
    if (readNodes(text.content) === undefined) continue;
    const { letters: _, blocks: __, ...told } = version;
    // Own devices are believed in whom they had it from.
    const from = (by.isOwn ? version.from : undefined) ?? by.replica;
    // What was given to one of them has a gap before it here, too.
    const isGiven = own.has(from) && version.fromMs === sinceEver;
    const key = `${isGiven ? givenKey : ""}${by.replica} ${version.toMs} ${at}`;
    theirs.unshift({ ...told, key, from, text, bytes: text.content.length });
  }
  const joined = joinedVersions(mine.versions, theirs, isOwnWord);
  if (joined === undefined) return false;
  const newest = [...mine.versions.keys()].at(-1) ?? 0;
  // Of letters that came later this device has seen for itself who put them there.
  const given = await lettersGiven(core, note, mine.versions.values());
  const isGiven = ({ client, clock }: MovedLetters) => clock < (given.get(client) ?? 0);
  // Where a device of this person knows the note from its beginning, no other has a say.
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

/** Another device of this person has seen it for itself. */
type IsOwnWord = (version: Pick<KeptVersion, "from">) => boolean;

/**
 * All of them, oldest first; undefined if there is no place for any of `theirs`. A gap that another member has
 * told of is filled anew by who knows more, or by a device of this person; what that has told stays.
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
      // Of what stands at the end of the gap this device has the text itself; who wrote it, and when, is told.
      const isSame = dominates(last.vector, vector);
      const { by, fromMs, toMs, from } = last;
      const key = isOwnWord(last) ? last.key : version.key;
      const rest = isSame ? { ...placed, key, by, fromMs, toMs, ...(from && { from }) } : placed;
      // Others' word stays for the times of which an own device knows nothing.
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

/** What came to a device there comes after something here. */
const asMoment = <Version extends KeptVersion>(version: Version): Version =>
  version.fromMs === sinceEver ? { ...version, fromMs: version.toMs } : version;

/** What is said of letters of which nothing is known here, and only one thing of each. */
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
