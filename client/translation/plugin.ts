/** Build plugin that compiles the page's messages and emits a folder of files for each language. */
import { hash } from "node:crypto";
import type { Plugin } from "vite";
import { languages, pseudoLanguage } from "../src/language/languages.ts";
import { compile, compileCatalog, readEntries, sourceEntries } from "./catalogs.ts";
import { emojiNames } from "./emoji-names.ts";
import { importsTranslation, messagesIn } from "./extract.ts";

/** The contents of each file, by its path in the folder of languages. */
function languageFiles(): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const language of [...languages, pseudoLanguage] as const) {
    if (language === "en") continue;
    const entries = language === pseudoLanguage ? sourceEntries() : readEntries(language);
    files.set(`${language}/interface.json`, JSON.stringify(compileCatalog(language, entries)));
    files.set(`${language}/emoji.json`, JSON.stringify(emojiNames(language)));
  }
  return files;
}

/** Replaces messages with their compiled form, so that the page needs no ICU parser. */
function compileMessages(file: string, code: string): string {
  return messagesIn(file, code)
    .toSorted((a, b) => b.start - a.start)
    .reduce(
      (text, { message, start, end }) =>
        text.slice(0, start) + JSON.stringify(compile(message)) + text.slice(end),
      code,
    );
}

export function translation(): Plugin {
  let files: ReadonlyMap<string, string>;
  let folder: string;
  return {
    name: "translation",
    enforce: "pre",
    config() {
      files = languageFiles();
      folder = `assets/languages-${hash("sha256", JSON.stringify([...files])).slice(0, 10)}`;
      return { define: { "import.meta.env.SKEIN_LANGUAGE_FOLDER": JSON.stringify(folder) } };
    },
    resolveId: {
      filter: { id: /^\.\/catalog\.ts$/ },
      handler(_, importer) {
        const isOurs = importer?.endsWith("/language/t.ts") === true;
        return isOurs ? this.resolve("./page-catalog.ts", importer) : undefined;
      },
    },
    transform: {
      filter: { id: /\.tsx?$/, code: importsTranslation },
      handler: (code, id) => ({ code: compileMessages(id, code), map: null }),
    },
    generateBundle() {
      for (const [path, source] of files) {
        this.emitFile({ type: "asset", fileName: `${folder}/${path}`, source });
      }
    },
    configureServer({ middlewares }) {
      for (const [path, source] of files) {
        middlewares.use(`/${folder}/${path}`, (_, response) => {
          response.setHeader("Content-Type", "application/json").end(source);
        });
      }
    },
  };
}
