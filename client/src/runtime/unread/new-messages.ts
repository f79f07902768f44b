/**
 * Which messages are new to this person, and which of them name them: the one answer that notifications,
 * counts and lists of mentions rest on. New is what somebody else wrote and `mark` does not cover, a vector
 * of what was read, or of what was told already.
 */
import { mergeVectors, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import { signedId } from "@skein/shared/crdt/op/amendment.ts";
import type { KeptMessage } from "@skein/shared/device/message-rows.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { isImported } from "../../model/chat/imported.ts";
import { alerted } from "../../model/chat/member-mentions.ts";
import { amendedMessages, textOf } from "../messages/amended-messages.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import { farMessages } from "./far-messages.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { type Looking, unreadMessages } from "./unread-messages.ts";
import { textToShow } from "../messages/mention-text.ts";

export interface NewMessage {
  readonly stored: KeptMessage;
  /** For `OpenChannel.reach`. */
  readonly message: string;
  readonly author: MemberId | undefined;
  /** As it reads now. */
  readonly text: string;
  /** It mentions this person, or everybody in the channel. */
  readonly namesMe: boolean;
  /** The edit by which it first did, if it did not from the beginning. */
  readonly namedBy: OpId | undefined;
}

export interface News {
  /** Oldest first, without those that were deleted or imported. */
  readonly messages: readonly NewMessage[];
  /** How many more are on their way to this device, with the history of the channel. */
  readonly coming: number;
  /** Added to the mark this spares the next look what this one found out. */
  readonly before: VersionVector;
}

export async function newsIn(
  core: SpaceCore,
  channel: DocumentId,
  mark: VersionVector,
  looking: Looking,
): Promise<News> {
  const found = await unreadMessages(core, channel, mark, looking);
  if (found === undefined) return { messages: [], coming: 0, before: new Map() };
  const amended = await amendedMessages(core, channel, found.messages);
  const far = await farMessages(core, channel, found.far, found.since);
  for (const message of far.messages.toReversed()) {
    amended.unshift(...(await amendedMessages(core, channel, [message])));
  }
  const authors = authorsIn(core);
  // Most channels have nothing new, and a space may have a thousand names.
  const members = amended.length === 0 ? [] : [...core.membership.get().members.keys()];
  const names = members.map((member) => core.nameOf(member));
  const me = { id: core.me, name: core.nameOf(core.me) };
  const namesMe = (text: string) => alerted(textToShow(core, text), names)(me);
  const messages = amended
    .filter((each) => !each.isDeleted && !isImported(each.message.text))
    .filter((each) => !core.rules.isBlocked(core.memberOf(each.message.id.replica)))
    .map((each): NewMessage => {
      const stored = each.message as KeptMessage;
      const { id, lamport } = stored;
      const text = textOf(each);
      const isNamed = namesMe(text);
      const edit =
        isNamed && !namesMe(stored.text)
          ? each.amendments.find(
              (one) => one.op.kind === "edit" && each.mayChange(one) && namesMe(one.op.text),
            )
          : undefined;
      return {
        stored,
        message: nameOfStamp({ id: signedId(authors, id), lamport }),
        author: core.memberOf(id.replica),
        text: textToShow(core, text).text,
        namesMe: isNamed,
        namedBy: edit?.id,
      };
    });
  return { messages, coming: found.coming, before: mergeVectors(found.before, far.before) };
}
