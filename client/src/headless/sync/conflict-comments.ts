/** Keeps the text that lost a conflict in a comment on its note, where every member can read it. */
import { draftPost } from "@skein/shared/chat/post.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import type { Conflict } from "../../model/content/conflicts.ts";
import type { LiveSpace } from "../../runtime/compose/space.ts";

/** At four bytes each, this many characters fit into a message. */
const partOfQuote = /.{1,1500}/gsu;

export async function postConflicts(
  { core }: LiveSpace,
  note: DocumentId,
  conflicts: readonly Conflict[],
): Promise<void> {
  const channel = commentsOn(core.device.suite, note);
  const posts = [...new Set(conflicts.flatMap(commentsFor))].flatMap((text) => {
    const draft = draftPost(text.toWellFormed(), Date.now());
    return draft.kind === "ready" ? [draft.operation] : [];
  });
  await Promise.all(posts.map((post) => core.append(channel, () => [post], { shares: true })));
}

/** A long text that lost continues in further comments. */
function commentsFor({ kept, lost }: Conflict): string[] {
  const [[start = ""], [first = "", ...rest]] = [partsOf(kept), partsOf(lost)];
  return [
    `Two edits changed the same text. This one was applied:\n${quoted(start)}\nThis one was not:\n${quoted(first)}`,
    ...rest.map((part) => `The edit that was not applied continues:\n${quoted(part)}`),
  ];
}

const partsOf = (text: string): string[] => text.match(partOfQuote) ?? [];

/** As code, so that the text is shown as typed and mentions nobody. */
const quoted = (text: string): string =>
  text.trim() === "" ? "(deleted)" : `\`\`\`\n${text}\n\`\`\``;
