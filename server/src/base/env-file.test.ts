import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { loadEnvFile } from "./env-file.ts";

const folder = mkdtempSync(join(tmpdir(), "skein-env-"));
const file = join(folder, ".env");
afterAll(() => rmSync(folder, { recursive: true }));

function load(content: string | Buffer, environment = {}) {
  writeFileSync(file, content);
  return { problems: loadEnvFile(environment, file), environment };
}

const clean = "SKEIN_PORT=1\nSKEIN_DATA=C:\\new é#1\n";

test.each([
  ["plain", clean],
  ["a byte order mark and CRLF", `\ufeff${clean.replaceAll("\n", "\r\n")}`],
  ["UTF-16LE", Buffer.from(`\ufeff${clean}`, "utf16le")],
  ["UTF-16BE", Buffer.from(`\ufeff${clean}`, "utf16le").swap16()],
  ["comments and quotes", `# it's\n\n export SKEIN_PORT = 1 # a\nSKEIN_DATA="C:\\new é#1" # "b"`],
  ["a repeated name", `SKEIN_PORT=2\n${clean}`],
  ["lower case", clean.replace("SKEIN_PORT", "skein_port")],
])("reads the same settings from each variant of an env file: %s", (_, content) => {
  const environment = { SKEIN_PORT: "1", SKEIN_DATA: "C:\\new é#1" };
  expect(load(content)).toEqual({ problems: [], environment });
});

test.each([
  ["\nSKEIN_SPACE_TOKEN: secret", "line 2: expected NAME=value."],
  ['A="b\nSKEIN_PORT=1', "line 1: the value of A has an unmatched quote."],
  ['A="b\nSKEIN_SPACE_TOKEN=secret"', "line 1: the value of A has an unmatched quote."],
  [Buffer.from(clean, "latin1"), "line 2: save the file as UTF-8."],
])("reports the line number and cause of a syntax or encoding error (%#)", (content, problem) => {
  expect(load(content).problems).toEqual([`${file}, ${problem}`]);
});

test("a non-empty environment variable overrides both NAME and NAME_FILE in the env file", () => {
  const { environment } = load("A=file\nB=file\nC_FILE=file", { A: "env", B: "", C: "env" });
  expect(environment).toEqual({ A: "env", B: "file", C: "env" });
});

test("reports an error when the requested env file is missing", () => {
  expect(loadEnvFile({}, join(folder, "missing"))).toEqual([expect.stringContaining("ENOENT")]);
});

function loadWithWarnings(
  content: string,
  environment: NodeJS.ProcessEnv,
  isLoadedBySystemd = false,
) {
  writeFileSync(file, content);
  const warnings: string[] = [];
  const warn = (text: string) => warnings.push(text.replace(`${file}, `, ""));
  const problems = loadEnvFile(environment, file, { warn, isLoadedBySystemd });
  return { problems, warnings, environment };
}

test("reports lines that have no effect, without their values", () => {
  const content =
    "SKEIN_PORT=1\nSKEIN_SPACE_TOKEN=secret\nSKEIN_SPACE_TOKEN=\nNODE_USE_ENV_PROXY=1";
  expect(loadWithWarnings(content, { SKEIN_PORT: "2" }).warnings).toEqual([
    "line 1: SKEIN_PORT is overridden by the environment.",
    "line 2: SKEIN_SPACE_TOKEN is overridden by a later line.",
    "line 4: NODE_USE_ENV_PROXY is ignored. Set it in the environment before Node starts.",
  ]);
});

test.each([
  ["export SKEIN_DATA=ab", "from the unit", 0],
  ["skein_data=ab", "from the unit", 0],
  ["SKEIN_DATA=ab # comment", "ab # comment", 0],
  ['SKEIN_DATA="ab" # "comment"', 'ab# "comment"', 0],
  ["; comment\nSKEIN_DATA=a\\\nb", "ab", 0],
  ["[relay]\nSKEIN_DATA=ab", "ab", 1],
  ["SKEIN_DATA=a\\b", "ab", 1],
  ["SKEIN_DATA=replaced by a second EnvironmentFile", "ab", 1],
])(
  "an env file containing %j yields the intended data folder when systemd has already set SKEIN_DATA to %j",
  (content, SKEIN_DATA, warningCount) => {
    const { warnings, ...result } = loadWithWarnings(content, { SKEIN_DATA }, true);
    expect(result).toEqual({ problems: [], environment: { SKEIN_DATA: "ab" } });
    expect(warnings).toHaveLength(warningCount);
  },
);

test("under systemd, a malformed SKEIN_SPACE_TOKEN line in the env file is still reported as an error", () => {
  expect(loadWithWarnings("A=a\\\nb\nSKEIN_SPACE_TOKEN: secret", {}, true).problems).toEqual([
    `${file}, line 3: expected NAME=value.`,
  ]);
});
