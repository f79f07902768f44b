/** `npm run messages`: brings every PO file up to date with the source. */
import { writeFileSync } from "node:fs";
import { languages } from "../src/language/languages.ts";
import { catalogPath, readEntries, sourceEntries, updatedCatalog } from "./catalogs.ts";

const source = sourceEntries();
for (const language of languages) {
  writeFileSync(catalogPath(language), updatedCatalog(language, source));
  const entries = Object.values(readEntries(language));
  const translated = entries.filter(({ translation }) => translation);
  process.stdout.write(`${language}: ${translated.length} of ${entries.length} translated\n`);
}
