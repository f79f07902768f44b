/**
 * Chat exports as channels.
 *
 * @module-tag slow
 */
import { afterEach, assert, beforeEach, expect, it, vi } from "vitest";
import {
  destinationsIn,
  suggestedDestinations,
} from "@skein/client/views/import/chat-destinations.ts";
import { searchSpaces } from "@skein/client/runtime/api/search-spaces.ts";
import { findChats, importChats } from "@skein/client/views/import/import-chats.ts";
import type { SpaceFile } from "@skein/client/model/export/space-file.ts";
import { detectSource } from "@skein/client/model/import/detect-source.ts";
import { memoryFile } from "@skein/client/model/import/note-source.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { newsIn } from "@skein/client/runtime/unread/new-messages.ts";
import { eventually, spaceOf, together } from "../../support/app-people.ts";
import { chatsInCase } from "../../support/import-cases.ts";
import { untilIdle } from "../../support/idle.ts";
import { cleanedPhoto, locatedPhoto, unsupportedVideo } from "../../support/located-media.ts";
import { recoverableOnDevice } from "../../support/recoverable.ts";
import { AppWorld } from "../../support/app-world.ts";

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

async function channelsOf(space: Space) {
  const written = new Map<string, unknown>();
  await exportSpace(space, { write: async (path, data) => void written.set(path, data) });
  return (JSON.parse(String(written.get("space.json"))) as SpaceFile).channels;
}

it.each([
  ["31/01/2024, 00:05 - ", "31/01/2024, 13:05 - ", "a.jpg (file attached)"],
  ["1/31/24, 12:05\u202FAM - ", "1/31/24, 1:05\u202FPM - ", "a.jpg (file attached)"],
  ["[31.01.24, 00:05:00] ", "\u200E[31.01.24, 13:05:00] ", "\u200E<Anhang: a.jpg>"],
  ["[2024-01-31, 12:05:00 a. m.] ", "[2024-01-31, 1:05:00 p. m.] ", "<attached: a.jpg>"],
])(
  "parses a WhatsApp chat with timestamps like %j, in UTF-8 or UTF-16 and with any line ending",
  async (first, second, media) => {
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
  },
);

