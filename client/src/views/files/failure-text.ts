import { t } from "../../language/t.ts";
import { plainName } from "../../model/files/file-label.ts";
import { isMissingCode } from "../../platform/missing-code.ts";

export const missingCodeText: string = t(
  "Part of the app could not be loaded. You may be offline, or the app was updated.",
);

/** Explains why this device could not store a file. Undefined if the file may be the cause. */
export function deviceFailureText(error: unknown, name: string): string | undefined {
  if (isMissingCode(error)) {
    const files = t("“{name}”", { name: plainName(name) });
    return `${t("Not attached: {files}.", { files })} ${missingCodeText}`;
  }
  const isFull = error instanceof Error && "kind" in error && error.kind === "quota";
  return isFull
    ? t("There is not enough storage for “{name}” on this device.", { name })
    : undefined;
}
