/** Reads, updates and compiles the PO files in client/locales. */
import { isUtf8 } from "node:buffer";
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

const readBytes = (language: Language): Buffer =>
  existsSync(catalogPath(language)) ? readFileSync(catalogPath(language)) : Buffer.of();

function decode(language: Language, bytes: Buffer): string {
  if (!isUtf8(bytes) || bytes.includes(0)) throw new Error(`${language}.po must be saved as UTF-8`);
  return new TextDecoder().decode(bytes).replaceAll(/\r\n?/g, "\n");
}

export function parseEntries(locale: Language, bytes: Buffer): Entries {
  const file = { locale, sourceLocale: "en", filename: catalogPath(locale) };
  return po.parse(decode(locale, bytes), file) as Entries;
}

export const readEntries = (language: Language): Entries =>
  parseEntries(language, readBytes(language));

/** Every message of the source, with the files that use it, in order of first use. */
export function sourceEntries(): Entries {
  const entries: Entries = {};
  const files = globSync("src/**/*.{ts,tsx}", { cwd: client })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => !/\.(test|contract)\./.test(file));
  for (const file of files.sort()) {
    for (const { message, context } of messagesIn(file, readFileSync(join(client, file), "utf8"))) {
      const id = generateMessageId(message, context) as string;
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
    existing: decode(language, readBytes(language)),
  }) as string;
}

/** Text without placeholders stays a string. */
export const compile = (message: string): CompiledMessage | string =>
  message.includes("{") ? compileMessageOrThrow(message) : message;

/** Omits missing and fuzzy translations. Throws if one is malformed or its placeholders differ. */
export function compileCatalog(language: Language, entries: Entries): Catalog["messages"] {
  const messages: Record<string, CompiledMessage | string> = {};
  for (const { message = "", context, translation, extra } of Object.values(entries)) {
    const flags = (extra?.["flags"] ?? []) as readonly string[];
    if (!translation || flags.includes("fuzzy")) continue;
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
