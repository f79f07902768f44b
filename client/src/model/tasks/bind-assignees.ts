import { namesAfterAt } from "../chat/inlines.ts";
import type { Roster } from "../chat/roster.ts";
import { type Content, Element, type Run, Text, textOf } from "../content/content.ts";
import { linklessBlocks, linklessMarks } from "../mentions/linkless.ts";
import { mentionAddress } from "../note/mention-address.ts";

/** Binds each `@Name` in a task to its member, so that the task stays theirs after a rename. */
export function bindAssignees(
  content: Content,
  roster: Roster,
  isInTask = false,
  unchanged?: ReadonlySet<Text>,
): Content {
  return content.map((piece) => {
    if (piece instanceof Text)
      return (
        (isInTask &&
          !unchanged?.has(piece) &&
          textOf(piece.runs.flatMap((run) => bound(run, roster)))) ||
        piece
      );
    const { name, attributes, children } = piece;
    if (linklessBlocks.has(name)) return piece;
    const next = bindAssignees(children, roster, isInTask || name === "taskItem", unchanged);
    return next.every((child, at) => child === children[at])
      ? piece
      : new Element(name, attributes, next);
  });
}

/** Binds only in lines that an edit wrote. @param edited shares its unchanged texts with `original`. */
export const bindNewAssignees = (original: Content, edited: Content, roster: Roster): Content =>
  bindAssignees(edited, roster, false, new Set(textsIn(original)));

const textsIn = (content: Content): Text[] =>
  content.flatMap((piece) => (piece instanceof Text ? piece : textsIn(piece.children)));

function bound({ text, marks }: Run, roster: Roster): Run[] {
  const isLiteral = linklessMarks.some((mark) => mark in marks);
  const runs: Run[] = [];
  let end = 0;
  for (const { from, to, name } of isLiteral ? [] : namesAfterAt(text, roster.names)) {
    const [member, namesake] = roster.called(name);
    if (member === undefined || namesake !== undefined) continue;
    const link = { href: mentionAddress({ member: member.id, name: text.slice(from + 1, to) }) };
    runs.push(
      { text: text.slice(end, from), marks },
      { text: text.slice(from, to), marks: { ...marks, link } },
    );
    end = to;
  }
  return [...runs, { text: text.slice(end), marks }];
}
