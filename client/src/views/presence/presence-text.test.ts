import { expect, it } from "vitest";
import { syncLagText, connectionPathText, devicePresenceText } from "./presence-text.ts";
import { presenceText } from "./member-presence-text.ts";

const now = 1_000_000_000;
const seen = (via: string | undefined) => ({ atMs: now - 121_000, via });

it.each([
  ["You", { presence: "online", lastSeen: undefined, isMe: true }],
  ["Online", { presence: "online", lastSeen: undefined, isMe: false }],
  ["Away", { presence: "away", lastSeen: undefined, isMe: false }],
  ["Last seen 2 min ago", { presence: "offline", lastSeen: seen(undefined), isMe: false }],
  ["Last seen 2 min ago", { presence: "offline", lastSeen: seen("Ana"), isMe: false }],
  ["Offline", { presence: "offline", lastSeen: undefined, isMe: false }],
] as const)("shows a member's presence as %s", (words, member) => {
  expect(presenceText(member, now)).toBe(words);
});

it("an offline device shows “Last seen 2 min ago via Ana” when Ana saw it last, and an online one shows just “Online”", () => {
  expect(devicePresenceText({ presence: "offline", lastSeen: seen("Ana") }, now)).toBe(
    "Last seen 2 min ago via Ana",
  );
  expect(devicePresenceText({ presence: "online", lastSeen: seen("Ana") }, now)).toBe("Online");
});

it("lists each way that a member's devices are connected (directly or through the relay) once", () => {
  const [direct, relay, away] = [
    { path: "direct" },
    { path: "relay" },
    { path: undefined },
  ] as const;
  expect(connectionPathText([direct])).toBe("directly connected");
  expect(connectionPathText([direct, away, relay, direct])).toBe(
    "directly connected and through the server",
  );
  expect(connectionPathText([away])).toBe("");
});

it.each([
  ["This device", { isThis: true, behind: { count: 0, of: "everybody" } }],
  ["Up to date", { isThis: false, behind: { count: 0, of: "everybody" } }],
  ["1 change behind", { isThis: false, behind: { count: 1, of: "everybody" } }],
  ["5 changes behind", { isThis: false, behind: { count: 5, of: "everybody" } }],
  ["Has all your changes", { isThis: false, behind: { count: 0, of: "this device" } }],
  [
    "Missing 5 changes from this device",
    { isThis: false, behind: { count: 5, of: "this device" } },
  ],
  ["No sync status yet", { isThis: false, behind: undefined }],
] as const)("shows a device's sync status as: %s", (words, device) => {
  expect(syncLagText(device)).toBe(words);
});
