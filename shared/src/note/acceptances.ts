/**
 * Records the text that accepting a suggestion inserted (docs/protocol/notes.md#suggestions). If
 * several devices accept one suggestion at once, the text of all but one is deleted again.
 */
import * as Y from "yjs";
import { isElement, isLeaf, markOf, typeIn } from "./elements.ts";
import { isCount, recordsOf } from "./settlements.ts";
import { type Decider, decisionKey, decisionRecords, storeDecision } from "./suggestions.ts";

/** The rest of a line that an acceptance split. Yjs cannot move text, so it is a copy. */
export interface CopiedRest {
  /** The first clock of the copy. */
  readonly rest: number;
  /** A checksum of its text. */
  readonly sum: number;
}

export interface Acceptance extends CopiedRest {
  /** The suggestion's name. */
  readonly name: string;
  /** The Yjs client that accepted. It inserted its clocks from `from` to before `to`. */
  readonly client: number;
  readonly from: number;
  readonly to: number;
}

/** Call it last in the transaction that writes the suggested text, and nothing else. */
export function recordAcceptance(
  { doc, beforeState }: Y.Transaction,
  name: string,
  decider: Decider,
  copied?: CopiedRest,
): void {
  const client = doc.clientID;
  const clocks = { from: beforeState.get(client) ?? 0, to: Y.getState(doc.store, client) };
  storeDecision(doc, decisionKey.accepted(name, client), decider, { ...clocks, ...copied });
}

/** Smallest client first. */
function acceptancesIn(doc: Y.Doc): readonly Acceptance[] {
  return decisionRecords(doc)
    .flatMap(({ name, client, value: { from, to, rest = to, sum = 0 } }) => {
      if (client === undefined || !isCount(from) || !isCount(to)) return [];
      if (!isCount(rest) || !isCount(sum)) return [];
      return rest <= to && to <= Y.getState(doc.store, client)
        ? { name, client, from, to, rest, sum }
        : [];
    })
    .toSorted((a, b) => a.client - b.client);
}

/** The acceptances that do not stand, each with the clocks to delete. */
export function repeatedAcceptances(doc: Y.Doc): readonly Acceptance[] {
  return [...Map.groupBy(acceptancesIn(doc), ({ name }) => name).values()].flatMap(
    // A rest that differs holds an edit that the standing one lacks.
    ([first, ...others]) =>
      others.map((each) => (each.sum === first?.sum ? each : { ...each, to: each.rest })),
  );
}

/** Deletes their records too, so that an undo of the standing one reopens the suggestion. */
export function deleteRepeatedAcceptances(transaction: Y.Transaction): void {
  for (const each of repeatedAcceptances(transaction.doc)) deleteAcceptance(transaction, each);
}

/** Reopens a suggestion whose replaced text an undo has restored, whoever else accepted it. */
export function deleteAcceptances(transaction: Y.Transaction, name: string): void {
  for (const each of acceptancesIn(transaction.doc))
    if (each.name === name) deleteAcceptance(transaction, each);
}

function deleteAcceptance(transaction: Y.Transaction, acceptance: Acceptance): void {
  const { name, client, from, to } = acceptance;
  const inserted = Y.createDeleteSet();
  if (from < to) inserted.clients.set(client, [{ clock: from, len: to - from }]);
  const blocks: Y.XmlElement[] = [];
  // Format markers stay, because the standing text may depend on them.
  Y.iterateDeletedStructs(transaction, inserted, (item) => {
    if (!(item instanceof Y.Item) || item.deleted || item.parentSub !== null) return;
    const type = typeIn(item);
    if (item.content instanceof Y.ContentString || isLeaf(type)) item.delete(transaction);
    else if (isElement(type) && markOf(type) === undefined) blocks.push(type);
  });
  // A new line stays if someone has written in it since.
  for (const block of blocks.toReversed())
    if (block.toArray().every(isEmptyText)) block._item?.delete(transaction);
  recordsOf(transaction.doc).delete(decisionKey.accepted(name, client));
}

const isEmptyText = (type: unknown): boolean => type instanceof Y.XmlText && type.length === 0;
