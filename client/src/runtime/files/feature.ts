/** Attaches files to messages and notes. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { DraftFiles } from "@skein/shared/read-models/draft-files.ts";
import type { Feature } from "../../engine/feature.ts";
import { lazily } from "../../platform/lazy.ts";
import { messagesFeature } from "../messages/feature.ts";
import type { SpaceFiles } from "./files.ts";

declare module "../../engine/space.ts" {
  interface Space {
    /** Returns the same object on every call. */
    readonly files: () => Promise<SpaceFiles>;
    /** Whether a channel's stored draft has attachments. It does not wait for `files`. */
    readonly hasDraftFiles: (channel: DocumentId) => Promise<boolean>;
  }
}

export const filesFeature: Feature = {
  name: "files",
  needs: [messagesFeature],
  space: ({ core, link, removals }) => ({
    hasDraftFiles: async (channel) =>
      (await new DraftFiles(core.device.kv, core.tag).of(channel)).length > 0,
    files: lazily(async () => {
      const { SpaceFiles: Loaded } = await import("./files.ts");
      return new Loaded(core, link, removals.hidden);
    }),
  }),
  loadLeader: () => import("./leader.ts"),
};
