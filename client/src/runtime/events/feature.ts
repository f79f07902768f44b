/** Events are notes with a date, which members answer in chat. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Feature } from "../../engine/feature.ts";
import { restoreWithRows } from "../erasure/restore-rows.ts";
import { tasksFeature } from "../tasks/feature.ts";
import type { SpaceEvents } from "./api.ts";

const loadEvents = () => import("./space-events.ts");

declare module "../../engine/space.ts" {
  interface Space {
    events(): Promise<SpaceEvents>;
    /**
     * Trashes or restores a note, and tells those who are going to the events that this cancels or
     * restores. Resolves with false if some could not be told.
     */
    trashAndAnnounce(note: DocumentId, trashed: boolean): Promise<boolean>;
  }
}

/** Only the app posts unprompted. A program's messages are those that it asks for. */
export const eventCorrectionsFeature: Feature = {
  name: "event corrections",
  loadLeader: () => import("./leader.ts"),
};

export const eventsFeature: Feature = {
  name: "events",
  needs: [tasksFeature],
  space: (space) => ({
    async events() {
      const [{ spaceEvents }, index] = await Promise.all([loadEvents(), space.tasks()]);
      return spaceEvents(space, index);
    },
    async trashAndAnnounce(note, trashed) {
      const before = space.catalog.tree.get();
      const isList = before.childrenOf(note).some(({ id }) => before.listOf(id));
      if (trashed || !isList) await space.catalog.trashNote(note, trashed);
      else await restoreWithRows(space, note);
      const after = space.catalog.tree.get();
      const changed = after.notes
        .map(({ id }) => id)
        .filter(
          (id) => before.is("trashed", id) !== after.is("trashed", id) && after.isWithin(id, note),
        );
      // The note has moved even if the code for events cannot be loaded.
      return loadEvents()
        .then(({ announceTrash }) => announceTrash(space, changed, trashed))
        .catch(() => false);
    },
  }),
};
