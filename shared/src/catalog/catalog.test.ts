import { getBackend, init, initializeBase64Wasm } from "@automerge/automerge/slim";
import { automergeWasmBase64 } from "@automerge/automerge/automerge.wasm.base64";
import * as fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import { toHex } from "../bytes/bytes.ts";
import { type OpBasedReplica, opBasedLaws } from "../crdt/crdt.laws.ts";
import {
  type AuthoredChange,
  AutomergeDocument,
  type WritingActor,
} from "../crdt/engine/automerge-document.ts";
import type { DocumentId, MemberId, ReplicaId } from "../id/id.ts";
import {
  Catalog,
  type CatalogEdit,
  type CatalogOptions,
  notesTogether,
  type Place,
} from "./catalog.ts";
import {
  catalogGenesis,
  channelBuckets,
  generalObject,
  noteBucket,
  noteBuckets,
} from "./catalog-genesis.ts";
import { type CatalogView, emptyCatalogView } from "./catalog-view.ts";
import { FieldStore } from "./field-store.ts";
import { NoteTree } from "./note-tree.ts";

beforeAll(() => initializeBase64Wasm(automergeWasmBase64));

const idOf = (byte: number): DocumentId =>
  byte.toString(16).padStart(2, "0").repeat(8) as DocumentId;
const general = idOf(0xfe);
const member = "4d".repeat(16) as MemberId;
const [ana, ben, cem] = ["aa", "bb", "cc"].map((byte) => byte.repeat(16)) as [
  string,
  string,
  string,
];
const nowMs = 1_700_000_000_123;

function writing(actor: string, options: Partial<CatalogOptions> = {}): Catalog {
  const catalog = new Catalog({ general, ...options });
  const actors: WritingActor[] = [{ actor, seq: 0 }];
  let spare = 0;
  catalog.write(() => actors.shift() ?? { actor: `${actor.slice(0, 30)}${10 + spare++}`, seq: 0 });
  return catalog;
}

/** The change that a user action wrote to the log. */
function logged(edit: CatalogEdit<WritingActor> | undefined): AuthoredChange {
  if (!edit) throw new Error("a gesture that changes nothing");
  return { actor: edit.actor.actor, change: edit.change };
}

const created = (
  catalog: Catalog,
  byte: number,
  more: { parent?: DocumentId; place?: Place } = {},
): AuthoredChange =>
  logged(
    catalog.createNote({ id: idOf(byte), title: String(byte), createdBy: member, ...more }, nowMs),
  );

const titles = ({ view }: Catalog): string[] => view.notes.map(({ title }) => title);
const titlesUnder = ({ view }: Catalog, byte?: number): string[] =>
  new NoteTree(view.notes)
    .childrenOf(byte === undefined ? undefined : idOf(byte))
    .map(({ title }) => title);
const noteIn = ({ view }: Catalog, byte: number) => view.notes.find(({ id }) => id === idOf(byte));

/** The view as it would be read from the whole document. */
function readAnew(catalog: Catalog, log: readonly AuthoredChange[]): CatalogView {
  catalog.apply(log);
  const snapshot = catalog.snapshot();
  if (!snapshot) throw new Error("no snapshot");
  return new Catalog({ general, snapshot }).view;
}

describe("a new catalog (a space's list of notes and channels)", () => {
  it("is reproducible byte for byte", () => {
    const handle = getBackend(init({ actor: "00".repeat(16) }));
    const key = (index: number): string => index.toString(16).padStart(2, "0");
    const notes = handle.putObject("_root", "notes", {});
    for (let index = 0; index < noteBuckets; index++) handle.putObject(notes, key(index), {});
    const channels = handle.putObject("_root", "channels", {});
    for (let index = 0; index < channelBuckets; index++) {
      handle.putObject(channels, key(index), {});
    }
    expect(handle.putObject("_root", "general", {})).toBe(generalObject);
    handle.commit(undefined, 0);
    expect(toHex(handle.getLastLocalChange() ?? new Uint8Array())).toBe(
      toHex(catalogGenesis.change),
    );
  });

  it("contains only the general channel", () => {
    const { view } = new Catalog({ general });
    expect(view.heads).toHaveLength(1);
    expect(view).toEqual({ ...emptyCatalogView(general), heads: view.heads });
  });
});

