/** Offers to export or delete a space that another device left while this one had unsent changes. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import type { Space } from "../../runtime/api/space.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useAppNavigation } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { ExportDialog } from "../export/export-dialog.tsx";

export function LeftElsewhereLine({ space }: { readonly space: Space }): ReactNode {
  const { app, go } = useAppNavigation();
  const { name } = useObservable(space.description);
  const [dialog, setDialog] = useState<"export" | "delete">();
  const close = (): void => setDialog(undefined);
  const discard = async (): Promise<void> => {
    await app.leave(space.tag);
    const next = space.within ?? app.spaces.get()[0]?.tag;
    if (next !== undefined) go({ kind: "space", space: next, list: undefined });
  };
  return (
    <BarLine weight="serious">
      <Shape of="alert" />
      <span className="trouble-words">
        <b>{t("You left {space} on another device.", { space: name })}</b>{" "}
        {t("This device has changes that had not synced. Export them before you delete this copy.")}
      </span>
      <Button size="small" onPress={() => setDialog("export")}>
        {t("Export")}
      </Button>
      <Button size="small" onPress={() => setDialog("delete")}>
        {t("Delete here")}
      </Button>
      {dialog === "export" && (
        <ExportDialog conversation={space.within && space.tag} onClose={close} />
      )}
      {dialog === "delete" && (
        <Dialog title={t("Delete from this device")} onClose={close}>
          <div className="dialog-content">
            <p>
              {t(
                "Check that the archive has your unsent messages and note edits, and copy any drafts. Deleting removes them from this device.",
              )}
            </p>
            <div className="dialog-actions">
              <Button onPress={close} startsFocused>
                {t("Cancel")}
              </Button>
              <Button
                look="danger"
                onPress={() => attempt(discard(), t("It could not be deleted. Try again."))}
              >
                {t("Delete here")}
              </Button>
            </div>
          </div>
        </Dialog>
      )}
    </BarLine>
  );
}
