/** Asks before a second call ends the current one. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { Calls } from "../../runtime/calls/api.ts";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useCallName } from "./call-facts.tsx";

export interface SwitchCallDialogProps {
  readonly calls: Calls;
  readonly onConfirm: () => void;
  readonly onClose: () => void;
}

export function SwitchCallDialog({ calls, onConfirm, onClose }: SwitchCallDialogProps): ReactNode {
  const name = useCallName(useObservable(calls.current));
  return (
    <ConfirmDialog
      title={t("Leave your current call?")}
      action={t("Leave and continue")}
      onConfirm={async () => onConfirm()}
      onClose={onClose}
    >
      {name && <p>{t("Current call: {name}. You can be in only one at a time.", { name })}</p>}
    </ConfirmDialog>
  );
}
