import { resolve } from "node:path";
import { expect, test, vi } from "vitest";
import { readOptions } from "./options.ts";

const relay = "https://skein.example";

test.each([
  [["--link", "a", "--export", "b"], /--export.*cannot be used with.*--link/],
  [["--move-to", relay, "--import", "b"], /--move-to.*cannot be used with.*--import/],
  [["--authors"], /require --import/],
  [["--import", "a", "--relay", "b"], /not a relay address/],
  [["--import", "a", "--private"], /requires --export/],
  [["--move-from", relay], /requires --move-to/],
  [["--link", ""], /--link.*needs a value/],
  [["--export", "--private"], /--export.*needs a value/],
  [["here"], /too many arguments/],
])("rejects invalid arguments: %j", (args, reason) => {
  using write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  expect(() => readOptions(args)).toThrow(reason);
  expect(write).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(reason));
});

test.each([
  [[], { kind: "stay", link: undefined }],
  [["--link", "a"], { kind: "stay", link: "a" }],
  [["--export=a", "--private"], { kind: "export", folder: resolve("a"), withPrivate: true }],
  [
    ["--import", "a", "--relay", relay, "--authors"],
    { kind: "import", folder: resolve("a"), relay, namesAuthors: true },
  ],
  [["--move-to", relay], { kind: "move", to: relay, from: undefined }],
])("the arguments %j choose their task", (args, task) => {
  expect(readOptions(args)).toEqual({ data: resolve("peer"), task });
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
