/** Runs the headless peer's command as a child process. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { programPath } from "../../scripts/test/programs.ts";
import { endingWithUs } from "./local-server.ts";

export class PeerProcess {
  readonly child: ChildProcess;
  stdout = "";
  stderr = "";
  readonly exited: Promise<number | string>;

  constructor(args: readonly string[], environment: Record<string, string> = {}) {
    const main = programPath("peer");
    const { PATH = "", HOME = "", NODE_COMPILE_CACHE = "" } = process.env;
    this.child = spawn(...endingWithUs(process.execPath, [main, ...args]), {
      stdio: ["ignore", "pipe", "pipe"],
      env: { PATH, HOME, NODE_COMPILE_CACHE, ...environment },
    });
    this.child.stdout?.setEncoding("utf8").on("data", (text: string) => (this.stdout += text));
    this.child.stderr?.setEncoding("utf8").on("data", (text: string) => (this.stderr += text));
    this.exited = once(this.child, "exit").then(([code, signal]) => (code ?? signal) as number);
  }

  kill(signal: NodeJS.Signals): Promise<number | string> {
    this.child.kill(signal);
    return this.exited;
  }
}
