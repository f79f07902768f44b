/**
 * Runs the real relay as a child process, with a free port and its own data folder. Tests can stop,
 * kill and restart it at the same address.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { programPath } from "../../../scripts/test/programs.ts";
import { freePort } from "../../support/free-port.ts";
import { endingWithUs } from "../../support/local-server.ts";

const root = join(import.meta.dirname, "../../..");

export class RelayProcess {
  readonly port: number;
  readonly origin: string;
  readonly data: string;
  /** Everything it has written to standard output and error. */
  output = "";
  readonly #environment: NodeJS.ProcessEnv;
  readonly #launcher: readonly string[];
  #child: ChildProcess | undefined;

  private constructor(
    port: number,
    data: string,
    environment: NodeJS.ProcessEnv,
    launcher: readonly string[],
  ) {
    this.port = port;
    this.origin = `http://localhost:${port}`;
    this.data = data;
    this.#environment = environment;
    this.#launcher = launcher;
  }

  /** @param launcher a command that runs the relay on a test host. */
  static async start(
    environment: NodeJS.ProcessEnv = {},
    launcher: readonly string[] = [],
  ): Promise<RelayProcess> {
    const data = await mkdtemp(join(tmpdir(), "skein-relay-"));
    const relay = new RelayProcess(await freePort(), data, environment, launcher);
    await relay.up();
    return relay;
  }

  /** Runs the relay and the app of a built checkout. After `down`, `up` upgrades it to this tree. */
  static async startRelease(checkout: string): Promise<RelayProcess> {
    const data = await mkdtemp(join(tmpdir(), "skein-relay-"));
    const relay = new RelayProcess(await freePort(), data, {}, []);
    await relay.up({ SKEIN_APP: join(checkout, "client/dist") }, checkout);
    return relay;
  }

  get running(): boolean {
    return this.#child !== undefined;
  }

  async up(environment: NodeJS.ProcessEnv = {}, checkout = root): Promise<void> {
    const [command, ...args] = [
      ...this.#launcher,
      process.execPath,
      checkout === root ? programPath("relay") : join(checkout, "server/src/main.ts"),
    ];
    const child = spawn(...endingWithUs(command, args), {
      cwd: root,
      env: {
        ...process.env,
        SKEIN_PORT: String(this.port),
        SKEIN_HOST: "127.0.0.1",
        SKEIN_DATA: this.data,
        ...this.#environment,
        ...environment,
      },
      stdio: ["ignore", "pipe", "pipe"],
    });
    this.#child = child;
    const listening = new Promise<void>((resolve, reject) => {
      const hear = (chunk: Buffer): void => {
        this.output += chunk.toString();
        if (/https?:\/\//.test(this.output.slice(-400))) resolve();
      };
      child.stdout.on("data", hear);
      child.stderr.on("data", (chunk: Buffer) => {
        this.output += chunk.toString();
      });
      child.once("exit", (code) =>
        reject(new Error(`the relay ended with ${code}\n${this.output}`)),
      );
    });
    await listening;
  }

  /** Uses SIGKILL by default, so that clients get no warning. */
  async down(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, "exit");
    child.kill(signal);
    await ended;
  }

  async remove(): Promise<void> {
    await this.down();
    await rm(this.data, { recursive: true, force: true });
  }

  /** The contents of the relay's data folder, and its log output. */
  async everything(): Promise<Buffer> {
    const names = await readdir(this.data, { recursive: true, withFileTypes: true });
    const files = names.filter((entry) => entry.isFile());
    const bytes = await Promise.all(
      files.map((entry) => readFile(join(entry.parentPath, entry.name))),
    );
    return Buffer.concat([...bytes, Buffer.from(this.output)]);
  }
}
