/** Tells a user whose access was restored that they are back, and which chats they are not in. */
import type { ReactNode } from "react";
import { UserCheck, X } from "lucide-react";
import { formatNames } from "../../language/formatting.ts";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";
import { IconButton } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";

export function ReturnLine(): ReactNode {
  const space = useSpace();
  const name = useObservable(space.name);
  const isSuccessor = useObservable(space.members).some(({ isMe, vouchedBy }) => isMe && vouchedBy);
  const lost = useObservable(space.conversations.rows).filter(({ isRemoved }) => isRemoved);
  const names = formatNames(
    lost.map((row) => t("“{name}”", { name: row.name })),
    5,
  );
  return (
    <BarLine>
      <UserCheck size={16} aria-hidden />
      <span className="trouble-words">
        <b>{t("You are a member of {space} again.", { space: name })}</b>{" "}
        {isSuccessor &&
          `${t("Ask someone in each private conversation to add you again. Private notes do not return.")} `}
        {lost.length > 0 && t("To return to {names}, ask someone there to add you.", { names })}
      </span>
      <IconButton
        label={t("Close")}
        onPress={() => attempt(space.people.acknowledgeReturn(), t("That could not be saved."))}
      >
        <X aria-hidden />
      </IconButton>
    </BarLine>
  );
}
