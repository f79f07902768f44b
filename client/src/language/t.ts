/**
 * The interface language. It is fixed before any importing module runs, so constants can be
 * translated too. See docs/languages.md.
 */
import { catalog } from "./catalog.ts";
import { createTranslator } from "./translator.ts";

export const { t, isolate, language, locale, direction } = createTranslator(catalog);

/** English whatever the interface language is, for text that is sent to other members. */
export const english = createTranslator({
  ...catalog,
  language: "en",
  messages: {},
  isolates: false,
});

/** Removes the invisible marks of `isolate`, from text that is stored or becomes a file name. */
export const withoutIsolates = (text: string): string => text.replaceAll(/[\u2068\u2069]/g, "");
