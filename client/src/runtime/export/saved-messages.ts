/** Reads a channel's messages in the format of `space.json`. */
import {
  type AttachedFile,
  filesMax,
  keyOfMessage,
  type PlacedFile,
  authoredText,
} from "@skein/shared/chat/file.ts";
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { countedReactions } from "@skein/shared/chat/poll.ts";
import { keyOfId, type Stamp } from "@skein/shared/crdt/crdt.ts";
import { type AmendedMessage, pinnedIn, signedId } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { amendedMessages } from "../messages/amended-messages.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { savedName } from "./saved-name.ts";
import type { SavedFile, SavedMessage } from "../../model/export/space-file.ts";
import { currentText } from "../messages/mention-text.ts";

const pageMessages = 1_000;

/** Returns the current text of each message that is not deleted, oldest first. */
export async function savedMessages(
  core: SpaceCore,
  channel: DocumentId,
  save: (file: AttachedFile) => Promise<SavedFile>,
): Promise<readonly SavedMessage[]> {
  const authors = authorsIn(core);
  const nameOf = ({ id, lamport }: Stamp) => nameOfStamp({ id: signedId(authors, id), lamport });
  const pinning = await core.device.queries.pins(core.tag, channel);
  const pins = new Set(
    pinnedIn(pinning.filter((each) => !core.rules.isRefused(channel, each))).map(nameOf),
  );
  const places = new Map<string, number>();
  const messages: SavedMessage[] = [];
  for (const { amended, attached } of await readChannel(core, channel)) {
    const { message, versions, expiry } = amended;
    const files: SavedFile[] = [];
    for (const { file } of attached) files.push(await save(file));
    const edited = versions.length > 1;
    const { text, poll } = currentText(core, amended);
    const exportedText = authoredText(
      text,
      versions.length - 1,
      attached.map(({ file }) => file),
    );
    const answers = amended.answers && places.get(nameOf(amended.answers));
    const reactions = countedReactions(amended, authors).map(({ emoji, members }) => ({
      emoji,
      by: members.map((member) => savedName(core, member)),
    }));
    places.set(nameOf(message), messages.length);
    messages.push({
      at: new Date(shownMs(message.timeMs)).toISOString(),
      author: savedName(core, core.memberOf(core.signerOf(message.id.replica))),
      text: exportedText,
      ...(poll && { poll: true }),
      ...(poll?.allowsSeveral && { allowsSeveral: true }),
      ...(poll?.isClosed && { isClosed: true }),
      ...(files.length > 0 && { files }),
      ...(answers !== undefined && { answers }),
      ...(edited && { edited }),
      ...(pins.has(nameOf(message)) && { pinned: true }),
      ...(reactions.length > 0 && { reactions }),
      ...(expiry && { disappearsAfterDays: expiry.days }),
    });
  }
  return messages;
}

interface ReadMessage {
  readonly amended: AmendedMessage;
  readonly attached: readonly PlacedFile[];
}

async function readChannel(core: SpaceCore, channel: DocumentId): Promise<readonly ReadMessage[]> {
  const { device, tag } = core;
  const pages: (readonly ReadMessage[])[] = [];
  let before: OrderKey | undefined;
  for (let hasMore = true; hasMore;) {
    const page = await device.queries.messagesBefore(tag, channel, before, pageMessages);
    const [first] = page.messages;
    const [from, to] = [first?.lamport ?? 0, page.messages.at(-1)?.lamport ?? 0];
    const files = Map.groupBy(await device.queries.files(tag, channel, from, to), keyOfMessage);
    const amended = await amendedMessages(core, channel, page.messages);
    pages.push(
      amended
        .filter(({ isDeleted }) => !isDeleted)
        .map((each) => ({
          amended: each,
          attached: (files.get(keyOfId(each.message.id)) ?? []).slice(0, filesMax),
        })),
    );
    before = first && orderKey(first);
    hasMore = page.hasMore && first !== undefined;
  }
  return pages.toReversed().flat();
}
