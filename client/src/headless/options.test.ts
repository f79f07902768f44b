import { expect, test } from "vitest";
import { readOptions } from "./options.ts";

test.each([
  [["--link", "a", "--export", "b"], /Use only one of/],
  [["--authors"], /require --import/],
  [["--import", "a", "--relay", "b"], /not a relay address/],
  [["--import", "a", "--private"], /requires --export/],
  [["here"], /Unexpected argument/],
])("arguments that make no sense are refused: %j", (args, reason) => {
  expect(readOptions(args)).toMatch(reason);
});

test.each([
  [["--export", "a"], undefined],
  [["--relay-only"], true],
  [["--no-relay-only"], false],
])("whether members may learn its address stays as it was, unless it is said: %j", (args, is) => {
  expect(readOptions(args)).toMatchObject({ relayOnly: is });
});
