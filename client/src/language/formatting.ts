/** Formats lists of names, counts and byte sizes for display. */
import { formatList } from "./format.ts";
import { locale, t } from "./t.ts";

/** "Ana", "Ana and Ben", "Ana, Ben and Cleo", "Ana, Ben and 3 others". */
export function formatNames(names: readonly string[], namedMax = 3): string {
  const shown = names.length <= namedMax ? names : names.slice(0, namedMax - 1);
  const others = names.length - shown.length;
  if (others === 0) return formatList(shown);
  return formatList([...shown, t("{others, plural, one {# other} other {# others}}", { others })]);
}

/** "1 device", "3 devices". English only, for commands and reports. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count.toLocaleString("en-GB")} ${count === 1 ? one : many}`;
}

/** "1.5 MB", "12 KB": decimal units, as disks and browsers count. */
export function formatBytes(bytes: number): string {
  if (bytes < 1_000) return t("{bytes, plural, one {# byte} other {# bytes}}", { bytes });
  if (bytes < 1e6) return t("{size} KB", { size: Math.round(bytes / 1e3) });
  if (bytes < 1e9) return t("{size} MB", { size: decimal(bytes / 1e6, bytes < 1e7 ? 1 : 0) });
  return t("{size} GB", { size: decimal(bytes / 1e9, 1) });
}

const decimal = (value: number, digits: number): string =>
  Number(value.toFixed(digits)).toLocaleString(locale, {
    minimumFractionDigits: digits,
    useGrouping: false,
  });

/** Formats a size above a limit, as "just over" if rounding would make it equal the limit. */
export function formatBytesOverLimit(bytes: number, bytesMax: number): string {
  const words = formatBytes(bytes);
  return words === formatBytes(bytesMax) ? t("just over {size}", { size: words }) : words;
}
