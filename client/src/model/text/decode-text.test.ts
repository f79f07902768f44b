import { encode } from "iconv-lite/web";
import { expect, it } from "vitest";
import { decodeText } from "./decode-text.ts";
import { nameDecoder, xmlChunks } from "./detect-encoding.ts";

it.each(["BMW für Zoë", "%PDF- files", '<meta charset="koi8-r"> für', "\u001B[31mred", ""])(
  "reads the UTF-8 text %j as it is, whatever it resembles",
  async (text) => {
    expect(await decodeText(encode(text, "utf-8"), true)).toEqual({ text, guessed: undefined });
  },
);

it.each(["È già là", "It’s €5", "Grüße", "Où ça ?", "BMW für Zoë"])(
  "reads %j in Windows-1252, and reports the guess",
  async (text) => {
    expect(await decodeText(encode(text, "windows-1252"))).toEqual({
      text,
      guessed: "Windows-1252",
    });
  },
);

it.each([
  ["cp932", "氏名,住所\n山田太郎,東京都港区\n佐藤花子,大阪府大阪市\n"],
  ["gb18030", "姓名,地址\n张伟,北京市朝阳区\n王芳,上海市浦东新区\n"],
])("reads a table that a spreadsheet saved in %s", async (encoding, text) => {
  expect((await decodeText(encode(text, encoding)))?.text).toBe(text);
});

it("reads Windows-1252 whose first accent comes late", async () => {
  const bytes = encode(`${"plain ".repeat(1_000_000)}café au lait`, "windows-1252");
  expect((await decodeText(bytes))?.text.slice(-12)).toBe("café au lait");
});

it.each([
  ["utf-8", ""],
  ["utf-8", "\uFEFF"],
  ["utf-16be", "\uFEFF"],
  ["windows-1251", '<?xml version="1.0" encoding="windows-1251"?>'],
])("reads large XML in %s that starts with %j", async (encoding, start) => {
  const body = `<en-export>${" ".repeat(100)}${"я".repeat(600_000)}</en-export>`;
  const blob = new Blob([new Uint8Array(encode(start + body, encoding))]);
  let text = "";
  for await (const chunk of xmlChunks(blob)) text += chunk;
  expect(text === start.replace("\uFEFF", "") + body).toBe(true);
});

it.each([
  ["cp932", "日本語のメモ.md"],
  ["cp949", "회의록.md"],
  ["gbk", "会议记录.md"],
  ["big5", "會議記錄.md"],
])("reads an archive's names in %s", (encoding, name) => {
  const bytes = encode(name, encoding);
  expect(nameDecoder([bytes]).decode(bytes)).toBe(name);
});
