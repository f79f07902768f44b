/** The names and ids of notes and channels (section 4.5). */
import * as Automerge from "@automerge/automerge";
import vectors from "../../vectors/catalog.json" with { type: "json" };
import { check, fromHex, hex } from "./bytes.ts";
import { builtInDocument, type Entry, forEachOperation, Kind, readPeerSeed } from "./entries.ts";

type Item = Partial<Record<"title" | "name", Automerge.ImmutableString>>;
type Buckets = Record<string, Record<string, Item>>;
type Root = { notes: Buckets; channels: Buckets; general: Item };

/** Document ids by title or name. */
export type Catalog = Record<"notes" | "channels", Map<string, Buffer>>;

function idsBy(field: keyof Item, buckets: Buckets): Map<string, Buffer> {
  const items = Object.values(buckets).flatMap((bucket) => Object.entries(bucket));
  return new Map(items.map(([id, item]) => [String(item[field] ?? ""), fromHex(id)]));
}

export function readCatalog(entries: Entry[], tag: Buffer): Catalog {
  const changes = [fromHex(vectors[0]!.change)]; // The genesis change
  forEachOperation(entries, builtInDocument(tag, "catalog"), (kind, input, entry) => {
    if (kind !== Kind.change) return;
    const actor = hex(readPeerSeed(input, entry).subarray(0, 16));
    check(Automerge.decodeChange(input.rest).actor === actor, "Change under another actor");
    changes.push(input.rest);
  });
  const [root] = Automerge.applyChanges(Automerge.init<Root>(), changes);
  const channels = idsBy("name", root.channels);
  channels.set(String(root.general.name ?? "general"), builtInDocument(tag, "general"));
  return { notes: idsBy("title", root.notes), channels };
}
