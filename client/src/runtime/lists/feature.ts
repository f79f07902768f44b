/** Lists are notes whose children are rows with typed properties. */
import type { Feature } from "../../engine/feature.ts";
import { lazily } from "../../platform/lazy.ts";
import { tasksFeature } from "../tasks/feature.ts";
import type { SpaceLists } from "./api.ts";

declare module "../../engine/space.ts" {
  interface Space {
    /** Returns the same object on every call. */
    readonly lists: () => Promise<SpaceLists>;
  }
}

export const listsFeature: Feature = {
  name: "lists",
  needs: [tasksFeature],
  space: (space) => ({
    lists: lazily(async () => (await import("./space-lists.ts")).openLists(space)),
  }),
};
