/**
 * Decides when typed or pasted delimiters are formatting. The rules are CommonMark's flanking rules, narrowed so that
 * arithmetic, globs, identifiers and file names keep their characters.
 */

export interface Delimited {
  readonly delimiter: string;
  readonly content: string;
}

/** Other words between double underscores are bold, unless the text after them shows that they are a name. */
const commonDunder =
  /^(?:FILE|LINE|init|main|name|file|all|doc|dict|class|str|repr|new|eq|ne|[lg][te]|len|call|a?(?:iter|next|enter|exit)|(?:get|set|del)(?:item|attr|attribute|state)?|[ri]?(?:add|sub|mul|truediv|mod|pow)|hash|bool|int|contains|module|path|author|slots|future|version|proto|pycache|tests|mocks)$/u;
const unspacedScript = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]/u;

/** The emphasis or code span that `text` ends with. */
export function delimitedAtEnd(text: string): Delimited | undefined {
  const character = text.at(-1) ?? " ";
  if (!"*_~=`".includes(character)) return undefined;
  const one = `[${character}]`;
  const match = new RegExp(`(?<!${one})(${one}{1,3})([^${character}]+)\\1$`, "u").exec(text);
  if (match === null) return undefined;
  const [, delimiter = "", content = ""] = match;
  const before = text.slice(0, match.index);
  const isMarkup =
    character === "`"
      ? !/[\w\\]$/u.test(before) && content.trim() !== ""
      : canOpen(before, delimiter) && canEnclose(content, delimiter);
  return isMarkup ? { delimiter, content } : undefined;
}

const canOpen = (before: string, delimiter: string): boolean =>
  /(?:^|[\s—–，。：、\ufffc])[\p{Ps}\p{Pi}"'*_~=]*$/u.test(before) ||
  (delimiter === "**" && unspacedScript.test(before.slice(-1)));

function canEnclose(content: string, delimiter: string): boolean {
  if (/[~=]/u.test(delimiter) && delimiter.length !== 2) return false;
  if (delimiter === "__" && commonDunder.test(content)) return false;
  if (delimiter === "*" && /^\.\w|^[/,)]|[/,(]$/u.test(content)) return false;
  return !/^\s|[\s\\]$|^[!-/:-@]+$/u.test(content);
}

/** Whether the text after a closing delimiter shows that it belongs to a name, as in `__about__.py` or `_my_var`. */
export function continuesName(delimiter: string, after: string): boolean {
  if (delimiter === "*" ? unspacedScript.test(after) : !delimiter.startsWith("_")) return false;
  return /^(?:[./]?[\p{L}\p{N}]|\()/u.test(after);
}

/** Whether `text` ends inside a code span that has not been closed. */
export const endsInCode = (text: string): boolean =>
  /(?<![\w`\\])`{1,2}[^`]+$/u.test(text.replaceAll(/`[^`]+`/gu, " "));
