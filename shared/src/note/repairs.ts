/**
 * Records what a device changed in the text when it settled crossed edits
 * (docs/protocol/notes.md#crossed-edits). Records are never removed, so a deletion stays undone.
 */
import type * as Y from "yjs";
import { isCount, recordsOf, settlementPrefix } from "./settlements.ts";

/** A deletion that lost. */
export interface UndoneDeletion {
  /** The Yjs client id that deleted the characters. */
  readonly by: number;
  readonly client: number;
  readonly clock: number;
  readonly length: number;
}

export interface Repair {
  /** The Yjs client id of the device that made it. */
  readonly client: number;
  /** The clocks of `client` from `from` to before `to` are characters that it restored. */
  readonly from: number;
  readonly to: number;
  readonly undone: readonly UndoneDeletion[];
}

const prefix = `${settlementPrefix}repair `;
const form = 1;

export function recordRepair(doc: Y.Doc, { client, from, to, undone }: Repair): void {
  const rows = undone.map((each) => [each.by, each.client, each.clock, each.length]);
  recordsOf(doc).set(`${prefix}${client} ${from}`, { form, to, undone: rows });
}

export function repairsIn(doc: Y.Doc): readonly Repair[] {
  return [...recordsOf(doc)].flatMap(([key, value]) => {
    if (!key.startsWith(prefix) || typeof value !== "object" || value === null) return [];
    const [client, from] = key.slice(prefix.length).split(" ").map(Number);
    const { to, undone, ...rest } = value as Readonly<Record<string, unknown>>;
    if (rest["form"] !== form || !Array.isArray(undone)) return [];
    if (!isCount(client) || !isCount(from) || !isCount(to)) return [];
    return [{ client, from, to, undone: undone.flatMap(undoneIn) }];
  });
}

function undoneIn(row: unknown): readonly UndoneDeletion[] {
  const [by, client, clock, length] = Array.isArray(row) ? (row as readonly unknown[]) : [];
  const isValid = isCount(by) && isCount(client) && isCount(clock) && isCount(length);
  return isValid ? [{ by, client, clock, length }] : [];
}
