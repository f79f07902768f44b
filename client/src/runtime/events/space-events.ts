/** A space's events: read from the task index, with the code that writes them loaded on demand. */
import type { Space } from "../../engine/space.ts";
import type { SpaceEvents } from "./api.ts";
import type { TaskIndex } from "../tasks/task-index.ts";

export function spaceEvents(space: Space, index: TaskIndex): SpaceEvents {
  const edits = () => import("./event-edits.ts");
  return {
    read: () => index.read(),
    readAll: () => index.readEvents(),
    watch: (note) => index.watchEvent(note),
    description: async (note) => (await edits()).readDescription(space, note),
    create: (event) => index.write(async () => (await edits()).createEvent(space, event)),
    invite: (note, key, channel) =>
      index.write(async () => (await edits()).invite(space, note, key, channel)),
    change: (note, change) =>
      index.write(async () => (await edits()).applyChange(space, note, change)),
    announceProperties: async (note, ...yaml) =>
      (await import("./announce-edits.ts")).announceProperties(space, note, yaml),
    async countImported(text, options) {
      const { countImported } = await import("./import-calendar.ts");
      return countImported(space, await index.readEvents(), text, options);
    },
    // It waits for earlier writes, as the import will.
    previewCalendar: (text, options) =>
      index.write(async () => {
        const { previewCalendar } = await import("./import-calendar.ts");
        return previewCalendar(space, await index.readEvents(), text, options);
      }),
    importCalendar: (text, options) =>
      index.write(async () => {
        const { importCalendar } = await import("./import-calendar.ts");
        return importCalendar(space, await index.readEvents(), text, options);
      }),
  };
}
