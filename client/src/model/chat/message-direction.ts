import { hasRightToLeft, isMostlyRightToLeft, textDirection } from "../text/direction.ts";
import { namesAfterAt } from "./inlines.ts";

/** The `dir` of a message shown as plain text. A name in another script must not decide it. */
export function messageDirection(
  text: string,
  names: () => readonly string[],
): "ltr" | "rtl" | "auto" {
  if (!hasRightToLeft(text)) return "auto";
  if (!text.includes("@"))
    return textDirection(text) === "ltr" && isMostlyRightToLeft(text) ? "rtl" : "auto";
  const prose = namesAfterAt(text, names()).reduceRight(
    (rest, { from, to }) => rest.slice(0, from) + rest.slice(to),
    text,
  );
  return isMostlyRightToLeft(prose) ? "rtl" : (textDirection(prose) ?? "auto");
}
