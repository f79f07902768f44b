/** Tracks how far the user has read each channel and note. */
import type { Feature } from "../../engine/feature.ts";
import { lazily } from "../../platform/lazy.ts";
import { messagesFeature } from "../messages/feature.ts";
import { ReadMarks } from "./read-marks.ts";
import { ReadReporter } from "./read-reporter.ts";
import { receiptCacheOf } from "./receipt-cache.ts";
import type { UnreadNotes } from "./unread-notes.ts";

declare module "../../engine/space.ts" {
  interface Space {
    readonly reads: ReadMarks;
    readonly readReporter: ReadReporter;
    /** Returns the same object on every call. It stays current from the first call on. */
    readonly unreadNotes: () => Promise<UnreadNotes>;
  }
}

export const unreadFeature: Feature = {
  name: "unread",
  needs: [messagesFeature],
  core: (core) => ({ receiptCache: receiptCacheOf(core) }),
  space(space) {
    const reads = space.register(new ReadMarks(space.core, space.engine));
    return {
      reads,
      readReporter: space.register(new ReadReporter(space, reads)),
      unreadNotes: lazily(async () => (await import("./unread-notes.ts")).UnreadNotes.open(space)),
    };
  },
};
