import { type Content, Element, type Run, Text, textOf } from "../content/content.ts";
import { isMentionAddress, mentionOf, renamedMention } from "../note/mention-address.ts";

/**
 * Turns a note's mentions into plain text with the members' current names.
 * @param assigneeOf the name to write in a task, where it must tell namesakes apart.
 */
export function withPlainMentions(
  content: Content,
  nameOf: (member: string) => string | undefined,
  assigneeOf = nameOf,
): Content {
  const plain = (run: Run): Run => {
    const { link, ...marks } = run.marks as { readonly link?: { readonly href?: unknown } };
    if (!isMentionAddress(link?.href)) return run;
    const mention = mentionOf(link.href, run.text);
    return { text: renamedMention(run.text, mention && nameOf(mention.member)) ?? run.text, marks };
  };
  return content.map((piece) =>
    piece instanceof Text
      ? (textOf(piece.runs.map(plain)) ?? piece)
      : new Element(
          piece.name,
          piece.attributes,
          withPlainMentions(
            piece.children,
            piece.name === "taskItem" ? assigneeOf : nameOf,
            assigneeOf,
          ),
        ),
  );
}
