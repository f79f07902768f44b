/** The open menu of the space switcher: other spaces, and actions on this one. */
import type { ReactNode } from "react";
import { Check, Download, FolderInput, Link2, LogOut, Pencil, Plus, Users } from "lucide-react";
import { t } from "../../language/t.ts";
import type { SpacePutAway } from "../../engine/api/app.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { useObservable } from "../../ui/observable.ts";
import type { MenuEntry, Opened } from "../../ui/menu.tsx";
import { MenuPopover } from "../../ui/popovers.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { SpaceSign } from "./space-sign.tsx";

export function SpacesPopover(opened: Opened): ReactNode {
  const { app, go, show } = useAppNavigation();
  const space = useSpace();
  const role = useObservable(space.myRole);
  const spaces = useObservable(app.spaces);
  const away = useObservable(app.away);
  const entries = spaces.map((entry): MenuEntry => ({
    id: entry.tag,
    label: entry.name,
    icon: <SpaceSign tag={entry.tag} name={entry.name} />,
    isCurrent: entry.tag === space.tag,
    aside:
      entry.tag === space.tag ? (
        <Check aria-hidden />
      ) : entry.unread > 0 ? (
        <span className="row-count">
          {entry.unread}
          <span className="visually-hidden">
            {" "}
            {t("{count, plural, one {unread} other {unread}}", { count: entry.unread })}
          </span>
        </span>
      ) : undefined,
    onAction: () => go({ kind: "space", space: entry.tag, list: undefined }),
  }));
  const bringBack = async ({ tag }: SpacePutAway) => {
    if (await app.joining.bringBack(tag)) go({ kind: "space", space: tag, list: undefined });
    else showNotice(t("You left that space on another device."));
  };
  for (const removedSpace of away) {
    entries.push({
      id: removedSpace.tag,
      label: removedSpace.name,
      icon: <SpaceSign tag={removedSpace.tag} name={removedSpace.name} />,
      aside: t("not on this device"),
      onAction: () =>
        attempt(bringBack(removedSpace), t("It could not be opened. Please try again.")),
    });
  }
  const more: MenuEntry[] = [
    {
      id: "new",
      label: t("New space"),
      icon: <Plus aria-hidden />,
      onAction: () => show({ kind: "new space" }),
    },
    {
      id: "join",
      label: t("Join with a link"),
      icon: <Link2 aria-hidden />,
      onAction: () => show({ kind: "join", link: undefined }),
    },
    {
      id: "export",
      label: t("Export this space"),
      icon: <Download aria-hidden />,
      onAction: () => show({ kind: "export" }),
    },
    {
      id: "part",
      label: t("Leave or delete this space"),
      icon: <LogOut aria-hidden />,
      onAction: () => show({ kind: "part" }),
    },
  ];
  if (role !== "reader") {
    more.splice(2, 0, {
      id: "import",
      label: t("Import notes"),
      icon: <FolderInput aria-hidden />,
      onAction: () => show({ kind: "import" }),
    });
  }
  if (role === "owner") {
    more.splice(2, 0, {
      id: "profile",
      label: t("Name and picture"),
      icon: <Pencil aria-hidden />,
      onAction: () => show({ kind: "space profile" }),
    });
    more.push({
      id: "history",
      label: t("Member history"),
      icon: <Users aria-hidden />,
      onAction: () => show({ kind: "member history" }),
    });
  }
  return <MenuPopover {...opened} label={t("Spaces")} groups={[entries, more]} />;
}
