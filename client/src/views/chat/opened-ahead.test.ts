import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { OpenChannel } from "../../runtime/chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { openAhead, takeAhead } from "./opened-ahead.ts";

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

const [space, id] = ["ab".repeat(16) as SpaceTag, "cd".repeat(8) as DocumentId];
const path = `/s/${space}/c/${id}`;

function appThatOpens(channel: Promise<OpenChannel>) {
  const open = { chat: { open: () => channel } } as unknown as Space;
  return { space: (tag: SpaceTag) => (tag === space ? open : undefined) };
}
function newChannel() {
  const close = vi.fn<() => void>();
  return { close, channel: { id, close } as unknown as OpenChannel };
}

it("a channel preloaded at startup is returned only to the first caller that asks for that channel", async () => {
  const { channel, close } = newChannel();
  await openAhead(appThatOpens(Promise.resolve(channel)), path);
  expect(takeAhead("00" as DocumentId)).toBeUndefined();
  expect(takeAhead(id)).toBe(channel);
  expect(takeAhead(id)).toBeUndefined();
  expect(close).not.toHaveBeenCalled();
});

it("startup stops waiting for a slow channel preload after a second, and closes the channel if it opens later", async () => {
  const opening = Promise.withResolvers<OpenChannel>();
  const ahead = openAhead(appThatOpens(opening.promise), path);
  await vi.advanceTimersByTimeAsync(1_000);
  await ahead;
  const { channel, close } = newChannel();
  opening.resolve(channel);
  await vi.advanceTimersByTimeAsync(0);
  expect(takeAhead(id)).toBeUndefined();
  expect(close).toHaveBeenCalledOnce();
});

it("a failed or absent channel preload does not block the app", async () => {
  await openAhead(appThatOpens(Promise.reject(new Error("no disk"))), path);
  await openAhead(appThatOpens(new Promise(() => {})), `/s/${space}`);
  expect(takeAhead(id)).toBeUndefined();
});
