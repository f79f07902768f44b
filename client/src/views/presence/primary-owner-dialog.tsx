/** Confirms handing over the primary role, asking for it, or agreeing to another owner's request. */
import { type ReactNode, useState } from "react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { rich } from "../../ui/rich.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { FormError } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { Unlocked } from "../devices/unlocked.tsx";

interface PrimaryOwnerDialogProps {
  readonly member: MemberId;
  readonly onClose: () => void;
}

export function PrimaryOwnerDialog({ member, onClose }: PrimaryOwnerDialogProps): ReactNode {
  const space = useSpace();
  const members = useObservable(space.members);
  const [isHandOver] = useState(() => space.ownership.get().primary !== undefined);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const { name = "", isMe = false } = members.find(({ id }) => id === member) ?? {};
  const hasOtherOwners = members.some((each) => each.role === "owner" && !each.isMe);
  const confirm = (secret: string | undefined): void => {
    setBusy(true);
    space.people.namePrimary(member, secret).then(onClose, (error: unknown) => {
      setBusy(false);
      setProblem(`${t("That could not be saved.")} ${reasonOf(error)}`);
    });
  };
  return (
    <Dialog
      title={isMe ? t("Become the primary owner?") : t("Make {name} the primary owner?", { name })}
      onClose={onClose}
    >
      <Unlocked to="choose the primary owner" onClose={onClose}>
        {(secret) => (
          <div className="dialog-content">
            <p>
              {t(
                "Only the primary owner can appoint and remove owners, or hand the role to someone else. No one can remove them.",
              )}
            </p>
            {isHandOver ? (
              <p>
                {rich(
                  "You stay an owner, and {name} will be able to remove you. Existing owner links stop working. You cannot undo this.",
                  { name: <bdi>{name}</bdi> },
                )}
              </p>
            ) : (
              <p>
                {hasOtherOwners && `${t("This takes effect when every owner has agreed.")} `}
                {t("You cannot undo this.")}
              </p>
            )}
            <FormError>{problem}</FormError>
            <div className="dialog-actions">
              <Button onPress={onClose}>{t("Cancel")}</Button>
              <Button
                look={isMe ? "primary" : "danger"}
                isBusy={isBusy}
                onPress={() => confirm(secret)}
              >
                {isHandOver ? t("Hand over") : t("Confirm")}
              </Button>
            </div>
          </div>
        )}
      </Unlocked>
    </Dialog>
  );
}

function reasonOf(error: unknown): string {
  if (error instanceof RangeError)
    return t(
      "This space has had too many membership changes to change its primary owner. Export it and import it as a new space.",
    );
  return error instanceof Error ? error.message : "";
}