describe("notes", () => {
  it("can be created together in one change, and keep their order", () => {
    const catalog = writing(ana);
    const first = created(catalog, 1);
    const plan = (byte: number, parent?: number, more = {}) => ({
      ...{ id: idOf(byte), title: String(byte), createdBy: member },
      ...(parent !== undefined && { parent: idOf(parent) }),
      ...more,
    });
    const change = logged(
      catalog.createNotes(
        [
          plan(2, undefined, { kind: "folder" }),
          plan(9, 2, { tags: ["bees", "honey"], createdMs: 7 }),
          plan(3, 2),
          plan(4),
          plan(4),
          plan(1),
        ],
        nowMs,
      ),
    );
    expect(titlesUnder(catalog)).toEqual(["1", "2", "4"]);
    expect(titlesUnder(catalog, 2)).toEqual(["9", "3"]);
    expect(noteIn(catalog, 9)).toMatchObject({ tags: ["bees", "honey"], createdMs: 7 });
    expect(noteIn(catalog, 3)?.createdMs).toBe(nowMs);
    expect(readAnew(catalog, [first, change])).toEqual(catalog.view);
    expect(catalog.createNotes([plan(1)], nowMs)).toBeUndefined();
  });

  it("are batched into changes that fit a log entry, whatever their titles", () => {
    const titled = (title: string) =>
      Array.from({ length: 150 }, (_, at) => ({
        id: at.toString(16).padStart(16, "0") as DocumentId,
        title: `${title}${at}`,
        parent: idOf(1),
        createdBy: member,
        tags: ["a", "🐝".repeat(60)],
      }));
    for (const title of ["", "🐝".repeat(300)]) {
      const catalog = writing(ana);
      created(catalog, 1);
      const notes = titled(title);
      const parts = [...notesTogether(notes)];
      expect(parts.flat()).toEqual(notes);
      expect(parts.length).toBeLessThan(title === "" ? 3 : 8);
      for (const part of parts) {
        const { change } = logged(catalog.createNotes(part, nowMs));
        expect(change.length).toBeLessThan(65_000);
      }
      expect(catalog.view.notes).toHaveLength(151);
    }
  });

  it("keep all tags that two devices add concurrently", () => {
    const [here, there] = [writing(ana), writing(ben)];
    const made = created(here, 1);
    there.apply([made]);
    const bees = logged(here.tagNote(idOf(1), { add: ["bees", "honey"] }, nowMs));
    const wax = logged(there.tagNote(idOf(1), { add: ["wax"] }, nowMs));
    here.apply([made, bees, wax]);
    there.apply([bees, wax]);
    expect(noteIn(here, 1)?.tags).toEqual(["bees", "honey", "wax"]);
    expect(there.view).toEqual(here.view);
    logged(here.tagNote(idOf(1), { add: ["comb"], remove: ["honey", "none"] }, nowMs));
    expect(noteIn(here, 1)?.tags).toEqual(["bees", "comb", "wax"]);
    expect(here.tagNote(idOf(1), { add: ["bees"], remove: ["honey"] }, nowMs)).toBeUndefined();
    logged(here.makeTemplate(idOf(1), true, nowMs));
    expect(noteIn(here, 1)?.template).toBe(true);
  });

  it("are created, renamed, archived, trashed and restored with one change each", () => {
    const catalog = writing(ana);
    created(catalog, 1);
    expect(catalog.view.notes).toEqual([
      {
        id: idOf(1),
        kind: "page",
        title: "1",
        icon: undefined,
        parent: undefined,
        order: "a0",
        createdMs: nowMs,
        createdBy: member,
        archived: false,
        trashed: false,
        template: false,
        tags: [],
      },
    ]);
    logged(catalog.renameNote(idOf(1), "New title", nowMs));
    logged(catalog.setNoteIcon(idOf(1), "🥊", nowMs));
    logged(catalog.archiveNote(idOf(1), true, nowMs));
    logged(catalog.trashNote(idOf(1), true, nowMs));
    expect(noteIn(catalog, 1)).toMatchObject({
      title: "New title",
      icon: "🥊",
      archived: true,
      trashed: true,
    });
    logged(catalog.archiveNote(idOf(1), false, nowMs));
    logged(catalog.trashNote(idOf(1), false, nowMs));
    logged(catalog.setNoteIcon(idOf(1), undefined, nowMs));
    expect(noteIn(catalog, 1)).toMatchObject({ icon: undefined, archived: false, trashed: false });
  });

  it("can be published, switched to another publishing device, and unpublished", () => {
    const catalog = writing(ana);
    created(catalog, 1);
    const [room, by] = ["5e".repeat(16), "1a".repeat(16) as ReplicaId];
    logged(catalog.publishNote(idOf(1), { room, token: "t", by }, nowMs));
    expect(noteIn(catalog, 1)?.published).toEqual({ room, token: "t", by });
    const other = "2b".repeat(16) as ReplicaId;
    logged(catalog.publishNote(idOf(1), { room, token: "t", by: other }, nowMs));
    expect(noteIn(catalog, 1)?.published).toEqual({ room, token: "t", by: other });
    logged(catalog.publishNote(idOf(1), undefined, nowMs));
    expect(noteIn(catalog, 1)?.published).toBeUndefined();
  });

  it("produce no change for a no-op edit, an unknown id or a duplicate creation", () => {
    const catalog = writing(ana);
    created(catalog, 1);
    expect(catalog.renameNote(idOf(1), "1", nowMs)).toBeUndefined();
    expect(catalog.archiveNote(idOf(1), false, nowMs)).toBeUndefined();
    expect(catalog.renameNote(idOf(2), "x", nowMs)).toBeUndefined();
    const again = { id: idOf(1), title: "again", createdBy: member };
    expect(catalog.createNote(again, nowMs)).toBeUndefined();
    const { view } = catalog;
    expect(catalog.renameNote(idOf(1), "1", nowMs)).toBeUndefined();
    expect(catalog.view).toBe(view);
  });

  it("move to the requested position", () => {
    const catalog = writing(ana);
    for (const byte of [1, 2, 3]) created(catalog, byte);
    created(catalog, 4, { place: "first" });
    created(catalog, 5, { place: { after: idOf(1) } });
    expect(titles(catalog)).toEqual(["4", "1", "5", "2", "3"]);
    logged(catalog.moveNote(idOf(3), undefined, { after: idOf(4) }, nowMs));
    logged(catalog.moveNote(idOf(4), undefined, "last", nowMs));
    expect(titles(catalog)).toEqual(["3", "1", "5", "2", "4"]);
  });

  it("can be nested under other notes, but never under themselves", () => {
    const catalog = writing(ana);
    created(catalog, 1);
    created(catalog, 2, { parent: idOf(1) });
    created(catalog, 3, { parent: idOf(2) });
    expect(catalog.moveNote(idOf(1), idOf(3), "last", nowMs)).toBeUndefined();
    expect(catalog.moveNote(idOf(1), idOf(1), "last", nowMs)).toBeUndefined();
    logged(catalog.moveNote(idOf(3), idOf(1), "first", nowMs));
    expect(titlesUnder(catalog, 1)).toEqual(["3", "2"]);
    logged(catalog.moveNote(idOf(3), undefined, "last", nowMs));
    expect(noteIn(catalog, 3)?.parent).toBeUndefined();
  });

  it("restored from a trashed folder appear where that folder was", () => {
    const catalog = writing(ana);
    created(catalog, 1);
    created(catalog, 2);
    created(catalog, 3, { parent: idOf(1) });
    created(catalog, 4, { parent: idOf(3) });
    logged(catalog.trashNote(idOf(1), true, nowMs));
    logged(catalog.trashNote(idOf(3), false, nowMs));
    expect(titlesUnder(catalog)).toEqual(["1", "3", "2"]);
    expect(titlesUnder(catalog, 3)).toEqual(["4"]);
  });

  it("can be placed between two notes that were concurrently given the same position", () => {
    const [here, there] = [writing(ana), writing(ben)];
    const [one, two] = [created(here, 1), created(there, 2)];
    here.apply([two]);
    there.apply([one]);
    expect(noteIn(here, 1)?.order).toBe(noteIn(here, 2)?.order);
    created(here, 3, { place: { after: idOf(1) } });
    expect(titles(here)).toEqual(["1", "2", "3"]);
  });
});

