/** Blocking and unblocking members. */
import { Ban } from "lucide-react";
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { MemberRow } from "../../engine/api/members.ts";
import type { Space } from "../../engine/space.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import type { MenuEntry } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { useBlocked } from "../common/moderating.tsx";

const notSaved = t("The setting could not be saved.");

async function setBlocked(
  space: Space,
  { id, name }: Pick<MemberRow, "id" | "name">,
  isBlocked: boolean,
): Promise<void> {
  await (await space.moderation()).setBlocked(id, isBlocked);
  showNotice(
    isBlocked
      ? t("You blocked {name}. They are not told.", { name })
      : t("You unblocked {name}.", { name }),
  );
}

export function useBlockEntry(member: MemberRow): MenuEntry {
  const space = useSpace();
  const { go } = useAppNavigation();
  const isBlocked = useBlocked(space).has(member.id);
  const toggle = async (): Promise<void> => {
    await setBlocked(space, member, !isBlocked);
    if (space.within !== undefined && space.conversation.get() === undefined) {
      go({ kind: "space", space: space.within, list: "channels" });
    }
  };
  return {
    id: "block",
    label: isBlocked ? t("Unblock") : t("Block", { context: "a person" }),
    icon: <Ban aria-hidden />,
    onAction: () => attempt(toggle(), notSaved),
  };
}

/** Includes former members, with whom a direct conversation can continue. */
export function BlockedMembers(): ReactNode {
  const space = useSpace();
  const blocked = useBlocked(space);
  const members = space.people
    .authors()
    .filter(({ id, person = id }) => blocked.has(id) && (person === id || !blocked.has(person)));
  if (members.length === 0) return null;
  return (
    <section className="panel-section" aria-label={t("Blocked by you")}>
      <h3 className="panel-heading">{t("Blocked by you")}</h3>
      <p className="panel-quiet">
        {t(
          "While a blocked person is a member, nobody here sees what you have open, your typing or your cursor.",
        )}
      </p>
      <ul className="members stack">
        {members.map((member) => (
          <li key={member.id} className="member">
            <div className="row-text">
              <bdi className="truncated member-name">{member.name}</bdi>
            </div>
            <Button
              size="small"
              label={t("Unblock {name}", { name: member.name })}
              onPress={() => attempt(setBlocked(space, member, false), notSaved)}
            >
              {t("Unblock")}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
