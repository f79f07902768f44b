/** The menu entries with which owners order the channels in everyone's sidebar. */
import { ArrowDown, ArrowUp } from "lucide-react";
import { t } from "../../language/t.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { usePhone } from "../../ui/media.ts";
import type { MenuEntry } from "../../ui/menu.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { isArchivedOrLeft } from "../common/archived-or-left.ts";

export function useOrderEntries({ id, pinned }: ChannelRow): MenuEntry[] {
  const space = useSpace();
  const isOwner = useObservable(space.myRole) === "owner";
  const movable = useObservable(space.chat.channels).filter(
    (each) =>
      each.pinned === pinned && !each.isPinnedForMe && !each.general && !isArchivedOrLeft(each),
  );
  const at = movable.findIndex((each) => each.id === id);
  // Phones sort chats by their last message, so a move would have no visible effect.
  if (usePhone() || !isOwner || at < 0) return [];
  const entry = (label: string, icon: MenuEntry["icon"], after?: ChannelRow): MenuEntry => ({
    id: label,
    label,
    icon,
    onAction: () => {
      const moving = space.catalog.moveChannel(id, after ? { after: after.id } : "first");
      attempt(moving, t("The channel could not be moved. Try again."));
    },
  });
  const next = movable[at + 1];
  return [
    ...(at > 0 ? [entry(t("Move up"), <ArrowUp aria-hidden />, movable[at - 2])] : []),
    ...(next ? [entry(t("Move down"), <ArrowDown aria-hidden />, next)] : []),
  ];
}
