/**
 * Clients for room tests, without sockets. They use the Yjs protocol packages and record what they
 * receive.
 */
import * as decoding from "lib0/decoding";
import * as encoding from "lib0/encoding";
import * as awarenessProtocol from "y-protocols/awareness";
import * as syncProtocol from "y-protocols/sync";
import * as Y from "yjs";
import type { ProtocolHandler } from "../net/limited-socket.ts";
import type { YjsSocket } from "./client.ts";
import type { YjsRooms } from "./rooms.ts";

const sync = 0;
const awareness = 1;

export class Guest implements YjsSocket {
  readonly doc: Y.Doc;
  readonly awareness: awarenessProtocol.Awareness;
  readonly received: Uint8Array[] = [];
  closedWith: number | undefined;
  pings = 0;
  isSynced = false;
  #speaker: ProtocolHandler | undefined;
  readonly #stopListening: () => void;

  /** Undefined if the relay currently refuses connections. */
  static async enter(
    rooms: YjsRooms,
    room: string,
    doc: Y.Doc = new Y.Doc(),
  ): Promise<Guest | undefined> {
    const speak = await rooms.admit(`/yjs/${room}`);
    if (typeof speak === "string") return undefined;
    const guest = new Guest(doc);
    guest.#speaker = speak(guest);
    guest.say(sync, (to) => syncProtocol.writeSyncStep1(to, doc));
    return guest;
  }

  private constructor(doc: Y.Doc) {
    this.doc = doc;
    this.awareness = new awarenessProtocol.Awareness(doc);
    const tell = (update: Uint8Array, origin: unknown): void => {
      if (origin !== this) this.say(sync, (to) => syncProtocol.writeUpdate(to, update));
    };
    doc.on("update", tell);
    this.#stopListening = () => doc.off("update", tell);
  }

  get text(): string {
    return this.doc.getText("text").toJSON();
  }

  get speaker(): ProtocolHandler {
    if (this.#speaker === undefined) throw new Error("nobody has entered");
    return this.#speaker;
  }

  write(words: string): void {
    this.doc.getText("text").insert(this.text.length, words);
  }

  /** Sets and broadcasts this client's awareness state. */
  show(state: Record<string, unknown>): void {
    this.awareness.setLocalState(state);
    this.#tellAwareness();
  }

  say(kind: number, write: (to: encoding.Encoder) => void): void {
    const to = encoding.createEncoder();
    encoding.writeVarUint(to, kind);
    write(to);
    this.raw(encoding.toUint8Array(to));
  }

  raw(message: Uint8Array): void {
    if (this.closedWith === undefined) this.#speaker?.onMessage(message, true);
  }

  leave(): void {
    this.#stopListening();
    this.awareness.destroy();
    this.#speaker?.onClosed(1000);
  }

  // YjsLine

  send(message: Uint8Array): void {
    this.received.push(message);
    // Delivered asynchronously, as over a network.
    queueMicrotask(() => this.#hear(message));
  }

  close(code: number): void {
    this.closedWith = code;
    this.#stopListening();
  }

  ping(): void {
    this.pings++;
  }

  #hear(message: Uint8Array): void {
    const from = decoding.createDecoder(message);
    const kind = decoding.readVarUint(from);
    if (kind === awareness) {
      const update = decoding.readVarUint8Array(from);
      awarenessProtocol.applyAwarenessUpdate(this.awareness, update, this);
      return;
    }
    const answer = encoding.createEncoder();
    encoding.writeVarUint(answer, sync);
    const step = syncProtocol.readSyncMessage(from, answer, this.doc, this);
    if (step === syncProtocol.messageYjsSyncStep2) this.isSynced = true;
    if (encoding.length(answer) > 1) this.raw(encoding.toUint8Array(answer));
  }

  #tellAwareness(): void {
    const own = [this.doc.clientID];
    const update = awarenessProtocol.encodeAwarenessUpdate(this.awareness, own);
    this.say(awareness, (to) => encoding.writeVarUint8Array(to, update));
  }
}
