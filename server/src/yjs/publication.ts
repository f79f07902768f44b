/**
 * Encodes the bus messages that relays exchange about a Yjs room: stored updates, awareness, and a
 * newly opened room's request for awareness ("who").
 */
import { Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";

export type YjsPublication =
  /** Consecutive updates, ending with number `last`. */
  | { readonly kind: "updates"; readonly last: number; readonly updates: readonly Uint8Array[] }
  /** The updates are too large for the bus, and must be read from the store. */
  | { readonly kind: "stored"; readonly last: number }
  /** A complete y-websocket message. */
  | { readonly kind: "awareness"; readonly message: Uint8Array }
  | { readonly kind: "who" }
  /** A client has reconnected. See `Awareness.askToRise`. */
  | { readonly kind: "rise" };

const version = 1;
const kinds = { updates: 1, stored: 2, awareness: 3, who: 4, rise: 5 } as const;

export function encodeYjsPublication(publication: YjsPublication): Uint8Array<ArrayBuffer> {
  const writer = new Writer().u8(version).u8(kinds[publication.kind]);
  switch (publication.kind) {
    case "updates":
      return writer
        .varint(publication.last)
        .list(publication.updates, (to, update) => to.bytes(update))
        .finish();
    case "stored":
      return writer.varint(publication.last).finish();
    case "awareness":
      return writer.raw(publication.message).finish();
    case "who":
    case "rise":
      return writer.finish();
  }
}

export function decodeYjsPublication(bytes: Uint8Array): YjsPublication | Malformed {
  return decode(bytes, (from): YjsPublication => {
    const read = from.u8();
    if (read !== version) throw new Malformed(`publication version ${read}`, "version");
    const kind = from.u8();
    switch (kind) {
      case kinds.updates: {
        const last = from.varint();
        const updates = from.list(from.remaining, (each) => each.bytes(each.remaining));
        return { kind: "updates", last, updates };
      }
      case kinds.stored:
        return { kind: "stored", last: from.varint() };
      case kinds.awareness:
        return { kind: "awareness", message: from.rest() };
      case kinds.who:
        return { kind: "who" };
      case kinds.rise:
        return { kind: "rise" };
      default:
        throw new Malformed(`publication of unknown kind ${kind}`);
    }
  });
}
