import type { DocumentId } from "@skein/shared/id/id.ts";
import { expect, it } from "vitest";
import type { OutboxItem } from "../../runtime/outbox/api.ts";
import {
  asideOf,
  groupsOf,
  labelOf,
  unsentReasonText,
  linesOf,
  waitingFilesText,
} from "./outbox-text.ts";

const item = (kind: OutboxItem["kind"], document: string, label = ""): OutboxItem => ({
  ...{ kind, label, document: document as DocumentId },
  ...{ key: `${document} ${label}`, sinceMs: 0, canTakeBack: false },
});

it("groups unsent items by conversation and note, oldest first", () => {
  const waiting = [
    item("message", "general", "one"),
    item("note", "harvest"),
    item("message", "general", "two"),
  ];
  expect(groupsOf(waiting).map(({ items }) => items.map(labelOf))).toEqual([
    ["one", "two"],
    ["Note edit"],
  ]);
});

it("in the list of unsent items, an edit is captioned “Message edit”, while messages and note list changes get no type caption", () => {
  expect(asideOf(item("amendment", "general", "👍"), 0)).toMatch(/^Message edit, /);
  expect(asideOf(item("message", "general", "one"), 0)).not.toMatch(/essage/);
  expect(asideOf(item("structure", "catalog"), 0)).not.toMatch(/hange/);
});

it("labels a change without text by its type", () => {
  const change = item("amendment", "general");
  expect(labelOf({ ...change, does: "delete" })).toBe("Message deletion");
  expect(labelOf({ ...change, does: "attest" })).toBe("Call outcome");
  expect(asideOf({ ...change, does: "delete" }, 0)).toBe("just now");
  expect(asideOf({ ...change, does: "unreact", label: "👍" }, 0)).toMatch(/^Reaction removed, /);
});

it("explains why items are unsent, and when they will be sent", () => {
  const waiting = { kind: "waiting", relay: "a", retryAtMs: 8_000, reason: "" } as const;
  expect(unsentReasonText(waiting, 0)).toBe("The server cannot be reached. Next try in 8\u00A0s.");
  expect(unsentReasonText({ kind: "off" }, 0)).toMatch(/turn off “Work offline”/);
});

it("lists pending files by name where the name is known", () => {
  expect([[], ["a\u202E.png"], ["a", "b", "c", "d"]].map(waitingFilesText)).toEqual([
    "A file waits.",
    "“a.png” waits.",
    "“a”, “b” and 2 others wait.",
  ]);
});

it("unsent changes to one note share a single row, placed where the first change was", () => {
  const line = (key: string, kind: OutboxItem["kind"], document: string) =>
    ({ key, kind, document }) as OutboxItem;
  const items = [
    line("1", "note", "a"),
    line("2", "message", "c"),
    line("3", "note", "a"),
    line("4", "message", "c"),
  ];
  expect(linesOf(items)).toMatchObject([
    { key: "1", count: 2 },
    { key: "2", count: 1 },
    { key: "4", count: 1 },
  ]);
});