it("flags the chat date 03/04/24 as ambiguous, and can read it as either day first or month first", async () => {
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
  const beds = ana.space.chat.channels.get().find(({ name }) => name === "beds") ?? assert.fail();
  await (await ana.space.chat.open(beds.id)).post("Done");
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

it("an import splits an overlong message without losing text, and can be cancelled", async () => {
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
  const other = spaceOf(tab, await tab.app.createSpace("Other"));
  await expect(
    importChats(tab.app, other, chats, { ...options, signal: quit.signal, onProgress }),
  ).rejects.toThrow("enough");
});

it.each([
  [{ "a/_chat.txt": "[2024/12/31 下午11:59] A: hi", "b.md": "" }, "WhatsApp"],
  [{ "a/users.json": "[]", "a/D1/2024-01-01.json": "[]", "b.md": "" }, "Slack"],
])("never imports a chat as notes: %j", async (files, source) => {
  const { vault, chats, notes } = await found(files);
  expect(chats).toMatchObject([{ source, isPrivate: true }]);
  expect(notes?.files).toMatchObject([{ path: "b.md" }]);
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

const bodies = (channel: SpaceFile["channels"][number] | undefined) =>
  channel?.messages.map(({ text }) => text.replace(/^.*\n?/u, ""));

it(
  "a Slack import keeps a channel's archived state and pins, and does not split a long message within the size limit",
  { tags: "real-time" },
  async () => {
    const [{ tab, space }] = await together(world, "Ana");
    for (const name of ["slack-archived-pinned.zip", "slack-long-message.zip"])
      await importChats(tab.app, space, await chatsInCase(name), options);
    const channels = await channelsOf(space);
    const [fair, minutes] = ["fair", "minutes"].map((name) =>
      channels.find((each) => each.name === name),
    );
    expect([fair?.archived, fair?.messages.map(({ pinned }) => pinned)]).toEqual([
      true,
      [undefined, true],
    ]);
    expect(bodies(minutes)).toEqual([
      expect.stringMatching(/^Weed.*with-all-votes lists the votes\.$/u),
    ]);
  },
);

it(
  "adds only the new messages of a later export, whoever imports it",
  { tags: "real-time" },
  async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    await importChats(ana.tab.app, ana.space, await chatsInCase("slack-again-1.zip"), options);
    await untilIdle(ana.browser, ben.browser);
    await vi.waitFor(
      async () => expect(bodies((await channelsOf(ben.space))[1])).toHaveLength(2),
      eventually,
    );
    const report = await importChats(
      ben.tab.app,
      ben.space,
      await chatsInCase("slack-again-2.zip"),
      options,
    );
    expect(report).toEqual({ messages: 1, skipped: 2, warnings: [] });
    expect((await channelsOf(ben.space)).map(bodies)).toEqual([
      [],
      ["The hose leaks", "I have tape", "Mended"],
    ]);
  },
);

it("re-importing adds to a renamed channel and its threads, without repeating edited or deleted messages", async () => {
  const [{ tab, space, browser }] = await together(world, "Ana");
  const bring = async (...messages: object[]) =>
    importChats(
      tab.app,
      space,
      await found({
        "channels.json": '[{"id":"C1","name":"a"}]',
        "a/2024-01-01.json": JSON.stringify(messages),
      }),
      options,
    );
  const regret = { ts: "2", thread_ts: "1", text: "Regret" };
  await bring({ ts: "1", text: "Sow" }, regret);
  const { id } = space.chat.channels.get()[1] ?? assert.fail();
  await space.chat.describe(id, { name: "b" });
  const open = await space.chat.open(id);
  open.remove(await vi.waitFor(() => open.messages.get()[1]?.key ?? assert.fail(), eventually));
  space.removals.finish();
  await vi.waitFor(
    async () => expect(bodies((await channelsOf(space))[1])).toEqual(["Sow"]),
    eventually,
  );
  await untilIdle(browser);
  await bring({ ts: "1", text: "Sow peas" }, regret, { ts: "3", thread_ts: "1", text: "Done" });
  await bring({ ts: "4", text: "Later" });
  const channels = await channelsOf(space);
  expect(channels.map(bodies)).toEqual([[], ["Sow", "Done", "Later"]]);
  expect(channels[1]?.messages[1]?.answers).toBe(0);
});

const whatsApp = (lines: readonly string[], media: Record<string, string> = {}) =>
  found({
    "WhatsApp Chat with Plot.txt": lines.map((line) => `17/05/2024, ${line}`).join("\n"),
    ...media,
  });

it("re-importing recognizes a WhatsApp chat exported in another time zone, and keeps another chat of that name separate", async () => {
  const [{ tab, space }] = await together(world, "Ana");
  for (const lines of [
    ["10:00 - Encrypted", "10:01 - A: OK"],
    ["10:00 - Encrypted", "10:01 - B: Private"],
    ["12:00 - Encrypted", "12:01 - A: OK", "12:01 - A: OK"],
  ])
    await importChats(tab.app, space, await whatsApp(lines), options);
  const all: Record<string, unknown> = {};
  for (const row of space.conversations.rows.get())
    all[row.name] = bodies((await channelsOf(spaceOf(tab, row.space)))[0]);
  expect(all).toEqual({ Plot: ["Encrypted", "OK", "OK"], "Plot-2": ["Encrypted", "Private"] });
});

it("re-importing a chat adds the media that an earlier export omitted, without duplicating it", async () => {
  const [{ tab, space }] = await together(world, "Ana");
  const start = ["10:00 - A: Look", "10:00 - B: Where?"];
  const full = await whatsApp([...start, "10:01 - A: a.pdf (file attached)"], { "a.pdf": "x" });
  for (const chats of [await whatsApp([...start, "10:01 - A: <Media omitted>"]), full, full])
    await importChats(tab.app, space, chats, options);
  const [channel] = await channelsOf(
    spaceOf(tab, space.conversations.rows.get()[0]?.space ?? assert.fail()),
  );
  expect(channel?.messages.slice(3)).toMatchObject([{ answers: 2, files: [{ name: "a.pdf" }] }]);
});

it("importing a private chat adds nothing to the channel that another member imported from the same chat", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await importChats(ben.tab.app, ben.space, await whatsApp(["10:00 - A: Hello"]), options);
  const tag = ben.space.conversations.rows.get()[0]?.space ?? assert.fail();
  await spaceOf(ben.tab, tag).people.admit([ana.space.core.me]);
  const shared = async () => bodies((await channelsOf(spaceOf(ana.tab, tag)))[0]);
  await vi.waitFor(async () => expect(await shared()).toEqual(["Hello"]), eventually);
  await importChats(
    ana.tab.app,
    ana.space,
    await whatsApp(["10:00 - A: Hello", "10:01 - A: Secret"]),
    options,
  );
  expect(await shared()).toEqual(["Hello"]);
});

it("resumes a stopped import, with every message, reply and file once and in order", async () => {
  const [{ tab, space }] = await together(world, "Ana");
  const files = Array.from({ length: 12 }, (_, at) => ({ id: `F${at}`, name: `${at}.pdf` }));
  const messages = Array.from({ length: 700 }, (_, at) => ({
    ts: `${at + 1}`,
    text: `${at}${"日".repeat(at % 200)}`,
    ...(at % 300 > 296 && { thread_ts: `${at}` }),
    ...(at === 699 && { files }),
  }));
  const chats = await found({
    "channels.json": '[{"id":"C1","name":"a"}]',
    "a/2024-01-01.json": JSON.stringify(messages),
    ...Object.fromEntries(files.map(({ id, name }) => [`__uploads/${id}/${name}`, "x"])),
  });
  const quit = new AbortController();
  const open = async () => {
    quit.abort(new Error("enough"));
    return new Blob([]);
  };
  const vault = { ...chats.vault, files: chats.vault.files.map((file) => ({ ...file, open })) };
  await expect(
    importChats(tab.app, space, { ...chats, vault }, { ...options, signal: quit.signal }),
  ).rejects.toThrow("enough");
  expect(await importChats(tab.app, space, chats, options)).toMatchObject({
    messages: 1,
    skipped: 699,
  });
  const [, channel] = await channelsOf(space);
  expect(bodies(channel)?.filter(Boolean)).toEqual(messages.map(({ text }) => text));
  expect(channel?.messages.flatMap(({ answers }) => answers ?? [])).toEqual([
    296, 297, 298, 596, 597, 598,
  ]);
  expect(channel?.messages.flatMap((each) => each.files ?? [])).toHaveLength(12);
});

/** One member, who imports exports of a chat called Plot. */
async function importer() {
  const [{ tab, space }] = await together(world, "Ana");
  const spaces = () =>
    space.conversations.rows
      .get()
      .toSorted((a, b) => a.name.localeCompare(b.name))
      .map((row) => spaceOf(tab, row.space));
  const first = () => spaces()[0] ?? assert.fail();
  return {
    first,
    bring: async (lines: readonly string[], media = {}, more = {}) =>
      importChats(tab.app, space, await whatsApp(lines, media), { ...options, ...more }),
    texts: () => Promise.all(spaces().map(async (each) => bodies((await channelsOf(each))[0]))),
    erase: async (place: number) => {
      const {
        core,
        removals,
        chat: { channels },
      } = first();
      const { id } = channels.get()[0] ?? assert.fail();
      const open = await first().chat.open(id);
      open.remove(
        await vi.waitFor(() => open.messages.get()[place]?.key ?? assert.fail(), eventually),
      );
      removals.finish();
      await vi.waitFor(async () => {
        const { messages } = await core.device.queries.messagesBefore(core.tag, id, undefined, 99);
        expect(messages[place]?.text).toBe("");
      }, eventually);
    },
  };
}

it.each([
  [
    "a repeated word",
    ["10:00 - A: OK", "10:05 - B: Sow"],
    ["10:05 - B: Sow", "10:15 - A: OK"],
    [["OK", "Sow", "OK"]],
  ],
  [
    "a new message in the minute of one that is gone",
    ["10:00 - A: Dig", "10:00 - A: Sow", "10:01 - A: Oops"],
    ["10:00 - A: Dig", "10:00 - A: Sow", "10:01 - B: Rake"],
    [["Dig", "Sow", "Oops", "Rake"]],
  ],
  [
    "a renamed contact",
    ["10:00 - A: Dig", "10:01 - +1 555: Sow"],
    ["10:00 - A: Dig", "10:01 - B: Sow", "10:02 - B: Rake"],
    [["Dig", "Sow", "Rake"]],
  ],
  [
    "an edit and another time zone",
    ["10:00 - A: Dig", "10:01 - B: Sow", "10:02 - B: Rak"],
    ["15:30 - A: Dig", "15:31 - B: Sow", "15:32 - B: Rake"],
    [["Dig", "Sow", "Rak"]],
  ],
])(
  "re-importing a chat adds only new messages, despite %s",
  async (_, earlier, later, expected) => {
    const { bring, texts } = await importer();
    for (const lines of [earlier, later, later]) await bring(lines);
    expect(await texts()).toEqual(expected);
  },
);

it("keeps two chats with the same name and the same greeting separate", async () => {
  const { bring, texts } = await importer();
  await bring(["10:00 - A: Greetings", "10:01 - B: Thanks", "10:02 - B: Sow"]);
  await bring(["10:00 - A: Greetings\n25/05/2024, 10:00 - B: Secret"]);
  expect(await texts()).toEqual([
    ["Greetings", "Thanks", "Sow"],
    ["Greetings", "Secret"],
  ]);
});

it("resumes a WhatsApp import that stopped before its first message", async () => {
  const { bring, texts } = await importer();
  const quit = new AbortController();
  const onProgress = () => quit.abort(new Error("enough"));
  await expect(bring(["10:00 - A: Dig"], {}, { signal: quit.signal, onProgress })).rejects.toThrow(
    "enough",
  );
  await bring(["10:00 - A: Dig"]);
  expect(await texts()).toEqual([["Dig"]]);
});

it("deleting one imported message keeps the others, and importing the chat again does not bring it back", async () => {
  const { bring, texts, erase } = await importer();
  const lines = (hour: number, second: number) =>
    ["Dig", "Regret", "Sow"].map((text, at) => `${hour}:0${at}:${second} - A: ${text}`);
  await bring(lines(10, 30));
  await erase(1);
  expect(await texts()).toEqual([["Dig", "Sow"]]);
  await bring(lines(10, 31));
  await bring(lines(12, 30));
  expect(await texts()).toEqual([["Dig", "Sow"]]);
});

it("deleting an imported message with an attachment erases its caption from the device, and keeps the messages around it", async () => {
  const { bring, erase, first } = await importer();
  await bring(
    ["10:00 - A: Dig deep", "10:01 - A: a.pdf (file attached)\nswordfish", "10:02 - A: Sow peas"],
    { "a.pdf": "x" },
  );
  await erase(1);
  await vi.waitFor(async () => {
    const stored = await recoverableOnDevice(first().core);
    expect(["Dig deep", "swordfish", "Sow peas"].filter((text) => stored.includes(text))).toEqual([
      "Dig deep",
      "Sow peas",
    ]);
  }, eventually);
});

it("re-importing a chat of mostly media adds the omitted files, but not one that was since deleted", async () => {
  const { bring, texts, erase } = await importer();
  await bring(["10:00 - A: Look", "10:01 - A: <omitted>", "10:02 - A: <omitted>"]);
  const full = ["10:00 - A: Look", "10:01 - A: a.pdf (file)\nOne", "10:02 - A: b.pdf (file)\nTwo"];
  const media = { "a.pdf": "x", "b.pdf": "y" };
  await bring(full, media);
  expect(await texts()).toEqual([["Look", "<omitted>", "<omitted>", "One", "Two"]]);
  await erase(3);
  await bring(full, media);
  expect(await texts()).toEqual([["Look", "<omitted>", "<omitted>", "Two"]]);
});

it("an editor's re-import creates a new channel if the earlier one has become announcement-only", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const importTexts = async (...texts: string[]) => {
    const day = JSON.stringify(texts.map((text, at) => ({ ts: `${at + 1}`, text })));
    const chats = await found({
      "channels.json": '[{"id":"C1","name":"beds"}]',
      "beds/2024-01-01.json": day,
    });
    await importChats(ben.tab.app, ben.space, chats, options);
  };
  const beds = (space: Space) =>
    space.chat.channels.get().find(({ name }) => name === "beds") ?? assert.fail();
  await importTexts("Sown");
  const { id } = await vi.waitFor(() => beds(ana.space), eventually);
  await (await ana.space.moderation()).setAnnouncementOnly(id, true);
  await expect.poll(() => beds(ben.space).isAnnouncementOnly, eventually).toBe(true);
  await importTexts("Sown", "Picked");
  await vi.waitFor(
    async () => {
      const added = (await channelsOf(ana.space)).find(({ name }) => name === "beds-2");
      expect(added?.messages.map(({ text }) => text.split("\n").at(-1))).toEqual([
        "Sown",
        "Picked",
      ]);
    },
    { ...eventually, interval: 200 },
  );
});

it("imports a chat's photo without its location, and leaves out a video that would keep it", async () => {
  const [{ tab, space }] = await together(world, "Ana");
  const chats = await found({
    "channels.json": '[{"name":"a"}]',
    "a/2024-01-01.json":
      '[{"ts":"1","files":[{"id":"F1","name":"a.jpg"},{"id":"F2","name":"b.avi"}]}]',
    "__uploads/F1/a.jpg": locatedPhoto(),
    "__uploads/F2/b.avi": unsupportedVideo,
  });
  const { warnings } = await importChats(tab.app, space, chats, options);
  expect(warnings).toEqual([expect.stringMatching(/b\.avi.*location could not be removed/)]);
  await expect
    .poll(async () => (await space.files()).largest(9))
    .toMatchObject([{ file: { name: "a.jpg", object: { size: cleanedPhoto.length } } }]);
});

const slackGeneral = (texts: readonly string[], about = {}) =>
  found({
    "users.json": '[{"id":"U1","real_name":"Cleo Marsh"}]',
    "channels.json": JSON.stringify([{ id: "C1", name: "general", ...about }]),
    "general/2024-01-01.json": JSON.stringify(
      texts.map((text, at) => ({ ts: `${at + 1}`, user: "U1", text })),
    ),
  });

type Person = Awaited<ReturnType<typeof together>>[number];

const importAsSuggested = ({ tab, space }: Person, chats: Awaited<ReturnType<typeof found>>) =>
  importChats(tab.app, space, chats, {
    ...options,
    into: suggestedDestinations(tab.app, space, chats.chats),
  });

const lastLines = async (space: Space) =>
  Object.fromEntries(
    (await channelsOf(space)).map(({ name, messages }) => [
      name,
      messages.map(({ text }) => text.split("\n").at(-1)),
    ]),
  );

it("imports Slack's general into the existing channel once, whoever imports it again", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await (await ana.space.chat.open(ana.space.core.documents.general)).post("Welcome");
  await untilIdle(ana.browser, ben.browser);
  await importAsSuggested(ana, await slackGeneral(["Dig", "Sow"]));
  await importAsSuggested(ana, await slackGeneral(["Dig", "Sow"]));
  await untilIdle(ana.browser, ben.browser);
  await importAsSuggested(ben, await slackGeneral(["Dig", "Sow", "Rake"]));
  expect(await lastLines(ben.space)).toEqual({ general: ["Welcome", "Dig", "Sow", "Rake"] });
});

