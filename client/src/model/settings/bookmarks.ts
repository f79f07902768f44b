/** Saved messages in the personal settings. A bookmark holds no content, so erasure and expiry leave no copy. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";

export interface MessagePlace {
  /** The space or conversation that has the message. */
  readonly space: SpaceTag;
  readonly channel: DocumentId;
  /** The message's name: the reference that is the same on every device. */
  readonly message: string;
}

export const bookmarkKey = ({ space, channel, message }: MessagePlace): string =>
  `saved/${space}/${channel}/${message}`;

export const bookmarkValue = (savedMs: number): string => `1 ${Math.round(savedMs)}`;

/** Most recently saved first. */
export function bookmarksIn(settings: ReadonlyMap<string, string> | undefined): MessagePlace[] {
  return [...(settings ?? [])]
    .filter(([key, value]) => /^saved\/\w{32}\/\w{16}\/[^/]+$/u.test(key) && /^1 \d+$/u.test(value))
    .sort(([, a], [, b]) => Number(b.slice(2)) - Number(a.slice(2)))
    .map(([key]) => {
      const [, space, channel, message] = key.split("/");
      return { space, channel, message } as MessagePlace;
    });
}
