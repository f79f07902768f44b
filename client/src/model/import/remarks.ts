/** Builds the import report: notes that list what could not be imported unchanged ("remarks"). */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import type { SavedNode } from "../export/space-file.ts";
import { nameOf } from "./vault-map.ts";
import { separator } from "./file-remarks.ts";
import { textNode } from "./foreign-text.ts";

export interface Remark {
  readonly kind: "left out" | "long" | "links" | "properties" | "letters" | "kept" | "changed";
  /** The path of the file. */
  readonly of: string;
  /** A link's missing target, or a description of what happened to the file. */
  readonly words: string;
  readonly note?: DocumentId | undefined;
}

export const remarkTitles: Readonly<Record<Remark["kind"], string>> = {
  "left out": t("Files that were not imported"),
  long: t("Imported as attachments"),
  changed: t("Imported in another form"),
  kept: t("Kept as source text"),
  links: t("Links whose target is missing"),
  properties: t("Properties that could not be read"),
  letters: t("Guessed character encodings"),
};

export function remarksAsNote(remarks: readonly Remark[]): SavedNode[] {
  const groups = Map.groupBy(remarks, ({ kind }) => kind);
  return Object.entries(remarkTitles).flatMap(([kind, title]) => {
    const group = groups.get(kind as Remark["kind"]) ?? [];
    if (group.length === 0) return [];
    const heading = { type: "heading", attrs: { level: 2 }, content: [textNode(title)] };
    const items = Array.from(Map.groupBy(group, ({ of }) => of).values(), (same) => {
      const shown = same.slice(0, shownMax).map(({ words }) => words.slice(0, 300).toWellFormed());
      if (same.length > shownMax)
        shown.push(
          t("{remarks, plural, one {and # more} other {and # more}}", {
            remarks: same.length - shownMax,
          }),
        );
      return itemOf({ ...(same[0] as Remark), words: shown.join("; ") });
    });
    return [heading, { type: "bulletList", content: items }];
  });
}

/** The most remarks listed for one file. */
const shownMax = 20;
/** With more links than this, a note is slow to open. */
const filesPerPage = 500;

/** Splits the remarks into pages, one per note of the report. A file's remarks stay together. */
export function reportPages(remarks: readonly Remark[]): Remark[][] {
  const byFile = Map.groupBy(remarks, ({ of }) => of).values();
  const pages = Map.groupBy(byFile, (_, at) => Math.floor(at / filesPerPage));
  return Array.from(pages.values(), (page) => page.flat());
}

function itemOf({ kind, of, words, note }: Remark): SavedNode {
  const name = nameOf(of);
  const subject: SavedNode =
    note === undefined
      ? textNode(of)
      : {
          type: "noteLink",
          attrs: {
            note,
            title: name.replace(/\.[^.]+$/u, ""),
            ...(kind === "long" && { label: name }),
          },
        };
  const detail = textNode((kind === "links" ? ": " : separator) + withoutIsolates(words));
  return { type: "listItem", content: [{ type: "paragraph", content: [subject, detail] }] };
}
