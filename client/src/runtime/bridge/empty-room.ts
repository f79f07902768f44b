/** Removes a published note's copy from the relay, as far as the y-websocket protocol allows. */
import type * as Y from "yjs";
import { newDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { type Content, isSame } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import type { RoomAddress } from "../notes/api.ts";
import { bridgesOf, bridgeKey, commonOf, connectRoom, contentOf, noBridge } from "./room.ts";
import { Scheduler } from "../../platform/scheduler.ts";

const answerWithinMs = 10_000;

/**
 * Empties the note's public Yjs room, and flags it so that no device copies the note there again.
 * True once the relay confirms that it is empty. False if the relay is unreachable or refuses.
 * @param keep first receives the room's content, if it has edits that never reached the note.
 */
export async function emptyRoom(
  address: RoomAddress,
  newSocket: (address: string) => WebSocket,
  scheduler = new Scheduler(),
  keep?: (content: Content) => Promise<void>,
): Promise<boolean> {
  const fragments = (room: Y.Doc) => [contentOf(room), commonOf(room)];
  const isReached = await withRoom(address, newSocket, scheduler, async (room) => {
    const content = read(contentOf(room));
    if (content.length > 0 && !isSame(content, read(commonOf(room)))) await keep?.(content);
    room.transact(() => {
      bridgesOf(room).set(bridgeKey, noBridge);
      for (const fragment of fragments(room)) fragment.delete(0, fragment.length);
    });
    return true;
  });
  if (!isReached) return false;
  // A new connection sees only what has arrived, but it can overtake the deletion.
  return withRoom(address, newSocket, scheduler, (room) => {
    return new Promise<boolean>((done) => {
      const check = (): void => {
        if (fragments(room).every(({ length }) => length === 0)) done(true);
      };
      room.on("update", check);
      check();
      scheduler.deadline(answerWithinMs, () => done(false));
    });
  });
}

function read(fragment: Y.XmlFragment): Content {
  const live = new LiveContent(fragment);
  const { content } = live;
  live.close();
  return content;
}

async function withRoom(
  address: RoomAddress,
  newSocket: (address: string) => WebSocket,
  scheduler: Scheduler,
  task: (room: Y.Doc) => boolean | Promise<boolean>,
): Promise<boolean> {
  const room = newDocument();
  const provider = connectRoom(address, room, newSocket);
  const isSynced = new Promise<boolean>((done) => {
    provider.on("sync", done);
    provider.on("connection-close", () => done(false));
    scheduler.deadline(answerWithinMs, () => done(false));
  });
  provider.connect();
  try {
    return (await isSynced) && (await task(room));
  } finally {
    provider.destroy();
    room.destroy();
  }
}
