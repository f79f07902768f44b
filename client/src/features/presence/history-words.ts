/** What happened to the members of a space, in words. */
import type { MemberEvent, PlaceTrace, Role } from "../../runtime/api/members.ts";
import { counted } from "../../model/text/list-words.ts";

const asRole: Readonly<Record<Role, string>> = {
  owner: "an owner",
  editor: "an editor",
  reader: "a reader",
};

/** Names stand apart, for they may run the other way: even places are names. */
export function historyWords(event: MemberEvent): readonly string[] {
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

/** How much a device wrote somewhere. */
export function writtenWords({ messages, changes }: Pick<PlaceTrace, "messages" | "changes">) {
  const parts = [
    ...(messages > 0 ? [counted(messages, "message")] : []),
    ...(changes > 0 ? [counted(changes, "change")] : []),
  ];
  return parts.join(" and ");
}
