import { expect, test } from "vitest";
import { readOptions } from "./options.ts";

test.each([
  [["--link", "a", "--export", "b"], /Use only one of/],
  [["--authors"], /require --import/],
  [["--import", "a", "--relay", "b"], /not a relay address/],
  [["--import", "a", "--private"], /requires --export/],
  [["here"], /Unexpected argument/],
])("rejects invalid arguments: %j", (args, reason) => {
  expect(readOptions(args)).toMatch(reason);
});

test.each([
  [["--export", "a"], undefined],
  [["--relay-only"], true],
  [["--no-relay-only"], false],
])(
  "the arguments %j turn the relay-only option on or off only if they include --relay-only or --no-relay-only",
  (args, is) => {
    expect(readOptions(args)).toMatchObject({ relayOnly: is });
  },
);
