/** Translates the names of emoji. The English ones remain as keywords. */
import { languageFolder } from "./downloads.ts";
import { language, locale } from "./t.ts";

export interface NamedEmoji {
  readonly emoji: string;
  readonly label: string;
  readonly tags?: readonly string[];
}

/** Leaves them in English if the names cannot be downloaded. */
export async function translateEmoji<Emoji extends NamedEmoji>(all: Emoji[]): Promise<Emoji[]> {
  if (language === "en") return all;
  const names = (await fetch(`${languageFolder(language)}/emoji.json`)
    .then((response) => response.json())
    .catch(() => ({}))) as Readonly<Record<string, readonly string[]>>;
  return all.map((each) => {
    const [label = each.label, ...keywords] = names[each.emoji] ?? [];
    // Searches lower the case without a locale, which is wrong for the Turkish İ.
    const tags = [label.toLocaleLowerCase(locale), ...keywords, each.label, ...(each.tags ?? [])];
    return { ...each, label, tags };
  });
}
