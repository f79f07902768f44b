/** Starts shell.py and sends it commands. Mouse and keyboard input go through the X server. */
import { type ChildProcessWithoutNullStreams, execFile, spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { systemPython } from "../../../scripts/webkit.ts";
import { endingWithUs } from "../../support/local-server.ts";
import type { Desktop } from "./desktop.ts";

const replyTimeoutMs = 60_000;

export class WebKitBrowser implements AsyncDisposable {
  /** Holds the profile and downloads. */
  readonly folder: string;
  readonly #desktop: Desktop;
  readonly #replies = new EventEmitter();
  #shell: ChildProcessWithoutNullStreams;
  #errors = "";
  #lastId = 0;

  constructor(desktop: Desktop, folder: string) {
    this.#desktop = desktop;
    this.folder = folder;
    this.#shell = this.#start();
  }

  #start(): ChildProcessWithoutNullStreams {
    const args = [join(import.meta.dirname, "shell.py"), this.folder];
    const shell = spawn(...endingWithUs(systemPython, args), { env: this.#desktop.env });
    shell.stderr.setEncoding("utf8").on("data", (text: string) => (this.#errors += text));
    createInterface(shell.stdout).on("line", (line) => {
      const reply = JSON.parse(line) as { id: number };
      this.#replies.emit(String(reply.id), reply);
    });
    return shell;
  }

  async command<Value = void>(name: string, ...args: unknown[]): Promise<Value> {
    const id = ++this.#lastId;
    this.#shell.stdin.write(`${JSON.stringify([id, name, ...args])}\n`);
    const signal = AbortSignal.timeout(replyTimeoutMs);
    const [{ value, error }] = (await once(this.#replies, String(id), { signal }).catch(() => [
      { error: `no reply\n${this.#errors}` },
    ])) as [{ value: Value; error?: string }];
    if (error !== undefined) throw new Error(`WebKit ${name}: ${error}`);
    return value;
  }

  /** Takes the arguments of xdotool. */
  async input(...args: readonly (string | number)[]): Promise<void> {
    await promisify(execFile)("xdotool", args.map(String), { env: this.#desktop.env });
  }

  /** Quits and starts again with the same profile and no tabs. */
  async restart(): Promise<void> {
    await this[Symbol.asyncDispose]();
    this.#shell = this.#start();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#shell.stderr.closed) return;
    this.#shell.stdin.end();
    // WebKit's web and network processes share the pipes, so this waits for them too.
    await once(this.#shell, "close");
  }
}
