/** A space's events, which are read from the task index. */
import type { Space } from "../../engine/space.ts";
import type { SpaceEvents } from "./api.ts";
import { applyChange, createEvent, invite, readDescription } from "./event-edits.ts";
import type { TaskIndex } from "../tasks/task-index.ts";
import { announceProperties } from "./announce-edits.ts";

export { announceTrash } from "./announce-edits.ts";

/** The importer needs an HTML parser and the time zone names of Windows. */
const loadImporter = () => import("./import-calendar.ts");

export function spaceEvents(space: Space, index: TaskIndex): SpaceEvents {
  return {
    read: () => index.read(),
    readAll: () => index.readEvents(),
    watch: (note) => index.watchEvent(note),
    description: (note) => readDescription(space, note),
    create: (event) => index.write(() => createEvent(space, event)),
    invite: (note, key, channel) => index.write(() => invite(space, note, key, channel)),
    change: (note, change) => index.write(() => applyChange(space, note, change)),
    announceProperties: (note, ...yaml) => announceProperties(space, note, yaml),
    async countImported(text, options) {
      const { countImported } = await loadImporter();
      return countImported(space, await index.readEvents(), text, options);
    },
    // It waits for earlier writes, as the import will.
    previewCalendar: (text, options) =>
      index.write(async () => {
        const { previewCalendar } = await loadImporter();
        return previewCalendar(space, await index.readEvents(), text, options);
      }),
    importCalendar: (text, options) =>
      index.write(async () => {
        const { importCalendar } = await loadImporter();
        return importCalendar(space, await index.readEvents(), text, options);
      }),
  };
}
