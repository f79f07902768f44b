/** Returns the one-line text of the typing indicator. */
import { formatNames } from "../../model/text/list-words.ts";

export function typingText(names: readonly string[]): string {
  if (names.length === 0) return "";
  if (names.length > 3) return "Several people are typing";
  return `${formatNames(names)} ${names.length === 1 ? "is" : "are"} typing`;
}

/** @public Former names, for programs written against earlier releases. */
export { typingText as typingWords };
