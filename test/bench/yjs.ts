/**
 * Compares Yjs rooms with other servers: joining a room with a long history, typing a long text,
 * and opening and closing rooms. The `relay` benchmark measures fan-out.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import * as Y from "yjs";
import type { Bench, Figure } from "./figure.ts";
import { recorded } from "./recorded.ts";
import { makingWay, ServerProcess } from "./relay/load.ts";
import type { ServerKind } from "./relay/server.ts";
import { masked, Wire } from "./relay/wire.ts";
import { hocuspocusDialect, type YjsDialect, yWebsocketDialect } from "./relay/yjs-crowd.ts";

interface Subject {
  readonly name: string;
  readonly server: ServerKind;
  readonly dialect: YjsDialect;
  /** Whether rooms survive a restart. */
  readonly keeps: boolean;
}

/** The only peer that stores its rooms, and so has every figure. */
const referenceName = "y-websocket 1.5 with LevelDB";

const subjects: readonly Subject[] = [
  { name: "/yjs", server: "skein", dialect: yWebsocketDialect("/yjs"), keeps: true },
  {
    name: referenceName,
    server: "y-websocket",
    dialect: yWebsocketDialect(""),
    keeps: true,
  },
  {
    name: "Hocuspocus 4, nothing stored",
    server: "hocuspocus",
    dialect: hocuspocusDialect,
    keeps: false,
  },
];

export const yjsBench: Bench = {
  name: "yjs",
  about: "Yjs rooms: entering, typing and closing them, beside other servers",
  run: (say, isShort) => makingWay(say, () => measureAll(say, isShort)),
};

async function measureAll(say: (words: string) => void, isShort: boolean): Promise<Figure[]> {
  const operations = isShort ? 20_000 : 250_000;
  const document = typed(operations);
  const figures: Figure[] = [];
  for (const subject of subjects) {
    say(`entering, ${subject.name}`);
    figures.push(...(await entering(subject, document, operations)));
  }
  for (const subject of subjects) {
    say(`typing, ${subject.name}`);
    figures.push(...(await typing(subject, isShort ? 5_000 : 100_000)));
  }
  for (const subject of subjects) {
    say(`opening and closing, ${subject.name}`);
    figures.push(await closing(subject, isShort ? 300 : 6_000));
  }
  return figures.map((each) => {
    if (each.goal?.endsWith("×") !== true) return each;
    const name = each.figure.replace("/yjs", referenceName);
    return { ...each, reference: figures.find(({ figure }) => figure === name)?.value ?? null };
  });
}

/** A document with `operations` inserted or deleted characters from a recorded session. */
function typed(operations: number): Uint8Array {
  const doc = new Y.Doc();
  let done = 0;
  for (let person = 0; done < operations; person++) {
    const { edits } = recorded("sveltecomponent");
    const text = doc.getText(`text ${person}`);
    doc.clientID = 1_000_000_007 + person;
    for (const { patches } of edits) {
      doc.transact(() => {
        for (const [position, deleted, inserted] of patches) {
          if (deleted > 0) text.delete(position, deleted);
          if (inserted !== "") text.insert(position, inserted);
          done += deleted + inserted.length;
        }
      });
      if (done >= operations) break;
    }
  }
  return Y.encodeStateAsUpdate(doc);
}

const [sync, step1, step2, update] = [0, 0, 1, 2];

/** A client that sends the given messages and records when the server responds. */
class Guest {
  /** Resolves with the size of the sync step 2 message in bytes. */
  readonly answered: Promise<number>;
  readonly #wire: Wire;
  readonly #prefix: Uint8Array;

  static async enter(port: number, { dialect }: Subject, room: string): Promise<Guest> {
    const guest = new Guest(await Wire.open(port, dialect.path(room)), dialect.prefix(room));
    if (dialect.opening !== undefined) guest.#wire.write(masked(dialect.opening(room)));
    guest.say(step1, Uint8Array.of(0));
    return guest;
  }

  private constructor(wire: Wire, prefix: Uint8Array) {
    this.#wire = wire;
    this.#prefix = prefix;
    // The client's processing of the document is not part of the measurement.
    wire.wholeBytesMax = 4_096;
    this.answered = new Promise((resolve) => {
      wire.onMessage = (bytes, begin, end) => {
        const at = begin + prefix.length;
        if (bytes[at] !== sync) return;
        if (bytes[at + 1] === step2) resolve(end - begin);
      };
    });
  }

  say(kind: number, content: Uint8Array): void {
    const message = [this.#prefix, Uint8Array.of(sync, kind, ...varint(content.length)), content];
    this.#wire.write(masked(Buffer.concat(message)));
  }

  leave(): void {
    this.#wire.close();
  }
}

function varint(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...varint(Math.floor(value / 0x80))];
}

async function entering(
  subject: Subject,
  document: Uint8Array,
  operations: number,
): Promise<Figure[]> {
  const figures: Figure[] = [];
  let server = await ServerProcess.start(subject.server);
  const figure = (count: number, when: string, value: number, ours: string): void => {
    const who = count === 1 ? "one" : `${count} at once`;
    const goal = subject.server === "skein" ? ours : null;
    const title = `entering a room of ${operations} operations${when}, ${who}, ${subject.name}`;
    figures.push({ figure: title, value, unit: "ms", reference: null, goal });
  };
  try {
    const author = await Guest.enter(server.port, subject, "room");
    await author.answered;
    author.say(update, document);
    await untilServed(server, subject, document.length / 2);
    figure(1, "", await medianOf(7, () => enter(server, subject, 1)), "<= 1 ×");
    figure(100, "", await medianOf(3, () => enter(server, subject, 100)), "<= 1 ×");
    author.leave();
    if (!subject.keeps) return figures;
    await settled(server);
    const restart = async (count: number): Promise<number> => {
      await server.kill();
      server = await ServerProcess.start(subject.server, server.folder);
      // Warm up, because the first connection pays for one-time initialisation.
      await enter(server, subject, 1, "another");
      return enter(server, subject, count);
    };
    figure(1, " after a restart", await medianOf(3, () => restart(1)), "<= 1 ×");
    figure(100, " after a restart", await medianOf(3, () => restart(100)), "<= 1 ×");
    return figures;
  } finally {
    await server.stop();
  }
}

