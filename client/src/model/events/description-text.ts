/** A note's text as the plain description of an exported event. */
import { type Content, Element, type Piece, type Run, Text, textOf } from "../content/content.ts";
import { isProperties } from "../content/merge-properties.ts";
import { isMentionAddress } from "../note/mention-address.ts";

/** One line for each block. A link's address follows its text, unless the text shows it. */
export const descriptionText = (content: Content): string =>
  blocksText(content.filter((block) => !isProperties(block))).trim();

const isInline = (piece: Piece): boolean =>
  !(piece instanceof Element) || piece.name === "hardBreak" || piece.name === "noteLink";

const blocksText = (content: Content): string =>
  content.map(pieceText).join(content.every(isInline) ? "" : "\n");

function pieceText(piece: Piece): string {
  if (piece instanceof Text) return runsText(piece.runs);
  const { name, attributes, children } = piece;
  if (name === "hardBreak") return "\n";
  if (name !== "noteLink") return blocksText(children);
  const shown = attributes["label"] ?? attributes["title"];
  return typeof shown === "string" ? shown : "";
}

function addressOf({ marks }: Run): string | undefined {
  const { href } = Object(marks["link"]) as { readonly href?: unknown };
  return typeof href === "string" && !isMentionAddress(href) ? href : undefined;
}

function runsText(runs: readonly Run[]): string {
  // Formatting within a link splits it into several runs.
  const links = textOf(runs.map((run) => ({ ...run, marks: { address: addressOf(run) } })));
  return (links?.runs ?? [])
    .map(({ text, marks: { address } }) =>
      typeof address !== "string" || text.includes(address.replace(/^mailto:/u, ""))
        ? text
        : `${text} (${address})`,
    )
    .join("");
}