describe("the history of the note tree", () => {
  it("lists each change to a note, and can undo a change unless a later edit overwrote it", () => {
    const [here, there] = [writing(ana), writing(ben)];
    const log = [created(here, 1), created(here, 2), created(here, 3, { parent: idOf(1) })];
    const gesture = (edit: CatalogEdit<WritingActor> | undefined) => log.push(logged(edit));
    gesture(here.renameNote(idOf(3), "Beds", nowMs));
    gesture(here.moveNote(idOf(3), idOf(2), "last", nowMs));
    gesture(here.trashNote(idOf(1), true, nowMs));
    gesture(here.createChannel({ id: idOf(7), name: "x", createdBy: member }, nowMs));
    gesture(here.tagNote(idOf(2), { add: ["bees"] }, nowMs));
    there.apply(log);
    const told = there.history(4);
    expect(told.map(({ notes }) => notes.map(({ id, fields }) => [id, fields]))).toEqual([
      [[idOf(2), [{ name: "#bees", before: undefined, after: true }]]],
      [[idOf(1), [{ name: "trashed", before: undefined, after: true }]]],
      [[idOf(3), [{ name: "parent", before: idOf(1), after: idOf(2) }]]],
      [[idOf(3), [{ name: "title", before: "3", after: "Beds" }]]],
    ]);
    expect(told.every(({ actor }) => actor === ana)).toBe(true);
    const [, trashed, moved, renamed] = told.map(({ hash }) => hash);
    logged(there.renameNote(idOf(3), "Other", nowMs));
    expect(there.takeBack(renamed ?? "", nowMs)).toBeUndefined();
    logged(there.takeBack(moved ?? "", nowMs));
    logged(there.takeBack(trashed ?? "", nowMs));
    expect(titlesUnder(there, 1)).toEqual(["Other"]);
    expect(noteIn(there, 1)?.trashed).toBe(false);
    expect(there.takeBack(moved ?? "", nowMs)).toBeUndefined();
    const first = there
      .history(99)
      .filter(({ notes }) => notes[0]?.isNew === true)
      .at(-1);
    logged(there.takeBack(first?.hash ?? "", nowMs));
    expect(noteIn(there, 1)?.trashed).toBe(true);
  });
});

