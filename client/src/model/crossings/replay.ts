/** A note with the text that its stored edits deleted, and with who inserted and deleted each character. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { type AuthoredUpdate, YjsDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import type { Deletion } from "@skein/shared/crdt/engine/yjs-update.ts";
import { contextsIn } from "@skein/shared/note/edit-context.ts";
import { defineNote } from "@skein/shared/note/note-schema.ts";
import * as Y from "yjs";
import { type CharId, itemOf } from "../history/cuts.ts";
import { type Edit, editsOf, rangeOf, type Version } from "./edits.ts";
import type { MergeInput } from "./merge-input.ts";

/** A UTF-16 unit of a line, or a marker at which formatting changes. */
export interface Unit extends CharId {
  readonly line: Y.XmlText;
  /** Empty for a marker. */
  readonly text: string;
  readonly marker: Y.ContentFormat | undefined;
  readonly isVisible: boolean;
  /** Undefined if the snapshot has it. */
  readonly inserter: Edit | undefined;
  readonly deleters: readonly Edit[];
}

interface Range extends Deletion {
  readonly edit: Edit;
}

/** The insertions and deletions that cover a part of an item, and their edits. */
interface Changes {
  readonly insertions: Range[];
  readonly deletions: Range[];
  readonly edits: Edit[];
}

const nobody: readonly Edit[] = [];

export class Replay {
  readonly doc: Y.Doc;
  readonly edits: readonly Edit[];
  /** Each client's insertions, in the order of their clocks. */
  readonly #insertions = new Map<number, Range[]>();
  readonly #changes = new Map<Y.Item, Changes>();
  readonly #firstUnits = new Map<Y.Item, number>();
  readonly #lines = new Map<Y.XmlText, readonly Unit[]>();

