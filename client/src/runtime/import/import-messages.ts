/** Writes the messages of another app's chat into a channel, marked as imported. */
import { limits } from "@skein/shared/protocol/limits.ts";
import { type AttachedFile, fileNameOf } from "@skein/shared/chat/file.ts";
import { importedHeader } from "../../model/chat/imported.ts";
import type { SavedFile, SavedMessage } from "../../model/export/space-file.ts";
import { previewOf } from "../../model/files/preview.ts";
import type { SpaceFiles } from "../api/files.ts";
import type { MessageImport } from "../api/transfer.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { sayMessages } from "./saved-messages.ts";

/** At four bytes each, with room for the header and the names of missing files. */
const longestPart = new RegExp(`.{1,${Math.floor(limits.postBytesMax / 5)}}`, "gsu");

export async function importMessages(
  core: SpaceCore,
  files: SpaceFiles,
  job: MessageImport,
): Promise<void> {
  const failed = Promise.withResolvers<never>();
  const over = new AbortController();
  const signal = AbortSignal.any([job.signal, over.signal]);
  // A write waits for free space, but the user must not.
  const undo = core.onTrouble.on((error) => {
    if (error === undefined) return;
    failed.reject(error);
    over.abort(error);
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
  const messages = marked(job);
  const beforeEntry = (done: number) => {
    signal.throwIfAborted();
    job.onProgress(done, messages.length);
  };
  try {
    await core.ready;
    await Promise.race([
      sayMessages(core, job.channel, {
        messages,
        notes: new Map(),
        namesAuthors: false,
        keep,
        beforeEntry,
      }),
      failed.promise,
    ]);
  } finally {
    undo();
    files.sendOut();
  }
}

/** A message that is too long becomes several. */
function marked({ messages, source }: MessageImport): SavedMessage[] {
  const written: SavedMessage[] = [];
  const places: number[] = [];
  for (const { at, author, text, answers, files = [] } of messages) {
    const parent = answers === undefined ? undefined : places[answers];
    places.push(written.length);
    for (const [index, part] of (text.toWellFormed().match(longestPart) ?? [""]).entries()) {
      const whole = importedHeader(author, source) + (part && `\n${part}`);
      written.push({
        at,
        author,
        text: whole,
        files: index === 0 ? files : [],
        ...(parent !== undefined && { answers: parent }),
      });
    }
  }
  return written;
}
