/**
 * Runs a server (PostgreSQL, Redis, HAProxy or a relay) as a child process that can be frozen,
 * killed and restarted at the same address. The caller must stop it, which signals only its pid.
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
  /** Some servers refuse to run as root. */
  readonly user?: { readonly uid: number; readonly gid: number };
  /** The readiness check, polled until it succeeds. */
  readonly isReady: () => Promise<boolean>;
  readonly readyWithinMs?: number;
}

export class LocalServer {
  readonly #options: LocalServerOptions;
  #child: ChildProcess | undefined;
  /** The tail of its standard output and standard error. */
  output = "";

  constructor(options: LocalServerOptions) {
    this.#options = options;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Whether the process was started and has exited for any reason. */
  get hasEnded(): boolean {
    const child = this.#child;
    return child !== undefined && (child.exitCode !== null || child.signalCode !== null);
  }

  /** Resolves when the server is ready. Rejects with its output if it exits or times out. */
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

  /** Sends a non-fatal signal, such as SIGSTOP or SIGCONT. */
  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
  }

  /** Sends the signal and waits for the exit, which SIGKILL makes immediate. Idempotent. */
  async stop(signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child?.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, "exit");
    child.kill(signal);
    // A frozen process must resume before it can exit.
    child.kill("SIGCONT");
    await ended;
  }
}

/** Where supported, makes the kernel end the child if this process is killed before cleanup. */
export function endingWithUs(
  command: string,
  args: readonly string[],
): [command: string, args: readonly string[]] {
  const keeper = findProgram("setpriv");
  if (keeper === undefined) return [command, args];
  return [keeper, ["--pdeathsig", "KILL", "--", command, ...args]];
}

/** Finds a program on the PATH or in Debian's server directories. */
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
