/** Tracks long tasks that end with their tab, such as imports, and reports unfinished ones. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";

export interface WorkJournal {
  /** Tasks that failed in this tab, or whose tab is gone. Each stays until it is dismissed. */
  readonly unfinished: Observable<readonly UnfinishedWork[]>;
  /** @param message what the user reads if the tab ends before the task does. */
  begin(space: SpaceTag, message: string): Work;
  dismiss(id: string): void;
}

export interface UnfinishedWork {
  readonly id: string;
  readonly message: string;
  /** What the user had written. */
  readonly text?: string | undefined;
}

export interface Work {
  update(message: string): void;
  /** With a problem, the task is listed as unfinished. */
  end(problem?: string): void;
}
