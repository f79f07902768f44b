import { Megaphone, MegaphoneOff } from "lucide-react";
import { t } from "../../language/t.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import { attempt } from "../../ui/attempt.ts";
import type { MenuEntry } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useSpace } from "../common/app-context.ts";
import { useMayModerate } from "../common/moderating.tsx";

/** The menu entry with which an owner makes a channel announcement-only: only owners can post. */
export function useAnnouncementEntries({
  id,
  name,
  isAnnouncementOnly = false,
}: ChannelRow): MenuEntry[] {
  const space = useSpace();
  if (!useMayModerate()) return [];
  const toggle = async (): Promise<void> => {
    await (await space.moderation()).setAnnouncementOnly(id, !isAnnouncementOnly);
    showNotice(
      isAnnouncementOnly
        ? t("Owners and editors can post in {channel} now.", { channel: `#${name}` })
        : t("Only owners can post in {channel} now.", { channel: `#${name}` }),
    );
  };
  return [
    {
      id: "announcements",
      label: isAnnouncementOnly ? t("Let editors post") : t("Make announcement-only"),
      icon: isAnnouncementOnly ? <MegaphoneOff aria-hidden /> : <Megaphone aria-hidden />,
      onAction: () => attempt(toggle(), t("The setting could not be saved.")),
    },
  ];
}
