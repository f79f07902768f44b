/**
 * Encodes and decodes the y-websocket protocol, with bounds checks (github.com/yjs/y-protocols,
 * PROTOCOL.md). Awareness states are validated as JSON, because an invalid one would throw in every
 * client.
 */
import { checkJson } from "@skein/shared/bytes/lib0-value.ts";
import { Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode, type Reader } from "@skein/shared/bytes/reader.ts";
import { varintLength, Writer } from "@skein/shared/bytes/writer.ts";

export type YjsMessage =
  /** The sender's state vector, raw and parsed. The reply contains what the sender lacks. */
  | { readonly type: "step 1"; readonly vector: Uint8Array; readonly state: StateVector }
  /**
   * A reply to step 1, or a new change. Either is a version 1 update, as a view into the message.
   */
  | { readonly type: "update"; readonly update: Uint8Array }
  | { readonly type: "awareness"; readonly states: readonly AwarenessState[] }
  | { readonly type: "query awareness" };

/** Client id → the clock after its last known struct. */
export type StateVector = ReadonlyMap<number, number>;

export interface AwarenessState {
  readonly client: number;
  /** The state with the greater clock wins. */
  readonly clock: number;
  /** JSON; `null` says that the client has left. */
  readonly json: Uint8Array;
}

const kinds = { sync: 0, awareness: 1, auth: 2, queryAwareness: 3 } as const;
const syncKinds = { step1: 0, step2: 1, update: 2 } as const;
const permissionDenied = 0;

const nestingMax = 64;

/** Clients per message, each of which costs an object. It must cover a document's every editor. */
const clientsMax = 65_536;

/** One client's cursor, name and app data, which often includes an avatar as a data URL. */
const awarenessJsonBytesMax = 65_536;

export function readMessage(bytes: Uint8Array): YjsMessage | Malformed {
  return decode(bytes, (from): YjsMessage => {
    const kind = from.varint();
    switch (kind) {
      case kinds.sync:
        return readSync(from);
      case kinds.awareness: {
        const update = from.raw(from.varint());
        const states = decode(update, readStates);
        if (states instanceof Malformed) throw states;
        return { type: "awareness", states };
      }
      case kinds.queryAwareness:
        return { type: "query awareness" };
      default:
        throw new Malformed(`message of kind ${kind}`, "type");
    }
  });
}

function readSync(from: Reader): YjsMessage {
  const kind = from.varint();
  switch (kind) {
    case syncKinds.step1: {
      const vector = from.raw(from.varint());
      const state = decode(vector, readStateVector);
      if (state instanceof Malformed) throw state;
      return { type: "step 1", vector, state };
    }
    case syncKinds.step2:
    case syncKinds.update:
      return { type: "update", update: from.raw(from.varint()) };
    default:
      throw new Malformed(`sync message of kind ${kind}`, "type");
  }
}

function readStateVector(from: Reader): StateVector {
  const state = new Map<number, number>();
  const count = from.listLength(clientsMax);
  for (let index = 0; index < count; index++) state.set(from.varint(), from.varint());
  return state;
}

const readStates = (from: Reader): AwarenessState[] =>
  from.list(clientsMax, (each) => {
    const client = each.varint();
    const clock = each.varint();
    const json = each.bytes(awarenessJsonBytesMax);
    checkJson(json, nestingMax);
    return { client, clock, json };
  });

export function encodeStep1(state: StateVector): Uint8Array<ArrayBuffer> {
  const vector = new Writer(16 + state.size * 12).varint(state.size);
  for (const [client, clock] of state) vector.varint(client).varint(clock);
  return encodeSync(syncKinds.step1, vector.finish());
}

export const encodeStep2 = (update: Uint8Array): Uint8Array<ArrayBuffer> =>
  encodeSync(syncKinds.step2, update);

export const encodeUpdate = (update: Uint8Array): Uint8Array<ArrayBuffer> =>
  encodeSync(syncKinds.update, update);

function encodeSync(kind: number, content: Uint8Array): Uint8Array<ArrayBuffer> {
  const length = 2 + varintLength(content.length) + content.length;
  return new Writer(length).varint(kinds.sync).varint(kind).bytes(content).finish();
}

export function encodeAwareness(states: readonly AwarenessState[]): Uint8Array<ArrayBuffer> {
  const update = new Writer(256).list(states, (to, { client, clock, json }) => {
    to.varint(client).varint(clock).bytes(json);
  });
  return new Writer().varint(kinds.awareness).bytes(update.finish()).finish();
}

/** An empty keep-alive message. Clients drop a connection that is silent for 30 s. */
export const silence = encodeAwareness([]);

export const encodeDenied = (reason: string): Uint8Array<ArrayBuffer> =>
  new Writer().varint(kinds.auth).varint(permissionDenied).text(reason).finish();

/** From version 3.1 on, y-websocket reconnects after any code except 44xx. */
export const closeCodes = {
  /** The relay is restarting. */
  restart: 1012,
  /** A rate limit, a slow reader or a store outage. The client should retry later. */
  tryAgainLater: 1013,
  malformed: 4400,
  /** The token is missing or wrong. */
  denied: 4401,
  /** The room name is invalid. */
  badRoomName: 4404,
  /** The message or the room would exceed this relay's size limit. */
  tooLarge: 4413,
} as const;

export type CloseCode = (typeof closeCodes)[keyof typeof closeCodes];