describe("channels", () => {
  it("can be created, described, moved, pinned and archived, while general stays first", () => {
    const catalog = writing(ana);
    for (const byte of [1, 2]) {
      logged(
        catalog.createChannel(
          { id: idOf(byte), name: `c${byte}`, topic: "t", createdBy: member },
          nowMs,
        ),
      );
    }
    logged(catalog.describeChannel(idOf(1), { name: "plans", topic: "" }, nowMs));
    logged(catalog.moveChannel(idOf(2), "first", nowMs));
    logged(catalog.archiveChannel(idOf(1), true, nowMs));
    logged(catalog.pinChannel(idOf(2), true, nowMs));
    logged(catalog.describeChannel(general, { name: "hall" }, nowMs));
    expect(catalog.view.channels).toMatchObject([
      { id: general, name: "hall", general: true },
      { id: idOf(2), name: "c2", topic: "t", archived: false, pinned: true },
      { id: idOf(1), name: "plans", topic: undefined, archived: true },
    ]);
    expect(catalog.archiveChannel(general, true, nowMs)).toBeUndefined();
    expect(catalog.moveChannel(general, "last", nowMs)).toBeUndefined();
  });

  it("cannot replace the general channel", () => {
    const catalog = writing(ana);
    const impostor = { id: general, name: "x", createdBy: member };
    expect(catalog.createChannel(impostor, nowMs)).toBeUndefined();
  });
});

