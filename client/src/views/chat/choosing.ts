/** Attaches picked, pasted or dropped files to a channel's draft. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { ChosenFiles } from "../files/chosen-files.ts";
import { missingCodeText } from "../files/failure-text.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { isMissingCode } from "../../platform/missing-code.ts";
import { attempt, showFailure } from "../../ui/attempt.ts";
import type { Work } from "../../engine/api/work.ts";
import { formatNames } from "../../language/formatting.ts";
import { openChannels } from "../common/open-channels.ts";
import { beginWork } from "../common/work.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { photoLocationSetting } from "../../model/settings/photo-location.ts";
import { largestOf, largestSetting } from "../files/sizes.ts";

/** Attachments by channel. They outlive the composer, which an edit or navigation unmounts. */
const byChannel = new Map<`${SpaceTag}/${DocumentId}`, ChosenFiles>();

export function chosenIn(space: Space, channel: DocumentId): ChosenFiles {
  const open = (): ChosenFiles => new ChosenFiles(() => space.files(), channel);
  return getOrInsert(byChannel, `${space.tag}/${channel}`, open);
}

/** Lists the files at once. Those that are refused after the user has left the channel are reported. */
export function choose(
  app: Engine,
  space: Space,
  channel: DocumentId,
  files: Iterable<File>,
): void {
  // Copy the list now, because the browser empties it after the event.
  const list = [...files];
  if (list.length === 0) return;
  const title = channelTitle(space, channel);
  const notAttached = (remaining: readonly File[]): string =>
    t("Not attached in “{channel}”: {files}.", {
      channel: title,
      files: formatNames(
        remaining.map(({ name }) => t("“{name}”", { name })),
        10,
      ),
    });
  const work = beginWork(app, space, notAttached(list));
  const chosen = chosenIn(space, channel);
  chosen.keepsLocation = app.setting(photoLocationSetting).get() === "keep";
  const remaining = new Set(list);
  const unseen: string[] = [];
  chosen.add(list, largestOf(app.setting(largestSetting).get()) * 1e6, (file, problem) => {
    remaining.delete(file);
    if (problem !== undefined && !isShown(channel)) unseen.push(problem);
    if (remaining.size > 0) work.update([notAttached([...remaining]), ...unseen].join(" "));
    else
      work.end(
        unseen.length > 0
          ? t("Not attached in “{channel}”: {reasons}", {
              channel: title,
              reasons: unseen.join(" "),
            })
          : undefined,
      );
  });
}

const isShown = (channel: DocumentId): boolean =>
  openChannels.get().some(({ id }) => id === channel);

const channelTitle = (space: Space, channel: DocumentId): string =>
  space.chat.channels.get().find(({ id }) => id === channel)?.name ?? t("a channel");

/** Tracks a recording. Until the result is ended, a message that is sent waits for its file. */
export function beginRecording(app: Engine, space: Space, channel: DocumentId): Work {
  const work = beginWork(
    app,
    space,
    t("Your voice recording in “{channel}” was not saved.", {
      channel: channelTitle(space, channel),
    }),
  );
  const ended = Promise.withResolvers<void>();
  chosenIn(space, channel).expect(ended.promise);
  return {
    ...work,
    end(problem) {
      ended.resolve();
      work.end(problem);
    },
  };
}

/** Tracks a message that waits for its files. Call the result when the wait is over. */
export function beginSending(
  app: Engine,
  space: Space,
  channel: DocumentId,
): (isPosted: boolean) => void {
  const message = t("Your message with files in “{channel}” was not sent. Check the draft there.", {
    channel: channelTitle(space, channel),
  });
  const work = beginWork(app, space, message);
  return (isPosted) => work.end(isPosted || isShown(channel) ? undefined : message);
}

const followed = new WeakSet<ChosenFiles>();

/**
 * Restores a draft's attachments, and keeps them in sync with other tabs. A message that is sent
 * meanwhile waits for them. Idempotent.
 */
export function followChosen(app: Engine, space: Space, channel: DocumentId): void {
  const chosen = chosenIn(space, channel);
  if (followed.has(chosen)) return;
  followed.add(chosen);
  const follow = async (hasStoredFiles: boolean): Promise<void> => {
    if (!hasStoredFiles) await app.shown;
    const stop = (await space.files()).onDraft.on((changed) => {
      if (changed === channel) attempt(chosen.bringBack(), unreadableAttachmentsText);
    });
    await chosen.bringBack().catch((error: unknown) => {
      stop();
      throw error;
    });
  };
  const checking = space.hasDraftFiles(channel);
  const restoring = checking.then(follow);
  // A draft without files must not wait for the file store's code.
  chosen.expect(checking.then((hasStoredFiles) => (hasStoredFiles ? restoring : undefined)));
  restoring.catch(() => followed.delete(chosen));
  restoring.catch((error: unknown) =>
    showFailure(error, isMissingCode(error) ? missingCodeText : unreadableAttachmentsText),
  );
}

const unreadableAttachmentsText = t("Your attachments could not be read. Attach them again.");

/**
 * Returns the pasted files, unless the user meant to paste text. Copying from a document or
 * spreadsheet also copies an image of the selection. An image copied from a web page comes with
 * HTML too, but with no plain text.
 */
export function pastedFiles(pasted: DataTransfer): FileList | undefined {
  const hasText = pasted.types.includes("text/html") && pasted.getData("text/plain").trim() !== "";
  return pasted.files.length > 0 && !hasText ? pasted.files : undefined;
}

// Untranslated: the browser's name for this type.
export const bringsFiles = ({ types }: DataTransfer): boolean => types.includes("Files");
