/** Attaches files to messages and notes. */
import type { Feature } from "../../engine/feature.ts";
import { lazily } from "../../platform/lazy.ts";
import { messagesFeature } from "../messages/feature.ts";
import type { SpaceFiles } from "./files.ts";

declare module "../../engine/space.ts" {
  interface Space {
    /** Returns the same object on every call. */
    readonly files: () => Promise<SpaceFiles>;
  }
}

export const filesFeature: Feature = {
  name: "files",
  needs: [messagesFeature],
  space: ({ core, link, removals }) => ({
    files: lazily(async () => {
      const { SpaceFiles: Loaded } = await import("./files.ts");
      return new Loaded(core, link, removals.hidden);
    }),
  }),
  loadLeader: () => import("./leader.ts"),
};
