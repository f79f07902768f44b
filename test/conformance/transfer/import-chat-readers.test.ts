/** How the chat importers parse exports, and what they exclude from notes. */
import { describe, expect, it, vi } from "vitest";
import { findChats, type FoundChats } from "@skein/client/views/import/import-chats.ts";
import { readChosen } from "@skein/client/views/import/read-archive.ts";
import { memoryFile } from "@skein/client/model/import/note-source.ts";
import { keepNoteOf } from "@skein/client/model/import/sources/keep.ts";
import { caseFile, chatsInCase } from "../../support/import-cases.ts";
import { zipFiles } from "../../support/zip.ts";

const { signal } = new AbortController();
const found = (given: Record<string, string | Buffer<ArrayBuffer>>) => {
  const files = Object.entries(given).map(([path, data]) => memoryFile(path, new Blob([data])));
  return findChats({ name: "", leftOut: [], files }, signal);
};
const messagesOf = ({ chats }: FoundChats) => chats.flatMap((chat) => chat.messages("day first"));
const rowsOf = (chats: FoundChats) =>
  messagesOf(chats).map(({ author, text, files = [] }) => [
    author,
    text,
    ...files.map(({ name }) => name),
  ]);
const [a, b] = ["Member A", "Member B"];

it.each([
  ["digits-arabic", 9, 0],
  ["digits-marathi", 14, 0],
  ["period-chinese", 14, 31],
  ["period-korean", 14, 0],
  ["order-time-first", 14, 0],
  ["words-era", 14, 0],
  ["words-finnish", 14, 0],
  ["mark-in-stamp", 14, 31],
])("reads the date in whatsapp-%s", async (name, hour, second) => {
  const result = await chatsInCase(`whatsapp-${name}.txt`);
  expect(messagesOf(result)).toMatchObject([
    { author: a, at: new Date(2024, 4, 17, hour, 5, second).toJSON() },
  ]);
  expect(result.chats[0]?.ambiguousDate).toBeUndefined();
});

