/** Tells the sender about attachments that could not be processed. */
import { t } from "../../language/t.ts";
import { formatNames } from "../../language/formatting.ts";
import { plainName } from "./file-label.ts";

export type FileWarning = "location stays" | "not a picture" | "canvas blocked";

export interface WarnedFile {
  readonly name: string;
  readonly warnings?: readonly FileWarning[];
}

export const canvasBlockedText = t(
  "This browser’s fingerprinting protection scrambles pictures. Allow canvas access for this site, then choose the picture again.",
);

export const leftOutText = (name: string): string =>
  t(
    "“{name}” was not added, because its location could not be removed. To add it unchanged, turn off “Remove location from photos and videos” in Settings.",
    { name: plainName(name) },
  );

const texts: Readonly<Record<FileWarning, (files: string) => string>> = {
  "location stays": (files) =>
    t("Attached unchanged, with any location that the camera stored: {files}.", { files }),
  "not a picture": (files) =>
    t("Attached as a file, because this browser could not open the picture: {files}.", { files }),
  "canvas blocked": (files) =>
    `${t("Attached as a file: {files}.", { files })} ${canvasBlockedText}`,
};

/** One text for each kind of warning, naming its files. */
export function describeWarnings(files: readonly WarnedFile[]): string[] {
  return [...new Set(files.flatMap(({ warnings = [] }) => warnings))].map((warning) => {
    const names = files
      .filter(({ warnings }) => warnings?.includes(warning))
      .map(({ name }) => t("“{name}”", { name: plainName(name) }));
    return texts[warning](formatNames(names, 10));
  });
}