it("continues a chat in the numbered channel of an earlier import, whoever imports it again", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await importChats(ana.tab.app, ana.space, await slackGeneral(["Dig"]), options);
  await importAsSuggested(ana, await slackGeneral(["Dig", "Sow"]));
  await untilIdle(ana.browser, ben.browser);
  await importAsSuggested(ben, await slackGeneral(["Dig", "Sow", "Rake"]));
  expect(await lastLines(ben.space)).toEqual({ general: [], "general-2": ["Dig", "Sow", "Rake"] });
});

it("suggests an open channel for a private chat only after the user chose it for that chat", async () => {
  const [ana] = await together(world, "Ana");
  const { tab, space } = ana;
  const suggested = ({ chats }: Awaited<ReturnType<typeof found>>) =>
    [...suggestedDestinations(tab.app, space, chats).values()].map(({ name }) => name);
  expect(suggested(await slackGeneral(["Secret"], { is_private: true }))).toEqual([]);
  const first = await whatsApp(["10:00 - A: Dig"]);
  const general = destinationsIn(tab.app, space)[0] ?? assert.fail();
  const into = new Map(first.chats.map((chat) => [chat, general]));
  await importChats(tab.app, space, first, { ...options, into });
  await importAsSuggested(ana, await whatsApp(["10:00 - A: Dig", "10:01 - B: Sow"]));
  expect(await lastLines(space)).toEqual({ general: ["Dig", "Sow"] });
  expect(suggested(await whatsApp(["10:00 - A: Another chat with this name"]))).toEqual([]);
});

