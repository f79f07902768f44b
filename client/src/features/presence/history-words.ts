/** Interface text for the member history. */
import type { MemberEvent, PlaceTrace, Role } from "../../runtime/api/members.ts";
import { counted } from "../../model/text/list-words.ts";

const asRole: Readonly<Record<Role, string>> = {
  owner: "an owner",
  editor: "an editor",
  reader: "a reader",
};

/**
 * Returns a sentence in parts. The parts at even indexes are names, which must be isolated because
 * they may be right-to-left.
 */
export function memberEventParts(event: MemberEvent): readonly string[] {
  const { kind, name, by = "", role } = event;
  const given = role === undefined ? "" : asRole[role];
  switch (kind) {
    case "founded":
      return [name, " created the space"];
    case "joined":
      return [name, ` joined as ${given} with a link that `, by, " created"];
    case "let in":
      return [by, " added ", name, ` as ${given}`];
    case "given role":
      return [by, " made ", name, ` ${given}`];
    case "removed":
      return [by, " removed ", name];
    case "left":
      return [name, " left"];
  }
}

/** Summarises how much a device wrote in one document. */
export function writtenText({ messages, changes }: Pick<PlaceTrace, "messages" | "changes">) {
  const parts = [
    ...(messages > 0 ? [counted(messages, "message")] : []),
    ...(changes > 0 ? [counted(changes, "change")] : []),
  ];
  return parts.join(" and ");
}

/** @public Former names, for programs written against earlier releases. */
export { memberEventParts as historyWords, writtenText as writtenWords };
