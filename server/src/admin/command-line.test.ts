import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { serviceMain } from "../service/cli.ts";
import { checkTurnMain } from "./check-turn.ts";
import { adminMain } from "./cli.ts";
import { doctorMain } from "./doctor.ts";

const mains = {
  admin: adminMain,
  doctor: doctorMain,
  "check-turn": checkTurnMain,
  service: serviceMain,
};

async function skein(name: keyof typeof mains, args: readonly string[], env = {}) {
  const output = { stdout: "", stderr: "" };
  const code = await mains[name](args, {
    env,
    stdin: Readable.from([]),
    stdout: { write: (text) => (output.stdout += text) },
    stderr: { write: (text) => (output.stderr += text) },
  });
  return { code, ...output };
}

test.each(["admin", "doctor", "check-turn", "service"] as const)(
  "skein %s --help prints its usage and exits with 0",
  async (name) => {
    const stdout: unknown = expect.stringContaining(`Usage: skein ${name} `);
    expect(await skein(name, ["--help"])).toEqual({ code: 0, stdout, stderr: "" });
  },
);

test.each([
  ["admin", [], /While the relay runs/],
  ["admin", ["space"], /Did you mean spaces/],
  ["admin", ["label", "a"], /missing required argument 'text'/],
  ["admin", ["backup", ""], /'folder'.*needs a value/],
  ["admin", ["spaces", "--data", "--yes"], /--data.*needs a value/],
  ["admin", ["spaces", "--sponsored"], /unknown option '--sponsored'/],
  ["doctor", [], /missing required argument 'url'/],
  ["doctor", ["not an address"], /not a web address/],
  ["check-turn", ["now"], /too many arguments/],
  ["check-turn", ["--ca", "no-such-file.pem"], /no-such-file\.pem/],
  ["service", ["install", "--domain", "skein"], /--domain.*not a full domain name/],
  ["service", ["upgrade"], /missing required argument 'file'/],
] as const)("skein %s %j exits with 2 and says why", async (name, args, reason) => {
  const stderr: unknown = expect.stringMatching(reason);
  expect(await skein(name, args)).toEqual({ code: 2, stdout: "", stderr });
});

test.each([
  ["wrong arguments", ["spaces", "--nope"], {}, 2],
  ["wrong settings", ["spaces"], { SKEIN_PORT: "x" }, 2],
  ["a failure", ["spaces", "--data", "no-such-folder"], {}, 1],
])("with --json, both streams report %s once", async (_, args, env, expectedCode) => {
  const { code, stdout, stderr } = await skein("admin", ["--json", ...args], env);
  expect(code).toBe(expectedCode);
  expect(JSON.parse(stdout)).toEqual({ error: stderr.trimEnd() });
});
