/** HAProxy with the configuration that is shipped (server/deploy/haproxy.cfg), in front of three relays. */
import { join } from "node:path";
import { freePort } from "./free-port.ts";
import { findProgram, LocalServer } from "./local-server.ts";

const configuration = join(import.meta.dirname, "../../server/deploy/haproxy.cfg");

/** Ports on 127.0.0.1. */
export type RelayPorts = readonly [number, number, number];

export interface HaproxyOptions {
  readonly port: number;
  readonly relays: RelayPorts;
  /** Routes devices that share a space to the same relay. */
  readonly bySpace?: boolean;
}

/** A relay as HAProxy sees it. */
export interface ServerState {
  /** "UP", "DOWN", "NOLB" (accepts no new connections), or a transitional state. */
  readonly status: string;
  readonly connections: number;
}

export class Haproxy {
  readonly #statsPort: number;
  readonly #server: LocalServer;

  static async start(options: HaproxyOptions): Promise<Haproxy> {
    const haproxy = new Haproxy(options, await freePort());
    await haproxy.#server.start();
    return haproxy;
  }

  private constructor({ port, relays, bySpace = false }: HaproxyOptions, statsPort: number) {
    this.#statsPort = statsPort;
    const [one, two, three] = relays.map((relay) => `127.0.0.1:${relay}`);
    this.#server = new LocalServer({
      command: findProgram("haproxy") ?? "haproxy",
      args: ["-db", "-f", configuration],
      env: {
        SKEIN_LISTEN: `127.0.0.1:${port}`,
        SKEIN_STATS: `127.0.0.1:${statsPort}`,
        // Changing its user would cancel the signal that ends it with the test.
        SKEIN_KEEP_USER: "1",
        SKEIN_RELAY_1: one,
        SKEIN_RELAY_2: two,
        SKEIN_RELAY_3: three,
        ...(bySpace && { SKEIN_BY_SPACE: "1" }),
      },
      isReady: async () => (await this.relays()).length === relays.length,
    });
  }

  /** The URL of the statistics page. */
  get address(): string {
    return `http://127.0.0.1:${this.#statsPort}/`;
  }

  /** Recent log output, which shows which relays were marked down and why. */
  get output(): string {
    return this.#server.output;
  }

  async relays(): Promise<readonly ServerState[]> {
    const answer = await fetch(`${this.address};csv`);
    const [names = "", ...rows] = (await answer.text()).split("\n");
    const columns = names.replace(/^# /, "").split(",");
    const at = (row: string, column: string): string =>
      row.split(",")[columns.indexOf(column)] ?? "";
    return rows
      .filter((row) => at(row, "pxname") === "relays" && at(row, "svname").startsWith("relay"))
      .map((row) => ({ status: at(row, "status"), connections: Number(at(row, "scur")) }));
  }

  async stop(): Promise<void> {
    await this.#server.stop();
  }
}
