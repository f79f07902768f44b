import type { SpaceTasks } from "../api/tasks.ts";
import type { TaskIndex } from "./task-index.ts";

/** Loads a space's index of open to-do items on first use, and again if that failed. */
export function lazyTasks(
  ...sources: Parameters<typeof TaskIndex.open>
): () => Promise<SpaceTasks> {
  let tasks: Promise<SpaceTasks> | undefined;
  return () => {
    tasks ??= import("./task-index.ts").then(({ TaskIndex: Index }) => Index.open(...sources));
    tasks.catch(() => (tasks = undefined));
    return tasks;
  };
}
