/** The words of the outbox, and its order. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { plainName } from "../../model/files/file-words.ts";
import type { Network, OutboxItem } from "../../runtime/api/sync.ts";
import { faultWords } from "../../runtime/api/trouble-words.ts";
import { namesInWords } from "../../model/text/list-words.ts";
import { agoWords, untilWords } from "../../ui/time-words.ts";

/** Under the name of the conversation or note. */
const kindWords: Readonly<Record<OutboxItem["kind"], string>> = {
  message: "Message",
  amendment: "Message edit",
  note: "Note edit",
  structure: "Note or channel list change",
  membership: "Membership change",
  unreadable: "Damaged and cannot be sent",
};

/** Else nobody could tell which of them they cancel. */
const doesWords: Readonly<Partial<Record<NonNullable<OutboxItem["does"]>, string>>> = {
  edit: "Edit",
  delete: "Message deletion",
  react: "Reaction",
  unreact: "Reaction removed",
  pin: "Message pinned",
  unpin: "Message unpinned",
};

const whatOf = ({ kind, does }: OutboxItem): string => (does && doesWords[does]) ?? kindWords[kind];

/** What it is about, as far as it can be told. */
export const labelOf = (item: OutboxItem): string =>
  item.kind === "note" || item.label === "" ? whatOf(item) : item.label;

/** What else is to be said: how long it has been waiting, and what it is where its label is not that. */
export function asideOf(item: OutboxItem, nowMs: number): string {
  const ago = agoWords(item.sinceMs, nowMs);
  const isSaid = item.kind === "message" || labelOf(item) === whatOf(item);
  return isSaid ? ago : `${whatOf(item)}, ${ago}`;
}

/** One line of the outbox. */
export interface Line extends OutboxItem {
  /** How many items it stands for. */
  readonly count: number;
}

/** Writing in a note makes an entry every few seconds: they are one line, as old as the first of them. */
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

/** By conversation and note. Whichever has waited longest is first, and in it what has. */
export const groupsOf = <Item extends OutboxItem>(items: readonly Item[]): readonly Group<Item>[] =>
  [...Map.groupBy(items, ({ document }) => document)].map(([document, group]) => ({
    document,
    items: group,
  }));

export function waitingWords(files: readonly string[]): string {
  const names = namesInWords(files.map((name) => `“${plainName(name)}”`));
  return `${names || "A file"} ${files.length > 1 ? "wait" : "waits"}.`;
}

export function reasonWords(network: Network, nowMs: number): string {
  switch (network.kind) {
    case "off":
      return "Will be sent when you turn off “Work offline”.";
    case "connecting":
      return "Will be sent once connected.";
    case "connected":
      return "Sending.";
    case "waiting":
      return `The relay cannot be reached. Next try in ${untilWords(network.retryAtMs, nowMs)}.`;
    case "refused":
      return faultWords({ kind: "refused", code: network.code, relay: network.relay });
  }
}
