/** Hides what a note reveals about other notes and members, before it goes to new readers. */
import { isMentionAddress } from "../note/mention-address.ts";
import { type Content, Element, type Run, Text } from "./content.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";

/** Replaces links to notes, and the addresses of mentions. */
function mapReferences(
  content: Content,
  mapLink: (link: Element) => Element,
  mapMention: (address: string) => string = (address) => address,
): Content {
  const mapRun = (run: Run): Run => {
    const { link } = run.marks as { readonly link?: { readonly href?: unknown } };
    if (!isMentionAddress(link?.href)) return run;
    return { ...run, marks: { ...run.marks, link: { ...link, href: mapMention(link.href) } } };
  };
  return content.map((piece) => {
    if (piece instanceof Text) return new Text(piece.runs.map(mapRun));
    const { name, attributes, children } = piece;
    if (name === "noteLink") return mapLink(piece);
    return new Element(name, attributes, mapReferences(children, mapLink, mapMention));
  });
}

/** A label is the author's own text, so it stays. */
const untitled = ({ name, attributes: { label } }: Element, note: string): Element =>
  // Untranslated: stored, and compared between copies.
  new Element(name, { note, title: "Private note", ...(label !== undefined && { label }) }, []);

/** The links keep working for those who can read their targets. */
export const withoutTitles = (content: Content, isVisible: (note: string) => boolean): Content =>
  mapReferences(content, (link) => {
    const note = String(link.attributes["note"]);
    return isVisible(note) ? link : untitled(link, note);
  });

/** Gives guests placeholders for linked notes and member ids, and restores them in what guests send back. */
export class GuestRedaction {
  readonly #digest: (text: string) => string;
  readonly #links = new Map<unknown, Element>();
  readonly #mentions = new Map<string, string>();

  /** @param salt unknown to guests, and the same on all of the host's devices. */
  constructor(suite: Pick<VerifyingSuite, "hash">, salt: string) {
    this.#digest = (text) =>
      toHex(suite.hash("skein/guest-placeholder", new TextEncoder().encode(salt + text)));
  }

  hide(content: Content): Content {
    return mapReferences(
      content,
      (link) => {
        const placeholder = this.#digest(link.key).slice(0, 16);
        this.#links.set(placeholder, link);
        return untitled(link, placeholder);
      },
      (address) => {
        const placeholder = address.replace(/[0-9a-f]{32}/u, (id) => this.#digest(id).slice(0, 32));
        this.#mentions.set(placeholder, address);
        return placeholder;
      },
    );
  }

  restore(content: Content): Content {
    return mapReferences(
      content,
      (link) => this.#links.get(link.attributes["note"]) ?? link,
      (address) => this.#mentions.get(address) ?? address,
    );
  }
}
