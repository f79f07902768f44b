/** The languages of the interface, each with its own name for itself. */
export const languageNames = {
  en: "English",
  de: "Deutsch",
  es: "Español",
  fr: "Français",
  it: "Italiano",
  "pt-BR": "Português (Brasil)",
  tr: "Türkçe",
  uk: "Українська",
  ar: "العربية",
  hi: "हिन्दी",
  ja: "日本語",
  "zh-Hans": "简体中文",
} as const;

/** Longer, accented English, which reveals untranslated and clipped text. */
export const pseudoLanguage = "en-XA";

export type Language = keyof typeof languageNames | typeof pseudoLanguage;

export const languages = Object.keys(languageNames) as readonly Language[];

/** The language without its script and region: "pt" for "pt-BR". */
export const baseOf = (tag: string): string => tag.toLowerCase().replace(/[-_].*/, "");

/** The first of the user's languages that Skein has, or English. */
export function matchLanguage(preferred: readonly string[]): Language {
  let isTraditional = false;
  for (const tag of preferred) {
    if (tag === pseudoLanguage) return tag;
    // Browsers add a bare "zh" after "zh-TW", which does not mean Simplified Chinese.
    if (!/^zh$/i.test(tag)) isTraditional = /^zh.(?:hant|tw|hk|mo)/i.test(tag);
    if (isTraditional) continue;
    const match = languages.find((language) => baseOf(language) === baseOf(tag));
    if (match !== undefined) return match;
  }
  return "en";
}
