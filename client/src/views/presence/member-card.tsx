/** A member's photo, role and presence in the workspace, with ways to message and manage them. */
import type { ReactNode } from "react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { useBlocked } from "../common/moderating.tsx";
import { roleWords } from "../common/role-text.ts";
import { namesakeWarning } from "../safety/safety-text.ts";
import { MemberMenu } from "./member-menu.tsx";
import { presenceText } from "./member-presence-text.ts";
import { useDirectMessage } from "./use-direct-message.ts";
import "./member-card.css";

interface MemberCardProps {
  readonly id: MemberId;
  readonly onClose: () => void;
}

export function MemberCard({ id, onClose }: MemberCardProps): ReactNode {
  const { show } = useAppNavigation();
  const space = useSpace();
  const member = useObservable(space.members).find((each) => each.id === id);
  const name = space.people.authors().find((each) => each.id === id)?.name || t("Somebody");
  const isBlocked = useBlocked(space).has(id);
  const message = useDirectMessage(id, onClose);
  const nowMs = useNow(15_000);
  const warning = member && namesakeWarning(member);
  return (
    <Dialog title={name} onClose={onClose}>
      <div className="dialog-content member-card">
        <Avatar id={id} name={name} />
        <p className="panel-quiet">
          {member
            ? `${roleWords(member.role)} · ${presenceText(member, nowMs)}`
            : t("Not a member of this space")}
          {isBlocked && ` · ${t("Blocked by you")}`}
        </p>
        {warning && <p>{warning}</p>}
        {member?.isMe && (
          <Button wide onPress={() => show({ kind: "settings", section: "profile" })}>
            {t("Edit profile")}
          </Button>
        )}
        {member?.isMe === false && (
          <div className="member-card-actions">
            {message && (
              <Button wide look="primary" startsFocused onPress={message}>
                {t("Message", { context: "verb" })}
              </Button>
            )}
            <MemberMenu member={member} />
          </div>
        )}
      </div>
    </Dialog>
  );
}
