/**
 * On export, updates the `[[wiki links]]` in a note's YAML properties to the current file names of
 * the linked notes.
 */
import { entriesIn, invalidLineIn } from "../note/properties.ts";
import { targetsOf, wikiLinks } from "../note/source-syntax.ts";
import type { Addresses } from "./write-source.ts";

/**
 * The typed name becomes the link's label.
 * @param targets the properties block's attribute that maps each typed name to a note id.
 */
export function withCurrentLinks(yaml: string, targets: unknown, addresses: Addresses): string {
  const notes = targetsOf(targets);
  const current = (entry: string): string =>
    entry.replaceAll(wikiLinks, (link: string, typed: string, _: unknown, at: number) => {
      const note = notes.get(typed.trim());
      const name = note && addresses.wikiName?.(note);
      if (!name || /[[\]|#\\\n]/u.test(name) || pathOf(typed).endsWith(pathOf(name))) return link;
      const rest = link.slice(2 + typed.length, -2) + (link.includes("|") ? "" : `|${typed}`);
      const isValid = (text: string): boolean =>
        invalidLineIn(entry.slice(0, at) + text + entry.slice(at + link.length)) === undefined;
      // The escape depends on the quotes around the link.
      const spellings = [name, name.replaceAll("'", "''"), name.replaceAll('"', '\\"')];
      return spellings.map((each) => `[[${each}${rest}]]`).find(isValid) ?? link;
    });
  return entriesIn(yaml).map(current).join("\n");
}

const pathOf = (name: string): string =>
  `/${name.trim().replaceAll(/\.\.\/|\.md$/gu, "")}`.normalize().toLowerCase();
