/** Says why the user cannot write in a space, in place of the composer. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useIsRevoked } from "../common/use-is-revoked.ts";

export function ReaderLine(): ReactNode {
  const isRevoked = useIsRevoked();
  const [app, space] = [useApp(), useSpace()];
  const isRemoved = useObservable(space.isRemoved);
  const isInSpace =
    useMaybeObservable(space.within && app.space(space.within)?.isRemoved) === false;
  const hasLeft = useObservable(space.people.hasLeft);
  return (
    <p className="channel-readers" data-removed={isRemoved || undefined}>
      {hasLeft
        ? t("You left. You can still read earlier messages.")
        : isRemoved
          ? isRevoked
            ? t("This device has lost access. You can still read earlier messages.")
            : isInSpace
              ? t(
                  "You were removed from this chat. You can still read earlier messages, and anyone in it can add you again.",
                )
              : t("You were removed. You can still read earlier messages.")
          : t("You have read-only access. Only owners and editors can write.")}
    </p>
  );
}
