/** Keeps the text that lost a conflict in a comment on its note, where every member can read it. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { t } from "../../language/t.ts";
import type { Conflict } from "../../model/content/conflicts.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { nameOfStamp } from "../messages/message-views.ts";

/** At four bytes each, this many characters fit into a message. */
const partOfQuote = /.{1,1500}/gsu;

/** Returns the names of each conflict's comments. Equal comments are posted once. */
export function postConflicts(
  core: SpaceCore,
  note: DocumentId,
  conflicts: readonly (Conflict | undefined)[],
): Promise<(readonly string[])[]> {
  const channel = commentsOn(core.device.suite, note);
  const post = async (text: string): Promise<string[]> => {
    const draft = draftPost(text.toWellFormed(), core.device.env.clock.now());
    if (draft.kind !== "ready") return [];
    const written = await core.append(channel, () => [draft.operation], { shares: true });
    const { head, lamport, index } = written;
    return [nameOfStamp({ id: { replica: core.replica, seq: head.to, index }, lamport })];
  };
  const posted = new Map<string, Promise<string[]>>();
  return Promise.all(
    conflicts.map(async (conflict) => {
      const texts = conflict ? commentsFor(conflict) : [];
      const names = texts.map((text) => getOrInsert(posted, text, () => post(text)));
      return (await Promise.all(names)).flat();
    }),
  );
}

/** A long text that lost continues in further comments. */
function commentsFor({ kept, lost }: Conflict): string[] {
  const [[start = ""], [first = "", ...rest]] = [partsOf(kept), partsOf(lost)];
  const [applied, notApplied, continued] = [
    t("Two edits changed the same text. This one was applied:"),
    t("This one was not:"),
    t("The edit that was not applied continues:"),
  ];
  return [
    [applied, quoted(start), notApplied, quoted(first)].join("\n"),
    ...rest.map((part) => `${continued}\n${quoted(part)}`),
  ];
}

const partsOf = (text: string): string[] => text.match(partOfQuote) ?? [];

/** As code, so that the text is shown as typed and mentions nobody. */
const quoted = (text: string): string =>
  text.trim() === "" ? t("(deleted)") : `\`\`\`\n${text}\n\`\`\``;
