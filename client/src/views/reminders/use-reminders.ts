import { useCallback } from "react";
import type { Reminders } from "../../runtime/reminders/api.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useApp } from "../common/app-context.ts";

const keepOpen = (): void => {};

/** Undefined until their code has loaded. */
export function useReminders(): Reminders | undefined {
  const app = useApp();
  const open = useCallback(async () => app.reminders(), [app]);
  const opening = useOpen(open, keepOpen);
  return opening.kind === "open" ? opening.value : undefined;
}
