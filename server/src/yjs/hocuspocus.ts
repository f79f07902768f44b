/**
 * A socket of `@hocuspocus/provider`. Each document on it is an ordinary client of a Yjs room, so
 * Hocuspocus and y-websocket editors share rooms, limits and storage.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { Env } from "@skein/shared/env.ts";
import type { RelayLimits } from "../limits/limits.ts";
import { type Pace, paces } from "../net/outgoing.ts";
import { type ClientHost, YjsClient, type YjsSocket } from "./client.ts";
import {
  acknowledgement,
  authenticated,
  awarenessQuery,
  denial,
  documentName,
  isAwareness,
  isStep1,
  isStep2,
  readHocuspocusMessage,
  withKey,
} from "./hocuspocus-protocol.ts";
import { closeCodes } from "./protocol.ts";
import { isRoomName, roomNameRule } from "./room-name.ts";
import type { YjsRoom } from "./room.ts";

export interface HocuspocusOptions {
  readonly line: YjsSocket;
  readonly env: Env;
  readonly limits: RelayLimits;
  readonly admits: (token: string) => boolean;
  /** A string says why the room cannot be opened now. */
  readonly openRoom: (name: string) => Promise<YjsRoom | string>;
  readonly onFailed: (error: unknown) => void;
}

export class HocuspocusSocket implements ClientHost {
  /** The client that represents the whole socket. It sends keep-alives and closes the socket. */
  readonly speaker: YjsClient;
  readonly #options: HocuspocusOptions;
  readonly #documents = new Map<string, OpenDocument>();
  /** Messages that arrived while their room was being read from the store. */
  readonly #waiting = new Map<string, Uint8Array[]>();
  #waitingBytes = 0;
  readonly #tokenDeadline: NodeJS.Timeout | undefined;

  constructor(options: HocuspocusOptions) {
    const { line, env, limits, admits } = options;
    this.#options = options;
    const wholeSocket: YjsSocket = {
      // A provider counts a message for an unknown document as a sign of life, and drops it.
      send: (body) => line.send(withKey("", body)),
      close: (code, reason) => line.close(code, reason),
      ping: () => line.ping(),
    };
    this.speaker = new YjsClient({ line: wholeSocket, host: this, env, limits });
    const expire = (): void => this.speaker.end(closeCodes.denied, tokenNeeded);
    if (!admits("")) this.#tokenDeadline = setTimeout(expire, limits.yjsTokenWithinMs).unref();
  }

