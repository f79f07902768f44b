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
])("reads a file: %s", (_, content) => {
  const environment = { SKEIN_PORT: "1", SKEIN_DATA: "C:\\new é#1" };
  expect(load(content)).toEqual({ problems: [], environment });
});

test.each([
  ["\nSKEIN_SPACE_TOKEN: secret", "line 2: expected NAME=value."],
  ['A="b\nSKEIN_PORT=1', "line 1: the value of A has an unmatched quote."],
  ['A="b\nSKEIN_SPACE_TOKEN=secret"', "line 1: the value of A has an unmatched quote."],
  [Buffer.from(clean, "latin1"), "line 2: save the file as UTF-8."],
])("names the line that is wrong (%#)", (content, problem) => {
  expect(load(content).problems).toEqual([`${file}, ${problem}`]);
});

test("the environment wins unless it is empty, also over the _FILE variant", () => {
  const { environment } = load("A=file\nB=file\nC_FILE=file", { A: "env", B: "", C: "env" });
  expect(environment).toEqual({ A: "env", B: "file", C: "env" });
});

test("a file that was asked for must exist", () => {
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
])("reads %j after systemd has set %j", (content, SKEIN_DATA, warningCount) => {
  const { warnings, ...result } = loadWithWarnings(content, { SKEIN_DATA }, true);
  expect(result).toEqual({ problems: [], environment: { SKEIN_DATA: "ab" } });
  expect(warnings).toHaveLength(warningCount);
});

test("refuses a malformed token that systemd skipped", () => {
  expect(loadWithWarnings("A=a\\\nb\nSKEIN_SPACE_TOKEN: secret", {}, true).problems).toEqual([
    `${file}, line 3: expected NAME=value.`,
  ]);
});
