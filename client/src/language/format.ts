/** Numbers, lists and sorting in the interface language. A first `Intl` call is slow, so each waits until it is needed. */
import { isolate, locale } from "./t.ts";

export const formatNumber = (value: number): string => value.toLocaleString(locale);

/** "Ana, Ben and Cleo", or "Ana, Ben or Cleo" as a disjunction. */
export function formatList(
  items: readonly string[],
  type: Intl.ListFormatType = "conjunction",
): string {
  if (items.length < 2) return items[0] ?? "";
  return new Intl.ListFormat(locale, { type }).format(items.map(isolate));
}

let collator: Intl.Collator | undefined;

/** Orders names for display. The order differs between members, so nothing shared may depend on it. */
export function compareText(a: string, b: string): number {
  collator ??= new Intl.Collator(locale, { numeric: true, sensitivity: "base" });
  return collator.compare(a, b);
}
