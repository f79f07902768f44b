/** The language chosen in this browser. It is needed before unlocking, so it is in localStorage. */
import { deferredCache, languageFolder } from "./downloads.ts";
import { type Language, matchLanguage } from "./languages.ts";
import type { Catalog } from "./translator.ts";

const key = "skein.language";

/** Undefined if the app follows the browser. */
export function chosenLanguage(): Language | undefined {
  try {
    const stored = localStorage.getItem(key);
    return stored === null ? undefined : matchLanguage([stored]);
  } catch {
    return undefined;
  }
}

export const browserLanguage = (): Language => matchLanguage(navigator.languages);

/** Applies from the next page load. Rejects and changes nothing if the language cannot be downloaded. */
export async function chooseLanguage(choice: Language | undefined): Promise<void> {
  const language = choice ?? browserLanguage();
  if (language !== "en") await loadMessages(language);
  if (choice === undefined) localStorage.removeItem(key);
  else localStorage.setItem(key, choice);
}

/** Also caches them, because a first visit has no service worker yet. */
export async function loadMessages(language: Language): Promise<Catalog["messages"]> {
  const url = `${languageFolder(language)}/interface.json`;
  // Insecure pages and some private windows have no caches.
  const cache = await globalThis.caches?.open(deferredCache).catch(() => undefined);
  const cached = await cache?.match(url);
  const response = cached ?? (await fetch(url, { signal: AbortSignal.timeout(20_000) }));
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  const messages = (await response.clone().json()) as Catalog["messages"];
  if (cached === undefined) await cache?.put(url, response).catch(() => {});
  return messages;
}
