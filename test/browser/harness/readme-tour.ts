/** Reads the tour in README.md, so that its journey uses the names and addresses that readers see. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@playwright/test";

export const readme: string = readFileSync(join(import.meta.dirname, "../../../README.md"), "utf8");

const tour = /^## Tour\n(.*?)^## /ms.exec(readme)?.[1] ?? "";

/** The text of each numbered step, by the bold title that it starts with. */
export const tourSteps: ReadonlyMap<string, string> = new Map(
  tour.matchAll(/^\d+\. \*\*(.+?)\.\*\* (.+)$/gm).map(([, title = "", text = ""]) => [title, text]),
);

/** Returns its argument, which must be a bold name, an address or a command of the current step. */
export type Quote = (term: string) => string;

/** Runs one step. It fails unless `follow` quotes exactly the terms that the step has. */
export function followStep(title: string, follow: (quote: Quote) => Promise<void>): Promise<void> {
  return test.step(title, async () => {
    const terms = (tourSteps.get(title) ?? "").match(/\*\*.+?\*\*|<http.+?>|`.+?`/g) ?? [];
    const written = new Set(terms.map((term) => term.replaceAll(/[*<>`]/g, "")));
    const quoted = new Set<string>();
    await follow((term) => {
      expect(written, "the terms in this step of README.md").toContain(term);
      quoted.add(term);
      return term;
    });
    expect([...written.difference(quoted)], "terms that the journey leaves out").toEqual([]);
  });
}
