/** Clients for Yjs servers. Each types into its room's text, one keystroke at a time. */
import { Awareness, encodeAwarenessUpdate } from "y-protocols/awareness";
import * as Y from "yjs";
import { masked, Wire } from "./wire.ts";
import { type Crowd, isAsker, longBytes, type Member, messagesOf, type Size } from "./member.ts";
import { PlainMember } from "./plain-crowd.ts";
import { frameAt, prepare, type Prepared } from "./prepared.ts";

export interface YjsDialect {
  readonly path: (room: string) => string;
  /** The prefix of every message. */
  readonly prefix: (room: string) => Uint8Array;
  /** Sent once, before any other message. */
  readonly opening?: (room: string) => Uint8Array;
}

/** The protocol of y-websocket: the room is the path. */
export const yWebsocketDialect = (folder: string): YjsDialect => ({
  path: (room) => `${folder}/${room}`,
  prefix: () => new Uint8Array(0),
});

const named = (room: string): Uint8Array => Buffer.from([room.length, ...Buffer.from(room)]);

/** Hocuspocus puts the document's name before every message, and wants a token first. */
export const hocuspocusDialect: YjsDialect = {
  path: () => "/",
  prefix: named,
  opening: (room) => Buffer.concat([named(room), Buffer.from([2, 0, 0])]),
};

const [sync, update, awareness] = [0, 2, 1];

/** Whether clients send keystrokes or cursor positions. */
export type YjsSpeech = "updates" | "awareness";

export class YjsCrowd implements Crowd {
  readonly #dialect: YjsDialect;
  /** What each message begins with, after the dialect's prefix. */
  readonly #head: readonly number[];
  /** By room and seat. */
  readonly #messages: readonly (readonly Prepared[])[];

  constructor(dialect: YjsDialect, size: Size, says: YjsSpeech = "updates") {
    this.#dialect = dialect;
    this.#head = says === "updates" ? [sync, update] : [awareness];
    const contents = says === "updates" ? typedUpdates : movedCursors;
    const keys = "abcdefghij ";
    const typed = Array.from({ length: size.seats }, (_, seat) =>
      contents(seat < size.writers ? size.messages : 0, keys),
    );
    const pasted = contents(size.long, ["x".repeat(longBytes)]);
    const head = Buffer.from(this.#head);
    this.#messages = Array.from({ length: size.rooms }, (_, room) => {
      const prefix = dialect.prefix(roomName(room));
      return typed.map((updates, seat) =>
        prepare(
          (isAsker(room, seat) ? pasted : updates)
            .slice(0, messagesOf(size, room, seat))
            .map((each) => masked(Buffer.concat([prefix, head, withLength(each)]))),
        ),
      );
    });
  }

  async enter(port: number, room: number, seat: number): Promise<Member> {
    const name = roomName(room);
    const { path, prefix, opening } = this.#dialect;
    const wire = await Wire.open(port, path(name));
    if (opening !== undefined) wire.write(masked(opening(name)));
    const messages = this.#messages[room]?.[seat] ?? prepare([]);
    let said = 0;
    const next = (): Buffer => frameAt(messages, said++);
    const typeAt = prefix(name).length;
    return new PlainMember(wire, next, (bytes, begin) =>
      this.#head.every((byte, at) => bytes[begin + typeAt + at] === byte),
    );
  }
}

const roomName = (room: number): string => `room${String(room).padStart(5, "0")}`;

/** The updates of a user who types `texts` repeatedly. */
function typedUpdates(count: number, texts: string | readonly string[]): Uint8Array[] {
  const doc = new Y.Doc();
  const text = doc.getText("text");
  const updates: Uint8Array[] = [];
  doc.on("update", (bytes: Uint8Array) => updates.push(bytes));
  for (let index = 0; index < count; index++) {
    text.insert(text.length, texts[index % texts.length] ?? "");
  }
  return updates;
}

/** Cursor updates in the format that editors send. */
function movedCursors(count: number, texts: string | readonly string[]): Uint8Array[] {
  const own = new Awareness(new Y.Doc());
  const states = Array.from({ length: count }, (_, clock) => {
    const place = { item: { client: own.clientID, clock }, assoc: 0 };
    const user = { name: texts[clock % texts.length], color: "#7a5af5" };
    own.setLocalState({ user, cursor: { anchor: place, head: place } });
    return encodeAwarenessUpdate(own, [own.clientID]);
  });
  own.destroy();
  return states;
}

function withLength(bytes: Uint8Array): Buffer {
  const { length } = bytes;
  const head = length < 0x80 ? [length] : [(length & 0x7f) | 0x80, length >> 7];
  return Buffer.concat([Buffer.from(head), bytes]);
}
