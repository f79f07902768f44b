/** Who parts with a conversation hands its keys to nobody any more. */
import type { ConversationRow } from "../../runtime/api/chat.ts";
import type { MemberRow } from "../../runtime/api/members.ts";
import { namesInWords } from "../../model/text/list-words.ts";

/** A warning for whoever is about to; undefined if all have come in who are still `members` of the space. */
export function awaitedWords(
  conversations: readonly Pick<ConversationRow, "others" | "awaited">[],
  members: readonly Pick<MemberRow, "id">[],
): string | undefined {
  // An empty list has not loaded yet, so it does not show that anyone has left.
  const mayBeMember = (id: MemberRow["id"]): boolean =>
    members.length === 0 || members.some((each) => each.id === id);
  const awaited = new Map(
    conversations.flatMap(({ others, awaited: ids }) =>
      others
        .filter(({ id }) => ids.includes(id) && mayBeMember(id))
        .map(({ id, name }) => [id, name] as const),
    ),
  );
  if (awaited.size === 0) return undefined;
  const who = namesInWords([...awaited.values()]);
  return `Some private messages have not reached ${who} yet and may be lost if you leave now.`;
}
