import { Megaphone, MegaphoneOff } from "lucide-react";
import type { ChannelRow } from "../../runtime/api/chat.ts";
import { attempt } from "../../ui/attempt.ts";
import type { MenuEntry } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useSpace } from "../common/app-context.ts";
import { useMayModerate } from "../common/moderating.tsx";
import { requireModeration } from "../../runtime/api/moderation.ts";

/** The menu entry with which an owner makes a channel announcement-only: only owners can post. */
export function useAnnouncementEntries({
  id,
  name,
  isAnnouncementOnly = false,
}: ChannelRow): MenuEntry[] {
  const space = useSpace();
  if (!useMayModerate()) return [];
  const toggle = async (): Promise<void> => {
    await (await requireModeration(space)).setAnnouncementOnly(id, !isAnnouncementOnly);
    showNotice(
      `${isAnnouncementOnly ? "Owners and editors" : "Only owners"} can post in #${name} now.`,
    );
  };
  return [
    {
      id: "announcements",
      label: isAnnouncementOnly ? "Let editors post" : "Make announcement-only",
      icon: isAnnouncementOnly ? <MegaphoneOff aria-hidden /> : <Megaphone aria-hidden />,
      onAction: () => attempt(toggle(), "The setting could not be saved."),
    },
  ];
}
