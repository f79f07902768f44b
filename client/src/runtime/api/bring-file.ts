/** Files that are not on this device, fetched for whoever is about to read them: one after the other. */
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { SpaceFiles } from "./files.ts";

const lookEveryMs = 50;
/** Until it is known whether anybody has it. */
const answerMsMax = 1_000;

/**
 * Answers false if nobody in reach has a file.
 * @param patienceMs for all of them together, while none moves: somebody may still come who has it, or be
 * sending it at this moment.
 */
export function bringer(
  patienceMs = 30_000,
): (files: SpaceFiles, object: ObjectRef) => Promise<boolean> {
  let leftMs = patienceMs;
  return async (files, object) => {
    const place = files.place(object);
    // The disk has lost a part of it, which shows when it is opened.
    if (place.get().kind === "here") await files.open(object, "");
    const leave = files.fetch(object);
    try {
      for (let waitedMs = 0; ; waitedMs += lookEveryMs) {
        const now = place.get();
        if (now.kind === "here") return true;
        const transfer = now.kind === "away" ? now.transfer : undefined;
        const isKnown = transfer?.stands !== undefined || waitedMs > answerMsMax;
        if (transfer === undefined || transfer.stands !== undefined) leftMs -= lookEveryMs;
        if (leftMs <= 0 && isKnown) return false;
        await new Promise((done) => setTimeout(done, lookEveryMs));
      }
    } finally {
      leave();
    }
  };
}
