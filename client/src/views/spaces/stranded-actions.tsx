/**
 * Recovery from a fork (two conflicting versions of a device's log) that cannot be repaired
 * automatically. The user must export the space before deleting the local copy.
 */
import { type ReactNode, useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { SpaceContext, useApp } from "../common/app-context.ts";
import { ExportDialog } from "../export/export-dialog.tsx";
import type { KindOfSpace } from "../../engine/api/space-kind.ts";

export function StrandedActions({ tag }: { readonly tag: SpaceTag }): ReactNode {
  const app = useApp();
  const [isOpen, setOpen] = useState(false);
  const space = app.space(tag);
  if (space === undefined) return null;
  const deleteCopy = (): void => {
    space.outbox.giveUp();
    attempt(app.putAway(tag), t("It could not be deleted. Try again."));
    setOpen(false);
  };
  const afterwards = (
    <>
      <p>
        {t(
          "Check that the archive has your unsent messages and note edits, and copy any drafts. Deleting removes them from this device.",
        )}{" "}
        {nextStep(space.within === undefined ? "workspace" : space.kind.get())}
      </p>
      <Button look="danger" onPress={deleteCopy}>
        {t("Delete from this device")}
      </Button>
    </>
  );
  return (
    <SpaceContext value={space}>
      <Button size="small" onPress={() => setOpen(true)}>
        {t("Export and repair")}
      </Button>
      {isOpen && <ExportDialog afterwards={afterwards} onClose={() => setOpen(false)} />}
    </SpaceContext>
  );
}

function nextStep(kind: KindOfSpace): string {
  switch (kind) {
    case "conversation":
      return t("Then wait for this conversation to return and add them again.");
    case "private notes":
      return t("Then wait for your private notes to return and add them again.");
    case "guest copy":
      return t("Then wait for this guest copy to return and add them again.");
    case "workspace":
    case "personal":
      return t("Then reopen the space from the list of spaces and add them again.");
  }
}