  receive(speaker: YjsClient, bytes: Uint8Array): void {
    const message = readHocuspocusMessage(bytes);
    if (isMalformed(message)) return speaker.end(closeCodes.malformed, "not a Hocuspocus message");
    const { key } = message;
    const { line, admits } = this.#options;
    const document = this.#documents.get(key);
    if (this.#waiting.has(key)) return this.#hold(key, bytes);
    if (message.type === "token") {
      if (!admits(message.token)) return this.#deny(key, tokenNeeded);
      clearTimeout(this.#tokenDeadline);
      return document ? line.send(withKey(key, authenticated)) : this.#open(key, bytes);
    }
    if (message.type === "close") return this.#close(key);
    if (document && "body" in message)
      return document.receive(message.body, message.type === "update");
    // Version 2 skips authentication when it has no token. Anything else that precedes it is
    // dropped: the sync that follows brings it again.
    if (message.type === "step 1" && admits("")) this.#open(key, bytes);
  }

  leave(): void {
    clearTimeout(this.#tokenDeadline);
    for (const key of this.#documents.keys()) this.#close(key);
  }

  #open(key: string, first: Uint8Array): void {
    const { limits, openRoom, onFailed } = this.#options;
    const name = documentName(key);
    if (!isRoomName(name)) return this.#deny(key, roomNameRule);
    if (this.#documents.size + this.#waiting.size >= limits.yjsDocumentsPerSocketMax) {
      return this.#deny(key, `At most ${limits.yjsDocumentsPerSocketMax} documents per connection`);
    }
    this.#waiting.set(key, []);
    this.#hold(key, first);
    openRoom(name)
      .then((room) => this.#opened(key, room))
      .catch((error: unknown) => {
        onFailed(error);
        this.speaker.end(closeCodes.tryAgainLater, "internal error");
      });
  }

  #hold(key: string, bytes: Uint8Array): void {
    this.#waiting.get(key)?.push(bytes.slice());
    this.#waitingBytes += bytes.length;
    if (this.#waitingBytes <= this.#options.limits.yjsMessageBytesMax) return;
    this.speaker.end(closeCodes.tryAgainLater, "too much was sent before the room opened");
  }

  #opened(key: string, room: YjsRoom | string): void {
    if (this.speaker.ended) return;
    if (typeof room === "string" || room.closed) {
      return this.speaker.end(closeCodes.tryAgainLater, "the room cannot be opened now");
    }
    const waiting = this.#waiting.get(key) ?? [];
    this.#waiting.delete(key);
    const onEnded = (code: number, reason = ""): void => {
      // A provider retries only when its socket closes. A lasting refusal spares the other documents.
      const isTemporary = code === closeCodes.restart || code === closeCodes.tryAgainLater;
      if (isTemporary) this.speaker.end(code, reason);
      else this.#deny(key, reason);
    };
    this.#documents.set(key, new OpenDocument(key, room, this.#options, onEnded));
    for (const bytes of waiting) {
      this.#waitingBytes -= bytes.length;
      if (!this.speaker.ended) this.receive(this.speaker, bytes);
    }
  }

  #deny(key: string, reason: string): void {
    this.#close(key);
    this.#options.line.send(withKey(key, denial(reason)));
  }

  #close(key: string): void {
    this.#documents.get(key)?.client.onClosed();
    this.#documents.delete(key);
  }
}

const tokenNeeded = "This relay's Yjs rooms need its token";

/** One document on a socket. Adapts what its room sends to the order that a provider expects. */
class OpenDocument {
  readonly client: YjsClient;
  readonly #room: YjsRoom;
  readonly #send: (body: Uint8Array, pace?: Pace) => void;
  /** Held back until the provider has the document, because an acknowledgement sets `synced`. */
  #heldAcknowledgements: number | undefined = 0;

  constructor(key: string, room: YjsRoom, options: HocuspocusOptions, close: YjsSocket["close"]) {
    const { env, limits } = options;
    this.#room = room;
    this.#send = (body, pace) => options.line.send(withKey(key, body), pace);
    const line: YjsSocket = {
      send: (body, pace) => this.#forward(body, pace),
      close,
      ping: () => options.line.ping(),
    };
    this.client = new YjsClient({ line, host: room, env, limits });
    room.enter(this.client);
  }

  receive(body: Uint8Array, isUpdate: boolean): void {
    this.#room.receive(this.client, body);
    if (isUpdate) this.#room.whenSaved(this.#acknowledge);
  }

  readonly #acknowledge = (): void => {
    if (this.#heldAcknowledgements === undefined) this.client.send(acknowledgement);
    else this.#heldAcknowledgements++;
  };

  #forward(body: Uint8Array, pace: Pace | undefined): void {
    // A provider counts on exactly one step 1 for each of its own, so ours follows each answer.
    if (isStep1(body)) return;
    this.#send(body, pace);
    if (isStep2(body)) {
      this.#send(this.#room.step1);
      for (let left = this.#heldAcknowledgements ?? 0; left > 0; left--)
        this.#send(acknowledgement);
      this.#heldAcknowledgements = undefined;
    }
    // Told that it has left, a provider raises its clock, but does not say so unless it is asked.
    if (isAwareness(body) && pace === paces.answer) this.#send(awarenessQuery);
  }
}
