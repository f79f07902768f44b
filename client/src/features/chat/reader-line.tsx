/** Says why the user cannot write in a space, in place of the composer. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { useIsRevoked } from "../common/use-is-revoked.ts";

export function ReaderLine(): ReactNode {
  const isRevoked = useIsRevoked();
  const isRemoved = useObservable(useSpace().isRemoved);
  return (
    <p className="channel-readers" data-removed={isRemoved || undefined}>
      {isRemoved
        ? isRevoked
          ? t("This device has lost access. You can still read earlier messages.")
          : t("You were removed. You can still read earlier messages.")
        : t("You have read-only access. Only owners and editors can write.")}
    </p>
  );
}
