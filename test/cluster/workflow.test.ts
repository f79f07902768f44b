/** Checks the GitHub workflow, as far as is possible without running it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { UserCommand } from "../support/command.ts";

const root = join(import.meta.dirname, "../..");
const workflow = ".github/workflows/test.yml";

test("actionlint finds no error in the workflow", async () => {
  expect(await new UserCommand(root, ["actionlint", workflow]).output()).toBe("");
});

test("the workflow runs on the oldest Node that the package supports", () => {
  const major = /^ +image: node:(\d+)-/m.exec(readFileSync(join(root, workflow), "utf8"))?.[1];
  expect(`>=${major}`).toBe(manifest.engines.node);
});
