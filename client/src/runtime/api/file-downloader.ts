/** Downloads missing attachments one at a time, for a caller that is about to read them. */
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { SpaceFiles } from "../files/api.ts";

const lookEveryMs = 50;
/** The longest wait to learn whether any peer has a file. */
const answerMsMax = 1_000;

/**
 * Returns a download function, which resolves with false if no reachable peer has the file.
 * @param patienceMs the total time, across all files, to wait while no transfer progresses. A peer
 * that has the file may still connect, or may still be uploading it.
 */
export function createFileDownloader(
  patienceMs = 30_000,
): (files: SpaceFiles, object: ObjectRef) => Promise<boolean> {
  let leftMs = patienceMs;
  return async (files, object) => {
    const { scheduler } = files;
    const place = files.place(object);
    // Opening the file detects chunks that are missing from the disk.
    if (place.get().kind === "here") await files.open(object, "");
    const stopFetching = files.fetch(object);
    try {
      for (let waitedMs = 0; ; waitedMs += lookEveryMs) {
        const now = place.get();
        if (now.kind === "here") return true;
        const transfer = now.kind === "away" ? now.transfer : undefined;
        const isKnown = transfer?.stands !== undefined || waitedMs > answerMsMax;
        if (transfer === undefined || transfer.stands !== undefined) leftMs -= lookEveryMs;
        if (leftMs <= 0 && isKnown) return false;
        if (!(await scheduler.sleep(lookEveryMs))) return false;
      }
    } finally {
      stopFetching();
    }
  };
}