/** From the first connection to the last whole document, in ms. */
async function enter(
  { port }: ServerProcess,
  subject: Subject,
  count: number,
  room = "room",
): Promise<number> {
  const began = performance.now();
  const guests = await Promise.all(
    Array.from({ length: count }, async () => {
      const guest = await Guest.enter(port, subject, room);
      await guest.answered;
      return guest;
    }),
  );
  const took = performance.now() - began;
  for (const guest of guests) guest.leave();
  return took;
}

async function untilServed(server: ServerProcess, subject: Subject, bytes: number): Promise<void> {
  for (;;) {
    const guest = await Guest.enter(server.port, subject, "room");
    const got = await guest.answered;
    guest.leave();
    if (got > bytes) return;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/** Waits until the server's CPU is idle, which means that its deferred work is done. */
async function settled(server: ServerProcess): Promise<void> {
  for (let before = (await server.usage()).cpuMs; ;) {
    await new Promise((resolve) => setTimeout(resolve, settleMs));
    const { cpuMs } = await server.usage();
    if (cpuMs - before < settleMs / 20) return;
    before = cpuMs;
  }
}

const settleMs = 1_000;

/** One client types continuously while another reads. */
async function typing(subject: Subject, count: number): Promise<Figure[]> {
  const doc = new Y.Doc();
  const updates: Uint8Array[] = [];
  doc.on("update", (each: Uint8Array) => updates.push(each));
  const [words, text] = [recorded("sveltecomponent").endContent, doc.getText("text")];
  for (let at = 0; at < count; at++) text.insert(at, words[at % words.length] ?? "");
  const server = await ServerProcess.start(subject.server);
  try {
    const [writer, reader] = [
      await Guest.enter(server.port, subject, "room"),
      await Guest.enter(server.port, subject, "room"),
    ];
    await Promise.all([writer.answered, reader.answered]);
    const before = await server.usage();
    for (const [at, each] of updates.entries()) {
      writer.say(update, each);
      if (at % 100 === 0) await new Promise((resolve) => setTimeout(resolve, 1));
    }
    // Some servers merge updates, so the number of messages to expect is unknown.
    await settled(server);
    writer.leave();
    reader.leave();
    await settled(server);
    const { cpuMs } = await server.usage();
    const isOurs = subject.server === "skein";
    const cpu = {
      figure: `${count} letters typed into one room, ${subject.name}: processor time each`,
      value: ((cpuMs - before.cpuMs) * 1_000) / count,
      unit: "µs",
      reference: null,
      goal: isOurs ? "<= 0.04 ×" : null,
    };
    const path = join(server.folder, "skein.db");
    if (!isOurs || !existsSync(path)) return [cpu];
    const database = new DatabaseSync(path, { readOnly: true });
    const bytes = database.prepare("SELECT sum(bytes) AS bytes FROM yjs_rooms").get()?.["bytes"];
    database.close();
    const figure = `${count} letters typed into one room, ${subject.name}: stored`;
    const value = Number(bytes) / 1_024;
    return [cpu, { figure, value, unit: "KiB", reference: null, goal: "<= 150" }];
  } finally {
    await server.stop();
  }
}

/** A client repeatedly connects, writes a word and disconnects. */
async function closing(subject: Subject, count: number): Promise<Figure> {
  const doc = new Y.Doc();
  doc.getText("text").insert(0, "a word");
  const word = Y.encodeStateAsUpdate(doc);
  const server = await ServerProcess.start(subject.server);
  const visit = async (room: number): Promise<void> => {
    const name = `room${String(room).padStart(5, "0")}`;
    const guest = await Guest.enter(server.port, subject, name);
    await guest.answered;
    guest.say(update, word);
    await new Promise((resolve) => setTimeout(resolve, 20));
    guest.leave();
  };
  const visits = async (from: number, to: number): Promise<void> => {
    for (let room = from; room < to; room += atOnce) {
      const rooms = Array.from({ length: Math.min(atOnce, to - room) }, (_, at) => room + at);
      await Promise.all(rooms.map(visit));
    }
    await settled(server);
  };
  try {
    const warm = Math.ceil(count / 6);
    await visits(0, warm);
    const before = await server.usage("live");
    await visits(warm, warm + count);
    const after = await server.usage("live");
    return {
      figure: `${count} rooms opened and closed, ${subject.name}: memory kept each`,
      value: Math.max(0, (after.heapBytes - before.heapBytes) / count),
      unit: "B",
      reference: null,
      // The goal is the resolution of the measurement.
      goal: subject.server === "skein" ? "<= 20" : null,
    };
  } finally {
    await server.stop();
  }
}

const atOnce = 50;

async function medianOf(rounds: number, measure: () => Promise<number>): Promise<number> {
  const values: number[] = [];
  for (let round = 0; round < rounds; round++) values.push(await measure());
  return values.toSorted((a, b) => a - b)[rounds >>> 1] ?? Number.NaN;
}
