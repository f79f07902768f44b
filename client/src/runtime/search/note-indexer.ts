/** Extracts a note's searchable text from the database. Loads Yjs. */
import * as Y from "yjs";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { linklessBlocks, linklessMarks } from "../../model/mentions/linkless.ts";
import { isOnlyEvent, typedValuesIn } from "../../model/events/event-syntax.ts";
import { propertiesLanguage, targetsOf } from "../../model/note/source-syntax.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { isMentionAddress } from "../../model/note/mention-address.ts";

export interface NoteWords {
  /** The plain text, with one line per block. */
  readonly text: string;
  /** The URLs of its web links, each followed by a space. */
  readonly addresses: string;
  /** Its front matter, if it has any. */
  readonly properties?: string;
  /**
   * The ranges of `text`, in order, that cannot be turned into a note link because they are already
   * links or code.
   */
  readonly taken: readonly UnlinkableRange[];
}

export interface UnlinkableRange {
  readonly from: number;
  readonly to: number;
  /** The note that the range links to, if any. */
  readonly note: DocumentId | undefined;
}

/**
 * Also returns the number of the last update included. Undefined while part of the note is still
 * downloading.
 */
export async function noteWords(
  core: SpaceCore,
  note: DocumentId,
): Promise<(NoteWords & { readonly upTo: number }) | undefined> {
  const { device, tag } = core;
  const { snapshot, updates, upTo, pending } = await device.models.document(tag, note);
  if (pending) return undefined;
  const session = new NoteSession({
    clock: device.env.clock,
    // This session never edits. A corrupted note is reported when it is opened.
    emit: () => {},
    snapshot: snapshot?.bytes,
    tail: new NoteAuthors(device.suite, note).authored(updates),
  });
  const extractor = new TextExtractor();
  extractor.read(noteContent(session.doc));
  session.close();
  const { text, addresses, taken, properties } = extractor;
  return { text, addresses, taken, upTo, ...(properties !== "" && { properties }) };
}

class TextExtractor implements NoteWords {
  text = "";
  addresses = "";
  properties = "";
  readonly taken: UnlinkableRange[] = [];

  read(node: unknown): void {
    if (node instanceof Y.XmlText) return this.#readText(node);
    if (!(node instanceof Y.XmlFragment)) return;
    // `Y.XmlElement` extends `Y.XmlFragment`.
    const name = node instanceof Y.XmlElement ? node.nodeName : "";
    const from = this.text.length;
    if (node instanceof Y.XmlElement && name === "noteLink") {
      this.text += ["label", "title", "anchor"]
        .flatMap((key) => stringOrEmpty(node.getAttribute(key)) || [])
        .join(" ");
      const note = stringOrEmpty(node.getAttribute("note")) as DocumentId;
      this.taken.push({ from, to: this.text.length, note });
    } else if (node instanceof Y.XmlElement && name === "file") {
      const { name: file, caption, alt } = node.getAttributes() as Record<string, unknown>;
      this.text += [file, caption, alt].filter((words) => typeof words === "string").join(" ");
      this.taken.push({ from, to: this.text.length, note: undefined });
    } else {
      const children = node.toArray();
      for (const [at, child] of children.entries()) {
        // A line that was split and joined again remains two text nodes.
        const areTexts = child instanceof Y.XmlText && children[at - 1] instanceof Y.XmlText;
        const isSameLine = areTexts && node instanceof Y.XmlElement;
        if (at > 0 && !isSameLine) this.text += "\n";
        this.read(child);
      }
      if (node instanceof Y.XmlElement && node.getAttribute("language") === propertiesLanguage) {
        this.properties = this.text.slice(from);
        if (isOnlyEvent(this.properties))
          this.text = this.text.slice(0, from) + typedValuesIn(this.properties);
        for (const [linked, note] of targetsOf(node.getAttribute("targets"))) {
          const at = this.text.indexOf(`[[${linked}`, from);
          if (at >= 0) this.taken.push({ from: at, to: at, note: note as DocumentId });
        }
      }
      if (linklessBlocks.has(name)) {
        this.taken.push({ from, to: this.text.length, note: undefined });
      }
    }
  }

  #readText(text: Y.XmlText): void {
    const runs = text.toDelta() as readonly {
      readonly insert: unknown;
      readonly attributes?: { readonly link?: { readonly href?: unknown } | null };
    }[];
    for (const { insert, attributes = {} } of runs) {
      const from = this.text.length;
      this.text += typeof insert === "string" ? insert : " ";
      const address = stringOrEmpty(attributes.link?.href);
      if (address !== "" && !isMentionAddress(address)) this.addresses += `${address} `;
      if (!linklessMarks.some((mark) => mark in attributes)) continue;
      this.taken.push({ from, to: this.text.length, note: undefined });
    }
  }
}

/** Attributes are untrusted input, and `String` throws for some objects. */
const stringOrEmpty = (value: unknown): string => (typeof value === "string" ? value : "");
