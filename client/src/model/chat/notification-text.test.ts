import { expect, it } from "vitest";
import { type Notified, notificationText } from "./notification-text.ts";

const said = (author: string, text: string, namesMe = false) => ({ author, text, namesMe });
const about = (messages: Notified["messages"], more: Partial<Notified> = {}) =>
  notificationText({
    ...{ channel: "general", space: undefined, showsText: true },
    ...{ messages, count: messages.length, isMore: false },
    ...more,
  });

it("a notification shows the sender, the channel and one line of the newest message", () => {
  expect(about([said("Ana", "**Plums**\non Saturday")])).toEqual({
    title: "Ana in #general",
    body: "Plums on Saturday",
  });
  expect(about([said("Ana", "@Ben?", true)], { space: "Garden" }).title).toBe(
    "Ana mentioned you in #general, Garden",
  );
  const two = [said("Ana", "Plums"), said("", "x".repeat(1_000))];
  expect(about(two)).toEqual({
    title: "2 messages in #general",
    body: `Somebody: ${"x".repeat(160)}…`,
  });
  expect(about(two, { count: 999, isMore: true, channel: undefined }).title).toBe(
    "More than 999 messages in a new channel",
  );
});

it("a notification keeps showing a mention when later messages arrive", () => {
  const three = [said("Cleo", "Hello"), said("Ana", "@Ben?", true), said("Cleo", "Lunch")];
  expect(about(three)).toEqual({
    title: "Ana mentioned you in #general (3 messages)",
    body: "Cleo: Lunch",
  });
});

it("a notification names a direct conversation after its other members", () => {
  const direct = { channel: "Ana", isDirect: true };
  expect(about([said("Ana", "Plums")], direct).title).toBe("Ana");
  expect(about([said("Ana", "Plums"), said("Ana", "Pears")], direct).title).toBe(
    "2 messages from Ana",
  );
});

it("a notification for a group conversation names the sender and shows that it is a group", () => {
  const group = { channel: "Ana, Ben", isDirect: true, isGroup: true };
  expect(about([said("Ana", "Plums")], group).title).toBe("Ana in your conversation with Ana, Ben");
  expect(about([said("Ana", "Plums"), said("Ana", "Pears")], group).title).toBe(
    "2 messages in your conversation with Ana, Ben",
  );
});

it("truncates long text before an emoji, never inside it", () => {
  expect(about([said("Ana", `${"a".repeat(159)}👍 yes`)]).body).toMatch(/a…$/u);
});

it("a notification contains no message text when previews are off", () => {
  const hidden = { showsText: false };
  expect(about([said("Ana", "Plums")], hidden)).toEqual({ title: "Ana in #general", body: "" });
  expect(about([said("Ana", "a"), said("Ben", "b"), said("Ana", "c")], hidden)).toEqual({
    title: "3 messages in #general",
    body: "Ana and Ben",
  });
});
