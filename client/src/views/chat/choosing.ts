/** Attaches picked, pasted or dropped files to a channel's draft, loading that code on demand. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { ChosenFiles } from "../files/chosen-files.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { Cell } from "../../platform/observable.ts";
import { attempt } from "../../ui/attempt.ts";
import type { Work } from "../../engine/api/work.ts";
import { formatNames } from "../../language/formatting.ts";
import { openChannels } from "../common/open-channels.ts";
import { beginWork } from "../common/work.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

/** Attachments by channel. They outlive the composer, which an edit or navigation unmounts. */
const byChannel = new Map<DocumentId, Cell<ChosenFiles | undefined>>();

export function chosenIn(channel: DocumentId): Cell<ChosenFiles | undefined> {
  return getOrInsert(byChannel, channel, () => new Cell<ChosenFiles | undefined>(undefined));
}

export async function choose(
  app: Engine,
  space: Space,
  channel: DocumentId,
  files: Iterable<File>,
): Promise<void> {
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
  const [{ addFiles, ChosenFiles: Opened }, opened] = await Promise.all([
    import("./add-files.ts"),
    space.files(),
  ]).catch((error: unknown) => {
    work.end(notAttached(list));
    throw error;
  });
  const chosen = chosenFor(channel, () => new Opened(opened, channel));
  addFiles(app, chosen, list, { work, title, notAttached, isShown: () => isShown(channel) });
}

const isShown = (channel: DocumentId): boolean =>
  openChannels.get().some(({ id }) => id === channel);

const channelTitle = (space: Space, channel: DocumentId): string =>
  space.chat.channels.get().find(({ id }) => id === channel)?.name ?? t("a channel");

export const beginRecording = (app: Engine, space: Space, channel: DocumentId): Work =>
  beginWork(
    app,
    space,
    t("Your voice recording in “{channel}” was not saved.", {
      channel: channelTitle(space, channel),
    }),
  );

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

function chosenFor(channel: DocumentId, open: () => ChosenFiles): ChosenFiles {
  const cell = chosenIn(channel);
  const chosen = cell.get() ?? open();
  cell.set(chosen);
  return chosen;
}

const followed = new Set<DocumentId>();

/** Restores a draft's attachments, and keeps them in sync with other tabs. Idempotent. */
export async function followChosen(space: Space, channel: DocumentId): Promise<void> {
  const files = await space.files();
  if (followed.has(channel)) return;
  followed.add(channel);
  const bringBack = async () => {
    if (chosenIn(channel).get() === undefined && (await files.draft(channel)).length === 0) return;
    const { ChosenFiles: Opened } = await import("./add-files.ts");
    await chosenFor(channel, () => new Opened(files, channel)).bringBack();
  };
  const stop = files.onDraft.on((changed) => {
    if (changed === channel) attempt(bringBack(), unreadableAttachmentsText);
  });
  await bringBack().catch((error: unknown) => {
    stop();
    followed.delete(channel);
    throw error;
  });
}

export const unreadableAttachmentsText = t(
  "Your attachments could not be read. Attach them again.",
);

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
