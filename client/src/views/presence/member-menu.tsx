/** The menu of actions on a member. */
import { MoreHorizontal, ShieldCheck } from "lucide-react";
import { t } from "../../language/t.ts";
import type { MemberRow } from "../../engine/api/members.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Menu } from "../../ui/menu.tsx";
import { useManaging } from "./managing.tsx";
import { useBlockEntry } from "./blocking.tsx";

export function MemberMenu({ member }: { readonly member: MemberRow }) {
  const { show } = useAppNavigation();
  const managing = useManaging(member);
  const block = useBlockEntry(member);
  const { id, name } = member;
  return (
    <Menu
      label={t("Options for {name}", { name })}
      placement="bottom end"
      groups={[
        [
          {
            id: "compare",
            label: t("Compare safety number"),
            icon: <ShieldCheck aria-hidden />,
            onAction: () => show({ kind: "compare", member: id }),
          },
          block,
        ],
        ...managing,
      ]}
    >
      <BareButton className="icon-button" aria-label={t("Options for {name}", { name })}>
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Menu>
  );
}
