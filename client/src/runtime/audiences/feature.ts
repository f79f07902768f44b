/** Gives a note its own readers: only the user, a conversation, or guests with a link. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Feature } from "../../engine/feature.ts";
import { storeName } from "../../engine/spaces/space-summary.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import { conversationsFeature } from "../conversations/feature.ts";
import { audiencesOf, guestNoteOf } from "../conversations/note-audiences.ts";
import type { FileCopyProblems } from "../files/api.ts";
import type { NoteAudience } from "./api.ts";
import { guestNameOf } from "./guest-name.ts";
import { loadCopying } from "./load-copying.ts";
import type { DeletionPlan, NotePlace } from "./sharing-api.ts";
import { SpaceGuestLinks } from "./space-guest-links.ts";
import type { LiveNoteSharing } from "./note-sharing.ts";

const loadLeader = () => import("./leader.ts");

declare module "../../engine/engine.ts" {
  interface Engine {
    readonly sharing: {
      /** @param space the space that stores the note, which may be a conversation. */
      open(space: SpaceTag, note: DocumentId): Promise<LiveNoteSharing>;
      /** @param notes are in that space's trash. Notes inside a folder must be listed too. */
      planDeletion(space: SpaceTag, notes: readonly DocumentId[]): Promise<DeletionPlan>;
      /**
       * Attaches files of one note to a note in another audience or space. Call it before the text
       * names them. Only the space of `from` is searched, so a name that someone wrote there cannot
       * draw a file out of another.
       */
      copyFiles(
        from: NotePlace,
        to: NotePlace,
        names: readonly string[],
      ): Promise<FileCopyProblems>;
    };
  }
}

declare module "../../engine/space.ts" {
  interface Space {
    /**
     * The guest links of all its notes, including ended ones. Undefined until the first subscriber
     * or `read` has loaded them. Until then, no label may name a note's readers.
     */
    readonly guestLinks: SpaceGuestLinks;
    /**
     * This space, then each smaller group of readers in it that has notes and includes the user.
     * Complete once `Engine.isWhole`. Devices that were apart can each have created one of kind `me`.
     */
    readonly audiences: Observable<readonly NoteAudience[]>;
    /** The same, with those that a block hides. */
    readonly allAudiences: Observable<readonly NoteAudience[]>;
    /** Set in the space behind a guest link, which holds only this note. */
    readonly guestNote: Observable<DocumentId | undefined>;
  }
}

export const audiencesFeature: Feature = {
  name: "audiences",
  needs: [conversationsFeature],
  tab: ({ held }) => ({
    sharing: {
      open: async (space, note) =>
        (await import("./note-sharing.ts")).LiveNoteSharing.open(held, space, note),
      planDeletion: async (space, notes) => (await loadCopying()).planDeletion(held, space, notes),
      copyFiles: async (from, to, names) =>
        (await import("./copy-files.ts")).copyPastedFiles(held, from, to, names),
    },
  }),
  space(space) {
    const { core, catalog, conversations } = space;
    space.register({ close: storeName(core, guestNameOf(core, catalog)) });
    const allAudiences = audiencesOf(space, conversations.all);
    return {
      guestLinks: space.register(new SpaceGuestLinks(core)),
      allAudiences,
      audiences: derived([allAudiences], (all) => all.filter((one) => !one.isBlocked)),
      guestNote: guestNoteOf(space),
    };
  },
  async beforeParting({ held }, space, reason) {
    if (reason === "leaving") await (await loadLeader()).dismissGuestsOf(held, space);
  },
  loadLeader,
};
