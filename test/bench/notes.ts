/**
 * Measures notes and the note tree against their design goals: opening time, bytes per keystroke,
 * and the cost of thousands of notes and of a vault import. `note.ts` then measures single edits.
 */
import * as Automerge from "@automerge/automerge";
import * as Y from "yjs";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { type NoteOperation, NoteSession } from "@skein/shared/note/note-session.ts";
import { Catalog, notesTogether } from "@skein/shared/catalog/catalog.ts";
import { noteBucket } from "@skein/shared/catalog/catalog-genesis.ts";
import { loadEngines } from "../simulation/sim-documents.ts";
import { AppWorld } from "../support/app-world.ts";
import type { Notes } from "./browser/notes/open-notes.ts";
import type { StockNotes } from "./browser/notes/stock-notes.ts";
import { Thread } from "./chat/watching.ts";
import { type Bench, fastest, type Figure } from "./figure.ts";
import { importFigures } from "./import.ts";
import { editFigures } from "./note.ts";
import { withPage } from "./page.ts";
import { keyFigures } from "./sync.ts";

declare const notes: Notes;
declare const stockNotes: StockNotes;

interface Peer {
  readonly client: number;
  readonly clock: number;
}

type Written = NoteOperation<Peer> & { readonly client: number };

export const notesBench: Bench = {
  name: "notes",
  about: "how fast notes and their tree open and change, what an edit costs, and an import",
  async run(say, isShort) {
    const operations = isShort ? 5_000 : 250_000;
    const notes = isShort ? 500 : 10_000;
    return [
      ...(await keyFigures(say)),
      ...(await openFigures(say, operations)),
      await mergeFigure(say, isShort ? 500 : 10_000),
      ...(await catalogFigures(say, notes)),
      await makingFigure(say, notes),
      ...(await importFigures(say, isShort ? 40 : 400)),
      ...(await editFigures(say)),
    ];
  },
};

/** A note's author, whose edits stay local until another author receives them. */
class Author {
  readonly session: NoteSession<Peer>;
  written: Written[] = [];

  constructor(number: number) {
    const client = 2 ** 52 + 0x1234_5678 * (number + 1);
    this.session = new NoteSession<Peer>({
      clock: { now: () => 0 },
      nextPeer: () => ({ client, clock: 0 }),
      emit: (effect) => {
        if (effect.kind !== "persist") return;
        this.written.push(...effect.operations.map((each) => ({ ...each, client })));
        this.session.persisted();
      },
    });
  }

  /** All lines of the note. */
  get lines(): readonly Y.XmlText[] {
    return noteContent(this.session.doc)
      .toArray()
      .flatMap((block) => (block instanceof Y.XmlElement ? [block.get(0) as Y.XmlText] : []));
  }

  addLine(): void {
    const block = new Y.XmlElement("paragraph");
    block.insert(0, [new Y.XmlText()]);
    noteContent(this.session.doc).push([block]);
  }
}

/** Generates keystrokes at random positions in a note, including some bold formatting. */
function writtenBy(count: number, operations: number, isRich: boolean) {
  const authors = Array.from({ length: count }, (_, number) => new Author(number));
  const [first] = authors;
  if (first === undefined) throw new Error("a note by nobody");
  for (let line = 0; line < (isRich ? 200 : 1); line++) first.addLine();
  const share = () => {
    for (const { session } of authors) session.flush();
    const news = authors.map(({ written }) => written);
    for (const author of authors) {
      for (const [at, each] of news.entries()) {
        if (authors[at] !== author && each.length > 0) author.session.receive(each);
      }
      author.written = [];
    }
  };
  share();
  const togetherMax = 500;
  for (let done = 0; done < operations; done += togetherMax) {
    for (const [number, author] of authors.entries()) {
      const { lines } = author;
      const line = lines[(done / togetherMax + number * 41) % lines.length];
      if (line === undefined) throw new Error("a note without lines");
      let at = (done * 7 + number) % (line.length + 1);
      for (let key = 0; key < togetherMax / count; key++) {
        if (isRich && key % 25 === 24) line.format(at - 9, 5, { bold: {} });
        else line.insert(at++, String.fromCharCode(97 + (key % 26)));
      }
    }
    share();
  }
  const bytes = first.session.snapshot();
  if (bytes === undefined) throw new Error("a note that is not saved");
  return { bytes, stock: Y.encodeStateAsUpdateV2(first.session.doc) };
}

/** Measures opening a note from IndexedDB in Chromium. */
async function openFigures(say: (words: string) => void, operations: number): Promise<Figure[]> {
  const count = operations.toLocaleString("en-GB");
  say(`writing a note of ${count} operations, twice`);
  const written = [writtenBy(1, operations, false), writtenBy(5, operations, true)];
  say("opening them in Chromium");
  const { text, stockText, editable, stockEditable, heap } = await withPage(
    "browser/notes",
    (inBrowser) =>
      inBrowser(async (page) => {
        await page.waitForFunction(() => "notes" in globalThis);
        for (const [note, { bytes, stock }] of written.entries()) {
          const given = [note, Buffer.from(bytes).toString("base64")] as const;
          await page.evaluate(([number, base64]) => notes.keep(number, base64), given);
          const update = [note, Buffer.from(stock).toString("base64")] as const;
          await page.evaluate(([number, base64]) => stockNotes.store(number, base64), update);
        }
        const least = async (measure: () => Promise<number>) => {
          const times: number[] = [];
          for (let round = 0; round < 7; round++) times.push(await measure());
          return Math.min(...times);
        };
        const times = {
          text: await least(() => page.evaluate(() => notes.read(0))),
          stockText: await least(() => page.evaluate(() => stockNotes.read(0))),
          stockEditable: await least(() => page.evaluate(() => stockNotes.edit(1))),
          editable: await least(() => page.evaluate(() => notes.edit(1))),
        };
        const thread = await Thread.of(page);
        const withNote = await thread.heap();
        await page.evaluate(() => notes.close());
        return { ...times, heap: withNote - (await thread.heap()) };
      }),
  );
  return [
    {
      figure: `a note of ${count} operations, IndexedDB → text`,
      ...{ value: text, unit: "ms", reference: stockText, goal: "<= 1.1 ×" },
    },
    {
      figure: "the same, rich text by 5 authors, to an editor with a caret",
      ...{ value: editable, unit: "ms", reference: stockEditable, goal: "<= 1.8 ×" },
    },
    {
      figure: "  the heap that it takes",
      ...{ value: heap, unit: "MB", reference: null, goal: "<= 25" },
    },
  ];
}

