/** Interface text, grouping and ordering for the outbox, the list of unsent changes. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { plainName } from "../../model/files/file-label.ts";
import type { Network } from "../../engine/api/sync.ts";
import type { OutboxItem } from "../../runtime/outbox/api.ts";
import { faultWords, outdatedText } from "../../runtime/api/problem-text.ts";
import { formatNames } from "../../language/formatting.ts";
import { formatTimeAgo, formatTimeUntil } from "../../ui/time-text.ts";

/** The label for each kind of item, shown under the name of its conversation or note. */
const kindLabels: Readonly<Record<OutboxItem["kind"], string>> = {
  message: t("Message"),
  amendment: t("Message edit"),
  note: t("Note edit"),
  structure: t("Note or channel list change"),
  membership: t("Membership change"),
  unreadable: t("Damaged and cannot be sent"),
};

/** Labels for edits, deletions, reactions and the like, to show what the user is cancelling. */
const amendmentLabels: Readonly<Partial<Record<NonNullable<OutboxItem["does"]>, string>>> = {
  attest: t("Call outcome"),
  edit: t("Edit", { context: "noun" }),
  delete: t("Message deletion"),
  react: t("Reaction"),
  unreact: t("Reaction removed"),
  pin: t("Message pinned"),
  unpin: t("Message unpinned"),
};

const whatOf = ({ kind, does }: OutboxItem): string =>
  (does && amendmentLabels[does]) ?? kindLabels[kind];

/** Returns the item's own label if it has one, otherwise its kind. */
export const labelOf = (item: OutboxItem): string =>
  item.kind === "note" || item.label === "" ? whatOf(item) : item.label;

/** The secondary text: how long the item has waited, and its kind if the label lacks that. */
export function asideOf(item: OutboxItem, nowMs: number): string {
  const ago = formatTimeAgo(item.sinceMs, nowMs);
  const isKindObvious = item.kind === "message" || labelOf(item) === whatOf(item);
  return isKindObvious ? ago : `${whatOf(item)}, ${ago}`;
}

export interface Line extends OutboxItem {
  /** The number of items that the line represents. */
  readonly count: number;
}

/** Merges a note's edits, made every few seconds, into one line with the oldest one's time. */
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

/** Groups items by conversation or note. Groups and their items stay oldest first. */
export const groupsOf = <Item extends OutboxItem>(items: readonly Item[]): readonly Group<Item>[] =>
  [...Map.groupBy(items, ({ document }) => document)].map(([document, group]) => ({
    document,
    items: group,
  }));

export function waitingFilesText(files: readonly string[]): string {
  const names = formatNames(files.map((name) => t("“{name}”", { name: plainName(name) })));
  return names === ""
    ? t("A file waits.")
    : t("{count, plural, =1 {{names} waits.} other {{names} wait.}}", {
        names,
        count: files.length,
      });
}

export function unsentReasonText(network: Network, nowMs: number): string {
  switch (network.kind) {
    case "off":
      return t("Will be sent when you turn off “Work offline”.");
    case "connecting":
      return t("Will be sent once connected.");
    case "connected":
      return t("Sending.");
    case "waiting":
      if (network.outdated !== undefined)
        return t("{sentence}.", { sentence: outdatedText(network.outdated, network.relay) });
      return t("The server cannot be reached. Next try in {duration}.", {
        duration: formatTimeUntil(network.retryAtMs, nowMs),
      });
    case "refused":
      return faultWords({ kind: "refused", code: network.code, relay: network.relay });
  }
}
