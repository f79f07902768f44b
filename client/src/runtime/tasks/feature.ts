/** Indexes the tasks and events in a space's notes. */
import type { Feature } from "../../engine/feature.ts";
import { lazily } from "../../platform/lazy.ts";
import { notesFeature } from "../notes/feature.ts";
import type { TaskIndex } from "./task-index.ts";

declare module "../../engine/space.ts" {
  interface Space {
    /** Returns the same object on every call. */
    readonly tasks: () => Promise<TaskIndex>;
  }
}

export const tasksFeature: Feature = {
  name: "tasks",
  needs: [notesFeature],
  space: (space) => ({
    tasks: lazily(async () => (await import("./task-index.ts")).TaskIndex.open(space)),
  }),
};
