/** The Invite button. It has the primary style only while the user is alone in the space. */
import { UserPlus } from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useObservable } from "../../ui/observable.ts";
import { useMembers } from "../common/members.ts";
import { useIsGuestSpace } from "../common/is-guest-space.ts";

export function InviteButton() {
  const { show } = useAppNavigation();
  const members = useMembers();
  const { invitableRole } = useObservable(useSpace().ownership);
  const { within } = useSpace();
  const isGuest = useIsGuestSpace();
  if (!useMayWrite() || within !== undefined || isGuest || invitableRole === undefined) return null;
  const alone = members.length <= 1;
  return (
    <Button
      look={alone ? "primary" : "plain"}
      size="small"
      wide
      icon={<UserPlus aria-hidden />}
      onPress={() => show({ kind: "invite" })}
    >
      {t("Invite")}
    </Button>
  );
}