  /** @param edits those of `input`, if the caller has read them. */
  constructor(input: MergeInput, edits?: readonly Edit[]) {
    const document = new YjsDocument();
    this.doc = document.doc;
    this.doc.gc = false;
    defineNote(this.doc);
    if (input.snapshot !== undefined) document.load(input.snapshot);
    const contexts = contextsIn(this.doc);
    this.edits = edits ?? editsOf(input, () => contexts);
    let updates: AuthoredUpdate[] = [];
    for (const edit of this.edits) {
      if ("state" in edit.step) {
        document.apply(updates);
        updates = [];
        loadAsEdit(document, edit.step.state, edit);
      } else
        updates.push({
          client: edit.step.client,
          update: edit.step.update,
          resolved: edit.resolved,
        });
    }
    document.apply(updates);
    for (const edit of this.edits) this.#addInsertions(edit);
    for (const [client, ranges] of this.#insertions) this.#index(client, ranges, "insertions");
    for (const edit of this.edits)
      for (const { client, clock, length } of edit.deletions)
        this.#index(client, [{ client, clock, length, edit }], "deletions");
  }

  #addInsertions(edit: Edit): void {
    for (const { client, clock, length } of edit.insertions) {
      const ranges = getOrInsert(this.#insertions, client, () => []);
      const last = ranges.at(-1);
      // An update can be repeated, or be part of an earlier snapshot.
      if (last === undefined || clock >= last.clock + last.length)
        ranges.push({ client, clock, length, edit });
    }
  }

  /** Adds each range to the items that it covers a part of. The ranges ascend and do not overlap. */
  #index(client: number, ranges: readonly Range[], kind: "insertions" | "deletions"): void {
    const structs = this.doc.store.clients.get(client) ?? [];
    const [first] = ranges;
    if (first === undefined || Y.getState(this.doc.store, client) <= first.clock) return;
    let at = Y.findIndexSS(structs, first.clock);
    for (const range of ranges) {
      const end = range.clock + range.length;
      for (let struct = structs[at]; struct && struct.id.clock < end; struct = structs[++at]) {
        const structEnd = struct.id.clock + struct.length;
        if (structEnd > range.clock && struct instanceof Y.Item) {
          const changes = getOrInsert(this.#changes, struct, noChanges);
          changes[kind].push(range);
          if (kind === "insertions" || struct.deleted) changes.edits.push(range.edit);
        }
        if (structEnd > end) break;
      }
    }
  }

  /** The items that the stored edits inserted or deleted a part of. */
  get changes(): ReadonlyMap<Y.Item, { readonly edits: readonly Edit[] }> {
    return this.#changes;
  }

  inserterOf({ client, clock }: CharId): Edit | undefined {
    const ranges = this.#insertions.get(client) ?? [];
    let [low, high] = [0, ranges.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      const range = ranges[middle] as Range;
      if (range.clock + range.length <= clock) low = middle + 1;
      else high = middle;
    }
    return covers(ranges[low], clock) ? ranges[low]?.edit : undefined;
  }

  deletersOf(item: Y.Item, clock = item.lastId.clock): readonly Edit[] {
    return editsAt(this.#changes.get(item)?.deletions, clock);
  }

  /** The edits that inserted or deleted a part of an item. */
  editsOf(item: Y.Item): readonly Edit[] {
    return this.#changes.get(item)?.edits ?? nobody;
  }

  /** Leaves out text that was deleted before the snapshot, or before it was ever sent. */
  unitsOf(line: Y.XmlText): readonly Unit[] {
    return getOrInsert(this.#lines, line, () => {
      const units: Unit[] = [];
      for (let item = line._start; item !== null; item = item.right)
        this.#addUnits(units, line, item);
      return units;
    });
  }

  /** Undefined if the character's text is not stored. */
  unitAt(char: CharId): Unit | undefined {
    const item = itemOf(this.doc, char);
    if (!(item?.parent instanceof Y.XmlText && item.content instanceof Y.ContentString))
      return undefined;
    const units = this.unitsOf(item.parent);
    return units[(this.#firstUnits.get(item) ?? Number.NaN) + char.clock - item.id.clock];
  }

  #addUnits(units: Unit[], line: Y.XmlText, item: Y.Item): void {
    const { content, id, length, deleted } = item;
    const marker = content instanceof Y.ContentFormat ? content : undefined;
    const string = content instanceof Y.ContentString ? content.str : "";
    if (marker === undefined && string === "") return;
    this.#firstUnits.set(item, units.length);
    const { insertions, deletions } = this.#changes.get(item) ?? noChanges();
    let next = 0;
    let deleters = editsAt(deletions, id.clock);
    for (let offset = 0; offset < length; offset++) {
      const clock = id.clock + offset;
      if (!covers(insertions[next], clock) && covers(insertions[next + 1], clock)) next++;
      if (offset > 0 && hasEndAt(deletions, clock)) deleters = editsAt(deletions, clock);
      units.push({
        client: id.client,
        clock,
        line,
        text: string.charAt(offset),
        marker,
        isVisible: !deleted,
        inserter: covers(insertions[next], clock) ? insertions[next]?.edit : undefined,
        deleters,
      });
    }
  }
}

const covers = (range: Deletion | undefined, clock: number): boolean =>
  range !== undefined && range.clock <= clock && clock < range.clock + range.length;

const hasEndAt = (ranges: readonly Range[], clock: number): boolean =>
  ranges.some((range) => range.clock === clock || range.clock + range.length === clock);

const noChanges = (): Changes => ({ insertions: [], deletions: [], edits: [] });

const editsAt = (ranges: readonly Range[] | undefined, clock: number): readonly Edit[] =>
  ranges?.length ? ranges.filter((range) => covers(range, clock)).map(({ edit }) => edit) : nobody;

/** Applies a snapshot, and gives its edit the clocks that are new and all that it has deleted. */
function loadAsEdit(document: YjsDocument, state: Uint8Array, edit: Edit): void {
  const alone = new YjsDocument();
  alone.load(state);
  const { sv, ds } = Y.snapshot(alone.doc);
  edit.insertions = Array.from(sv, ([client, end]) =>
    rangeOf(client, { start: Y.getState(document.doc.store, client), end }),
  ).filter(({ length }) => length > 0);
  edit.deletions = [...ds.clients].flatMap(([client, ranges]) =>
    ranges.map(({ clock, len }) => ({ client, clock, length: len })),
  );
  document.load(state);
}

export const isIn = (version: Version, { inserter, deleters }: Unit): boolean =>
  (inserter === undefined || version(inserter)) &&
  (deleters.length === 0 || !deleters.some(version));

export function textOf(units: readonly { readonly text: string }[]): string {
  let text = "";
  for (const unit of units) text += unit.text;
  return text;
}