describe("concurrent edits to the list of notes and channels", () => {
  /** Two catalogs that share note 1, and then make one concurrent edit each. */
  function both(
    one: (catalog: Catalog) => CatalogEdit<WritingActor> | undefined,
    two: (catalog: Catalog) => CatalogEdit<WritingActor> | undefined,
  ): readonly [Catalog, Catalog] {
    const [here, there] = [writing(ana), writing(ben)];
    const base = [created(here, 1), created(here, 2)];
    there.apply(base);
    const [mine, theirs] = [logged(one(here)), logged(two(there))];
    here.apply([theirs]);
    there.apply([mine]);
    expect(there.view).toEqual(here.view);
    return [here, there];
  }

  it("that rename one note keep the title from the greater author id, even if its timestamp is earlier", () => {
    const [here] = both(
      (catalog) => catalog.renameNote(idOf(1), "Ana's", nowMs),
      (catalog) => catalog.renameNote(idOf(1), "Ben's", nowMs - 1_000_000),
    );
    expect(noteIn(here, 1)?.title).toBe("Ben's");
    logged(here.renameNote(idOf(1), "settled", nowMs));
    expect(noteIn(here, 1)?.title).toBe("settled");
  });

  it("that rename one note keep every other title, in any order and after a reload", async () => {
    const titles = fc.array(fc.constantFrom("Beds", "Bees", "Bees and beds"), {
      minLength: 3,
      maxLength: 3,
    });
    const order = fc.shuffledSubarray([0, 1, 2], { minLength: 3 });
    await fc.assert(
      fc.property(titles, fc.tuple(order, order, order), (typed, orders) => {
        const devices = [ana, ben, cem].map((actor) => writing(actor));
        const base = created(devices[0]!, 1);
        const renames = devices.map((device, at) => {
          device.apply([base]);
          return logged(device.renameNote(idOf(1), typed[at]!, nowMs));
        });
        for (const [at, device] of devices.entries()) {
          for (const next of orders[at]!) device.apply([renames[next]!]);
          const { title, otherTitles = [] } = noteIn(device, 1)!;
          expect([title, ...otherTitles].sort()).toEqual([...new Set(typed)].sort());
          expect(new Catalog({ general, snapshot: device.snapshot() }).view).toEqual(device.view);
        }
        for (const device of devices) expect(device.view).toEqual(devices[0]!.view);
      }),
      { numRuns: 25 },
    );
  });

  it("that rename one note keep the title that lost until it is chosen or discarded", () => {
    let references = 0;
    const external = new FieldStore(() => `${references++}`);
    const conflict = (): readonly [Catalog, Catalog] => {
      const [one, other] = [writing(ana, { external }), writing(ben, { external })];
      other.apply([created(one, 1)]);
      const hers = logged(one.renameNote(idOf(1), "Ana's", nowMs));
      one.apply([logged(other.renameNote(idOf(1), "Ben's", nowMs))]);
      other.apply([hers]);
      return [one, other];
    };
    const titlesIn = (catalog: Catalog) => [
      noteIn(catalog, 1)?.title,
      noteIn(catalog, 1)?.otherTitles,
    ];
    const [here, there] = conflict();
    for (const title of ["Ben's", "Third"]) {
      there.apply([logged(here.renameNote(idOf(1), title, nowMs))]);
      expect(titlesIn(there)).toEqual([title, ["Ana's"]]);
    }
    for (const title of ["Ana's", "Fourth"]) {
      there.apply([logged(here.renameNote(idOf(1), title, nowMs))]);
      expect(titlesIn(there)).toEqual([title, undefined]);
    }
    for (const title of ["Ana's", "Ben's"]) {
      const [one, other] = conflict();
      other.apply([logged(one.chooseTitle(idOf(1), title, nowMs))]);
      for (const each of [one, other]) expect(titlesIn(each)).toEqual([title, undefined]);
    }
  });

  it.each([
    ["1\nBeds\nBees", ["Beds", "Bees"]],
    ["2\nBeds", undefined],
    [7, undefined],
  ])("leave the stored field %j, which reads as the other titles %j", (stored, titles) => {
    const catalog = new Catalog({ general });
    const document = new AutomergeDocument(catalogGenesis);
    document.write(() => ({ actor: ana, seq: 0 }));
    const change = document.edit(nowMs, (handle) => {
      const note = handle.putObject(noteBucket(idOf(1)), idOf(1), {});
      handle.put(note, "otherTitles", stored);
    });
    catalog.apply([{ actor: ana, change: change! }]);
    expect(noteIn(catalog, 1)!.otherTitles).toEqual(titles);
  });

  it("that create the same note give one note, which can be reloaded, renamed and removed", () => {
    const [here, there] = [writing(ana), writing(ben)];
    const log = [created(here, 1), created(there, 1), created(there, 2, { parent: idOf(1) })];
    here.apply(log);
    log.push(logged(here.renameNote(idOf(1), "renamed", nowMs)));
    expect(readAnew(there, log)).toEqual(here.view);
    expect([titlesUnder(there), titlesUnder(there, 1)]).toEqual([["renamed"], ["2"]]);
    log.push(logged(here.removeNotes([idOf(1)], nowMs)));
    expect(readAnew(there, log).notes.map(({ title }) => title)).toEqual(["2"]);
  });

  it("of a note's title, position, archive flag and icon are all kept", () => {
    const [here] = both(
      (catalog) => catalog.renameNote(idOf(1), "renamed", nowMs),
      (catalog) => catalog.moveNote(idOf(1), idOf(2), "last", nowMs),
    );
    expect(noteIn(here, 1)).toMatchObject({ title: "renamed", parent: idOf(2) });
    const [flagged] = both(
      (catalog) => catalog.trashNote(idOf(1), true, nowMs),
      (catalog) => catalog.renameNote(idOf(1), "written into", nowMs),
    );
    expect(noteIn(flagged, 1)).toMatchObject({ trashed: true, title: "written into" });
  });

  it("of a channel's name, topic, pin and archive flag are all kept", () => {
    const both = (
      one: (catalog: Catalog) => CatalogEdit<WritingActor> | undefined,
      two: (catalog: Catalog) => CatalogEdit<WritingActor> | undefined,
    ) => {
      const [here, there] = [writing(ana), writing(ben)];
      there.apply([
        logged(here.createChannel({ id: idOf(1), name: "c", createdBy: member }, nowMs)),
      ]);
      const [mine, theirs] = [logged(one(here)), logged(two(there))];
      here.apply([theirs]);
      there.apply([mine]);
      expect(there.view).toEqual(here.view);
      return here.view.channels[1];
    };
    expect(
      both(
        (catalog) => catalog.describeChannel(idOf(1), { name: "plans" }, nowMs),
        (catalog) => catalog.describeChannel(idOf(1), { topic: "for spring" }, nowMs),
      ),
    ).toMatchObject({ name: "plans", topic: "for spring" });
    expect(
      both(
        (catalog) => catalog.archiveChannel(idOf(1), true, nowMs),
        (catalog) => catalog.pinChannel(idOf(1), true, nowMs),
      ),
    ).toMatchObject({ archived: true, pinned: true });
    const stays = (days: number, setBy: MemberId) => (catalog: Catalog) =>
      catalog.setStays(idOf(1), { days, setBy, setMs: nowMs });
    const other = "0d".repeat(16) as MemberId;
    // All fields come from one edit, and none from the other.
    expect([
      { days: 7, setBy: member, setMs: nowMs },
      { days: 0, setBy: other, setMs: nowMs },
    ]).toContainEqual(both(stays(7, member), stays(0, other))?.stays);
  });

  it("that both publish a note keep one device's publishing settings, not a mix of both", () => {
    const [room, by] = [
      ["5e", "6f"],
      ["1a", "2b"],
    ].map((bytes) => bytes.map((byte) => byte.repeat(16))) as [string[], ReplicaId[]];
    const publish = (which: 0 | 1) => (catalog: Catalog) => {
      const published = { room: room[which] ?? "", token: undefined, by: by[which] };
      return catalog.publishNote(idOf(1), published, nowMs);
    };
    const [here] = both(publish(0), publish(1));
    expect(noteIn(here, 1)?.published).toEqual({ room: room[1], token: undefined, by: by[1] });
  });

  it("leave a note unpublished if one device unpublishes it while another takes over publishing", () => {
    const [here, there] = [writing(ana), writing(ben)];
    const published = { room: "5e".repeat(16), token: undefined, by: "1a".repeat(16) as ReplicaId };
    there.apply([created(here, 1), logged(here.publishNote(idOf(1), published, nowMs))]);
    const end = logged(here.publishNote(idOf(1), undefined, nowMs));
    const by = "2b".repeat(16) as ReplicaId;
    const carry = logged(there.publishNote(idOf(1), { ...published, by }, nowMs));
    here.apply([carry]);
    there.apply([end]);
    expect(noteIn(here, 1)?.published).toBeUndefined();
    expect(there.view).toEqual(here.view);
  });

  it("that create a parent cycle still give a tree", () => {
    const [here, there] = both(
      (catalog) => catalog.moveNote(idOf(1), idOf(2), "last", nowMs),
      (catalog) => catalog.moveNote(idOf(2), idOf(1), "last", nowMs),
    );
    expect(titlesUnder(here)).toEqual(["1"]);
    expect(titlesUnder(here, 1)).toEqual(["2"]);
    // Moving one note out of the cycle leaves the other where it is displayed.
    logged(there.moveNote(idOf(2), undefined, "last", nowMs));
    expect(titlesUnder(there)).toEqual(["1", "2"]);
  });

  it("leave a note archived if one device unarchives it while another unarchives and archives it again", () => {
    const [here, there] = [writing(ana), writing(ben)];
    there.apply([created(here, 1), logged(here.archiveNote(idOf(1), true, nowMs))]);
    const off = logged(here.archiveNote(idOf(1), false, nowMs));
    const offAndOn = [
      logged(there.archiveNote(idOf(1), false, nowMs)),
      logged(there.archiveNote(idOf(1), true, nowMs)),
    ];
    here.apply(offAndOn);
    there.apply([off]);
    expect(there.view).toEqual(here.view);
    expect(noteIn(here, 1)?.archived).toBe(true);
  });
});