it("loses no message to another chat's message with the same time in the chosen channel", async () => {
  const [{ tab, space }] = await together(world, "Ana");
  const general = destinationsIn(tab.app, space)[0] ?? assert.fail();
  for (const chats of [await slackGeneral(["Dig"]), await slackGeneral(["Sow"], { id: "C2" })]) {
    const into = new Map(chats.chats.map((chat) => [chat, general]));
    await importChats(tab.app, space, chats, { ...options, into });
  }
  expect(await lastLines(space)).toEqual({ general: ["Dig", "Sow"] });
});

it("from: finds an imported message by its author, and not by its importer", async () => {
  const [ana] = await together(world, "Ana");
  await (await ana.space.chat.open(ana.space.core.documents.general)).post("Sow beans");
  await importAsSuggested(ana, await slackGeneral(["Sow peas"]));
  const search = async (typed: string) => (await searchSpaces([ana.space], typed)).found?.texts;
  await expect
    .poll(() => search("from:mar sow"), eventually)
    .toMatchObject([{ authorName: "Cleo Marsh (imported by Ana)", excerpt: "Sow peas" }]);
  for (const typed of ["from:ana", "from:me"])
    expect(await search(typed)).toMatchObject([{ excerpt: "Sow beans" }]);
  expect(await search("slack")).toEqual([]);
});
