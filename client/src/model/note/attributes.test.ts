import { getSchema } from "@tiptap/core";
import { expect, it } from "vitest";
import { noteKit } from "./note-kit.ts";
import { makeSchemaTolerant } from "../../views/notes/editor/tolerant-schema.ts";

it("document attributes cannot set the page's styles or a link's target window", () => {
  const schema = getSchema(noteKit);
  const { attrs: plain } = schema.mark("link", { href: "https://a.example" });
  makeSchemaTolerant(schema, () => {});
  const cover = { class: "overlay", rel: "opener", target: "_self" };
  expect(schema.mark("link", { href: "https://a.example", ...cover }).attrs).toEqual(plain);
  expect(schema.node("codeBlock", { language: "x overlay" }).attrs).toEqual({
    language: null,
    info: null,
    targets: null,
  });
  expect(schema.node("codeBlock", { language: "c++" }).attrs).toEqual({
    language: "c++",
    info: null,
    targets: null,
  });
});
