import { hasRightToLeft, textDirection } from "../text/direction.ts";
import { namesAfterAt } from "./inlines.ts";

/** The `dir` of a message shown as plain text. A name in another script must not decide it. */
export function messageDirection(
  text: string,
  names: () => readonly string[],
): "ltr" | "rtl" | "auto" {
  if (!text.includes("@") || !hasRightToLeft(text)) return "auto";
  const prose = namesAfterAt(text, names()).reduceRight(
    (rest, { from, to }) => rest.slice(0, from) + rest.slice(to),
    text,
  );
  return textDirection(prose) ?? "auto";
}
