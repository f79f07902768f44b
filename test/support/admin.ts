/** Runs the operator's commands in this process, with captured output. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { onTestFinished } from "vitest";
import { adminMain } from "@skein/server/admin/cli.ts";

export type Settings = Readonly<Record<string, string>>;

/** @param typed what the operator types; without it, there is no terminal. */
export async function capture(
  main: typeof adminMain,
  env: Settings,
  args: string[],
  typed?: string,
) {
  const output = { stdout: "", stderr: "" };
  const code = await main(args, {
    env,
    stdin: Object.assign(Readable.from([typed ?? ""]), { isTTY: typed !== undefined }),
    stdout: { write: (text) => (output.stdout += text) },
    stderr: { write: (text) => (output.stderr += text) },
  });
  return { code, ...output };
}

/** The JSON result of `skein admin`. Rejects with the message if the command fails. */
export async function admin(env: Settings, ...args: string[]): Promise<unknown> {
  const { code, stdout } = await capture(adminMain, env, [...args, "--json"]);
  const result = JSON.parse(stdout) as { error?: string };
  if (code !== 0) throw new Error(result.error);
  return result;
}

export function tempFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "skein-admin-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
