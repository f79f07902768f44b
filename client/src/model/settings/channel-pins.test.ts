import { expect, it } from "vitest";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { channelPinKey, channelPinValue } from "./channel-pins.ts";

it("stores a personal pin under the key and values of its first version", () => {
  const key = channelPinKey("ab".repeat(16) as SpaceTag, "0123456789abcdef" as DocumentId);
  expect(key).toBe("pinned/abababababababababababababababab/0123456789abcdef");
  expect([channelPinValue(true), channelPinValue(false)]).toEqual(["1", ""]);
});
