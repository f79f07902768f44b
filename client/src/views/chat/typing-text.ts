/** Returns the one-line text of the typing indicator. */
import { t } from "../../language/t.ts";
import { formatNames } from "../../language/formatting.ts";

export function typingText(names: readonly string[]): string {
  if (names.length === 0) return "";
  if (names.length > 3) return t("Several people are typing");
  return t("{count, plural, one {{names} is typing} other {{names} are typing}}", {
    count: names.length,
    names: formatNames(names),
  });
}
