/** Encodes a note edit (operation `0x40`): a Yjs update and the session that wrote it. */
import { decode } from "../../bytes/reader.ts";
import type { Malformed } from "../../bytes/malformed.ts";
import { Writer } from "../../bytes/writer.ts";
import { type PeerReference, readPeer, writePeer } from "./peer.ts";

export interface NoteUpdate {
  readonly peer: PeerReference;
  /** A Yjs update whose client ids are indexes into a table (docs/protocol.md section 4.4). */
  readonly update: Uint8Array;
}

export const encodeNoteUpdate = ({ peer, update }: NoteUpdate): Uint8Array<ArrayBuffer> =>
  writePeer(new Writer(update.length + 16), peer)
    .raw(update)
    .finish();

/** The update aliases the payload's buffer. It is validated later, when the document applies it. */
export const decodeNoteUpdate = (payload: Uint8Array): NoteUpdate | Malformed =>
  decode(payload, (reader) => ({ peer: readPeer(reader), update: reader.rest() }));
