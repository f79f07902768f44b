/**
 * Tracks tasks that outlive their view. Locking waits for them, closing the tab asks for
 * confirmation, and the next page load reports an interrupted task.
 */
import { Cell } from "../../platform/observable.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import type { Work } from "../../engine/api/work.ts";
import { showNotice } from "../../ui/notices.tsx";
import { guardUnsaved } from "./unsaved.ts";

/** @param message the text to show later if the tab closes before the task ends. */
export function beginWork(app: Engine, { tag }: Space, message: string): Work {
  const isRunning = new Cell(true);
  guardUnsaved(isRunning, globalThis);
  const record = async (): Promise<Work> => (await app.devices.workJournal()).begin(tag, message);
  // The journal's code may be unavailable offline.
  const recorded = record().catch(() => undefined);
  return {
    update: (text) => void recorded.then((work) => work?.update(text)),
    end: (problem) =>
      void recorded.then((work) => {
        if (work !== undefined) work.end(problem);
        else if (problem !== undefined) showNotice(problem);
        isRunning.set(false);
      }),
  };
}
