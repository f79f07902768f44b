/** Decides when a voice message must stop, because its message is gone or the user has lost access. */
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { Engine } from "../../engine/engine.ts";
import { isOnDevice } from "../../runtime/audiences/api.ts";
import type { FilePage, SpaceFiles } from "../../runtime/files/api.ts";
import type { Space } from "../../engine/space.ts";

export interface VoiceSource {
  readonly files: SpaceFiles;
  /** The channel that has the message. Without it, the sound ends when its player leaves the page. */
  readonly channel?: DocumentId | undefined;
  /** The sound ends when this becomes false. A removed member can still play what they have. */
  readonly access?: Observable<boolean>;
}

/** False once the user has left, or is removed from the space or from the one around it. */
export function accessTo(app: Engine, space: Space): Observable<boolean> {
  const outer = (space.within && app.space(space.within)) ?? space;
  return derived(
    [isOnDevice(app, space), space.isRemoved, outer.isRemoved],
    (isHere, isRemoved, isRemovedOutside) => isHere && !isRemoved && !isRemovedOutside,
  );
}

/**
 * Calls `onGone` when the sound must end. Returns a function that stops watching.
 * @param isShown whether it has a player on the page. A deleted or hidden message has none.
 */
export function watchSource(
  { files, channel, access }: VoiceSource,
  name: BlobId,
  isShown: Observable<boolean>,
  onGone: () => void,
): () => void {
  let newestCheck = 0;
  const check = async (): Promise<void> => {
    const thisCheck = ++newestCheck;
    if (isShown.get()) return;
    const exists = await (channel && isInChannel(files, channel, name).catch(() => false));
    if (!exists && thisCheck === newestCheck) onGone();
  };
  const unsubscribers = [
    isShown.subscribe(() => void check()),
    channel && files.changes.subscribe(() => void check()),
    access?.subscribe(() => access.get() || onGone()),
  ];
  return () => {
    newestCheck++;
    for (const unsubscribe of unsubscribers) unsubscribe?.();
  };
}

/** False if the file's message is deleted or expired, or if its author is blocked. */
async function isInChannel(files: SpaceFiles, channel: DocumentId, name: BlobId): Promise<boolean> {
  let page: FilePage | undefined;
  do {
    page = await files.list(channel, page?.before);
    if (page.files.some(({ file }) => nameOfObject(file.object) === name)) return true;
  } while (page.before !== undefined);
  return false;
}
