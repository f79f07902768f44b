import { compileMessage } from "@lingui/message-utils/compileMessage";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import { catalog } from "../../language/catalog.ts";
import { messageKey } from "../../language/translator.ts";
import type { Notified } from "./notification-text.ts";

const translations = {
  "Forwarded from {name}": "Переслано від {name}",
  "via guest link": "за гостьовим посиланням",
  "imported from {app}": "імпортовано з {app}",
  "Assigned a task to {names}": "Завдання для {names}",
  "Voice message": "Голосове повідомлення",
  "Voice call": "Аудіодзвінок",
  "Video call": "Відеодзвінок",
  Untitled: "Без назви",
  "{author} in {channel}": "{channel}: {author}",
  "{author} mentioned you in {channel}": "{author} згадує вас у {channel}",
  "{author} in comments on {note}": "{author} коментує {note}",
  "{count, plural, one {# message} other {# messages}} in {channel}":
    "{count, plural, one {# допис} few {# дописи} other {# дописів}} у {channel}",
};

beforeAll(() => {
  const messages = Object.fromEntries(
    Object.entries(translations).map(([from, to]) => [
      messageKey(from.includes("{") ? compileMessage(from) : from),
      compileMessage(to),
    ]),
  );
  vi.resetModules();
  vi.doMock("../../language/catalog.ts", () => ({
    catalog: { ...catalog, language: "uk", messages },
  }));
});

afterAll(() => {
  vi.doUnmock("../../language/catalog.ts");
  vi.resetModules();
});

it("message headers such as “Forwarded from Ana” are stored in English and translated for display", async () => {
  const { translateMarkers } = await import("./markers.ts");
  const { forwardedText } = await import("./forwarded.ts");
  const { guestHeader, importedHeader } = await import("./imported.ts");
  const { assignmentText } = await import("./assignment.ts");
  const stored = [
    forwardedText("Hi", "Ana"),
    guestHeader("Ana"),
    importedHeader("Ana", "Slack"),
    assignmentText(["Ana"], "Dig"),
  ];
  expect(stored.map((text) => [text, translateMarkers(text)])).toEqual([
    ["*Forwarded from Ana*\nHi", "*Переслано від Ana*\nHi"],
    ["**Ana** (via guest link)", "**Ana** (за гостьовим посиланням)"],
    ["**Ana** (imported from Slack)", "**Ana** (імпортовано з Slack)"],
    ["*Assigned a task to* @Ana\nDig", "Завдання для @Ana\nDig"],
  ]);
  expect(translateMarkers("I came (via guest link)")).toBe("I came (via guest link)");
});

it("a file named “Voice message.m4a” is labelled as a voice message in the user's language", async () => {
  const { fileLabel } = await import("../files/file-label.ts");
  expect(fileLabel("Voice message.m4a")).toBe("Голосове повідомлення");
});

it.each<[string, string, Partial<Notified> & { namesMe?: boolean }]>([
  ["Ana ($&) in #jam", "#jam: Ana ($&)", {}],
  ["Ana ($&) mentioned you in #jam", "Ana ($&) згадує вас у #jam", { namesMe: true }],
  ["Ana ($&) in comments on Untitled", "Ana ($&) коментує Без назви", { note: "" }],
  ["Ana ($&)", "Ana ($&)", { isDirect: true }],
  ["3 messages in #jam", "3 дописи у #jam", { count: 3 }],
  ["11 messages in #jam", "11 дописів у #jam", { count: 11 }],
  ["31 messages in #jam", "31 допис у #jam", { count: 31 }],
])(
  "the push notification title %j is sent in English and shown in the recipient's language",
  async (sent, shown, { namesMe = false, ...rest }) => {
    const { notificationText, pushText } = await import("./notification-text.ts");
    const { pushTexts } = await import("./push-texts.ts");
    const { translateTitle } = await import("./push-titles.ts");
    const messages = [{ author: "Ana ($&)", text: "Hi", namesMe }];
    const about = {
      channel: "jam",
      space: undefined,
      messages,
      count: 1,
      isMore: false,
      showsText: true,
      ...rest,
    };
    expect(pushText(about).title).toBe(sent);
    expect(translateTitle(sent, undefined)).toBe(sent);
    expect(translateTitle(sent, pushTexts())).toBe(shown);
    expect(notificationText(about).title).toBe(shown);
  },
);

it.each([
  ["📞 Voice call", "📞 Аудіодзвінок"],
  ["📞 Video call", "📞 Відеодзвінок"],
  ["📞 Voice call · missed", "📞 Аудіодзвінок · Missed"],
])("the service worker is given a translation of the pushed body %j", async (text, translated) => {
  const { lineOf } = await import("./notification-text.ts");
  const { pushTexts } = await import("./push-texts.ts");
  expect(pushTexts().bodies).toContainEqual({ english: lineOf(text), translated });
});

it("pushes a call in English, whatever the caller's language", async () => {
  const { encodeCallFact } = await import("./call-facts.ts");
  const { pushedCall } = await import("./pushed-call.ts");
  const data = encodeCallFact({ hasVideo: true, invited: 1 });
  const after = (ageMs: number): string =>
    pushedCall(
      { topic: 2, data, attestations: [] },
      { author: undefined, reader: "Ben" as MemberId, ageMs },
    );
  expect([after(0), after(60_000)]).toEqual(["📞 Video call", "📞 Video call · missed"]);
});
