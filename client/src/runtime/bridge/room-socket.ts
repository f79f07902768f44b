/**
 * The socket under y-websocket's provider, with what the provider has no place for: what comes in is shown
 * to the bridge first, and what the document says goes out only when the note is safe that far.
 *
 * Else a tab that dies between the two leaves a room that holds more than the note, and whoever carries on
 * would take it for something that members have deleted.
 */
import { decode } from "@skein/shared/bytes/reader.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";

export interface RoomSocketOptions {
  readonly newSocket: (address: string) => WebSocket;
  /** An update that the document takes in next. */
  readonly onUpdate: (update: Uint8Array) => void;
  /** Resolves when all that stands in the note by now is stored elsewhere, too. */
  readonly untilSafe: () => Promise<void>;
}

const askAgainMs = 1_000;

export function roomSocket(
  address: string,
  { newSocket, onUpdate, untilSafe }: RoomSocketOptions,
): WebSocket {
  const socket = newSocket(address);
  // Before the provider sets its own listener.
  socket.addEventListener("message", ({ data }: MessageEvent<unknown>) => {
    const update = data instanceof ArrayBuffer ? updateIn(new Uint8Array(data)) : undefined;
    if (update !== undefined) onUpdate(update);
  });
  const send = socket.send.bind(socket);
  const untilSaved = async (): Promise<void> => {
    while (socket.readyState === socket.OPEN) {
      try {
        return await untilSafe();
      } catch {
        // People are told beside the note that it cannot be saved. Once it can, this goes on.
        await new Promise((resolve) => setTimeout(resolve, askAgainMs));
      }
    }
  };
  let sent = Promise.resolve();
  socket.send = (frame) => {
    if (!(frame instanceof Uint8Array) || updateIn(frame) === undefined) return send(frame);
    sent = sent.then(untilSaved).then(() => {
      // What was meant for a socket that has closed meanwhile comes with the next one.
      if (socket.readyState === socket.OPEN) send(frame);
    });
  };
  return socket;
}

/** Of y-protocols' messages: sync (0), of which step 2 (1) and update (2) carry one. */
function updateIn(frame: Uint8Array): Uint8Array | undefined {
  if (frame[0] !== 0 || (frame[1] !== 1 && frame[1] !== 2)) return undefined;
  const update = decode(frame.subarray(2), (reader) => reader.bytes(reader.remaining));
  return isMalformed(update) ? undefined : update;
}
