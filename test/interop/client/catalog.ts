/** The names and ids of notes and channels (section 4.5). */
import * as Automerge from "@automerge/automerge";
import vectors from "../../vectors/catalog.json" with { type: "json" };
import { check, fromHex, hex } from "./bytes.ts";
import { builtInDocument, type Entry, forEachOperation, Kind, readPeerSeed } from "./entries.ts";

type Fields = Partial<Record<string, Automerge.ImmutableString | string | boolean>>;
/** Keyed by an item's id, or by `<id>/<field>` for a changed field of a carried item. */
type Buckets = Record<string, Record<string, Fields | Fields[string]>>;
type Root = { notes: Buckets; channels: Buckets; general: Fields };
/** Fields by document id, for each group of operation `0x21`. */
type Groups = Record<"texts" | "notes" | "channels", Map<string, Fields>>;

/** Document ids by title or name. */
export type Catalog = Record<"notes" | "channels", Map<string, Buffer>>;

function readGroups(entries: Entry[], tag: Buffer): Groups {
  const groups: Groups = { texts: new Map(), notes: new Map(), channels: new Map() };
  const all: {
    items: Map<string, Fields>;
    id: string;
    name: string;
    rank: number;
    value: string;
  }[] = [];
  forEachOperation(entries, builtInDocument(tag, "catalog/fields"), (kind, input) => {
    if (kind !== Kind.fields) return;
    const items = Object.values(groups)[input.u8()];
    check(items !== undefined, "Unknown group");
    const id = hex(input.take(8));
    const fields = input.list(() => ({
      name: input.text(),
      rank: input.varint(),
      value: input.text(),
    }));
    input.end();
    all.push(...fields.map((field) => ({ ...field, items, id })));
  });
  all.sort((a, b) => a.rank - b.rank || (a.value < b.value ? -1 : 1));
  for (const { items, id, name, value } of all)
    items.set(id, { ...items.get(id), [name]: value === "t" || value.slice(1) || undefined });
  return groups;
}

/** The fields of the items that are not removed, by document id. */
function itemsIn(buckets: Buckets, carried: Map<string, Fields>): [string, Fields][] {
  const items = new Map(carried);
  const keys = Object.values(buckets).flatMap((bucket) => Object.entries(bucket));
  for (const [key, value] of keys) {
    const [id = "", field] = key.split("/");
    if (field !== undefined && carried.has(id))
      items.set(id, { ...items.get(id), [field]: value as Fields[string] });
  }
  for (const [key, value] of keys) if (!key.includes("/")) items.set(key, value as Fields);
  return [...items].filter(([, { removed }]) => removed !== true);
}

export function readCatalog(entries: Entry[], tag: Buffer): Catalog {
  const changes = [fromHex(vectors[0]!.change)]; // The genesis change
  forEachOperation(entries, builtInDocument(tag, "catalog/2"), (kind, input, entry) => {
    if (kind !== Kind.change) return;
    const actor = hex(readPeerSeed(input, entry).subarray(0, 16));
    check(Automerge.decodeChange(input.rest).actor === actor, "Change under another actor");
    changes.push(input.rest);
  });
  const [root] = Automerge.applyChanges(Automerge.init<Root>(), changes);
  const groups = readGroups(entries, tag);
  const general = hex(builtInDocument(tag, "general"));
  const channels = new Map(itemsIn(root.channels, groups.channels));
  channels.set(general, {
    name: root.general["name"] ?? channels.get(general)?.["name"] ?? "general",
  });
  const notes = itemsIn(root.notes, groups.notes).map(([id, { title }]) => {
    const text = groups.texts.get(id)?.[title === undefined ? "title" : `@${String(title)}`];
    return [String(text ?? ""), fromHex(id)] as const;
  });
  return {
    notes: new Map(notes),
    channels: new Map([...channels].map(([id, { name }]) => [String(name ?? ""), fromHex(id)])),
  };
}
