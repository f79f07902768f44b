import { expect, test } from "vitest";
import { isRoomName } from "./room-name.ts";

const wales = "🏴\u{e0067}\u{e0062}\u{e0077}\u{e006c}\u{e0073}\u{e007f}";

test.each(["نامه\u200cها", "👩\u200d💻", wales])("accepts the room name %s", (name) => {
  expect(isRoomName(name)).toBe(true);
});

test.each(["", "\u200d", "a\0", "a\u202e", "a\ud800"])(
  "rejects a room name that is empty or has invisible or invalid characters (%#)",
  (name) => {
    expect(isRoomName(name)).toBe(false);
  },
);