describe("received changes to the list of notes and channels", () => {
  it("report which notes and channels changed", () => {
    const [here, there] = [writing(ana), writing(ben)];
    const changes = [
      created(here, 1),
      logged(here.createChannel({ id: idOf(2), name: "c", createdBy: member }, nowMs)),
      logged(here.describeChannel(general, { name: "hall" }, nowMs)),
    ];
    const { outcomes, changed } = there.apply(changes);
    expect(outcomes.map(({ kind }) => kind)).toEqual(["applied", "applied", "applied"]);
    expect(changed).toEqual({ notes: [idOf(1)], channels: [idOf(2), general] });
    expect(there.view).toEqual(here.view);
    expect(there.apply(changes).changed).toEqual({ notes: [], channels: [] });
  });

  it("cannot modify the catalog's fixed root keys", () => {
    const raw = new AutomergeDocument({ ...catalogGenesis, sealed: new Set() });
    raw.write(() => ({ actor: cem, seq: 0 }));
    const change = raw.edit(nowMs, (handle) => handle.delete("_root", "notes"));
    if (!change) throw new Error("no change");
    const catalog = writing(ana);
    created(catalog, 1);
    expect(catalog.apply([{ actor: cem, change }]).outcomes).toEqual([
      { kind: "void", reason: "sets a key that everybody keeps as it is" },
    ]);
  });

  it("may store invalid records, which are not displayed", () => {
    const raw = new AutomergeDocument(catalogGenesis);
    raw.write(() => ({ actor: cem, seq: 0 }));
    const nonsense = raw.edit(nowMs, (handle) => {
      handle.put(noteBucket(idOf(1)), idOf(1), "a text", "str");
      handle.put(noteBucket(idOf(2)), "not an id", 1, "int");
      handle.putObject(noteBucket(idOf(2)), "x", {});
      // A note stored in another note's bucket would appear twice.
      handle.putObject(noteBucket(idOf(2)), idOf(3), {});
      handle.put(
        handle.putObject(noteBucket(idOf(4)), idOf(4), {}),
        "title",
        new Date(5),
        "timestamp",
      );
    });
    if (!nonsense) throw new Error("no change");
    const catalog = writing(ana);
    const log = [{ actor: cem, change: nonsense }];
    expect(catalog.apply(log).outcomes).toEqual([{ kind: "applied" }]);
    expect(titles(catalog)).toEqual([""]);
    expect(readAnew(catalog, log)).toEqual(catalog.view);
  });

  it("are applied only after their dependencies arrive", () => {
    const [here, there, reader] = [writing(ana), writing(ben), writing(cem)];
    const first = created(here, 1);
    there.apply([first]);
    const second = logged(there.renameNote(idOf(1), "late", nowMs));
    expect(reader.apply([second]).outcomes).toEqual([{ kind: "waiting" }]);
    expect(reader.waiting).toBe(1);
    expect(reader.apply([first]).changed.notes).toEqual([idOf(1)]);
    expect(reader.view).toEqual(there.view);
  });
});

