/** How the lab (the sync simulator) displays a CRDT's value: rows of one or more strings. */
import type { TextLine } from "./lab-document.ts";

export type Shown = readonly (readonly string[])[];

export const inWords = (texts: readonly string[]): Shown => (texts.length === 0 ? [] : [texts]);
export const inRows = (texts: readonly string[]): Shown => texts.map((text) => [text]);

export function linesOf(shown: Shown): TextLine[] {
  const seen = new Map<string, number>();
  return shown.map((texts, at) => ({
    key: String(at),
    units: texts.map((text) => {
      const nth = (seen.get(text) ?? 0) + 1;
      seen.set(text, nth);
      return { key: `${text} ${nth}`, text };
    }),
  }));
}
