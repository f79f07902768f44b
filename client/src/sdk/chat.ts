/** Implements the SDK's methods that send and read messages, receipts and attachments. */
import {
  type AttachedFile,
  fileBytesMax,
  fileNameOf,
  fileChunksMax,
  filesMax,
  namesOf,
} from "@skein/shared/chat/file.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import { objectChunkBytes } from "@skein/shared/crypto/encrypted-object.ts";
import type { OpenChannel } from "../runtime/chat/api.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { textToStore } from "../runtime/messages/mention-text.ts";
import { contentToAttach } from "./attachment.ts";
import {
  channelsOf,
  checkMayPost,
  checkWritable,
  currentId,
  findChannel,
  messageOf,
  requireRow,
  textError,
  withChannel,
} from "./channels.ts";
import { SkeinError } from "./errors.ts";
import { type Lifetime, when } from "./lifetime.ts";
import { SendKeys } from "./send-keys.ts";
import { SpareChannel } from "./spare-channel.ts";
import { readMessages } from "./stored-messages.ts";
import type { FullSpace, Message, MessageRef } from "./types.ts";
import { untilCaughtUp, untilMoveFollowed } from "./follow-move.ts";
import { untilReceipt, untilSyncing } from "./receipts.ts";
import { inTurn } from "./turns.ts";
import { unlessUnsendable } from "./unsendable.ts";

type Chat = Pick<
  FullSpace,
  "channels" | "send" | "messages" | "thread" | "waitFor" | "markRead" | "download"
>;

export function chatFacade(app: Engine, space: Space, life: Lifetime): Chat {
  const spare = new SpareChannel();
  return {
    channels: () =>
      life.read(space, async () =>
        (await channelsOf(app, space)).map(({ id, name, kind }) => ({ id, name, kind })),
      ),
    messages: (channel, { limit = 50, before } = {}) =>
      life.read(space, async () =>
        readMessages(await findChannel(app, space, channel), limit, before),
      ),
    thread: (message) => life.read(space, () => readThread(app, space, message)),
    send: (channel, text, { replyTo, files: given = [], keepLocation, key } = {}) =>
      life.write(async (signal) => {
        const found = await findChannel(app, space, channel);
        const { home } = found;
        return spare.leaveOpen(found, async (open) => {
          const keys = new SendKeys(home, open.id);
          const earlier = await keys.find(key);
          if (earlier !== undefined) return earlier;
          checkWritable(home);
          checkMayPost(home, open.id, channel);
          checkMessage(text, given);
          const files = await withoutMetadata(given, keepLocation);
          // The stored form is longer, because it binds mentions to members.
          checkMessage(textToStore(home.core, text), files);
          if (replyTo !== undefined) await requireRow(open, currentId(home.core, replyTo));
          const attached = await attach(home, files, signal);
          const message = await inTurn(home, life, async () => {
            checkWritable(home);
            await open.toNewest();
            if (key !== undefined)
              await keys.begin(
                key,
                text.trim() === "" ? namesOf(attached) : textToStore(home.core, text),
              );
            const posted = await open.post(
              text,
              replyTo && currentId(home.core, replyTo),
              attached,
            );
            if (posted.kind !== "posted")
              throw new SkeinError("storage", "The message was not stored.");
            await when(open.messages, () => open.nameOf(posted.message) !== undefined, signal);
            return messageOf(open, await requireRow(open, posted.message));
          });
          if (key !== undefined)
            await keys.finish(key, { id: message.id, atMs: message.sentAt.getTime() });
          await home.core.untilApplied(home.core.head.get());
          return message;
        });
      }),
    waitFor: ({ id, channel }, level, { signal } = {}) =>
      life.run(async (ended) => {
        const found = await findChannel(app, space, channel);
        const { home } = found;
        const { core } = home;
        const wait = (open: OpenChannel): Promise<void> =>
          unlessUnsendable(app, home, untilReceipt(core, open, id, level, ended));
        // The spare channel would collect every message that arrives during a long wait.
        if (level !== "sent") return withChannel(found, wait, true);
        await spare.reuse(found, wait);
        await untilCaughtUp(home);
        if ((await untilMoveFollowed(home, ended)) && core.mayWrite)
          await core.untilSent(core.sent.get().sentTo);
      }, signal),
    markRead: ({ id, channel }) =>
      life.write(async () => {
        const found = await findChannel(app, space, channel);
        await withChannel(found, async (open) => {
          const { key } = await requireRow(open, id);
          // Until then a mark is only in memory, and closing would lose it.
          await untilSyncing(found.home);
          open.markRead(key);
        });
      }),
    download: ({ id, channel }, index, { signal } = {}) =>
      life.run(async (ended) => {
        const found = await findChannel(app, space, channel);
        const { files } = await withChannel(found, (open) => requireRow(open, id), true);
        const file = files[index];
        if (file === undefined)
          throw new SkeinError("not-found", `The message has no file ${index}.`);
        const store = await found.home.files();
        const stop = store.fetch(file.object);
        await when(store.place(file.object), ({ kind }) => kind === "here", ended).finally(stop);
        const blob = await store.open(file.object, "");
        if (blob === undefined) throw new SkeinError("storage", `${file.name} is corrupted.`);
        return new File([blob], file.name);
      }, signal),
  };
}

async function readThread(app: Engine, space: Space, message: MessageRef): Promise<Message[]> {
  const { id, home } = await findChannel(app, space, message.channel);
  const thread = await home.chat.openThread(id, currentId(home.core, message.id));
  if (thread === undefined)
    throw new SkeinError("not-found", `There is no message ${message.id} in this channel.`);
  const rows = thread.messages.get().filter(({ isDeleted }) => !isDeleted);
  thread.close();
  return rows.map((row) => messageOf({ id, nameOf: (key) => thread.nameOf(key) }, row));
}

/** Runs before any file is stored, so that a refused message uploads nothing. */
function checkMessage(text: string, files: readonly File[]): void {
  const draft = draftPost(text, 0);
  if (draft.kind === "refused" && (draft.reason !== "empty" || files.length === 0)) {
    throw textError(draft);
  }
  const pieces = files.reduce(
    (sum, { size }) => sum + Math.max(1, Math.ceil(size / objectChunkBytes)),
    0,
  );
  if (
    files.length > filesMax ||
    pieces > fileChunksMax ||
    files.some(({ size }) => size > fileBytesMax)
  ) {
    const totalMb = Math.floor((fileChunksMax * objectChunkBytes) / 1e6);
    throw new SkeinError(
      "invalid-input",
      `A message can have ${filesMax} files of ${fileBytesMax / 1e6} MB each, and ${totalMb} MB in total.`,
    );
  }
}

async function withoutMetadata(
  files: readonly File[],
  keepLocation: boolean | undefined,
): Promise<File[]> {
  const cleaned: File[] = [];
  for (const file of files) {
    const content = await contentToAttach(file, file.name, keepLocation);
    cleaned.push(content === file ? file : new File([content], file.name));
  }
  return cleaned;
}

async function attach(
  space: Space,
  files: readonly File[],
  signal: AbortSignal,
): Promise<AttachedFile[]> {
  if (files.length === 0) return [];
  const store = await space.files();
  const attached: AttachedFile[] = [];
  for (const file of files) {
    const object = await store.keep(file, () => {}, signal);
    attached.push({ name: fileNameOf(file.name), object, preview: undefined });
  }
  const [lost] = await store.say(attached);
  if (lost !== undefined) throw new SkeinError("storage", `${lost.name} was not stored.`);
  return attached;
}
