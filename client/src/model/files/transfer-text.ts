/** Status messages for file transfers that are running or stalled. */
import type { StallReason, Transfer } from "@skein/shared/device/file-transfers.ts";
import { t } from "../../language/t.ts";
import { formatBytes } from "../../language/formatting.ts";

export function describeTransfer({ way, bytes, size, stands }: Transfer): string {
  if (stands !== undefined) return describeStall(stands, way);
  const share = size === 0 ? 0 : Math.floor((100 * bytes) / size);
  return way === "out"
    ? t("Sending, {percent} % of {size}", { percent: share, size: formatBytes(size) })
    : t("Downloading, {percent} % of {size}", { percent: share, size: formatBytes(size) });
}

export function describeStall(stands: StallReason, way: Transfer["way"]): string {
  switch (stands) {
    case "offline":
      return way === "out"
        ? t("Only on this device: will upload when connected")
        : t("Will download when connected");
    case "nowhere":
      return t("Will download when someone who has it is online");
    case "no access":
      return t("Cannot be downloaded: you no longer have access");
    case "no room there":
      return t("File storage on the relay is full: ask its operator to raise the limit");
    case "refused":
      return t("The relay rejected this file because an owner deleted it");
    case "read only":
      return t("You have read-only access: will upload when you can write again");
    case "disk fails":
      return t("This device’s storage is not responding: retrying");
    case "no room here":
      return t("Not enough storage on this device");
    case "damaged":
      return t("Damaged on this device: attach the file again");
  }
}
