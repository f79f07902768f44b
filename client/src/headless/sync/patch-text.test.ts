import { expect, it } from "vitest";
import { parseNote, printNote } from "../../sdk/note-text.ts";
import { decodeFile, encodeLike } from "./encoding.ts";
import { patchText } from "./patch-text.ts";

const reprint = (text: string) =>
  printNote(parseNote(text, { find: () => undefined }), { note: String, file: String });

const typed = `---
zip:   01234
---
Workshop
========
## Wood ##
Some _oak_ & __ash__, {{a_b}} [sic] ==bright== https://a.example/x_y end  
second line ^block-id



* one
	* deep
* two

+ [ ] drill
+ [X] sand

1. first
1. next
1. last

|Item|Cost|
|-|-:|
|glue   |4|
|nails|2|

>[!tip] Hint
>quoted text

::: custom {.x}
inside
:::

~~~js
let a;

let b;
~~~

    indented code

See [the site][ref] soon.
***
<div class=x>raw</div>

[ref]: https://b.example
[unused]: https://c.example

Bye`;

it.each([
  ["01234", "99"],
  ["Workshop", "Shed"],
  ["Wood", "Wood types"],
  ["oak", "elm"],
  [" end", " the end"],
  ["bright", "dark"],
  ["second line", "third row"],
  ["* two\n", "* two\n* three\n"],
  ["\t* deep\n", "\t* deep\n\t* deeper\n"],
  ["\t* deep\n", ""],
  ["* one\n", "* zero\n* one\n"],
  ["* two", "\t* two"],
  ["[ ] drill", "[x] drill"],
  ["1. next\n", "1. new\n1. next\n"],
  ["1. first\n", ""],
  ["|4|", "|5|"],
  ["|nails|2|\n", "|nails|2|\n| wax | 1 |\n"],
  ["|glue   |4|\n", ""],
  ["quoted text", "quoted text\n>more"],
  ["inside", "within"],
  ["let b;", "let b;\nlet c;"],
  ["indented code", "indented text"],
  ["soon", "today"],
  ["raw", "cooked"],
  ["Bye", "Bye\n\nPS"],
  ["::: custom", "New block\n\n::: custom"],
  ["Hint", "Advice"],
])("a note edit from %j to %j changes no other byte of the synced Markdown file", (from, to) => {
  const wanted = typed.replace(from, to);
  const after = reprint(wanted);
  expect(patchText(typed, reprint(typed), after, (text) => reprint(text) === after)).toBe(wanted);
});

it("adding a paragraph between any two blocks leaves the Markdown file's other lines as they were typed", () => {
  const before = reprint(typed);
  for (const { index } of before.matchAll(/\n\n(?!let)/g)) {
    const after = reprint(`${before.slice(0, index)}\n\nAdded${before.slice(index)}`);
    const patched = patchText(typed, before, after, (text) => reprint(text) === after);
    expect(reprint(patched)).toBe(after);
    expect(patched.split(/\n+/).filter((line) => line !== "Added")).toEqual(typed.split(/\n+/));
  }
});

it.each([
  (text: string) => Buffer.from(text),
  (text: string) => Buffer.from(`\uFEFF${text}`),
  (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le"),
  (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16(),
])("rewriting a file keeps its text encoding and each line's ending (encoding %#)", (encode) => {
  const bytes = encode("é\r\nb\nc\r\n");
  expect(encodeLike(bytes, `new\n${decodeFile(bytes)}`)).toEqual(encode("new\r\né\r\nb\nc\r\n"));
});
