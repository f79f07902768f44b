/**
 * What a note's Yjs document is agreed to hold (docs/protocol.md section 4.4): the root `content`,
 * an XML fragment that the editor binds to, and the root maps `meta`, `comments` and `copies`. A note's title stands in the
 * catalog, so that a list of notes opens no note.
 */
import * as Y from "yjs";
import { isIdentityAttribute } from "./elements.ts";
import { goneAttribute, keepWords, lineElement } from "./lines.ts";

/** The newest form of `content` this version understands. */
export const noteSchemaVersion = 6;

/** The elements that version 2 brought, by the names that Tiptap gives them where it has them. */
const broughtBy2: ReadonlySet<string> = new Set([
  ...["table", "tableRow", "tableHeader", "tableCell"],
  ...["details", "detailsSummary", "detailsContent"],
  ...["callout", "noteLink", "file"],
]);

/** Likewise what version 4 brought for words in a line. */
const marksBroughtBy4: ReadonlySet<string> = new Set(["underline", "highlight", "textStyle"]);

/** Names that schema version 6 added. An attribute is listed as `element.attribute`. */
const elementsAddedIn6: ReadonlySet<string> = new Set(["footnote"]);

const marksAddedIn6: ReadonlySet<string> = new Set(["superscript", "subscript", "source"]);

const attributesAddedIn6: ReadonlySet<string> = new Set([
  ...["taskList.firstNumber", "taskItem.status", "hardBreak.soft", "callout.marker"],
  ...["codeBlock.info", "codeBlock.targets", "file.anchor", "file.syntax"],
  ...["noteLink.anchor", "noteLink.label", "noteLink.syntax"],
]);

const copiesRoot = "copies";

/** Which letters stand for others that a new line was made of (client/src/features/notes/aids/cut-lines.ts). */
export const noteCopies = (doc: Y.Doc): Y.Map<unknown> => doc.getMap(copiesRoot);

/** The form that `item` belongs to. */
function formOf(item: Y.Item): number {
  if (item.content instanceof Y.ContentFormat) {
    if (marksAddedIn6.has(item.content.key)) return 6;
    return marksBroughtBy4.has(item.content.key) ? 4 : 1;
  }
  // Who does not know of these writes letters where they would be taken for others (lines.ts, `putBehindSeen`).
  const { parent } = item;
  const isCopies = parent instanceof Y.Map && parent === parent.doc?.getMap(copiesRoot);
  if (isCopies) return 5;
  if (parent instanceof Y.XmlElement && item.parentSub !== null) {
    if (isIdentityAttribute(item.parentSub)) return 6;
    if (attributesAddedIn6.has(`${parent.nodeName}.${item.parentSub}`)) return 6;
  }
  // Lines that outlive their blocks (lines.ts).
  if (item.parentSub === goneAttribute) return 3;
  const type = item.content instanceof Y.ContentType ? item.content.type : undefined;
  if (!(type instanceof Y.XmlElement)) return 1;
  if (elementsAddedIn6.has(type.nodeName)) return 6;
  if (type.nodeName === lineElement) return 3;
  return broughtBy2.has(type.nodeName) ? 2 : 1;
}

export const noteContent = (doc: Y.Doc): Y.XmlFragment => doc.getXmlFragment("content");

const meta = (doc: Y.Doc): Y.Map<unknown> => doc.getMap("meta");

/**
 * The form `content` was written in. Absent means 1, so that nobody has to write it first; who
 * begins to use a newer form sets it. Above `noteSchemaVersion` a note opens read-only, in a
 * reading view, so that nothing this version does not know is lost.
 */
export function schemaOf(doc: Y.Doc): number {
  const version = meta(doc).get("schema");
  return typeof version === "number" && Number.isSafeInteger(version) && version > 0 ? version : 1;
}

/**
 * Has a note say which form it is in as soon as something is written here that needs a newer one, whoever
 * writes it: an editor, an import, the bridge to a published copy. It goes out with what was written.
 */
export function keepSchema(doc: Y.Doc): void {
  doc.on("afterTransaction", (transaction) => {
    const said = schemaOf(doc);
    if (!transaction.local || said >= noteSchemaVersion) return;
    const { clientID, store } = doc;
    const from = transaction.beforeState.get(clientID) ?? 0;
    const structs = store.clients.get(clientID) ?? [];
    let form = said;
    // From the newest back: a key that somebody presses is one struct.
    for (let at = structs.length - 1; at >= 0 && form < noteSchemaVersion; at--) {
      const struct = structs[at];
      if (struct === undefined || struct.id.clock < from) break;
      if (struct instanceof Y.Item) form = Math.max(form, formOf(struct));
    }
    if (form > said) meta(doc).set("schema", form);
  });
}

/** The roots by their kinds. Yjs gives a root its kind at first use: before anything is applied. */
export function defineNote(doc: Y.Doc): void {
  keepWords(doc);
  noteContent(doc);
  meta(doc);
  // Where comments stand (comment-places.ts).
  doc.getMap("comments");
  noteCopies(doc);
  // The same from before form 5: nobody can go by it.
  doc.getMap("cuts");
}
