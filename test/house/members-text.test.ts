import { expect, it } from "vitest";
import { markMembersText } from "../../client/translation/members-text.ts";

it.each([
  ["<bdi>Аня 🌱 {name}</bdi>", '<bdi translate="no">Аня 🌱 {name}</bdi>'],
  ['<p>🌱<b dir="auto" /></p>', '<p>🌱<b translate="no" dir="auto" /></p>'],
  ['<textarea dir="auto" />', '<textarea translate="no" dir="auto" />'],
  ["<pre><bdi /></pre>", '<pre translate="no"><bdi translate="no" /></pre>'],
])("the build excludes %s from page translation", (source, marked) => {
  expect(markMembersText("view.tsx", source)).toBe(marked);
});

it.each(["<p>Send</p>", '<p dir="ltr" />', '<bdi translate="yes" />', '"<bdi>"'])(
  "the build leaves %s translatable",
  (source) => expect(markMembersText("view.tsx", source)).toBe(source),
);
