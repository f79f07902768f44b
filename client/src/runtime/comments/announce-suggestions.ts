/** Tells members about suggestions that were just recorded in a note. */
import { draftPost } from "@skein/shared/chat/post.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import {
  linkSuggestion,
  type Suggestion,
  suggestedText,
  suggestionStates,
} from "@skein/shared/note/suggestions.ts";
import type * as Y from "yjs";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { suggestionMessage } from "../../model/chat/suggestion-message.ts";
import { rosterOf } from "../messages/member-roster.ts";
import { textToStore } from "../messages/mention-text.ts";
import { nameOfStamp } from "../messages/message-views.ts";

/**
 * Call it while the note is open, after `recordSuggestion`, and commit the note afterwards. It
 * skips suggestions that are announced or decided already.
 */
export async function announceSuggestions(
  core: SpaceCore,
  { id, doc }: { readonly id: DocumentId; readonly doc: Y.Doc },
  suggestions: readonly Suggestion[],
): Promise<void> {
  if (suggestions.length === 0) return;
  const channel = commentsOn(core.device.suite, id);
  const [states, roster] = [suggestionStates(doc), rosterOf(core)];
  const announce = async (suggestion: Suggestion): Promise<void> => {
    const { name, replaced, by, crossing } = suggestion;
    const state = states.get(name);
    if (state?.decision !== undefined || state?.messages.length) return;
    const labels = [by, crossing?.against].flatMap((each) => roster.get(each ?? "")?.label ?? []);
    const crossed = crossing && { ...crossing, labels: [...new Set(labels)] };
    const text = textToStore(core, suggestionMessage(replaced, suggestedText(suggestion), crossed));
    const draft = draftPost(text, core.device.env.clock.now());
    if (draft.kind !== "ready") return;
    const written = await core.append(channel, () => [draft.operation], { shares: true });
    const { head, lamport, index } = written;
    const message = nameOfStamp({ id: { replica: core.replica, seq: head.to, index }, lamport });
    linkSuggestion(doc, name, message);
  };
  await Promise.all(suggestions.map(announce));
}
