/** Reads a note's stored updates, and finds those that may have crossed. It needs no document. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { AuthoredUpdate } from "@skein/shared/crdt/engine/yjs-document.ts";
import {
  type ClockSpan,
  type Deletion,
  joinUpdates,
  resolveUpdate,
} from "@skein/shared/crdt/engine/yjs-update.ts";
import { isProgramEdit } from "@skein/shared/note/program-edits.ts";
import { settlementPrefix } from "@skein/shared/note/settlements.ts";
import * as Y from "yjs";
import { type CharId, isIn, isText } from "../history/cuts.ts";

export interface StoredUpdate extends Stamp, AuthoredUpdate {
  /** Its position in the order in which this device applied the note's updates. */
  readonly number: number;
}

export interface Edit extends StoredUpdate {
  readonly span: ClockSpan | undefined;
  readonly deletions: readonly Deletion[];
  /** What it inserts. Empty for a large update, such as a paste. */
  readonly items: readonly Y.Item[];
  readonly isProgram: boolean;
  readonly isSettlement: boolean;
}

/** Two edits at one place. */
export interface Suspects {
  readonly edits: readonly [Edit, Edit];
  /** Both delete one item, so neither author had seen the other edit, whatever the logs say. */
  readonly isProven: boolean;
}

const decodedBytesMax = 8_192;

/** An edit that does not fit one update fills all but the last to more than this. */
const partBytesMin = 32_768;

/** An update ends with its deletions, and an empty list of them is a zero. */
export const mayCross = ({ update }: StoredUpdate): boolean =>
  update.length <= decodedBytesMax || update.at(-1) !== 0;

/** @param isWanted skips the cost of reading the other updates. */
export function editsOf(
  updates: readonly StoredUpdate[],
  isWanted: (update: StoredUpdate) => boolean = () => true,
): readonly Edit[] {
  const programs = programUpdates(updates);
  return updates.filter(isWanted).flatMap((stored) => {
    const { client, update } = stored;
    const parts = resolveUpdate(update, client);
    if (isMalformed(parts)) return [];
    const { structs = [] } =
      update.length > decodedBytesMax ? {} : Y.decodeUpdate(joinUpdates(client, [parts]));
    const items = structs.filter((struct) => struct instanceof Y.Item);
    const isSettlement = items.some(({ parentSub }) => parentSub?.startsWith(settlementPrefix));
    const { span, deletions } = parts;
    return [{ ...stored, span, deletions, items, isProgram: programs.has(stored), isSettlement }];
  });
}

/** Only one part of a large edit has the mark. */
function programUpdates(updates: readonly StoredUpdate[]): ReadonlySet<StoredUpdate> {
  const edits: StoredUpdate[][] = [];
  for (const own of Map.groupBy(updates, ({ client }) => client).values()) {
    for (const [at, stored] of own.entries()) {
      if ((own[at - 1]?.update.length ?? 0) < partBytesMin) edits.push([]);
      edits.at(-1)?.push(stored);
    }
  }
  return new Set(edits.filter((parts) => parts.some(({ update }) => isProgramEdit(update))).flat());
}

const deletes = ({ deletions }: Edit, char: CharId | null): boolean =>
  char !== null && deletions.some((range) => isIn(range, range.length, char));

export function suspectsIn(all: readonly Edit[]): readonly Suspects[] {
  const edits = all.filter(({ isSettlement }) => !isSettlement);
  const unproven = edits
    .filter(({ isProgram }) => isProgram)
    .flatMap((program) =>
      edits
        .filter((other) => other.client !== program.client)
        .filter((other) => typesAt(other, program) || linksWith(other, program))
        .map((other): Suspects => ({ edits: [program, other], isProven: false })),
    );
  return [...doubleDeletions(edits), ...unproven];
}

/** For each edit, the last later edit of each other writer that deletes one of the same items. */
function doubleDeletions(edits: readonly Edit[]): readonly Suspects[] {
  const ranges = edits
    .flatMap((edit) => edit.deletions.map((range) => ({ ...range, edit })))
    .toSorted((a, b) => a.client - b.client || a.clock - b.clock);
  const pairs = new Map<string, readonly [Edit, Edit]>();
  let open: typeof ranges = [];
  for (const range of ranges) {
    open = open.filter((earlier) => isIn(earlier, earlier.length, range));
    for (const { edit } of open.filter(({ edit }) => edit.client !== range.edit.client)) {
      const [first, second] =
        edit.number < range.edit.number ? [edit, range.edit] : [range.edit, edit];
      const key = `${first.number} ${second.client}`;
      if (second.number > (pairs.get(key)?.[1].number ?? 0)) pairs.set(key, [first, second]);
    }
    open.push(range);
  }
  return Array.from(pairs.values(), (pair) => ({ edits: pair, isProven: true }));
}

/** Whether a person typed against a character that the program deleted. */
const typesAt = (typist: Edit, program: Edit): boolean =>
  !typist.isProgram &&
  typist.items.some(
    (item) =>
      isText(item) &&
      deletes(program, item.origin ?? item.rightOrigin) &&
      !deletes(program, item.id),
  );

export const isLinkMarker = ({ content }: Y.Item): boolean =>
  content instanceof Y.ContentFormat && content.key === "link";

/** Whether both start a link at one place. */
const linksWith = (a: Edit, b: Edit): boolean =>
  a.items.some(
    (one) =>
      isLinkMarker(one) &&
      b.items.some((other) => isLinkMarker(other) && Y.compareIDs(one.origin, other.origin)),
  );