describe.each(
  Object.entries({
    "whatsapp-invisible-marks.txt": [
      [a, "Gesät"],
      [b, "Gegossen"],
      [a, "Gejätet"],
    ],
    "whatsapp-attachment-marks.zip": [
      [a, "", "00000104-semis.csv"],
      [b, "beds.csv", "00000105-beds.csv"],
    ],
    "whatsapp-attachment-names.zip": [
      [a, "Turnos de riego", "DOC-20240517-WA0002."],
      [b, "", "Semillas"],
    ],
    "whatsapp-formatting.txt": [
      [a, "**Frost tonight**, cover the _young_ beans"],
      [b, "```\nfleece\npegs\n```"],
    ],
    "whatsapp-notices.txt": [
      ["", 'Member A criou o grupo "Horta: lote 6"'],
      [a, "Bom dia"],
      ["", "Member B mudou o nome do grupo para “Regas: maio”"],
    ],
    "renamed-chat.txt": [
      [a, "Keep this between us"],
      [b, "Of course"],
      [a, "I am giving up my plot"],
    ],
    "telegram.json": [[a, "Sown"]],
    "telegram-buttons.json": [
      ["Seed bot", "Your order has shipped\nTrack it (https://example.org/track/41)"],
      ["Seed bot", "Invoice (https://example.org/invoice/41)"],
      ["Ana", "(phone call: missed)"],
      ["Ana", "(phone call: 5 min 10 s)"],
    ],
    "slack-authors.zip": [
      [a, "Forwarded from Member B:\nI will pay for the bulbs"],
      ["Frost alert", "Minus two tonight"],
    ],
    "slack-older-forms.zip": [
      [b, "@Member B commented on a file: The blade is blunt"],
      ["Tool shed", "Loans this week:\nOverdue\nShears, ladder"],
    ],
    "slack-files.zip": [
      [a, "The timer\ntimer.ini\n```\nstart=06:00\nminutes=20\n```"],
      [a, "The rota\nRota: https://docs.example.com/open?id=rota6"],
    ],
  }),
)("%s", (name, rows) => {
  it("is imported with the expected authors, texts and files, and no warnings", async () => {
    const result = await chatsInCase(name);
    expect([rowsOf(result), result.warnings, result.notes?.files]).toEqual([rows, [], []]);
    expect(result.chats[0]?.isPrivate).toBe(!name.startsWith("slack"));
  });

  it("is parsed the same with other encodings, line endings and kinds of space character", async () => {
    const { vault } = await chatsInCase(name);
    for (const save of [
      (text: string) => `\uFEFF\n${text.replaceAll(/\r?\n/gu, "\r\n")}\n`,
      (text: string) => text.replaceAll(/\r?\n/gu, "\r").trimEnd(),
      (text: string) => `${text}\0`,
      (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le"),
      (text: string) => text.replaceAll(" ", "\u00A0"),
      (text: string) => text.replaceAll(" ", "\u202F"),
    ]) {
      const saved: Parameters<typeof found>[0] = {};
      for (const { path, open } of vault.files)
        saved[path] = save(await (await open(signal)).text());
      // Spaces within a message stay as they were typed.
      expect(JSON.stringify(rowsOf(await found(saved))).replaceAll(/\s/gu, " ")).toBe(
        JSON.stringify(rows),
      );
    }
  });
});

it.each([
  ["A: a (1).pdf • 3 pages \u200E<attached: a (1).pdf>", ["A", "a (1).pdf • 3 pages", "a (1).pdf"]],
  ["A: a (1).pdf • \u200E3 pages <\u200Eattached>", ["A", "", "a (1).pdf"]],
  ["A: <a (1).pdf eklendi>", ["A", "", "a (1).pdf"]],
  ["A: a (1).pdf（附件）\nPlan", ["A", "Plan", "a (1).pdf"]],
  ["A: vCard attached: a (1).pdf", ["A", "vCard attached: a (1).pdf", "a (1).pdf"]],
  ["A: Open a (1).pdf", ["A", "Open a (1).pdf"]],
  ["A a remplacé « x » par « y : z »", ["", "A a remplacé « x » par « y : z »"]],
  ["A heeft de groep 'Tuin: 6' gemaakt", ["", "A heeft de groep 'Tuin: 6' gemaakt"]],
  ["Plot: 6: \u200EA created group “Plot: 6”", ["", "A created group “Plot: 6”"]],
  ['A "B" O\'C: "Hi"', ['A "B" O\'C', '"Hi"']],
  [
    "A: Dates\nMarket 18/05/2024 10:00 - stalls\n- 19/05/2024 10:00 - fair",
    ["A", "Dates\nMarket 18/05/2024 10:00 - stalls\n- 19/05/2024 10:00 - fair"],
  ],
  ["A: (*Yes*) 2*3*4 `*a*`", ["A", "(**Yes**) 2*3*4 `*a*`"]],
])("parses the WhatsApp line %j with both timestamp formats", async (text, row) => {
  for (const stamp of ["17/05/2024, 14:05 - ", "[17/05/2024, 14:05:31] "])
    expect(rowsOf(await found({ "_chat.txt": stamp + text, "a (1).pdf": "x" }))).toEqual([row]);
});

it("a Slack import strips access tokens from file URLs", async () => {
  const files = [
    { name: "a", is_external: true, url_private: "https://example.com/a?t=xoxe-1-2&id=3" },
  ];
  const result = await found({
    "users.json": "[]",
    "a/2024-01-01.json": JSON.stringify([{ ts: "1", files }]),
  });
  expect(rowsOf(result)).toEqual([["", "a: https://example.com/a?id=3"]]);
});

it("reads the escapes of older Telegram exports, which are not JSON", async () => {
  const text = String.raw`Page\x0Cone, C:\\x0C, a\u2028${"\x80\xA8"}b\u2029${"\x80\xA9"}c\u2028d`;
  const json = `{"messages":[{"from":"${a}","date_unixtime":"1715954700","text":"${text}"}]}`;
  const result = await found({ "result.json": Buffer.from(json, "latin1") });
  expect([rowsOf(result), result.warnings]).toEqual([
    [[a, "Page\fone, C:\\x0C, a\u2028b\u2029c\u2028d"]],
    [],
  ]);
});

it("reads a Telegram account with formatting, media, replies, pins and polls", async () => {
  const messages = [
    {
      text: [
        { type: "bold", text: "Sow " },
        "by ",
        { type: "text_link", text: "this", href: "https://example.com" },
      ],
    },
    { text: "", photo: "chats/chat_1/photos/a.jpg", reply_to_message_id: 1 },
    { text: "Rain", forwarded_from: b, reply_to_message_id: 1, reply_to_peer_id: "channel9" },
    { text: "", file: "(File not included.)", file_name: "plan.pdf", from: null },
    { text: "", from: undefined, actor: b, action: "pin_message", message_id: 1 },
    { text: "", poll: { question: "When?", answers: [{ text: "May", voters: 2 }] } },
  ].map((each, at) => ({ id: at + 1, from: a, date_unixtime: "1715954700", ...each }));
  const old = {
    from: b,
    date: "2019-05-17T14:05:00",
    location_information: { latitude: 1.5, longitude: 2 },
  };
  const result = await found({
    "x/result.json": JSON.stringify({
      chats: { list: [{ name: "Plot", messages }] },
      left_chats: { list: [{ name: "Old", messages: [old] }] },
    }),
    "x/chats/chat_1/photos/a.jpg": "x",
    "x/chats/chat_1/files/spare.md": "x",
  });
  expect(result.chats).toMatchObject([{ name: "Plot" }, { name: "Old" }]);
  expect(rowsOf(result)).toEqual([
    [a, "**Sow** by this (https://example.com)"],
    [a, "", "a.jpg"],
    [a, "Forwarded from Member B:\nRain"],
    ["Deleted account", "plan.pdf is not in the export."],
    [b, "(pin message)"],
    [a, "When?\n- May (2)"],
    [b, "1.5, 2"],
  ]);
  const all = messagesOf(result);
  expect(all[0]).toMatchObject({ pinned: true, at: "2024-05-17T14:05:00.000Z" });
  expect([all[1]?.answers, all[2]?.answers, all[6]?.at]).toEqual([
    0,
    undefined,
    new Date(old.date).toJSON(),
  ]);
  expect([result.notes?.files, result.warnings]).toEqual([
    [],
    [expect.stringContaining("spare.md")],
  ]);
});

it.each([
  ["whatsapp-spare-files.zip", [/^rota.csv is left out/u, /^Member C.vcf is left out/u], 0],
  ["notes-with-chat.zip", [/^Compost.md is not/u, /^Beds\/North.html is not/u], 2],
  ["discord.json", [/does not import Discord chats/u], 0],
])("warns about the files in %s that a chat import skips", async (name, forms, count) => {
  const { warnings, notes } = await chatsInCase(name);
  expect(warnings).toEqual(forms.map((form): unknown => expect.stringMatching(form)));
  expect(notes?.files).toHaveLength(count);
});

it.each([
  ["a.txt", "2:05PM, May 17 - A: Secret", "dates cannot be read"],
  ["a.txt", "May 7, 2:05 PM - A: Secret", "dates cannot be read"],
  ["a.txt", "17 May 2024, 14:05 - A: Secret", "dates cannot be read"],
  ["a.txt", "17/05/2024, 2:05 xyzzy - A: Secret", "dates cannot be read"],
  ["a.txt", "17/05/2024, 2:05 AM - A: Hi\n17/05/2024, 2:05 xyzzy - A: Secret", "first on line 2"],
  ["messages.html", '<div class="page_wrap"><div class="page_body chat_page">', "as JSON"],
  ["result.json", '{"type":"personal_chat","messages":[{', "damaged"],
  ["a.txt", "17/5/2024 klukkan 2 og 05 - A: Secret", "dates cannot be read"],
  ["a.html", '<div class="chatlog">', "Discord"],
  ["a.csv", "AuthorID,Author,Date,Content", "Discord"],
  ["2024-05-17.json", '[{"ts":"1.0"}]', "whole export"],
])(
  "warns about the unreadable chat %s containing %j, and imports neither it nor its media as notes",
  async (path, text, reason) => {
    const { warnings, notes } = await found({
      [path]: text,
      "IMG-20240517-WA0001.jpg": "x",
      "Agenda.txt": "09:00 - 10:00 - Talk: Soil",
      "bed.png": "x",
    });
    expect(warnings.find((warning) => warning.startsWith(path))).toContain(reason);
    expect(notes?.files).toMatchObject([{ path: "Agenda.txt" }, { path: "bed.png" }]);
  },
);

it("a zipped chat export inside an archive of notes is skipped with a warning, not imported as an attachment", async () => {
  const zip = await zipFiles([
    { name: "whatsapp-spare-files.zip", input: caseFile("whatsapp-spare-files.zip") },
    { name: "a.md", input: "x" },
  ]);
  const { warnings, notes } = await findChats(await readChosen([new File([zip], "a.zip")]), signal);
  expect(warnings[0]).toContain("holds a chat");
  expect(notes?.files).toMatchObject([{ path: "a.md" }]);
});

it.each(["result.json", "_chat.txt"])(
  "a chat import refuses a %s over 200 MB without opening it",
  async (path) => {
    const file = {
      path,
      size: 200_000_001,
      modifiedMs: undefined,
      open: vi.fn<() => Promise<Blob>>(async () => new Blob([])),
    };
    const { warnings, notes } = await findChats({ name: "", leftOut: [], files: [file] }, signal);
    expect([warnings, notes?.files]).toEqual([[expect.stringContaining("over 200 MB")], []]);
    expect(await keepNoteOf(file, signal)).toBeUndefined();
    expect(file.open).not.toHaveBeenCalled();
  },
);

it("reads a chat that was renamed to Markdown, and leaves journals as notes", async () => {
  const text = await caseFile("renamed-chat.txt").text();
  const { chats, notes, warnings } = await found({
    "Plot.md": text,
    "Quoted.md": `# Minutes\n\n${text}`,
    "Journal.md": "2024-05-17 09:00 - Dug\n2024-05-18 09:00 - Idea: peas\n2024-05-19 09:00 - Sown",
  });
  expect(chats).toMatchObject([{ name: "Plot", isPrivate: true }]);
  expect(notes?.files).toMatchObject([{ path: "Quoted.md" }, { path: "Journal.md" }]);
  expect(warnings[0]).toMatch(/^Plot.md .* heading/u);
});

it.each([
  ["17/05/2024, 14:05 - ", "[16/05/2024, 09:00] B: Copied"],
  ["[17/05/2024, 14:05:31] ", "[09:00, 16/05/2024] B: Copied"],
  ["[17/05/2024, 14:05:31] ", "18/05/2024 10:00 - stalls"],
])(
  "a line with a timestamp in a different format does not start a new message: %s%s",
  async (stamp, line) => {
    const result = await found({ "_chat.txt": `${stamp}A: See\n${line}\n${stamp}A: Well?` });
    expect(rowsOf(result)).toEqual([
      ["A", `See\n${line}`],
      ["A", "Well?"],
    ]);
  },
);
