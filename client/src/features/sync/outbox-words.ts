/** Interface text, grouping and ordering for the outbox. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { plainName } from "../../model/files/file-words.ts";
import type { Network, OutboxItem } from "../../runtime/api/sync.ts";
import { faultWords } from "../../runtime/api/trouble-words.ts";
import { formatNames } from "../../model/text/list-words.ts";
import { formatTimeAgo, formatTimeUntil } from "../../ui/time-words.ts";

/** The label for each kind of item, shown under the name of its conversation or note. */
const kindLabels: Readonly<Record<OutboxItem["kind"], string>> = {
  message: "Message",
  amendment: "Message edit",
  note: "Note edit",
  structure: "Note or channel list change",
  membership: "Membership change",
  unreadable: "Damaged and cannot be sent",
};

/** More specific labels for amendments, so that the user knows which one they are cancelling. */
const amendmentLabels: Readonly<Partial<Record<NonNullable<OutboxItem["does"]>, string>>> = {
  edit: "Edit",
  delete: "Message deletion",
  react: "Reaction",
  unreact: "Reaction removed",
  pin: "Message pinned",
  unpin: "Message unpinned",
};

const whatOf = ({ kind, does }: OutboxItem): string =>
  (does && amendmentLabels[does]) ?? kindLabels[kind];

/** Returns the item's own label if it has one, otherwise its kind. */
export const labelOf = (item: OutboxItem): string =>
  item.kind === "note" || item.label === "" ? whatOf(item) : item.label;

/**
 * Returns the secondary text: how long the item has waited, and its kind if the label does not show
 * that.
 */
export function asideOf(item: OutboxItem, nowMs: number): string {
  const ago = formatTimeAgo(item.sinceMs, nowMs);
  const isKindObvious = item.kind === "message" || labelOf(item) === whatOf(item);
  return isKindObvious ? ago : `${whatOf(item)}, ${ago}`;
}

/** One line of the outbox. */
export interface Line extends OutboxItem {
  /** The number of items that the line represents. */
  readonly count: number;
}

/**
 * Merges a note's edits into one line with the time of the oldest, because typing creates an entry
 * every few seconds.
 */
export function linesOf(items: readonly OutboxItem[]): readonly Line[] {
  const lines = Map.groupBy(items, ({ kind, document, key }) => (kind === "note" ? document : key));
  return [...lines.values()].flatMap(([first, ...more]) =>
    first === undefined ? [] : [{ ...first, count: 1 + more.length }],
  );
}

interface Group<Item> {
  readonly document: DocumentId;
  readonly items: readonly Item[];
}

/**
 * Groups items by conversation or note. Groups, and the items in each, stay in order from oldest to
 * newest.
 */
export const groupsOf = <Item extends OutboxItem>(items: readonly Item[]): readonly Group<Item>[] =>
  [...Map.groupBy(items, ({ document }) => document)].map(([document, group]) => ({
    document,
    items: group,
  }));

export function waitingFilesText(files: readonly string[]): string {
  const names = formatNames(files.map((name) => `“${plainName(name)}”`));
  return `${names || "A file"} ${files.length > 1 ? "wait" : "waits"}.`;
}

export function unsentReasonText(network: Network, nowMs: number): string {
  switch (network.kind) {
    case "off":
      return "Will be sent when you turn off “Work offline”.";
    case "connecting":
      return "Will be sent once connected.";
    case "connected":
      return "Sending.";
    case "waiting":
      return `The relay cannot be reached. Next try in ${formatTimeUntil(network.retryAtMs, nowMs)}.`;
    case "refused":
      return faultWords({ kind: "refused", code: network.code, relay: network.relay });
  }
}

/** @public Former names, for programs written against earlier releases. */
export { waitingFilesText as waitingWords, unsentReasonText as reasonWords };
