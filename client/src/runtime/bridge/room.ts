/**
 * A room on the relay as the document that any Yjs editor opens (docs/protocol.md section 13.1): the content,
 * and what bridges leave there for each other.
 */
import { WebsocketProvider } from "y-websocket";
import type * as Y from "yjs";
import type { RoomAddress } from "../api/notes.ts";

/** Under Tiptap's own default name, so that its editors need none. */
export const contentOf = (room: Y.Doc): Y.XmlFragment => room.getXmlFragment("default");

/** What note and room had in common last. */
export const commonOf = (room: Y.Doc): Y.XmlFragment => room.getXmlFragment("skein:common");

/** What bridges tell each other. */
export const bridgesOf = (room: Y.Doc): Y.Map<unknown> => room.getMap("skein:bridge");
/** Who carries changes between the room and its note now. */
export const carrierKey = "carrier";
/** There while a person has to say what is meant by what is gone from the content. */
export const lossKey = "loss";
/** In the place of a carrier: this room is to stay empty. */
export const nobody = "nobody";

export function connectRoom(
  { server, room: name, token }: RoomAddress,
  room: Y.Doc,
  newSocket: (address: string) => WebSocket,
): WebsocketProvider {
  /** The provider calls it with `new`. */
  class Socket {
    constructor(address: string) {
      return newSocket(address) as never;
    }
  }
  return new WebsocketProvider(server, name, room, {
    connect: false,
    // Other tabs of this device hear of it through the note.
    disableBc: true,
    maxBackoffTime: 30_000,
    params: token === undefined ? {} : { token },
    WebSocketPolyfill: Socket as unknown as typeof WebSocket,
  });
}
