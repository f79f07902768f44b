/** Loads the user's language before the rest of the page runs. If that fails, the page is English. */
import { browserLanguage, chosenLanguage, loadMessages } from "./choice.ts";
import type { Catalog } from "./translator.ts";

const wanted = chosenLanguage() ?? browserLanguage();
const messages = wanted === "en" ? undefined : await loadMessages(wanted).catch(() => undefined);

/** @public The build puts it in place of the one in catalog.ts. */
export const catalog: Catalog = {
  language: messages === undefined ? "en" : wanted,
  messages: messages ?? {},
  isolates: true,
};
