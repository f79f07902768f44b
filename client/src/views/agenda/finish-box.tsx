/** Finishes a task from the agenda. The task then leaves the page, so a notice offers to undo it. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { type PlacedTask, saveTask } from "../tasks/save-task.ts";

export function FinishBox({
  title,
  ...placed
}: PlacedTask & { readonly title: string }): ReactNode {
  const isReader = useObservable(placed.audience.space.myRole) === "reader";
  const [isSaving, setSaving] = useState(false);
  const finish = async (): Promise<void> => {
    setSaving(true);
    const isSaved = await saveTask(placed, { isDone: true });
    setSaving(false);
    // `saveTask` has warned that such a task will not repeat.
    if (!isSaved || placed.task.hasUnknownRule) return;
    const run = (): void => void saveTask(placed, { isDone: false });
    showNotice(t("Finished “{title}”.", { title }), { label: t("Undo"), run });
  };
  return (
    !isReader && (
      <label className="task-box">
        <input
          type="checkbox"
          aria-label={title}
          checked={isSaving}
          onChange={() => isSaving || void finish()}
        />
      </label>
    )
  );
}
