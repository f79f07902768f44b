/** Who leaves a conversation hands its keys to nobody any more. */
import type { ConversationRow } from "../runtime/api.ts";
import { namesInWords } from "../ui/list-words.ts";

/** A warning for whoever is about to leave these; undefined if everybody has come in. */
export function awaitedWords(
  conversations: readonly Pick<ConversationRow, "others" | "awaited">[],
): string | undefined {
  const awaited = new Map(
    conversations.flatMap(({ others, awaited: ids }) =>
      others.filter(({ id }) => ids.includes(id)).map(({ id, name }) => [id, name] as const),
    ),
  );
  if (awaited.size === 0) return undefined;
  const who = namesInWords([...awaited.values()]);
  return `What you wrote in private has not reached ${who} yet, and may never if you leave now.`;
}
