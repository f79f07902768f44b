/** Finds controls in any language by their English message, so that a corrected translation breaks no test. */
import type { Locator, Page } from "@playwright/test";
import {
  compile,
  compileCatalog,
  readEntries,
  sourceEntries,
} from "../../../client/translation/catalogs.ts";
import { type Language, pseudoLanguage } from "../../../client/src/language/languages.ts";
import {
  createTranslator,
  type Translator,
  type Values,
} from "../../../client/src/language/translator.ts";

type Role = Parameters<Page["getByRole"]>[0];

export interface Labels extends Pick<Translator, "t"> {
  /** Matches a text that starts with the message's translation, in any of its contexts. */
  readonly text: (message: string, values?: Values) => RegExp;
  /** The last such element, which is the topmost one. */
  readonly find: (role: Role, message: string, values?: Values) => Locator;
  readonly press: (message: string, values?: Values) => Promise<void>;
  /** Runs a command of the Find dialog. */
  readonly command: (message: string) => Promise<void>;
}

export function labelsOf(page: Page, language: Language): Labels {
  const entries = language === pseudoLanguage ? sourceEntries() : readEntries(language);
  const { t } = createTranslator({
    language,
    messages: compileCatalog(language, entries),
    compile: (message) => [compile(message)].flat(),
    isolates: true,
  });
  const text: Labels["text"] = (message, values) => {
    const forms = Object.values(entries)
      .filter((entry) => entry.message === message && entry.translation)
      .map(({ context }) => t(message, { ...values, ...(context && { context }) }))
      .map((form) => form.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&").replaceAll(/\s/g, "\\s"))
      .map((form) => form.replaceAll(/[\u2068\u2069]/g, "$&*"));
    if (forms.length === 0) throw new Error(`${language} has no translation of "${message}"`);
    return new RegExp(`^(?:${forms.join("|")})`);
  };
  const find: Labels["find"] = (role, message, values) => {
    const { source } = text(message, values);
    // Links and options may end in a count or a hint.
    const name = new RegExp(role === "link" || role === "option" ? source : `${source}$`);
    return page.getByRole(role, { name }).last();
  };
  return {
    t,
    text,
    find,
    press: (message, values) => find("button", message, values).click(),
    async command(message) {
      await page.keyboard.press("Control+k");
      await page.getByRole("combobox").fill(t(message));
      await page
        .getByRole("option", { name: text(message) })
        .first()
        .click();
    },
  };
}
