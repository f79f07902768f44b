/** The size limit for attachments, a user setting that is synced across their devices. */

/** Above this size, the user is warned that the file is slow to transfer. */
export const largeBytes = 25_000_000;

export const largestSetting = "largest-file";
/** The selectable limits in megabytes (10^6 bytes). The last is the absolute maximum. */
export const largestChoices = [25, 100, 250] as const;
const standard = 100;

export const largestOf = (setting: string | undefined): number =>
  largestChoices.find((choice) => String(choice) === setting) ?? standard;
