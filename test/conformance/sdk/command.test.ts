/** The `skein` command, started with the machine's own Node in a folder with a space in its name. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { UserCommand } from "../../support/command.ts";

const executable = join(import.meta.dirname, "../../../scripts/skein.mjs");
const started: UserCommand[] = [];
let folder = "";

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "skein command "));
});
afterEach(async () => {
  await Promise.all(started.splice(0).map((each) => each.stop()));
  rmSync(folder, { recursive: true });
});

function skein(words: string, environment = {}) {
  const command = new UserCommand(folder, ["node", executable, ...words.split(" ")], environment);
  started.push(command);
  return command;
}

test("an older Node is refused, with the version that Skein needs", async () => {
  const older = 'Object.defineProperty(process.versions, "node", { value: "24.21.0" });';
  writeFileSync(join(folder, "older.cjs"), older);
  const relay = skein("serve --port 0", { NODE_OPTIONS: "--require ./older.cjs" });
  expect(await relay.printed(/Skein (needs|is at) .*/)).toMatch(/needs Node 26 .* is Node 24\.21/);
  expect(await relay.closed).toBe(1);
});

test("command-line flags override environment variables, which override the .env file", async () => {
  const file = "SKEIN_SPACE_TOKEN=0123456789abcdef\nSKEIN_DATA=file\nSKEIN_ORIGIN=http://file.test";
  writeFileSync(join(folder, ".env"), file);
  const relay = skein("serve --port 0 --data flag", {
    SKEIN_DATA: "env",
    SKEIN_ORIGIN: "http://env.test",
  });
  expect(await relay.address()).toBe("http://env.test");
  expect(await relay.printed(/relay is \w+/)).toBe("relay is private");
  expect(await relay.stop()).toBe(0);
  expect(readdirSync(folder).toSorted()).toEqual([".env", "flag"]);
});

test("--env-file replaces .env, and killing the command stops the relay", async () => {
  writeFileSync(join(folder, ".env"), "SKEIN_SPACE_TOKEN=0123456789abcdef");
  writeFileSync(join(folder, "other"), "\ufeffSKEIN_PORT=0\r\nSKEIN_DATA=a#b\r\n");
  const relay = skein("serve --env-file other");
  const address = await relay.address();
  expect(await relay.printed(/relay is \w+/)).toBe("relay is public");
  expect(readdirSync(folder)).toContain("a#b");
  await relay.stop("SIGKILL");
  await expect(fetch(address)).rejects.toThrow("fetch failed");
});

test("the last --env-file takes precedence, wherever a subcommand's arguments have it", async () => {
  writeFileSync(join(folder, "first"), "SKEIN_DATA=of-first\nSKEIN_PROT=1");
  writeFileSync(join(folder, "last"), "SKEIN_DATA=of-last");
  const command = skein("admin --env-file first spaces --env-file=last");
  expect(await command.closed).toBe(1);
  expect(command.stderr).toMatch(/SKEIN_PROT[^]*of-last/);
});

test("starting the relay directly from server/src/main.ts warns that .env is ignored", async () => {
  writeFileSync(join(folder, ".env"), "SKEIN_SPACE_TOKEN=0123456789abcdef");
  const main = join(executable, "../../server/src/main.ts");
  const relay = new UserCommand(folder, [process.execPath, main], { SKEIN_PORT: "0" });
  started.push(relay);
  await relay.address();
  await relay.stop();
  expect(relay.stderr).toContain("ignores .env");
});

test.each([
  ["serve --help", 0, /--env-file[^]*SKEIN_SPACE_TOKEN/],
  ["peer --help", 0, /--link/],
  ["admin --help", 0, /--env-file[^]*While the relay runs[^]*With the relay stopped/],
  ["admin restore --help", 0, /--keep-links[^]*--yes/],
  ["peer --authors", 2, /require --import/],
  ["check-turn --systemd-env-file=", 2, /--systemd-env-file.*needs a value/],
  ["serve --version", 0, /^\d+\.\d+\.\d+\n$/],
  ["serv", 2, /Did you mean serve/],
  ["serve --port x", 2, /--port.*65535/],
  ["serve --data --port=0", 2, /--data.*needs a value/],
])("skein %s exits with %i", async (words, code, output) => {
  const command = skein(words);
  expect(await command.closed).toBe(code);
  expect(code === 0 ? command.stdout : command.stderr).toMatch(output);
});
