import { initializeBase64Wasm } from "@automerge/automerge/slim";
import { automergeWasmBase64 } from "@automerge/automerge/automerge.wasm.base64";
import { beforeAll, describe, expect, it } from "vitest";
import type { AuthoredChange, WritingActor } from "../crdt/engine/automerge-document.ts";
import type { DocumentId, MemberId } from "../id/id.ts";
import { Catalog, type CatalogEdit } from "./catalog.ts";
import { FieldStore } from "./field-store.ts";
import { firstCatalogFields } from "./first-catalog.ts";
import { encodeItemFields, type ItemFields, itemFieldsOf } from "./item-fields.ts";

beforeAll(() => initializeBase64Wasm(automergeWasmBase64));

type Edit = (catalog: Catalog) => CatalogEdit<WritingActor> | undefined;

const idOf = (byte: string): DocumentId => byte.repeat(8) as DocumentId;
const [general, plan, folder, news] = [idOf("fe"), idOf("01"), idOf("02"), idOf("03")];
const createdBy = "4d".repeat(16) as MemberId;
const nowMs = 1_700_000_000_000;
let counter = 0;

/** Everything that devices have exchanged. */
interface Log {
  readonly changes: readonly AuthoredChange[];
  readonly fields: readonly ItemFields[];
}

const empty: Log = { changes: [], fields: [] };

const merged = (...logs: readonly Log[]): Log => ({
  changes: logs.flatMap(({ changes }) => changes),
  fields: logs.flatMap(({ fields }) => fields),
});

function opened({ changes, fields }: Log): { catalog: Catalog; store: FieldStore } {
  const store = new FieldStore(() => `r${counter++}`);
  for (const operation of fields.flatMap(encodeItemFields)) store.add(itemFieldsOf(operation)!);
  return { catalog: new Catalog({ general, tail: changes, external: store }), store };
}

function changesOf(catalog: Catalog, edits: readonly Edit[]): AuthoredChange[] {
  const actor = String(++counter).padStart(32, "0");
  catalog.write(() => ({ actor, seq: 0 }));
  return edits.map((edit) => ({ actor, change: edit(catalog)!.change }));
}

function edited(log: Log, ...edits: readonly Edit[]): Log {
  const { catalog, store } = opened(log);
  const after = merged(log, { changes: changesOf(catalog, edits), fields: store.takeWritten() });
  expect(opened(after).catalog.view).toEqual(catalog.view);
  return after;
}

const editedFirst = (tail: readonly AuthoredChange[], ...edits: readonly Edit[]) => [
  ...tail,
  ...changesOf(new Catalog({ general, tail }), edits),
];

const converted = (tail: readonly AuthoredChange[]): Log => ({
  changes: [],
  fields: firstCatalogFields({ general, snapshot: undefined, tail }),
});

const planIn = (log: Log) => opened(log).catalog.view.notes.find(({ id }) => id === plan);

const creating: readonly Edit[] = [
  (catalog) =>
    catalog.createNote({ id: folder, title: "Garden", kind: "folder", createdBy }, nowMs),
  (catalog) =>
    catalog.createNote(
      { id: plan, title: "Plan", icon: "🌱", tags: ["beans"], parent: folder, createdBy },
      nowMs,
    ),
  (catalog) => catalog.createChannel({ id: news, name: "news", topic: "Dates", createdBy }, nowMs),
];

