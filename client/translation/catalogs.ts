/** Reads, updates and compiles the PO files in client/locales. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { formatter } from "@lingui/format-po";
import { compileMessageOrThrow, type CompiledMessage } from "@lingui/message-utils/compileMessage";
import { generateMessageId } from "@lingui/message-utils/generateMessageId";
import { type Language, pseudoLanguage } from "../src/language/languages.ts";
import { type Catalog, messageKey } from "../src/language/translator.ts";
import { messagesIn, placeholdersOf } from "./extract.ts";

const client = join(import.meta.dirname, "..");
const po = formatter({ lineNumbers: false });

/** The types allow for asynchronous formatters, but this one is synchronous. */
type Entries = Awaited<ReturnType<typeof po.parse>>;

export const catalogPath = (language: Language): string => join(client, `locales/${language}.po`);

const readText = (language: Language): string =>
  existsSync(catalogPath(language)) ? readFileSync(catalogPath(language), "utf8") : "";

export const readEntries = (locale: Language): Entries =>
  po.parse(readText(locale), {
    locale,
    sourceLocale: "en",
    filename: catalogPath(locale),
  }) as Entries;

/** Every message of the source, with the files that use it, in order of first use. */
export function sourceEntries(): Entries {
  const entries: Entries = {};
  const files = globSync("src/**/*.{ts,tsx}", { cwd: client })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => !/\.(test|contract)\./.test(file));
  for (const file of files.sort()) {
    for (const { message, context } of messagesIn(file, readFileSync(join(client, file), "utf8"))) {
      const id = generateMessageId(message, context);
      entries[id] ??= { message, translation: message, origin: [], ...(context && { context }) };
      entries[id].origin?.push([file]);
    }
  }
  return entries;
}

/** A language's PO file with the source's messages, keeping its translations and comments. */
export function updatedCatalog(language: Language, source: Entries): string {
  const known = readEntries(language);
  const translated: Entries = {};
  for (const [id, entry] of Object.entries(source)) {
    translated[id] = { ...entry, translation: "", ...known[id], origin: [] };
  }
  return po.serialize(language === "en" ? source : translated, {
    locale: language,
    sourceLocale: "en",
    filename: catalogPath(language),
    existing: readText(language),
  }) as string;
}

/** Text without placeholders stays a string. */
export const compile = (message: string): CompiledMessage | string =>
  message.includes("{") ? compileMessageOrThrow(message) : message;

/** Omits missing translations. Throws if one is malformed or its placeholders differ. */
export function compileCatalog(language: Language, entries: Entries): Catalog["messages"] {
  const messages: Record<string, CompiledMessage | string> = {};
  for (const { message = "", context, translation } of Object.values(entries)) {
    if (!translation) continue;
    try {
      const expected = placeholdersOf(message).join(" ");
      if (placeholdersOf(translation).join(" ") !== expected) {
        throw new Error(`its placeholders must be: ${expected || "none"}`);
      }
    } catch (cause) {
      throw new Error(`${language}.po, "${message}": ${(cause as Error).message}`, { cause });
    }
    messages[messageKey(compile(message), context)] =
      language === pseudoLanguage ? compileMessageOrThrow(message, lengthen) : compile(translation);
  }
  return messages;
}

const accented = "áƀçďéƒĝĥíĵķĺɱñóƥɋŕšţúʋŵẋýž";

/** Accents every letter outside tags and doubles the vowels, which adds about a third. */
function lengthen(text: string): string {
  return text.replaceAll(/<\/?\w+>|[a-z]/gi, (letter) => {
    if (letter.length > 1) return letter;
    const lower = accented.charAt(parseInt(letter, 36) - 10);
    return (letter < "a" ? lower.toUpperCase() : lower) + (/[aeiou]/i.test(letter) ? lower : "");
  });
}
