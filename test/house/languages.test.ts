/** The catalogs match the source, and all interface text goes through them (docs/languages.md). */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { languages } from "../../client/src/language/languages.ts";
import {
  catalogPath,
  compileCatalog,
  parseEntries,
  readEntries,
  sourceEntries,
} from "../../client/translation/catalogs.ts";
import { emojiNames } from "../../client/translation/emoji-names.ts";
import { messagesIn } from "../../client/translation/extract.ts";
import { root } from "../../scripts/workspace.ts";
import { readSources } from "./imports.ts";
import { untranslated } from "./untranslated.ts";

const source = sourceEntries();
const messagesOf = (entries: typeof source) =>
  Object.values(entries)
    .map(({ message, context = "" }) => `${message} ${context}`)
    .sort();

it("all interface text in the source is marked for translation", () => {
  expect(untranslated(readSources(root))).toEqual([]);
}, 120_000);

it.each(languages)(
  "the translation file for %s lists exactly the source's current texts, and compiles",
  (language) => {
    const entries = readEntries(language);
    expect(messagesOf(entries), "run npm run messages").toEqual(messagesOf(source));
    expect(() => compileCatalog(language, entries)).not.toThrow();
    expect(readFileSync(catalogPath(language), "utf8")).toContain(`Language: ${language}`);
  },
);

it.each([
  ["<p>saved</p>", "saved"],
  ['<p>{isOn ? "on" : t("Off")}</p>', "on"],
  ['<a aria-label="close" className="icon button" />', "close"],
  ['showNotice("It failed.")', "It failed."],
  ["const words = `${count} unread messages`", "§ unread messages"],
  ['\n// Untranslated: stored.\nconst a = "To do"; const b = "Done"', "Done"],
])("reports untranslated text in %s", (code, text) => {
  const found = untranslated(new Map([["client/src/ui/a.tsx", code]]));
  expect(found.map((line) => line.split(": ")[1])).toEqual([text]);
});

it.each([
  ["t(words)", "must be a string literal"],
  ['t("Hello {name}", { nam })', "exactly: name"],
  ['rich("<b>Hello</b>", {})', "exactly: b"],
  ['t("{n, plural, one {#}}", { n })', 'the case "other"'],
])("message extraction rejects %s", (code, reason) => {
  expect(() => messagesIn("a.ts", `import "./t.ts"; ${code}`)).toThrow(reason);
});

describe("a PO file", () => {
  const po = (text: string, flags = "") =>
    `msgid ""\nmsgstr ""\n"Language: fr\\n"\n\n${flags}msgid "<b>{name}</b> left"\nmsgstr "${text}"\n`;
  const compiled = (bytes: string | Buffer) =>
    Object.values(compileCatalog("fr", parseEntries("fr", Buffer.from(bytes))));
  const clean = po("Départ de <b>{name}</b>");

  it.each([clean, `\uFEFF${clean}`, clean.replaceAll("\n", "\r\n"), clean.replaceAll("\n", "\r")])(
    "is read as editors save it: %#",
    (text) => expect(compiled(text)).toEqual([["Départ de <b>", ["name"], "</b>"]]),
  );

  it.each(["latin1", "utf16le"] as const)("is refused in %s", (encoding) => {
    expect(() => compiled(Buffer.from(clean, encoding))).toThrow("fr.po must be saved as UTF-8");
  });

  it.each(["<b>{nom}</b>", "<b>{name}", "<b>d'{name}'</b>", "<b>{name</b>"])(
    "is refused with the translation %s",
    (text) => expect(() => compiled(po(text))).toThrow('fr.po, "<b>{name}</b> left"'),
  );

  it("leaves empty and fuzzy translations in English", () => {
    expect(compiled(po(""))).toEqual([]);
    expect(compiled(po("<b>{name}</b>", "#, fuzzy\n"))).toEqual([]);
  });
});

it("emoji, flags and sequences have names in other languages", () => {
  expect(emojiNames("ja")["🌵"]).toContain("さぼてん");
  const names = emojiNames("tr");
  expect(["🌵", "🇩🇪", "👩‍👧"].map((emoji) => names[emoji]?.[0])).toEqual([
    "kaktüs",
    "Almanya",
    "kadın, kız çocuk",
  ]);
});
