/** The menu entries that link to, forward and save a message, or make it a task or a reminder. */
import { useMemo } from "react";
import { AlarmClock, Bookmark, BookmarkX, Forward, Link, ListChecks } from "lucide-react";
import { t } from "../../language/t.ts";
import { pathOf } from "../../model/places/place.ts";
import { bookmarkKey, bookmarkValue } from "../../model/settings/bookmarks.ts";
import { clock } from "../../platform/clock.ts";
import type { Message, MessageChannel } from "../../runtime/chat/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { copyText } from "../../ui/clipboard.ts";
import type { MenuEntry } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { useReminderMs } from "../reminders/reminder-time.tsx";

export function useSharingActions(
  channel: MessageChannel,
  { key, expiresMs }: Message,
): MenuEntry[] {
  const { app, show } = useAppNavigation();
  const space = useSpace();
  const place = { space: space.tag, channel: channel.id, message: channel.nameOf(key) ?? key };
  const setting = bookmarkKey(place);
  const isSaved = Boolean(useObservable(useMemo(() => app.setting(setting), [app, setting])));
  const hasReminder = useReminderMs(place) > useNow(60_000);
  const copyLink = async (): Promise<void> => {
    const { origin, pathname } = location;
    const link = `${origin}${pathname}#${pathOf({ kind: "channel", ...place })}`;
    showNotice(
      (await copyText(link))
        ? space.within
          ? t("Link copied. It works for members of this conversation.")
          : t("Link copied. It works for members of this space.")
        : t("The link could not be copied."),
    );
  };
  const toggleSaved = async (): Promise<void> => {
    await app.setSetting(setting, isSaved ? "" : bookmarkValue(clock.now()));
    showNotice(
      isSaved ? t("Removed from Saved.") : t("Added to Saved. Only you can see that list."),
    );
  };
  return [
    {
      id: "link",
      label: t("Copy link"),
      icon: <Link aria-hidden />,
      onAction: () => void copyLink(),
    },
    {
      id: "forward",
      label: t("Forward"),
      icon: <Forward aria-hidden />,
      onAction: () => show({ kind: "forward", ...place }),
    },
    {
      id: "task",
      label: t("Create task"),
      icon: <ListChecks aria-hidden />,
      onAction: () => show({ kind: "message task", ...place }),
    },
    {
      id: "remind",
      label: hasReminder ? t("Change reminder") : t("Remind me"),
      icon: <AlarmClock aria-hidden />,
      onAction: () => show({ kind: "remind", ...place, expiresMs }),
    },
    {
      id: "save",
      label: isSaved ? t("Remove from Saved") : t("Save for later"),
      icon: isSaved ? <BookmarkX aria-hidden /> : <Bookmark aria-hidden />,
      onAction: () => attempt(toggleSaved(), t("That could not be saved.")),
    },
  ];
}
