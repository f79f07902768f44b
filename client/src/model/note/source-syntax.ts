/** Recognises formulas, footnotes and comments. Shared by the Markdown reader and the editor's previews. */

/** The language of the code block that holds a note's front matter, without its `---` lines. */
export const propertiesLanguage = "skein:properties";
/** The language of a code block that holds Markdown source, such as `$$…$$`. It is exported without a fence. */
export const sourceLanguage = "skein:source";

export interface SourceSpan {
  readonly kind: "math" | "display math" | "footnote" | "inline footnote" | "comment";
  /** With delimiters. */
  readonly text: string;
  /** Without delimiters. */
  readonly body: string;
}

const hasCommand = /(?<!\\)\\[a-z]/iu;

/** The first group is the body. The second pattern, if any, must occur in it. */
const forms: readonly (readonly [SourceSpan["kind"], RegExp, RegExp?])[] = [
  ["math", /\$`([^`\n]+)`\$/uy],
  ["display math", /\$\$((?:\\.|[^\\$`]|\$(?!\$))+)\$\$/suy],
  // No space inside the delimiters and no digit after them, so that "$5 to $10" stays text.
  [
    "math",
    /\$(?![\s,;)])((?:\\text\{[^{}$]*\$[^{}]*\}|\\.|(?!:\/\/)[^\\$`])+)(?<![^\\]\s)\$(?!\d)/suy,
  ],
  ["math", /\$ ([^$`\n]+) \$/uy, /[\\^]/u],
  // These delimiters are also Markdown escapes.
  ["math", /\\\(((?:[^\\]|\\[^()])+)\\\)/uy, /\\[a-z]|\^/iu],
  ["display math", /\\\[((?:[^\\]|\\[^[\]])+)\\\]/uy, hasCommand],
  ["display math", /(\\begin\{([a-z*]+)\}.{0,5000}?\\end\{\2\})/suy],
  ["footnote", /\[\^([^\s[\]]+)\](?!\((?:https?:|#))/uy],
  ["inline footnote", /\^\[(?![[^])((?:[^[\]]|\[(?:[^[\]]|\[[^[\]]*\])*\])+)\](?!\()/uy],
  ["comment", /%%(.*?)%%/suy],
];

/** Whether the `$` that would close a formula starts an amount instead. @param after the text that follows it. */
export function endsInPrice(formula: string, after: string): boolean {
  if (!/^\$[^$`\s]/u.test(formula)) return false;
  if (/^\p{Nd}/u.test(after)) return true;
  // After a first price, "$.50", "$-4" and "CA$ 17" are prices too.
  const amount = /[\s(~/][A-Z]{1,3}\$$/u.test(formula) ? /^[\s.−-]\d/u : /^[.−-]\d/u;
  return /^\$[.−-]?\d/u.test(formula) && amount.test(after);
}

/** The span that starts exactly at `at`. */
export function sourceAt(text: string, at: number): SourceSpan | undefined {
  if (!"$\\[^%".includes(text.charAt(at))) return undefined;
  for (const [kind, form, required] of forms) {
    form.lastIndex = at;
    const [whole, body = ""] = form.exec(text) ?? [];
    if (whole === undefined || required?.test(body) === false) continue;
    if (!endsInPrice(whole, text.slice(form.lastIndex, form.lastIndex + 2)))
      return { kind, text: whole, body };
  }
  return undefined;
}

/** Any member can store any value in an attribute. */
export const stringOf = (value: unknown): string => (typeof value === "string" ? value : "");

/** `[[name#anchor|label]]` in properties or source text, with the groups name and anchor. */
export const wikiLinks = /\[\[([^[\]\n|#]+)(?:#([^[\]\n|]*))?(?:\|[^[\]\n]*)?\]\]/gu;

/** Reads the `targets` attribute: one `<note id> <name>` line for each link whose note is known. */
export const targetsOf = (attribute: unknown): ReadonlyMap<string, string> =>
  new Map(
    Array.from(stringOf(attribute).matchAll(/^(\w+) (.+)$/gmu), ([, id = "", name = ""]) => [
      name,
      id,
    ]),
  );
