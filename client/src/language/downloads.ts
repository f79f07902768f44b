/** The files of each language, which a device caches only for the languages that it uses. */
import type { Language } from "./languages.ts";

/** The service worker's cache for files that it does not download at installation. */
export const deferredCache = "skein-rest";

export const languageFolder = (language: Language): string =>
  `/${String(import.meta.env["SKEIN_LANGUAGE_FOLDER"])}/${language}`;
