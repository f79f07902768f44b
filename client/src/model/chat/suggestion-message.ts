/**
 * A suggestion is announced by a comment on its note, so that unread counts, notifications and
 * search cover it. The comments panel shows the suggestion itself in place of this text.
 */
import { t } from "../../language/t.ts";

// Untranslated: stored messages have these texts.
const headers = {
  change: "*Suggested a change*",
  addition: "*Suggested an addition*",
  deletion: "*Suggested a deletion*",
  crossing: "*Two edits changed the same text*",
  restore: "*A restored version did not have this text*",
} as const;

export const isSuggestionMessage = (text: string): boolean =>
  Object.values(headers).some((header) => text.startsWith(`${header}\n`));

/** As code, so that it is shown as typed and mentions nobody. Two excerpts fit in a message. */
function excerpt(text: string): string {
  const line = text.replaceAll(/\s+/gu, " ").trim();
  const [start = ""] = /^.{0,300}/u.exec(line) ?? [];
  const longest = Math.max(0, ...(start.match(/`+/gu) ?? []).map(({ length }) => length));
  const [fence, gap] = ["`".repeat(longest + 1), longest > 0 ? " " : ""];
  return `${fence}${gap}${start || " "}${start === line ? "" : "…"}${gap}${fence}`.toWellFormed();
}

/** @param crossed if edits crossed, the labels of the authors to mention. */
export function suggestionMessage(
  replaced: string,
  text: string,
  crossed?: { readonly labels: readonly string[]; readonly isRestore?: true },
): string {
  const kind = replaced === "" ? "addition" : text === "" ? "deletion" : "change";
  const excerpts = [replaced, text].filter((each) => each !== "").map(excerpt);
  const lines = [headers[kind], excerpts.join(" → ")];
  if (crossed === undefined) return lines.join("\n");
  const mentions = crossed.labels.map((label) => `@${label}`).join(", ");
  return [crossed.isRestore ? headers.restore : headers.crossing, ...lines, mentions]
    .join("\n")
    .trimEnd();
}

export function translateSuggestionMessage(text: string): string {
  if (!isSuggestionMessage(text)) return text;
  return text
    .replace(headers.crossing, `*${t("Two edits changed the same text")}*`)
    .replace(headers.restore, `*${t("A restored version did not have this text")}*`)
    .replace(headers.change, `*${t("Suggested a change")}*`)
    .replace(headers.addition, `*${t("Suggested an addition")}*`)
    .replace(headers.deletion, `*${t("Suggested a deletion")}*`);
}
