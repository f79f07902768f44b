/** An owner's switch for who may invite. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { Switch } from "../../ui/field.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";

export function InvitePolicy(): ReactNode {
  const space = useSpace();
  const { onlyOwnersInvite } = useObservable(space.ownership);
  const change = (isOn: boolean): void => {
    space.people
      .restrictInvites(isOn)
      .catch((error: unknown) =>
        showNotice(
          error instanceof RangeError
            ? t("Too many people have joined this space to restrict inviting.")
            : t("That could not be saved on this device. Please try again."),
        ),
      );
  };
  return (
    <div>
      <Switch isOn={onlyOwnersInvite} onChange={change}>
        {t("Only owners can invite")}
      </Switch>
      <p className="panel-quiet">
        {t("Links made by editors stop working. Everyone in your member list stays.")}
      </p>
    </div>
  );
}
