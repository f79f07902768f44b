import type { ListedFile } from "../../runtime/api/files.ts";
import type { Space } from "../../runtime/api/space.ts";

/** The name of the note, channel or conversation that contains the file. */
export function placeOfFile(space: Space, { channel, message }: ListedFile): string {
  if (message === "") {
    return space.notes.get().find(({ id }) => id === channel)?.title || "Untitled";
  }
  if (space.within !== undefined) return space.description.get().name;
  return `#${space.channels.get().find(({ id }) => id === channel)?.name ?? "channel"}`;
}
