/**
 * Build plugin that gives React Aria the app's language. Its own detection follows the browser and
 * costs 45 ms, and its own strings come in thirty languages at once.
 */
import { join } from "node:path";
import { normalizePath, type Plugin } from "vite";

const replacement = normalizePath(join(import.meta.dirname, "../src/ui/aria-language.ts"));

export function reactAriaLanguage(): Plugin {
  return {
    name: "react-aria-language",
    enforce: "pre",
    load: {
      filter: {
        id: /\/react-aria\/.*\/(i18n\/(useDefaultLocale|utils)|overlays\/intlStrings)\.m?js$/,
      },
      handler: () =>
        `export { getDefaultLocale, getDefaultLocale as useDefaultLocale, isRTL,
          overlayStrings as default } from ${JSON.stringify(replacement)};`,
    },
  };
}
