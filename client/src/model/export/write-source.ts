/**
 * Prepares note links and source text for the Markdown serializer. Source text is Markdown that a
 * note stores verbatim, such as a formula.
 */
import { type Attributes, isEqual, type Run } from "../content/content.ts";
import { sourceLanguage, stringOf } from "../note/source-syntax.ts";
import type { SavedNode } from "./space-file.ts";
import { encodeAnchor } from "./wiki-links.ts";

/** Provides the addresses of the notes and files that a note references. */
export interface Addresses {
  readonly note: (id: string) => string;
  /** Returns undefined if the file is missing. */
  readonly file: (id: string) => string | undefined;
  /** The name by which `[[name]]` finds a note. Without one, a wiki link is written as a Markdown link. */
  readonly wikiName?: (id: string) => string | undefined;
  /** The id of the note that is being written. */
  readonly self?: string;
}

/** A note link in the syntax it was imported in. */
export function noteLinkRun(attributes: Attributes, addresses: Addresses): Run {
  const get = (name: string) => stringOf(attributes[name]);
  const [note, anchor, label] = [get("note"), get("anchor"), get("label")];
  // Untranslated: exports are the same in every language.
  const title = get("title") || "Untitled";
  const isLocal = note === addresses.self && anchor !== "";
  const name = isLocal ? "" : addresses.wikiName?.(note);
  if (get("syntax") !== "" && name !== undefined) {
    const shown = label || (isLocal || `/${name}`.endsWith(`/${title}`) ? "" : title);
    const isName = anchor === "" && shown !== title && shown.toLowerCase() === name.toLowerCase();
    const inside = isName ? shown : `${name}${anchor && `#${anchor}`}${shown && `|${shown}`}`;
    if (!name.includes("#") && !/[[\]\n]/u.test(inside)) {
      return {
        text: `${get("syntax") === "embed" ? "!" : ""}[[${inside}]]`,
        marks: { source: {} },
      };
    }
  }
  const address = isLocal ? "" : addresses.note(note);
  // An in-app address already has a fragment.
  const href = address.includes("#") ? address : address + encodeAnchor(anchor);
  return { text: label || title, marks: { link: { href } } };
}

/**
 * Replaces source text by `raw` nodes, which are written without escaping.
 * @param isRaw Source for which this returns false is written as code instead.
 */
export function withRawNodes(
  nodes: readonly SavedNode[],
  isRaw: (source: string) => boolean,
): SavedNode[] {
  return nodes.map((node, at) => {
    const { type, attrs, text, marks = [], content } = node;
    if (type === "codeBlock" && attrs?.["language"] === sourceLanguage) {
      const source = (content ?? []).map((each) => each.text).join("");
      const raw = { type: "raw", attrs: { source, isBlock: true } };
      return isRaw(source) ? { type: "paragraph", content: [raw] } : node;
    }
    if (type === "hardBreak" && attrs?.["soft"]) {
      // Breaks are stored without marks, which would cut a link or a formula in two.
      const before = nodes[at - 1]?.marks ?? [];
      const isWithin =
        before.some((mark) => /^(?:link|source)$/u.test(mark.type)) &&
        isEqual(before, nodes[at + 1]?.marks ?? []);
      return isWithin ? { ...node, marks: before.filter((mark) => mark.type !== "source") } : node;
    }
    if (content !== undefined && type !== "detailsSummary") {
      return { ...node, content: withRawNodes(content, isRaw) };
    }
    const others = marks.filter((mark) => mark.type !== "source");
    if (text === undefined || others.length === marks.length) return node;
    return isRaw(text)
      ? { type: "raw", attrs: { source: text }, marks: others }
      : { ...node, marks: [{ type: "code" }] };
  });
}
