/** How large a file may be that somebody sends: their own choice, on all their devices. */

/** From here on a file takes others a while, and room. */
export const largeBytes = 25_000_000;

export const largestSetting = "largest-file";
/** In millions of bytes; no file can have more than the last of them. */
export const largestChoices = [25, 100, 250] as const;
const standard = 100;

export const largestOf = (setting: string | undefined): number =>
  largestChoices.find((choice) => String(choice) === setting) ?? standard;