async function mergeFigure(say: (words: string) => void, keys: number): Promise<Figure> {
  say(`writing ${keys} keys offline`);
  const [here, away] = [new Author(0), new Author(1)];
  here.addLine();
  here.session.flush();
  away.session.receive(here.written);
  const [line] = away.lines;
  for (let key = 0; key < keys; key++) {
    line?.insert(line.length, "x");
    // A typical number of keystrokes per entry.
    if (key % 4 === 3) away.session.flush();
  }
  away.session.flush();
  const { written } = here;
  const [value = 0, reference = 0] = await fastest(5, [
    () => {
      const reader = new Author(2);
      reader.session.receive(written);
      reader.session.receive(away.written);
    },
    () => {
      const stock = new Y.Doc();
      stock.transact(() => {
        for (const { update } of [...written, ...away.written]) Y.applyUpdate(stock, update);
      });
    },
  ]);
  const figure = `a note edited ${keys.toLocaleString("en-GB")} times offline, merged`;
  return { figure, value, unit: "ms", reference, goal: "<= 2 ×" };
}

const general = "fe".repeat(8) as DocumentId;
const createdBy = "4d".repeat(16) as MemberId;
const idOf = (number: number) =>
  (((number * 40_503) % 65_536).toString(16).padStart(4, "0") +
    number.toString(16).padStart(12, "0")) as DocumentId;

async function catalogFigures(say: (words: string) => void, notes: number): Promise<Figure[]> {
  await loadEngines();
  say(`making a catalog of ${notes} notes`);
  const catalog = new Catalog({ general });
  catalog.write(() => ({ actor: "1a".repeat(16), seq: 0 }));
  const plans = Array.from({ length: notes }, (_, at) => ({
    ...{ id: idOf(at), title: `Note ${at}`, createdBy },
  }));
  for (const together of notesTogether(plans)) {
    const edit = catalog.createNotes(together, 1);
    if (edit !== undefined) catalog.apply([{ actor: edit.actor.actor, change: edit.change }]);
  }
  const snapshot = catalog.snapshot();
  const { view } = catalog;
  if (snapshot === undefined) throw new Error("a catalog that is not saved");
  let edits = 0;
  const editsEach = 50;
  const saved = automergeBytesOf(snapshot);
  const stock = Automerge.getBackend(Automerge.load(saved));
  const [load = 0, edit = 0, stockLoad = 0, stockEdit = 0] = await fastest(5, [
    () => new Catalog({ general, snapshot, view }).close(),
    () => {
      for (let at = 0; at < editsEach; at++) {
        catalog.renameNote(idOf((edits * 37) % notes), `New ${edits++}`, 2);
      }
    },
    () => {
      const empty = Automerge.getBackend(Automerge.init());
      empty.loadIncremental(saved);
      empty.free();
    },
    () => {
      for (let at = 0; at < editsEach; at++) {
        const id = idOf((edits * 37) % notes);
        stock.put(stock.get(noteBucket(id), id) as string, "title", `New ${edits++}`);
        stock.commit();
        stock.getLastLocalChange();
      }
    },
  ]);
  const what = `a catalog of ${notes.toLocaleString("en-GB")} notes`;
  return [
    { figure: `${what}, load`, value: load, unit: "ms", reference: stockLoad, goal: "<= 1.35 ×" },
    {
      figure: `${what}, one edit`,
      ...{
        value: edit / editsEach,
        unit: "ms",
        reference: stockEdit / editsEach,
        goal: "<= 3.3 ×",
      },
    },
  ];
}

/** A snapshot ends with the saved document, which starts with Automerge's magic bytes. */
const automergeBytesOf = (snapshot: Uint8Array): Uint8Array =>
  snapshot.subarray(Buffer.from(snapshot).indexOf("856f4a83", 0, "hex"));

async function makingFigure(say: (words: string) => void, notes: number): Promise<Figure> {
  const world = new AppWorld();
  world.relay();
  const { app } = await world.browser("Ana").tab();
  await app.introduce("Ana");
  const space = app.space(await app.createSpace("Garden"));
  if (space === undefined) throw new Error("no space");
  say(`making ${notes} notes together`);
  const madeMs = await timed(() =>
    space.catalog.createNotes(
      Array.from({ length: notes }, (_, at) => ({
        ...{ id: space.catalog.newNoteId(), title: `Note ${at}` },
      })),
    ),
  );
  const singles = 100;
  const singleMs = await timed(async () => {
    for (let at = 0; at < singles; at++) await space.catalog.createNote(`Single ${at}`);
  });
  await world.end();
  return {
    figure: "a note of many made together, beside one made by itself",
    ...{ value: madeMs / notes, unit: "ms", reference: singleMs / singles, goal: null },
  };
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return performance.now() - begun;
}
