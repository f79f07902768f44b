/** Builds the names of emoji in a language from Unicode's CLDR annotations. */
import { createRequire } from "node:module";
import { baseOf, type Language } from "../src/language/languages.ts";

const require = createRequire(import.meta.url);

interface Annotations {
  readonly annotations: {
    readonly annotations: Readonly<Record<string, { tts?: string[]; default?: string[] }>>;
  };
}

/** Japanese keyboards type hiragana, but many names are in katakana. */
const withHiragana = (word: string): string[] => [
  word,
  word.replaceAll(/[ァ-ヶ]/g, (kana) => String.fromCharCode(kana.charCodeAt(0) - 0x60)),
];

/** For each emoji, its name followed by its keywords. */
export function emojiNames(language: Language): Record<string, readonly string[]> {
  const all = require("emojibase-data/en/data.json") as readonly { emoji: string }[];
  const path = `cldr-annotations-full/annotations/${baseOf(language)}/annotations.json`;
  const { annotations } = (require(path) as Annotations).annotations;
  const regions = new Intl.DisplayNames(language, { type: "region" });

  function wordsOf(emoji: string): string[] {
    const { tts, default: keywords = [] } = annotations[emoji] ?? {};
    if (tts !== undefined) return [...new Set([...tts, ...keywords].flatMap(withHiragana))];
    const parts = Array.from(emoji);
    if (/^\p{Regional_Indicator}{2}$/u.test(emoji)) {
      const letters = parts.map((part) => part.charCodeAt(1) - "🇦".charCodeAt(1) + 65);
      return [regions.of(String.fromCharCode(...letters)) ?? emoji];
    }
    // CLDR names only the parts of a sequence such as a family.
    const names = parts.flatMap((part) => annotations[part]?.tts ?? []);
    return names.length > 1 ? [names.join(", ")] : [];
  }

  return Object.fromEntries(
    all.map(({ emoji }) => [emoji, wordsOf(emoji.replaceAll("\uFE0F", ""))]),
  );
}