describe("a snapshot of the list of notes and channels", () => {
  it("waits until every local edit has been read back from the log", () => {
    const catalog = writing(ana);
    const change = created(catalog, 1);
    expect(catalog.snapshot()).toBeUndefined();
    catalog.apply([change]);
    expect(catalog.snapshot()).toBeInstanceOf(Uint8Array);
  });

  it("restores the same list when loaded with later changes, and reuses the cached list if there are none", () => {
    const catalog = writing(ana);
    catalog.apply([created(catalog, 1), created(catalog, 2)]);
    const snapshot = catalog.snapshot();
    const { view } = catalog;
    const tail = [logged(catalog.renameNote(idOf(1), "later", nowMs))];

    const kept = new Catalog({ general, snapshot, view });
    expect(kept.view).toBe(view);
    const again = writing(ben, { snapshot, tail, view });
    expect(again.view).toEqual(catalog.view);
    created(again, 3);
    expect(titles(again)).toEqual(["later", "2", "3"]);
  });

  it("is reported as invalid if it is malformed", () => {
    expect(new Catalog({ general, snapshot: Uint8Array.of(7) }).damage).toBeDefined();
  });
});

interface Command {
  readonly what: number;
  readonly note: number;
  readonly other: number;
}

class Replica implements OpBasedReplica<AuthoredChange, Command> {
  readonly catalog: Catalog;

