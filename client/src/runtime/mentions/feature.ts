/** Finds the notes that link to a note or contain its title. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Feature } from "../../engine/feature.ts";
import type { NoteMentions } from "../notes/api.ts";
import { notesFeature } from "../notes/feature.ts";

declare module "../../engine/space.ts" {
  interface Space {
    openMentions(note: DocumentId): Promise<NoteMentions>;
  }
}

export const mentionsFeature: Feature = {
  name: "mentions",
  needs: [notesFeature],
  space: (space) => ({
    async openMentions(note) {
      const { NoteMentions: Loaded } = await import("./note-mentions.ts");
      return new Loaded(space, note);
    },
  }),
};
