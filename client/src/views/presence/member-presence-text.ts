/** The presence text that the first paint needs. The rest is in presence-text.ts. */
import { t } from "../../language/t.ts";
import type { MemberRow } from "../../engine/api/members.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";

export function presenceText(
  { presence, lastSeen, isMe }: Pick<MemberRow, "presence" | "lastSeen" | "isMe">,
  nowMs: number,
): string {
  if (isMe) return t("You");
  if (presence === "online") return t("Online");
  if (presence === "away") return t("Away");
  if (lastSeen === undefined) return t("Offline");
  return t("Last seen {timeAgo}", { timeAgo: formatTimeAgo(lastSeen.atMs, nowMs) });
}
