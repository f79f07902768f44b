/** A note with the text that its stored edits deleted, and with who inserted and deleted each character. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { YjsDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import type { Deletion } from "@skein/shared/crdt/engine/yjs-update.ts";
import { defineNote, noteCopies } from "@skein/shared/note/note-schema.ts";
import { type Repair, repairsIn } from "@skein/shared/note/repairs.ts";
import * as Y from "yjs";
import type { Attributes } from "../content/content.ts";
import { type CharId, Copies, type CopiedRange, isIn, piecesIn } from "../history/cuts.ts";
import { type Edit, isLinkMarker } from "./edits.ts";
import type { Side, Sides } from "./sides.ts";

/** A UTF-16 unit of a line, or a marker at which a link starts or ends. */
export interface Unit extends CharId {
  /** Empty for a marker. */
  readonly text: string;
  /** A marker's link, or null if it ends one. */
  readonly link?: Attributes | null;
  readonly isVisible: boolean;
  /** The deleted character that it restores. */
  readonly source?: CharId;
  /** Undefined if a snapshot has replaced that edit. */
  readonly inserter: Edit | undefined;
  readonly deleters: readonly Edit[];
}

export class Replay {
  readonly doc: Y.Doc;
  readonly pieces: readonly CopiedRange[];
  readonly repairs: readonly Repair[];
  readonly copies = new Copies();
  readonly #byClient: ReadonlyMap<number, readonly Edit[]>;
  readonly #deletions: ReadonlyMap<number, readonly (Deletion & { readonly edit: Edit })[]>;
  readonly #lines = new Map<Y.XmlText, readonly Unit[]>();

  constructor(snapshot: Uint8Array | undefined, edits: readonly Edit[]) {
    const document = new YjsDocument();
    this.doc = document.doc;
    this.doc.gc = false;
    defineNote(this.doc);
    if (snapshot !== undefined) document.load(snapshot);
    document.apply(edits);
    this.#byClient = Map.groupBy(edits, ({ client }) => client);
    this.#deletions = Map.groupBy(
      edits.flatMap((edit) => edit.deletions.map((range) => ({ ...range, edit }))),
      ({ client }) => client,
    );
    this.pieces = [...noteCopies(this.doc)].flatMap(([key, value]) => piecesIn(key, value));
    this.repairs = repairsIn(this.doc);
    this.copies.learn(this.pieces);
    this.copies.begin();
  }

  inserterOf({ client, clock }: CharId): Edit | undefined {
    return this.#byClient
      .get(client)
      ?.find(({ span }) => span !== undefined && span.start <= clock && clock < span.end);
  }

  deletersOf(char: CharId): readonly Edit[] {
    return (this.#deletions.get(char.client) ?? [])
      .filter((range) => isIn(range, range.length, char))
      .map(({ edit }) => edit);
  }

  /** The items that an edit inserted or deleted. */
  itemsOf({ client, span, deletions }: Edit): readonly Y.Item[] {
    const inserted = span ? [{ client, clock: span.start, length: span.end - span.start }] : [];
    return [...inserted, ...deletions].flatMap((range) => itemsIn(this.doc, range));
  }

  unitsOf(line: Y.XmlText): readonly Unit[] {
    return getOrInsert(this.#lines, line, () => {
      const units: Unit[] = [];
      for (let item = line._start; item !== null; item = item.right) {
        const { content, id } = item;
        const add = (offset: number, value: Pick<Unit, "text" | "link" | "source">): void => {
          const char = { client: id.client, clock: id.clock + offset };
          const [inserter, deleters] = [this.inserterOf(char), this.deletersOf(char)];
          units.push({ ...char, ...value, isVisible: !item.deleted, inserter, deleters });
        };
        if (content instanceof Y.ContentString)
          for (const [offset, text] of content.str.split("").entries())
            add(offset, { text, ...this.#sourceOf(item, offset) });
        else if (isLinkMarker(item))
          add(0, { text: "", link: (content as Y.ContentFormat).value as Attributes | null });
      }
      return units;
    });
  }

  /** A copy is one code point, and directly follows its source. */
  #sourceOf({ id, origin, length }: Y.Item, offset: number): Pick<Unit, "source"> {
    const isCopy = this.repairs.some(({ client, from, to }) =>
      isIn({ client, clock: from }, to - from, id),
    );
    if (!isCopy || origin === null) return {};
    return { source: { client: origin.client, clock: origin.clock + 1 - length + offset } };
  }
}

/** The items that have a part in a range of clocks. */
function itemsIn(doc: Y.Doc, { client, clock, length }: Deletion): readonly Y.Item[] {
  const structs = doc.store.clients.get(client) ?? [];
  const end = Math.min(clock + length, Y.getState(doc.store, client));
  if (end <= clock) return [];
  return structs
    .slice(Y.findIndexSS(structs, clock), Y.findIndexSS(structs, end - 1) + 1)
    .filter((struct) => struct instanceof Y.Item);
}

/** Whether the line has this unit in the version of one side, or in the one that both started from. */
export function isInVersion(unit: Unit, sides: Sides, version: Side | "base"): boolean {
  const counts = (edit: Edit | undefined): boolean =>
    ["base", version].includes(sides.roleOf(edit));
  return counts(unit.inserter) && !unit.deleters.some(counts);
}

export const textOf = (units: readonly Unit[]): string => units.map(({ text }) => text).join("");
