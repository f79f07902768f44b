/** The earlier versions of notes, and who wrote what. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { historyProjection } from "@skein/shared/read-models/projection.ts";
import type { Feature } from "../../engine/feature.ts";
import type { OpenNote } from "../notes/api.ts";
import { notesFeature } from "../notes/feature.ts";
import type { LiveAuthors } from "./api.ts";
import type { NoteHistory } from "./note-history.ts";

declare module "../../engine/space.ts" {
  interface Space {
    readonly history: {
      open(note: DocumentId): Promise<NoteHistory>;
      /** Tracks the authorship of the note's current text until it is closed. */
      openAuthors(note: OpenNote): Promise<LiveAuthors>;
    };
  }
}

export const historyFeature: Feature = {
  name: "history",
  needs: [notesFeature],
  projection: historyProjection,
  space: ({ core, notes: { loaded } }) => ({
    history: {
      async open(note) {
        const { NoteHistory: Loaded } = await import("./note-history.ts");
        return Loaded.open({ core, notes: loaded, note, seen: loaded.seenBefore(note) });
      },
      async openAuthors(note) {
        const { LiveAuthors: Loaded } = await import("./live-authors.ts");
        return Loaded.open(core, note);
      },
    },
  }),
  loadLeader: () => import("./leader.ts"),
};
