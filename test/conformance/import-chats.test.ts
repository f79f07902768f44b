/** Slack and WhatsApp exports as channels. */
import { afterEach, assert, beforeEach, expect, it, vi } from "vitest";
import { findChats, importChats } from "@skein/client/features/import/import-chats.ts";
import type { SpaceFile } from "@skein/client/model/export/space-file.ts";
import { detectSource } from "@skein/client/model/import/detect-source.ts";
import { memoryFile } from "@skein/client/model/import/note-source.ts";
import type { LiveSpace } from "@skein/client/runtime/compose/space.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { newsIn } from "@skein/client/runtime/unread/new-messages.ts";
import { eventually, together } from "../support/app-people.ts";
import { AppWorld } from "../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const { signal } = new AbortController();
const options = { signal, onProgress: () => {}, fileBytesMax: 1e6, order: "day first" } as const;
const found = (files: Record<string, string | Buffer<ArrayBuffer>>) =>
  findChats(
    {
      name: "",
      leftOut: [],
      files: Object.entries(files).map(([path, data]) => memoryFile(path, new Blob([data]))),
    },
    signal,
  );

async function channelsOf(space: LiveSpace) {
  const written = new Map<string, unknown>();
  await exportSpace(space, { write: async (path, data) => void written.set(path, data) });
  return (JSON.parse(String(written.get("space.json"))) as SpaceFile).channels;
}

it.each([
  ["31/01/2024, 00:05 - ", "31/01/2024, 13:05 - ", "a.jpg (file attached)"],
  ["1/31/24, 12:05\u202FAM - ", "1/31/24, 1:05\u202FPM - ", "a.jpg (file attached)"],
  ["[31.01.24, 00:05:00] ", "\u200E[31.01.24, 13:05:00] ", "\u200E<Anhang: a.jpg>"],
  ["[2024-01-31, 12:05:00 a. m.] ", "[2024-01-31, 1:05:00 p. m.] ", "<attached: a.jpg>"],
])("reads WhatsApp's %j in every encoding", async (first, second, media) => {
  const text = `${first}Ana: Café: one\ntwo\n${second}Ben: ${media}\n`;
  for (const saved of [
    text,
    text.replaceAll("\n", "\r"),
    Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le"),
  ]) {
    const [chat] = (await found({ "_chat.txt": saved, "a.jpg": "x" })).chats;
    expect([chat?.isPrivate, chat?.ambiguousDate]).toEqual([true, undefined]);
    expect(chat?.messages("day first")).toMatchObject([
      { at: new Date(2024, 0, 31, 0, 5).toJSON(), author: "Ana", text: "Café: one\ntwo" },
      {
        at: new Date(2024, 0, 31, 13, 5).toJSON(),
        author: "Ben",
        text: "",
        files: [{ path: "a.jpg" }],
      },
    ]);
  }
});

it("leaves an ambiguous date to the user", async () => {
  const [chat] = (await found({ "_chat.txt": "03/04/24, 10:00 - Ana: hi" })).chats;
  expect(chat?.ambiguousDate).toBe("03/04/24");
  expect(chat?.messages("day first")[0]?.at).toBe(new Date(2024, 3, 3, 10).toJSON());
  expect(chat?.messages("month first")[0]?.at).toBe(new Date(2024, 2, 4, 10).toJSON());
});

it("imports Slack with threads and files, silently, and keeps private conversations private", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const chats = await found({
    "users.json": '[{"id":"U1","real_name":"Ben"}]',
    "channels.json": '[{"name":"beds"}]',
    "beds/2024-01-02.json":
      '[{"ts":"2.0","thread_ts":"1.0","user":"U1","files":[{"id":"F1","name":"a.pdf"}]}]',
    "beds/2024-01-01.json": '[{"ts":"1.0","thread_ts":"1.0","user":"U1","text":"<@U1> &lt;3 <b>"}]',
    "beds/2024-01-03.json": "[{",
    "D1/2024-01-01.json": '[{"ts":"1.0","user":"U1","text":"secret"}]',
    "__uploads/F1/a.pdf": "x",
  });
  expect(chats.warnings).toEqual(["beds/2024-01-03.json is not a valid JSON list and is skipped."]);
  expect(await importChats(ana.tab.app, ana.space, chats, options)).toEqual({
    messages: 3,
    warnings: [],
  });
  const beds = ana.space.channels.get().find(({ name }) => name === "beds") ?? assert.fail();
  await (await ana.space.openChannel(beds.id)).post("Done");
  await vi.waitFor(async () => {
    expect(await channelsOf(ben.space)).toMatchObject([
      { messages: [] },
      {
        messages: [
          {
            author: "Ana",
            at: "1970-01-01T00:00:01.000Z",
            text: "**Ben** (imported from Slack)\n@Ben <3 <b>",
          },
          { author: "Ana", answers: 0, files: [{ name: "a.pdf" }] },
          { text: "Done" },
        ],
      },
    ]);
  }, eventually);
  const news = await newsIn(ben.space.core, beds.id, new Map(), { countMax: 99 });
  expect(news.messages.map(({ text }) => text)).toEqual(["Done"]);
});

it("splits a long message, and stops when asked", async () => {
  const [{ tab, space }] = await together(world, "Ana");
  const text = "日本".repeat(20_000);
  const chats = await found({
    "channels.json": '[{"name":"a"}]',
    "a/2024-01-01.json": JSON.stringify([{ ts: "1", text }]),
  });
  await importChats(tab.app, space, chats, options);
  expect(
    (await channelsOf(space))[1]?.messages.map((each) => each.text.split("\n")[1]).join(""),
  ).toBe(text);
  const quit = new AbortController();
  const onProgress = () => quit.abort(new Error("enough"));
  await expect(
    importChats(tab.app, space, chats, { ...options, signal: quit.signal, onProgress }),
  ).rejects.toThrow("enough");
});

it.each([
  [{ "a/_chat.txt": "[2024/12/31 下午11:59] A: hi", "b.md": "" }, "WhatsApp"],
  [{ "a/users.json": "[]", "a/D1/2024-01-01.json": "[]", "b.md": "" }, "Slack"],
])("never imports an unread chat as notes: %j", async (files, source) => {
  const { vault, chats } = await found(files);
  expect(chats).toEqual([]);
  expect(JSON.stringify(detectSource(vault))).toContain(source);
});

it("keeps Slack's code, bold, blocks and attachment fields", async () => {
  const message = {
    ts: "1",
    text: "*Run* ```a\n*b*```",
    blocks: [{ type: "section", text: { text: "More" } }],
    attachments: [{ fields: [{ title: "Rain", value: "4" }] }],
  };
  const [chat] = (
    await found({ "users.json": "[]", "a/2024-01-01.json": JSON.stringify([message]) })
  ).chats;
  expect(chat?.messages("day first")[0]?.text).toBe("**Run** \n```\na\n*b*\n```\nMore\nRain\n4");
});