describe.each([
  ["a new note", () => edited(empty, ...creating)],
  ["a note from the first catalog", () => converted(editedFirst([], ...creating))],
])("%s", (_, start) => {
  it("has its title, icon and tags in no Automerge change", () => {
    const log = edited(
      start(),
      (catalog) => catalog.renameNote(plan, "Sowing", nowMs),
      (catalog) => catalog.tagNote(plan, { add: ["leeks"], remove: ["beans"] }, nowMs),
    );
    expect(planIn(log)).toMatchObject({ title: "Sowing", icon: "🌱", tags: ["leeks"] });
    const history = log.changes.map(({ change }) => new TextDecoder().decode(change)).join();
    expect(history).not.toMatch(/Garden|Plan|Sowing|beans|leeks|🌱/u);
  });

  it("merges concurrent changes, and loses a tag that two devices added when one removes it", () => {
    const log = start();
    const tagging: Edit = (catalog) => catalog.tagNote(plan, { add: ["leeks"] }, nowMs);
    const both = merged(
      edited(log, tagging, (catalog) => catalog.renameNote(plan, "Sowing", nowMs)),
      edited(log, tagging, (catalog) => catalog.moveNote(plan, undefined, "last", nowMs)),
    );
    expect(planIn(both)).toMatchObject({
      title: "Sowing",
      parent: undefined,
      tags: ["beans", "leeks"],
    });
    const removed = edited(both, (catalog) =>
      catalog.tagNote(plan, { remove: ["leeks", "beans"] }, nowMs),
    );
    expect(planIn(removed)?.tags).toEqual([]);
    expect(planIn(edited(removed, tagging))?.tags).toEqual(["leeks"]);
  });

  it("lists its changes with their texts, and undoes them", () => {
    const before = start();
    const log = edited(
      before,
      (catalog) => catalog.renameNote(plan, "Sowing", nowMs),
      (catalog) => catalog.setNoteIcon(plan, undefined, nowMs),
      (catalog) => catalog.tagNote(plan, { add: ["leeks"], remove: ["beans"] }, nowMs),
    );
    const gestures = opened(log).catalog.history(3);
    expect(gestures.flatMap(({ notes }) => notes[0]?.fields)).toEqual([
      { name: "#beans", before: true, after: undefined },
      { name: "#leeks", before: undefined, after: true },
      { name: "icon", before: "🌱", after: undefined },
      { name: "title", before: "Plan", after: "Sowing" },
    ]);
    const undoing = gestures.map(
      ({ hash }): Edit =>
        (catalog) =>
          catalog.takeBack(hash, nowMs),
    );
    expect(planIn(edited(log, ...undoing))).toEqual(planIn(before));
  });

  it("returns to the trash with its title after it was removed", () => {
    const removed = edited(start(), (catalog) => catalog.removeNotes([plan], nowMs));
    expect(planIn(removed)).toBeUndefined();
    const relisted = edited(removed, (catalog) => catalog.relistNote(plan, true, nowMs));
    expect(planIn(relisted)).toMatchObject({ title: "Plan", trashed: true, tags: ["beans"] });
  });
});

describe("converting the first catalog", () => {
  it("gives the latest view, whatever devices that are behind convert too", () => {
    const early = editedFirst([], ...creating);
    const late = editedFirst(
      early,
      (catalog) => catalog.renameNote(plan, "Sowing", nowMs),
      (catalog) => catalog.moveNote(plan, undefined, "first", nowMs),
      (catalog) => catalog.tagNote(plan, { remove: ["beans"] }, nowMs),
      (catalog) => catalog.describeChannel(news, { topic: "" }, nowMs),
      (catalog) => catalog.describeChannel(general, { name: "hall" }, nowMs),
    );
    const { notes, channels } = new Catalog({ general, tail: late }).view;
    for (const order of [
      [early, late],
      [late, early],
    ])
      expect(opened(merged(...order.map(converted))).catalog.view).toMatchObject({
        notes,
        channels,
      });
  });

  it("does not undo a later rename, but adds an offline device's move", () => {
    const early = editedFirst([], ...creating);
    const renamed = edited(converted(early), (catalog) =>
      catalog.renameNote(plan, "Sowing", nowMs),
    );
    const offline = editedFirst(early, (catalog) =>
      catalog.moveNote(plan, undefined, "last", nowMs),
    );
    expect(planIn(merged(renamed, converted(offline)))).toMatchObject({
      title: "Sowing",
      parent: undefined,
    });
  });

  it("remembers former rooms and message lifetimes", () => {
    const published = { room: "ab".repeat(16), token: "secret", by: undefined };
    const first = editedFirst(
      [],
      ...creating,
      (catalog) => catalog.publishNote(plan, published, nowMs),
      (catalog) => catalog.publishNote(plan, undefined, nowMs),
      (catalog) => catalog.setStays(news, { days: 30, setBy: createdBy, setMs: nowMs }),
      (catalog) => catalog.setStays(news, { days: 0, setBy: createdBy, setMs: nowMs }),
    );
    const { catalog } = opened(converted(first));
    expect(catalog.roomsOf(new Set([plan]))).toEqual([
      { note: plan, room: published.room, token: "secret" },
    ]);
    expect(catalog.longestLifetimeDays()).toBe(30);
  });
});
