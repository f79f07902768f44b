/** Describes a relay's quotas and expiry policy to members. */
import type { Quota, StorageUsage } from "@skein/shared/protocol/relay-storage.ts";
import { t } from "../../language/t.ts";
import { formatBytes } from "../../language/formatting.ts";

/** Highest first. A dismissed warning returns at the next level. */
const warningPercents = [95, 80];

export const quotaLabels = {
  files: t("Files and snapshots"),
  data: t("Notes and messages"),
} as const;
export const quotaKinds = ["files", "data"] as const;

export const percentUsed = ({ usedBytes, maxBytes }: Quota): number =>
  maxBytes === null ? 0 : usedBytes >= maxBytes ? 100 : Math.floor((100 * usedBytes) / maxBytes);

/** The highest warning threshold reached, in percent. */
export const warningLevel = (quota: Quota): number | undefined =>
  warningPercents.find((percent) => percentUsed(quota) >= percent);

export const quotaText = (quota: Quota): string =>
  quota.maxBytes === null
    ? t("{size}, no limit", { size: formatBytes(quota.usedBytes) })
    : t("{size} of {limit} ({percent}%)", {
        size: formatBytes(quota.usedBytes),
        limit: formatBytes(quota.maxBytes),
        percent: percentUsed(quota),
      });

export function policyText({ idleSpaceDays, idleFileDays }: StorageUsage): string {
  const rules = [
    idleFileDays !== null &&
      t(
        "If no member connects for {count, plural, one {# day} other {# days}}, the relay deletes its copies of files and snapshots.",
        { count: idleFileDays },
      ),
    idleSpaceDays !== null &&
      t(
        "If no member connects for {count, plural, one {# day} other {# days}}, the relay deletes its copy of all messages, notes and files.",
        { count: idleSpaceDays },
      ),
  ].filter(Boolean);
  if (rules.length === 0)
    return t("The relay stores everything until someone deletes it, even if nobody connects.");
  const recovery =
    idleSpaceDays === null
      ? []
      : [t("Your recovery words stop finding your spaces if you are away that long yourself.")];
  return [...rules, t("Devices keep their copies."), ...recovery].join(" ");
}
