/** Writes the messages of another app's chat into a channel, marked as imported. */
import { limits } from "@skein/shared/protocol/limits.ts";
import { type AttachedFile, fileNameOf, fileChunksMax, filesMax } from "@skein/shared/chat/file.ts";
import { objectChunkCount } from "@skein/shared/crypto/encrypted-object.ts";
import { splitText } from "../../model/chat/split-text.ts";
import { matchMessages } from "../../model/import/chats/match-messages.ts";
import { importedHeader, importedText } from "../../model/chat/imported.ts";
import type { SavedFile, SavedMessage } from "../../model/export/space-file.ts";
import { previewOf } from "../../model/files/preview.ts";
import type { SpaceFiles } from "../files/api.ts";
import type { MessageImport } from "../api/transfer.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { type EarlierMessage, earlierMessages } from "./earlier-messages.ts";
import { importSavedMessages, timeOf } from "./saved-messages.ts";

const progressEveryMs = 250;

export async function importMessages(
  core: SpaceCore,
  files: SpaceFiles,
  job: MessageImport,
): Promise<void> {
  const failed = Promise.withResolvers<never>();
  const failure = new AbortController();
  const signal = AbortSignal.any([job.signal, failure.signal]);
  // On a full disk a write waits for free space. Fail the import instead of keeping the user
  // waiting.
  const undo = core.onTrouble.on((error) => {
    if (error === undefined) return;
    failed.reject(error);
    failure.abort(error);
  });
  const keep = async (file: SavedFile): Promise<AttachedFile | undefined> => {
    const blob = await job.open(file);
    if (blob === undefined) return undefined;
    const drawn = await previewOf(blob);
    const small = drawn && (await files.keep(drawn.bytes, () => {}, signal));
    const preview = small && drawn && { width: drawn.width, height: drawn.height, object: small };
    const kept = {
      name: fileNameOf(file.name),
      object: await files.keep(blob, () => {}, signal),
      preview,
    };
    await files.say([kept], "later");
    return kept;
  };
  const write = async (): Promise<void> => {
    const { earlier: imported, isInUse } = await earlierMessages(core, job.channel, signal);
    const earlier = imported.filter(
      ({ text }) => text === "" || importedText(text)?.source === job.source,
    );
    const messages = marked(job);
    const { pairs, isSameChat } = matchMessages(
      messages.map(({ at, text, files: own = [] }) => ({
        text,
        timeMs: timeOf(at),
        fileNames: own.map(({ name }) => name),
      })),
      earlier,
      job.source === "WhatsApp",
      job.isContinued,
    );
    const added = new Set(messages.flatMap(({ origin }, place) => (pairs.has(place) ? [] : origin)))
      .size;
    const isOwn = [...pairs.values()].every((each) => each.isOwn);
    if (!job.confirm({ isSameChat, isOwn, isInUse, added })) return;
    const all = [...messages, ...(await lateFiles(job, messages, pairs, earlier))];
    let reportedAtMs = -Infinity;
    await importSavedMessages(core, job.channel, {
      messages: all,
      written: new Map(Array.from(pairs, ([place, { stamp }]) => [place, stamp])),
      notes: new Map(),
      namesAuthors: false,
      keep,
      beforeEntry(done) {
        const nowMs = core.device.env.clock.now();
        if (Math.abs(nowMs - reportedAtMs) >= progressEveryMs) {
          reportedAtMs = nowMs;
          job.onProgress(done, all.length);
        }
        signal.throwIfAborted();
      },
    });
  };
  try {
    await core.ready;
    await Promise.race([write(), failed.promise]);
  } finally {
    undo();
    files.sendOut();
  }
}

/**
 * Finds the files that an earlier import of these messages lacked, and returns them as new replies
 * to those messages.
 */
async function lateFiles(
  job: MessageImport,
  messages: readonly SavedMessage[],
  pairs: ReadonlyMap<number, EarlierMessage>,
  earlier: readonly EarlierMessage[],
): Promise<SavedMessage[]> {
  const held = new Set(
    earlier.flatMap(({ timeMs, fileNames }) => fileNames.map((name) => `${timeMs} ${name}`)),
  );
  // An erased message that the export does not have was such a reply.
  const paired = new Set(pairs.values());
  const erased = new Set(
    earlier.filter((each) => each.text === "" && !paired.has(each)).map(({ timeMs }) => timeMs),
  );
  const replies: SavedMessage[] = [];
  for (const [place, { author, text, files: all = [] }] of messages.entries()) {
    const match = pairs.get(place);
    // Files are compared by count, because an iPhone renumbers them in each export.
    if (match === undefined || match.text === "" || match.fileNames.length >= all.length) continue;
    if (erased.has(match.timeMs)) continue;
    const at = new Date(match.timeMs).toJSON();
    const files: SavedFile[] = [];
    for (const file of all) {
      if (!held.has(`${match.timeMs} ${fileNameOf(file.name)}`) && (await job.open(file)))
        files.push(file);
    }
    if (files.length > 0) replies.push({ at, author, text, files, answers: place });
  }
  return replies;
}

interface Part extends SavedMessage {
  /** The index of its message in the export. */
  readonly origin: number;
}

/**
 * Adds the import header to each message, and splits a message that has too much text or too many
 * files.
 */
function marked({ messages, source }: MessageImport): Part[] {
  const parts: Part[] = [];
  const places: number[] = [];
  for (const [origin, { at, author, text, answers, pinned, files = [] }] of messages.entries()) {
    const parent = answers === undefined ? undefined : places[answers];
    places.push(parts.length);
    const header = importedHeader(author, source);
    const texts = splitText(text.toWellFormed(), limits.postBytesMax - header.length * 3);
    const fit =
      files.length <= filesMax &&
      files.reduce((sum, { size }) => sum + objectChunkCount(size) + 1, 0) <= fileChunksMax;
    const groups = fit ? [files] : files.map((file) => [file]);
    for (let index = 0; index < Math.max(texts.length, groups.length); index++) {
      parts.push({
        origin,
        at,
        author,
        text: texts[index] ? `${header}\n${texts[index]}` : header,
        files: groups[index] ?? [],
        ...(parent !== undefined && { answers: parent }),
        ...(pinned && index === 0 && { pinned }),
      });
    }
  }
  return parts;
}
