/**
 * A server from outside (PostgreSQL, Redis, HAProxy) or a relay as a child process: started, frozen,
 * killed and started again at the same place. Whoever starts one ends it, by its own pid.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, globSync } from "node:fs";
import { connect } from "node:net";
import { delimiter, join } from "node:path";

export interface LocalServerOptions {
  readonly command: string;
  readonly args: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
  /** Some refuse to run as root. */
  readonly user?: { readonly uid: number; readonly gid: number };
  /** Whether it answers; asked again and again until it does. */
  readonly isReady: () => Promise<boolean>;
  readonly readyWithinMs?: number;
}

export class LocalServer {
  readonly #options: LocalServerOptions;
  #child: ChildProcess | undefined;
  /** The last of what it has written to standard output and error. */
  output = "";

  constructor(options: LocalServerOptions) {
    this.#options = options;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** It was started and is not running, whoever ended it. */
  get hasEnded(): boolean {
    const child = this.#child;
    return child !== undefined && (child.exitCode !== null || child.signalCode !== null);
  }

  /** Resolves when it answers; rejects with its last words if it ends, or does not in time. */
  async start(): Promise<void> {
    const { command, args, env, user, isReady, readyWithinMs = 20_000 } = this.#options;
    if (this.#child !== undefined && !this.hasEnded) throw new Error(`${command} runs already`);
    const child = spawn(...endingWithUs(command, args), {
      stdio: ["ignore", "pipe", "pipe"],
      env: { ...process.env, ...env },
      ...user,
    });
    this.#child = child;
    const hear = (text: string): void => {
      this.output = (this.output + text).slice(-20_000);
    };
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding("utf8").on("data", hear);
    let ended: string | undefined;
    child.once("error", (error) => (ended = error.message));
    child.once("exit", (code, signal) => (ended = `ended with ${code ?? signal}`));
    const deadlineMs = performance.now() + readyWithinMs;
    while (!(await isReady().catch(() => false))) {
      if (ended === undefined && performance.now() < deadlineMs) {
        await new Promise((resolve) => setTimeout(resolve, 20));
        continue;
      }
      const why = ended ?? `did not answer within ${readyWithinMs} ms`;
      await this.stop("SIGKILL");
      throw new Error(`${command} ${why}\n${this.output}`);
    }
  }

  /** SIGSTOP, SIGCONT and whatever else it is to live through. */
  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
  }

  /** Ends it and waits for that; at once with SIGKILL. Idempotent. */
  async stop(signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child?.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, "exit");
    child.kill(signal);
    // What was frozen ends only when it runs again.
    child.kill("SIGCONT");
    await ended;
  }
}

/** Whoever starts a program may be killed before it can end it: the kernel does it then, where it can. */
export function endingWithUs(
  command: string,
  args: readonly string[],
): [command: string, args: readonly string[]] {
  const keeper = findProgram("setpriv");
  if (keeper === undefined) return [command, args];
  return [keeper, ["--pdeathsig", "KILL", "--", command, ...args]];
}

/** Where a program is: on PATH, or where Debian puts servers. */
export function findProgram(name: string): string | undefined {
  const debian = globSync("/usr/lib/postgresql/*/bin").toSorted().toReversed();
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), "/usr/sbin", ...debian];
  return folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
}

/** For `isReady`: rejects until a port of 127.0.0.1 accepts connections. */
export async function isListening(port: number): Promise<boolean> {
  const socket = connect(port, "127.0.0.1");
  await once(socket, "connect");
  socket.destroy();
  return true;
}
