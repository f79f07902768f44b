import { expect, test } from "vitest";
import { parse } from "yaml";
import { eventYaml, readEvent } from "../events/event-properties.ts";
import { yamlOf } from "./properties.ts";

const when = { start: "2027-03-02", days: 1 };

test.each(["007", "true", "~", "42", "no", "1e3", "10:30", "2027-03-02"])(
  "writes the place %s so that other YAML readers get that text",
  (place) => {
    const event = { when, place, uid: place, titles: { "2027-03-02": place }, isCancelled: true };
    const yaml = eventYaml(event);
    for (const version of ["1.1", "1.2"] as const) {
      expect(parse(yaml, { version })).toEqual({
        when: "2027-03-02/P1D",
        place,
        uid: place,
        "title 2027-03-02": place,
        cancelled: true,
      });
    }
    expect(readEvent(yaml)).toEqual(event);
  },
);

test("keeps an imported value's type only if that does not change it", () => {
  const yaml = yamlOf([
    ["zip", "01234"],
    ["version", "1.10"],
    ["mark", "~"],
    ["count", "42"],
    ["pinned", "true"],
    ["tags", ["2027", "oak"]],
  ]);
  expect(parse(yaml)).toEqual({
    zip: "01234",
    version: "1.10",
    mark: "~",
    count: 42,
    pinned: true,
    tags: ["2027", "oak"],
  });
});
