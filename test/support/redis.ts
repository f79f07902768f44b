/**
 * A Redis server for one test, on loopback and without persistence. It keeps its port across
 * restarts, so that clients can reconnect.
 */
import { connect } from "node:net";
import { freePort } from "./free-port.ts";
import { findProgram, LocalServer } from "./local-server.ts";

export class RedisServer {
  readonly port: number;
  readonly #server: LocalServer;

  private constructor(port: number, settings: Readonly<Record<string, string>>) {
    this.port = port;
    const all = { bind: "127.0.0.1", port: String(port), save: "", appendonly: "no", ...settings };
    this.#server = new LocalServer({
      command: findProgram("redis-server") ?? "redis-server",
      args: Object.entries(all).flatMap(([name, value]) => [`--${name}`, value]),
      isReady: async () => (await this.ask("PING")) === "+PONG",
    });
  }

  /** @param settings as in redis.conf. */
  static async start(settings: Readonly<Record<string, string>> = {}): Promise<RedisServer> {
    const redis = new RedisServer(await freePort(), settings);
    await redis.start();
    return redis;
  }

  get url(): string {
    return `redis://127.0.0.1:${this.port}`;
  }

  get pid(): number | undefined {
    return this.#server.pid;
  }

  get hasEnded(): boolean {
    return this.#server.hasEnded;
  }

  /** Restarts the server after `stop` or `kill`. */
  start(): Promise<void> {
    return this.#server.start();
  }

  async stop(): Promise<void> {
    await this.#server.stop();
  }

  async kill(): Promise<void> {
    await this.#server.stop("SIGKILL");
  }

  /** Suspends the server. Connections stay open but get no response. */
  freeze(): void {
    this.#server.signal("SIGSTOP");
  }

  thaw(): void {
    this.#server.signal("SIGCONT");
  }

  async dispose(): Promise<void> {
    await this.kill();
  }

  /** Sends one space-separated command. Returns the reply's text, or a status such as "+OK". */
  ask(command: string, withinMs = 1_000): Promise<string> {
    return new Promise((resolve, reject) => {
      let answer = "";
      const socket = connect(this.port, "127.0.0.1", () => socket.write(`${command}\r\n`));
      socket.setTimeout(withinMs, () => socket.destroy(new Error("Redis does not answer")));
      socket.setEncoding("latin1").on("data", (text: string) => {
        answer += text;
        const [line = "", length] = /^(?:\$(\d+)|.*)\r\n/.exec(answer) ?? [];
        const end = line.length + Number(length ?? 0);
        if (line === "" || answer.length < end) return;
        socket.destroy();
        resolve(length === undefined ? line.trimEnd() : answer.slice(line.length, end));
      });
      socket.once("error", reject);
      socket.once("end", () => reject(new Error("Redis hung up")));
    });
  }
}
