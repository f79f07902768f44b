/** What an import could not take over as it was, for people. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SavedNode } from "../export/space-file.ts";
import { nameOf } from "./vault-map.ts";
import { line, textNode } from "./foreign-text.ts";

export interface Remark {
  readonly kind: "left out" | "long" | "links" | "properties" | "letters";
  /** Path of the file. */
  readonly of: string;
  /** Of a link, where it was to lead; else what there is to say about the file. */
  readonly words: string;
  readonly note?: DocumentId | undefined;
}

export const remarkTitles: Readonly<Record<Remark["kind"], string>> = {
  "left out": "Files that stayed away",
  long: "Texts that came as files",
  links: "Links to what did not come with the notes",
  properties: "Properties that could not be read",
  letters: "Letters that had to be guessed",
};

export function remarksAsNote(remarks: readonly Remark[]): SavedNode[] {
  const groups = Map.groupBy(remarks, ({ kind }) => kind);
  return Object.entries(remarkTitles).flatMap(([kind, title]) => {
    const group = groups.get(kind as Remark["kind"]) ?? [];
    if (group.length === 0) return [];
    const heading = { type: "heading", attrs: { level: 2 }, content: [textNode(title)] };
    const items = group.slice(0, shownMax).map((remark) => itemOf(remark));
    const more = group.length - items.length;
    const list = { type: "bulletList", content: items };
    return [heading, list, ...(more > 0 ? [line(`And ${more.toLocaleString()} more.`)] : [])];
  });
}

/** Nobody goes through more of them by hand. */
const shownMax = 500;

function itemOf({ kind, of, words, note }: Remark): SavedNode {
  const name = nameOf(of);
  const subject: SavedNode =
    note === undefined
      ? textNode(kind === "left out" ? of : name)
      : { type: "noteLink", attrs: { note, title: name.replace(/\.[^.]+$/u, "") } };
  const said = textNode(kind === "links" ? `: ${words}` : ` ${words}`);
  return { type: "listItem", content: [{ type: "paragraph", content: [subject, said] }] };
}
