/**
 * Determines which messages are new to the user, and which of those mention them. Notifications,
 * unread counts and mention lists all rely on this. A message is new if someone else wrote it and
 * `mark` does not cover it. `mark` is a version vector of what was read or already notified.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { mergeVectors, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import { signedId, type Statement } from "@skein/shared/crdt/op/amendment.ts";
import type { MessageRecord } from "@skein/shared/read-models/message-rows.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { isOthersTask } from "../../model/chat/assignment.ts";
import { decodeCallReport } from "../../model/chat/call-facts.ts";
import { isImported } from "../../model/chat/imported.ts";
import { alerted } from "../../model/chat/member-mentions.ts";
import { topics } from "../../model/chat/statements.ts";
import { amendedMessages, textOf } from "../messages/amended-messages.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import { concernsMe } from "./event-attendance.ts";
import { farMessages } from "./far-messages.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { type UnreadQuery, unreadMessages } from "./unread-messages.ts";
import {
  callStateOf,
  currentText,
  mayMentionEveryone,
  textToShow,
} from "../messages/mention-text.ts";

export interface NewMessage {
  readonly stored: MessageRecord;
  /** The message's stable name, for `OpenChannel.reach`. */
  readonly message: string;
  readonly author: MemberId | undefined;
  /** The current text. */
  readonly text: string;
  readonly isStatement: boolean;
  /** Whether it mentions the user, or everyone in the channel. */
  readonly namesMe: boolean;
  /** The edit that added the mention, if the original text had none. */
  readonly namedBy: OpId | undefined;
}

export interface News {
  /** Oldest first, without those that were deleted or imported, or assign a task to others. */
  readonly messages: readonly NewMessage[];
  /** The number of further messages that are still downloading with the channel's history. */
  readonly coming: number;
  /**
   * Entries that were found not to be new. Merging this into the mark saves the next call from
   * checking them again.
   */
  readonly before: VersionVector;
}

/** Whether the user joined or declined it. The read mark cannot pass earlier unread messages. */
function isAnsweredCall({ me }: SpaceCore, statement: Statement | undefined): boolean {
  if (statement?.topic !== topics.call) return false;
  return statement.attestations.some(({ member, data }) => {
    if (member !== me) return false;
    const report = decodeCallReport(data);
    return !isMalformed(report) && ["joined", "left", "ended", "declined"].includes(report.kind);
  });
}

export async function newsIn(
  core: SpaceCore,
  channel: DocumentId,
  mark: VersionVector,
  looking: UnreadQuery,
): Promise<News> {
  const found = await unreadMessages(core, channel, mark, looking);
  if (found === undefined) return { messages: [], coming: 0, before: new Map() };
  const amended = await amendedMessages(core, channel, found.messages);
  const far = await farMessages(core, channel, found.far, found.since);
  for (const message of far.messages.toReversed()) {
    amended.unshift(...(await amendedMessages(core, channel, [message])));
  }
  const authors = authorsIn(core);
  // Skip the names if nothing is new, which is usual, since a space may have a thousand members.
  const members = amended.length === 0 ? [] : [...core.membership.get().members.keys()];
  const names = members.map((member) => core.nameOf(member));
  const me = { id: core.me, name: core.nameOf(core.me) };
  const attended = new Set<unknown>();
  for (const each of amended.filter(({ statement }) => statement?.topic === topics.event)) {
    if (await concernsMe(core, each.statement)) attended.add(each);
  }
  const messages = amended
    .filter((each) => !each.isDeleted && !isImported(each.message.text))
    .filter((each) => !core.rules.isBlocked(core.memberOf(each.message.id.replica)))
    .filter((each) => !callStateOf(core, each).isMerged && !isAnsweredCall(core, each.statement))
    .map((each): NewMessage => {
      const stored = each.message as MessageRecord;
      const { id, lamport } = stored;
      const text = textOf(each);
      const right = { mayMentionEveryone: mayMentionEveryone(core, each) };
      const namesMe = (version: string): boolean =>
        alerted({ ...textToShow(core, version), ...right }, names)(me);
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
        text: currentText(core, each).text,
        namesMe: isNamed || attended.has(each),
        isStatement: each.statement !== undefined,
        namedBy: edit?.id,
      };
    })
    .filter((each) => !isOthersTask(each));
  return { messages, coming: found.coming, before: mergeVectors(found.before, far.before) };
}
