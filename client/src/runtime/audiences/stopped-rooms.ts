/**
 * Empties the rooms of the notes that this device has unpublished. Outside edits that had not reached
 * a note become a private note, because a former member may have made them.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import type { Content } from "../../model/content/content.ts";
import { NoteSchemaFilter } from "../../model/content/note-schema-filter.ts";
import { emptyRoom } from "../bridge/empty-room.ts";
import type { StoppedRoom } from "../../engine/core/space-records.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { savePrivately } from "./save-privately.ts";

/** Resolves with false if a room is left. */
export async function emptyStoppedRooms(held: OpenSpaces, space: Space): Promise<boolean> {
  const { core, catalog } = space;
  const { device, record } = core;
  const newSocket = (to: string): WebSocket => device.platform.newSocket(to);
  await catalog.catchUp();
  for (const stopped of record.get().stoppedRooms ?? []) {
    if (catalog.tree.get().get(stopped.note)?.published?.room === stopped.room) continue;
    const keep = (content: Content): Promise<void> => keepEdits(held, space, stopped, content);
    if (!(await emptyRoom(stopped, newSocket, device.scheduler, keep))) continue;
    await core.changeRecord(({ stoppedRooms = [], ...rest }) => ({
      ...rest,
      stoppedRooms: stoppedRooms.filter(({ room }) => room !== stopped.room),
    }));
  }
  return !record.get().stoppedRooms?.length;
}

async function keepEdits(
  held: OpenSpaces,
  space: Space,
  { note, room }: StoppedRoom,
  content: Content,
): Promise<void> {
  const title = space.catalog.tree.get().get(note)?.title;
  // The note was deleted permanently.
  if (title === undefined) return;
  await savePrivately(held, {
    from: { space, note },
    id: room.slice(0, 16) as DocumentId,
    title: withoutIsolates(t("{title} (guest edits)", { title })),
    content: new NoteSchemaFilter().hold(content, []),
  });
}