  constructor(actor: string) {
    this.catalog = writing(actor);
  }

  get value(): CatalogView {
    return this.catalog.view;
  }

  write(command: Command): AuthoredChange | undefined {
    const edit = this.#gesture(command);
    return edit && logged(edit);
  }

  #gesture({ what, note, other }: Command): CatalogEdit<WritingActor> | undefined {
    const [id, second] = [idOf(note + 1), idOf(other + 1)];
    const { catalog } = this;
    switch (what) {
      case 0:
        return catalog.createNote({ id, title: `${other}`, createdBy: member }, nowMs);
      case 1:
        return catalog.renameNote(id, `renamed ${other}`, nowMs);
      case 2:
        return catalog.moveNote(id, second, "first", nowMs);
      case 3:
        return catalog.moveNote(id, undefined, { after: second }, nowMs);
      case 4:
        return other < 2
          ? catalog.archiveNote(id, other === 0, nowMs)
          : catalog.trashNote(id, other === 2, nowMs);
      case 5:
        return catalog.createChannel({ id, name: `${other}`, createdBy: member }, nowMs);
      case 6:
        return catalog.describeChannel(
          other === 0 ? general : id,
          other === 1 ? { topic: `about ${note}` } : { name: `channel ${note}` },
          nowMs,
        );
      default:
        return catalog.setNoteIcon(id, other === 0 ? undefined : "🥊", nowMs);
    }
  }

  apply({ op }: { readonly op: AuthoredChange }): void {
    const [outcome] = this.catalog.apply([op]).outcomes;
    if (outcome?.kind !== "applied" && outcome?.kind !== "known") {
      throw new Error(`not applied but ${JSON.stringify(outcome)}`);
    }
  }

  canonical(): unknown {
    const { view } = this.catalog;
    const anew = readAnew(this.catalog, []);
    if (JSON.stringify(anew) !== JSON.stringify(view)) throw new Error("the view missed something");
    return view;
  }
}

opBasedLaws<AuthoredChange, Command, Replica>("A catalog", {
  create: (replica) => new Replica(`${replica.slice(0, 30)}ff`),
  commands: fc.record({ what: fc.nat(7), note: fc.nat(3), other: fc.nat(3) }),
  runs: 30,
});

it("the longest message lifetime ever set on a channel is still known after a reload, even if a concurrent change overrode it", () => {
  const [one, other] = [writing(ana), writing(ben)];
  expect(one.longestLifetimeDays()).toBe(0);
  const set = (catalog: Catalog, days: number): AuthoredChange =>
    logged(catalog.setStays(general, { days, setBy: member, setMs: nowMs }));
  other.apply([set(other, 7), set(other, 0), set(one, 90)]);
  const loaded = new Catalog({ general, snapshot: other.snapshot() });
  expect(loaded.view.channels[0]?.stays?.days).toBe(0);
  expect(loaded.longestLifetimeDays()).toBe(90);
});
