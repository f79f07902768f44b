import { describe, expect, it } from "vitest";
import { completed, completionAt } from "./mentions.ts";

const names = ["Ana", "Ana Maria", "Ben", "Çağla"];
const at = (text: string) => completionAt(text, text.length, names);

describe("mention suggestions", () => {
  it.each([
    ["@", ["Ana", "Ana Maria", "Ben", "Çağla", "channel"]],
    ["hi @an", ["Ana", "Ana Maria"]],
    ["(@Ana M", ["Ana Maria"]],
    ["你好@b", ["Ben"]],
    ["@ç", ["Çağla", "channel"]],
    ["@c", ["channel", "Çağla"]],
  ])("are offered for %j", (text, expected) => {
    expect(at(text)?.names).toEqual(expected);
  });

  it("list an exact match first, so that Enter does not mention someone else", () => {
    const alike = [...Array.from({ length: 6 }, (_, number) => `Benno ${number}`), "Ben"];
    expect(completionAt("@ben", 4, alike)?.names[0]).toBe("Ben");
  });

  it.each(["", "ana@an", "@Ana ", "@Ben", "@ben", "@x", "@An\n", "@Ana and"])(
    "are not offered for %j",
    (text) => {
      expect(at(text)).toBeUndefined();
    },
  );

  it("replace the partly typed name", () => {
    const text = "hi @an, there";
    const completion = completionAt(text, 6, names);
    if (completion === undefined) throw new Error("nothing is offered");
    expect(completed(text, completion, "Ana Maria")).toEqual({
      text: "hi @Ana Maria , there",
      caret: 14,
    });
    expect(completed("@b there", { of: "members", from: 1, to: 2, names }, "Ben")).toEqual({
      text: "@Ben there",
      caret: 5,
    });
  });
});

it("suggests note titles after [[ by substring, and adds the closing brackets", () => {
  const text = "see [[pl]] now";
  const completion = completionAt(text, 8, names, () => ["Our plans", "Plums", "Beds"]);
  expect(completion?.names).toEqual(["Plums", "Our plans"]);
  if (completion === undefined) throw new Error("nothing is offered");
  expect(completed(text, completion, "Our plans")).toEqual({
    text: "see [[Our plans]] now",
    caret: 18,
  });
});

it.each([
  ["@os", "Óscar Núñez"],
  ["@Núñ", "Óscar Núñez"],
  ["@oscar nunez", "Óscar Núñez"],
  ["[[creme", "Crème brûlée"],
])("typing %s suggests %s", (text, name) => {
  expect(
    completionAt(text, text.length, ["Óscar Núñez", "Rosa"], () => ["Crème brûlée"])?.names,
  ).toEqual([name]);
});

it("completes a name after the full-width ＠ of Japanese keyboards, and writes @", () => {
  const completion = at("はい、＠B");
  expect(completion?.names).toEqual(["Ben"]);
  expect(completed("はい、＠B", completion!, "Ben").text).toBe("はい、@Ben ");
});
