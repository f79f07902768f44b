/**
 * The layout of a published note's Yjs room on the relay (docs/protocol.md section 13.1): the
 * content that external editors open, and the state of the *bridges*, which merge the room with the
 * note on members' devices.
 */
import { WebsocketProvider } from "y-websocket";
import type * as Y from "yjs";
import type { RoomAddress } from "../notes/api.ts";

/** Uses Tiptap's default fragment name, so that Tiptap editors need no configuration. */
export const contentOf = (room: Y.Doc): Y.XmlFragment => room.getXmlFragment("default");

/** The merge base: the last content that the note and the room had in common. */
export const commonOf = (room: Y.Doc): Y.XmlFragment => room.getXmlFragment("skein:common");

/** Coordination state shared between bridges. */
export const bridgesOf = (room: Y.Doc): Y.Map<unknown> => room.getMap("skein:bridge");
/**
 * Holds the random id ("mark") of the bridge, the device that currently syncs the room with its
 * note.
 */
export const bridgeKey = "carrier";
/** Set while the user has to decide about content that is missing from the room. */
export const lossKey = "loss";
/** Stored instead of a bridge's mark when the room must stay empty. */
export const noBridge = "nobody";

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
    // Other tabs of this device receive changes through the note.
    disableBc: true,
    maxBackoffTime: 30_000,
    params: token === undefined ? {} : { token },
    WebSocketPolyfill: Socket as unknown as typeof WebSocket,
  });
}
