/**
 * A PostgreSQL server for one test, in a temporary folder and on a loopback port that stays the
 * same across restarts. Acknowledged commits survive a process crash. They are flushed to disk, as
 * in production, only with `durable`.
 */
import { execFile, execFileSync } from "node:child_process";
import {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePort } from "./free-port.ts";
import { findProgram, LocalServer } from "./local-server.ts";

const run = promisify(execFile);

export interface PostgresOptions {
  /** Flushes every commit to disk. For benchmarks. */
  readonly durable?: boolean;
  /** Further settings, as in postgresql.conf. */
  readonly settings?: Readonly<Record<string, string | number>>;
}

/** A restorable copy of the data folder. */
export interface PostgresBackup {
  readonly folder: string;
}

export class PostgresServer {
  readonly port: number;
  readonly #folder: string;
  readonly #user: User;
  readonly #server: LocalServer;
  #backups = 0;

  static async start(options: PostgresOptions = {}): Promise<PostgresServer> {
    const user = serverUser();
    const folder = mkdtempSync(join(tmpdir(), "skein-postgres-"));
    if (user.ids !== undefined) chownSync(folder, user.ids.uid, user.ids.gid);
    chmodSync(folder, 0o700);
    const data = join(folder, "data");
    const access = ["--auth=trust", "--username=skein", "--encoding=UTF8", "--locale=C"];
    await run(program("initdb"), ["--no-sync", ...access, data], { ...user.ids, cwd: folder });
    const server = new PostgresServer(folder, user, await freePort(), options);
    await server.resume();
    return server;
  }

  private constructor(
    folder: string,
    user: User,
    port: number,
    { durable = false, settings }: PostgresOptions,
  ) {
    this.#folder = folder;
    this.#user = user;
    this.port = port;
    const all = {
      listen_addresses: "127.0.0.1",
      port,
      unix_socket_directories: "",
      fsync: durable ? "on" : "off",
      full_page_writes: durable ? "on" : "off",
      shared_buffers: "64MB",
      max_wal_size: "1GB",
      ...settings,
    };
    this.#server = new LocalServer({
      command: program("postgres"),
      args: [
        ["-D", join(folder, "data")],
        ...Object.entries(all).map(([name, value]) => ["-c", `${name}=${value}`]),
      ].flat(),
      ...(user.ids && { user: user.ids }),
      // The server refuses connections until recovery has finished.
      isReady: async () => {
        await run(program("pg_isready"), ["-h", "127.0.0.1", "-p", String(port)]);
        return true;
      },
      readyWithinMs: 60_000,
    });
  }

  /** The URL of the default database. */
  get url(): string {
    return this.urlOf("postgres");
  }

  urlOf(database: string): string {
    return `postgresql://skein@127.0.0.1:${this.port}/${database}`;
  }

  /** Recent log output, for diagnosing a failed test. */
  get output(): string {
    return this.#server.output;
  }

  /** The pid of the main process, which is the parent of the others. */
  get pid(): number | undefined {
    return this.#server.pid;
  }

  /** Restarts after `stop` or `kill`, at the same address and with all committed data. */
  async resume(): Promise<void> {
    await this.#server.start();
  }

  /** Shuts down cleanly: closes connections and writes all data. */
  async stop(): Promise<void> {
    this.thaw();
    await this.#server.stop("SIGINT");
  }

  /** Stops immediately without writing anything, as in a crash. */
  async kill(): Promise<void> {
    this.thaw();
    await this.#server.stop("SIGQUIT");
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.resume();
  }

  /** Suspends the server. Its sockets still accept connections and data, but it never responds. */
  freeze(): void {
    this.#server.signal("SIGSTOP");
    this.#signalChildren("SIGSTOP");
  }

  thaw(): void {
    this.#signalChildren("SIGCONT");
    this.#server.signal("SIGCONT");
  }

  /** Runs one SQL statement and returns the unformatted output of `psql`. */
  async sql(statement: string, database = "postgres"): Promise<string> {
    const args = ["-XAtq", "-v", "ON_ERROR_STOP=1", "-d", this.urlOf(database), "-c", statement];
    const { stdout } = await run(program("psql"), args);
    return stdout.trimEnd();
  }

  /** Takes an online backup while writes continue, as an operator would. */
  async backup(): Promise<PostgresBackup> {
    const folder = join(this.#folder, `backup-${this.#backups++}`);
    const args = ["--pgdata", folder, "--checkpoint=fast", "--wal-method=stream", "--no-sync"];
    await run(program("pg_basebackup"), ["-d", this.url, ...args], {
      ...this.#user.ids,
      cwd: this.#folder,
    });
    return { folder };
  }

  /** Discards all writes since the backup. Starts the server, even if it was stopped before. */
  async restore({ folder }: PostgresBackup): Promise<void> {
    await this.kill();
    const data = join(this.#folder, "data");
    rmSync(data, { recursive: true });
    cpSync(folder, data, { recursive: true });
    if (this.#user.ids !== undefined) {
      await run("chown", ["-R", `${this.#user.ids.uid}:${this.#user.ids.gid}`, data]);
    }
    chmodSync(data, 0o700);
    await this.resume();
  }

  /** Stops the server and deletes its data. Idempotent. */
  async dispose(): Promise<void> {
    await this.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #signalChildren(signal: NodeJS.Signals): void {
    for (const pid of this.#children()) {
      try {
        process.kill(pid, signal);
      } catch (error) {
        // A backend process exits when its connection closes, which can happen at any time.
        if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
      }
    }
  }

  #children(): number[] {
    const list = `/proc/${this.pid}/task/${this.pid}/children`;
    if (!existsSync(list)) return [];
    const children = readFileSync(list, "utf8").trim();
    return children === "" ? [] : children.split(" ").map(Number);
  }
}

interface User {
  /** Undefined means the current user. */
  readonly ids: { readonly uid: number; readonly gid: number } | undefined;
}

/** PostgreSQL refuses to run as root; its package makes a user for it. */
export function serverUser(): User {
  if (process.getuid?.() !== 0) return { ids: undefined };
  const idOf = (flag: string): number => Number(execFileSync("id", [flag, "postgres"]));
  return { ids: { uid: idOf("-u"), gid: idOf("-g") } };
}

function program(name: string): string {
  const path = findProgram(name);
  if (path === undefined) throw new Error(`PostgreSQL's ${name} is not installed`);
  return path;
}
