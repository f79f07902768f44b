/** The repeat rules that the task dialogs offer. They are stored in English, as Obsidian Tasks writes them. */
import { language, t } from "../../language/t.ts";
import { countingDates, dueInsertion, removal, type TextEdit } from "./due-date.ts";
import { repeatRuleIn, writtenRule } from "./repeat-rule.ts";
import type { Task } from "./task.ts";

// Untranslated: the rules are stored.
export const offeredRules: ReadonlyMap<string, string> = new Map([
  ["every day", t("Every day")],
  ["every weekday", t("Every weekday")],
  ["every week", t("Every week")],
  ["every 2 weeks", t("Every 2 weeks")],
  ["every month", t("Every month")],
  ["every year", t("Every year")],
]);

export const repeatText = (rule: string): string => `🔁 ${rule}`;

/** A listed task has two spaces in place of its date, which ends the rule. */
const ruleIn = (words = ""): string => words.replace(/ {2}.*/u, "").trim();

/** One of `offeredRules`, or empty if the task does not repeat. Undefined for any other rule. */
export function offeredRuleOf({ parts }: Pick<Task, "parts">): string | undefined {
  const prose = parts.map((part) => (part.isLiteral || part.isStruck ? "\uFFFC" : part.text));
  const text = prose.join("");
  if (repeatRuleIn(text) === undefined) return "";
  const words = ruleIn(writtenRule.exec(text)?.[1]).toLowerCase();
  return offeredRules.has(words) ? words : undefined;
}

export const withReadableRule = (text: string): string =>
  language === "en"
    ? text
    : text.replace(writtenRule, (whole, words: string) => {
        const label = offeredRules.get(ruleIn(words).toLowerCase());
        return label === undefined ? whole : whole.replace(ruleIn(words), label);
      });

const rules = new RegExp(String.raw`(\[?)(?:${writtenRule.source})(\]?)`, "gu");
const repeaters = /(?<=(?:deadline|scheduled): *<[^<>]{0,40}) (?:\+|\+\+|\.\+)\d+[a-z]/giu;

/** Of a rule that Skein does not understand, only the marker is removed: the rest may be any text. */
export function ruleRemovals(text: string): TextEdit[] {
  const written = Array.from(text.matchAll(rules), (match) => {
    const [whole, opener = "", words = "", closer = ""] = match;
    const from = match.index + opener.length;
    const wordsAt = match.index + whole.length - closer.length - words.length;
    if (repeatRuleIn(whole) === "unknown") return { from, to: wordsAt, text: "" };
    return opener && closer
      ? removal(text, { from: match.index, to: match.index + whole.length })
      : removal(text, { from, to: wordsAt + words.trimEnd().length });
  });
  const inDates = Array.from(text.matchAll(repeaters), ({ index, 0: found }) => ({
    from: index,
    to: index + found.length,
    text: "",
  }));
  return [...written, ...inDates];
}

/** A rule extends over the words after it, so it goes before the date's emoji, or else last. */
export function ruleInsertion(text: string, rule: string): TextEdit {
  const [date] = countingDates(text).toSorted((a, b) => a.from - b.from);
  if (date?.before.startsWith("📅") === true)
    return { from: date.from, to: date.from, text: `${repeatText(rule)} ` };
  const last = dueInsertion(text, rule);
  return { ...last, text: last.text.replace("📅", "🔁") };
}
