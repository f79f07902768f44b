/**
 * The structure and schema version of a note's Yjs document (docs/protocol.md section 4.4). Its
 * roots are `content`, an XML fragment that the editor binds to, and the maps `meta`, `comments`
 * and `copies`. The title is stored in the catalog, so that listing notes opens none of them.
 */
import * as Y from "yjs";
import { goneAttribute, isIdentityAttribute, lineElement } from "./elements.ts";
import { preserveConcurrentText } from "./lines.ts";

/** The newest schema version that this code understands. */
export const noteSchemaVersion = 6;

/** The elements added in schema version 2, under their Tiptap names where those exist. */
const elementsAddedIn2: ReadonlySet<string> = new Set([
  "table",
  "tableRow",
  "tableHeader",
  "tableCell",
  "details",
  "detailsSummary",
  "detailsContent",
  "callout",
  "noteLink",
  "file",
]);

/** The inline marks added in schema version 4. */
const marksAddedIn4: ReadonlySet<string> = new Set(["underline", "highlight", "textStyle"]);

/** Names that schema version 6 added. An attribute is listed as `element.attribute`. */
const elementsAddedIn6: ReadonlySet<string> = new Set(["footnote"]);

const marksAddedIn6: ReadonlySet<string> = new Set(["superscript", "subscript", "source"]);

const attributesAddedIn6: ReadonlySet<string> = new Set([
  "taskList.firstNumber",
  "taskItem.status",
  "hardBreak.soft",
  "callout.marker",
  "codeBlock.info",
  "codeBlock.targets",
  "file.anchor",
  "file.syntax",
  "noteLink.anchor",
  "noteLink.label",
  "noteLink.syntax",
]);

const copiesRoot = "copies";

/** Maps the characters that a line split copied to their originals. */
export const noteCopies = (doc: Y.Doc): Y.Map<unknown> => doc.getMap(copiesRoot);

/** The lowest schema version that supports `item`. */
function schemaVersionOf(item: Y.Item): number {
  if (item.content instanceof Y.ContentFormat) {
    if (marksAddedIn6.has(item.content.key)) return 6;
    return marksAddedIn4.has(item.content.key) ? 4 : 1;
  }
  // Older versions would insert text where it is mistaken for copied text.
  const { parent } = item;
  const isCopies = parent instanceof Y.Map && parent === parent.doc?.getMap(copiesRoot);
  if (isCopies) return 5;
  if (parent instanceof Y.XmlElement && item.parentSub !== null) {
    if (isIdentityAttribute(item.parentSub)) return 6;
    if (attributesAddedIn6.has(`${parent.nodeName}.${item.parentSub}`)) return 6;
  }
  // Soft-deleted blocks (lines.ts).
  if (item.parentSub === goneAttribute) return 3;
  const type = item.content instanceof Y.ContentType ? item.content.type : undefined;
  if (!(type instanceof Y.XmlElement)) return 1;
  if (elementsAddedIn6.has(type.nodeName)) return 6;
  if (type.nodeName === lineElement) return 3;
  return elementsAddedIn2.has(type.nodeName) ? 2 : 1;
}

export const noteContent = (doc: Y.Doc): Y.XmlFragment => doc.getXmlFragment("content");

const meta = (doc: Y.Doc): Y.Map<unknown> => doc.getMap("meta");

/**
 * The note's schema version. It defaults to 1, and the first writer to use a newer feature raises
 * it. A note above `noteSchemaVersion` opens in a read-only view, so that unknown content is not
 * lost.
 */
export function schemaOf(doc: Y.Doc): number {
  const version = meta(doc).get("schema");
  return typeof version === "number" && Number.isSafeInteger(version) && version > 0 ? version : 1;
}

/**
 * Raises the note's schema version whenever a local transaction needs a newer one, whether it comes
 * from the editor, an import or the bridge to a published copy. The new version is sent with that
 * change.
 */
export function trackSchemaVersion(doc: Y.Doc): void {
  doc.on("afterTransaction", (transaction) => {
    const declared = schemaOf(doc);
    if (!transaction.local || declared >= noteSchemaVersion) return;
    const { clientID, store } = doc;
    const from = transaction.beforeState.get(clientID) ?? 0;
    const structs = store.clients.get(clientID) ?? [];
    let required = declared;
    // Scan backwards, since a keystroke adds only one struct.
    for (let at = structs.length - 1; at >= 0 && required < noteSchemaVersion; at--) {
      const struct = structs[at];
      if (struct === undefined || struct.id.clock < from) break;
      if (struct instanceof Y.Item) required = Math.max(required, schemaVersionOf(struct));
    }
    if (required > declared) meta(doc).set("schema", required);
  });
}

/** Declares the root types. Call it before applying updates, as first use fixes a root's type. */
export function defineNote(doc: Y.Doc): void {
  preserveConcurrentText(doc);
  noteContent(doc);
  meta(doc);
  // Comment anchors (comment-places.ts).
  doc.getMap("comments");
  noteCopies(doc);
}
