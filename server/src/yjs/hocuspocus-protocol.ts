/**
 * The Hocuspocus protocol as bytes. Each message begins with a document's key. Sync and awareness
 * messages then continue exactly as in y-websocket.
 */
import type { Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";

const kinds = { sync: 0, awareness: 1, auth: 2, queryAwareness: 3, close: 7, status: 8 } as const;
const syncKinds = { step1: 0, step2: 1 } as const;
/** Not the numbers of y-websocket, where 0 is a denial. */
const authKinds = { denied: 1, authenticated: 2 } as const;
const textBytesMax = 16_384;

export type HocuspocusMessage = { readonly key: string } & (
  | { readonly type: "token"; readonly token: string }
  /** `body` is a y-websocket message, and a view of the input. */
  | { readonly type: "step 1" | "update" | "awareness"; readonly body: Uint8Array }
  /** Stateless messages are ignored: they are meant for server hooks, and a relay has none. */
  | { readonly type: "close" | "ignored" }
);

export const readHocuspocusMessage = (bytes: Uint8Array): HocuspocusMessage | Malformed =>
  decode(bytes, (from): HocuspocusMessage => {
    const key = from.text(textBytesMax);
    if (from.peek() === kinds.auth) {
      from.raw(2);
      const token = from.text(textBytesMax);
      // Newer providers append their version.
      from.rest();
      return { key, type: "token", token };
    }
    const body = from.rest();
    if (body[0] === kinds.sync) return { key, type: isStep1(body) ? "step 1" : "update", body };
    if (isAwareness(body) || body[0] === kinds.queryAwareness)
      return { key, type: "awareness", body };
    return { key, type: body[0] === kinds.close ? "close" : "ignored" };
  });

/** With `sessionAwareness`, a provider appends a zero and its session id to the name. */
export const documentName = (key: string): string => key.split("\0", 1)[0] ?? "";

export const isStep1 = (body: Uint8Array): boolean =>
  body[0] === kinds.sync && body[1] === syncKinds.step1;
export const isStep2 = (body: Uint8Array): boolean =>
  body[0] === kinds.sync && body[1] === syncKinds.step2;
export const isAwareness = (body: Uint8Array): boolean => body[0] === kinds.awareness;

export const authenticated = new Writer()
  .u8(kinds.auth)
  .u8(authKinds.authenticated)
  .text("read-write")
  .finish();
export const denial = (reason: string): Uint8Array =>
  new Writer().u8(kinds.auth).u8(authKinds.denied).text(reason).finish();
export const acknowledgement = Uint8Array.of(kinds.status, 1);
export const awarenessQuery = Uint8Array.of(kinds.queryAwareness);

/** Recipients of one broadcast share one copy. It is released when the broadcast ends. */
let last: { key: string; body: Uint8Array; message: Uint8Array } | undefined;

export function withKey(key: string, body: Uint8Array): Uint8Array {
  if (last?.body === body && last.key === key) return last.message;
  if (last === undefined) queueMicrotask(() => (last = undefined));
  last = { key, body, message: new Writer().text(key).raw(body).finish() };
  return last.message;
}
