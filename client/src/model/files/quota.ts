/** Describes a relay's quotas and expiry policy to members. */
import type { Quota, StorageUsage } from "@skein/shared/protocol/relay-storage.ts";
import { formatBytes, counted } from "../text/list-words.ts";

/** Highest first. A dismissed warning returns at the next level. */
const warningPercents = [95, 80];

export const quotaLabels = { files: "Files and snapshots", data: "Notes and messages" } as const;
export const quotaKinds = ["files", "data"] as const;

export const percentUsed = ({ usedBytes, maxBytes }: Quota): number =>
  maxBytes === null ? 0 : usedBytes >= maxBytes ? 100 : Math.floor((100 * usedBytes) / maxBytes);

/** The highest warning threshold reached, in percent. */
export const warningLevel = (quota: Quota): number | undefined =>
  warningPercents.find((percent) => percentUsed(quota) >= percent);

export const quotaText = (quota: Quota): string =>
  quota.maxBytes === null
    ? `${formatBytes(quota.usedBytes)}, no limit`
    : `${formatBytes(quota.usedBytes)} of ${formatBytes(quota.maxBytes)} (${percentUsed(quota)}%)`;

export function policyText({ idleSpaceDays, idleFileDays }: StorageUsage): string {
  const rule = (days: number | null, what: string): string[] =>
    days === null
      ? []
      : [`If no member connects for ${counted(days, "day")}, the relay deletes ${what}.`];
  const rules = [
    ...rule(idleFileDays, "its copies of files and snapshots"),
    ...rule(idleSpaceDays, "its copy of all messages, notes and files"),
  ];
  if (rules.length === 0)
    return "The relay stores everything until someone deletes it, even if nobody connects.";
  const recovery =
    idleSpaceDays === null
      ? []
      : ["Your recovery words stop finding your spaces if you are away that long yourself."];
  return [...rules, "Devices keep their copies.", ...recovery].join(" ");
}
