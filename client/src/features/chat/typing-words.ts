/** Returns the one-line text of the typing indicator. */
import { namesInWords } from "../../model/text/list-words.ts";

export function typingWords(names: readonly string[]): string {
  if (names.length === 0) return "";
  if (names.length > 3) return "Several people are typing";
  return `${namesInWords(names)} ${names.length === 1 ? "is" : "are"} typing`;
}
