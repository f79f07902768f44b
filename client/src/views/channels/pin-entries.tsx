/** The menu entries that pin a chat for the user, and a channel for everyone. */
import { Pin, PinOff } from "lucide-react";
import { t } from "../../language/t.ts";
import { channelPinKey, channelPinValue } from "../../model/settings/channel-pins.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import { attempt } from "../../ui/attempt.ts";
import type { MenuEntry } from "../../ui/menu.tsx";
import { useApp, useSpace } from "../common/app-context.ts";
import { isLockedFor, mayMoveIn, useChannelActions } from "./channel-gestures.ts";

export function usePinEntries(channel: ChannelRow, isCurrent: boolean): MenuEntry[] {
  const app = useApp();
  const space = useSpace();
  const { pin } = useChannelActions(channel, isCurrent);
  const { id, pinned, archived, isPinnedForMe = false } = channel;
  if (archived) return [];
  // A conversation's only pin is personal.
  if (space.within !== undefined) return [personalEntry(pinned, pin)];
  const personal = personalEntry(isPinnedForMe, () => {
    const value = channelPinValue(!isPinnedForMe);
    attempt(app.setSetting(channelPinKey(space.tag, id), value), t("That could not be saved."));
  });
  if (!mayMoveIn(space) || isLockedFor(space, channel)) return [personal];
  const label = pinned ? t("Unpin for everyone") : t("Pin for everyone");
  return [personal, pinEntry(label, pinned, pin)];
}

const personalEntry = (isPinned: boolean, toggle: () => void): MenuEntry =>
  pinEntry(isPinned ? t("Unpin") : t("Pin to the top"), isPinned, toggle);

const pinEntry = (label: string, isPinned: boolean, onAction: () => void): MenuEntry => ({
  id: label,
  label,
  icon: isPinned ? <PinOff aria-hidden /> : <Pin aria-hidden />,
  onAction,
});
