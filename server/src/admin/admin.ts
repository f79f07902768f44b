/**
 * The HTTP server for Prometheus metrics, on its own port. It has no per-address limits and must
 * stay private, so it listens on loopback by default.
 */
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { answerText, isRead, refuseMethod } from "../net/answers.ts";
import { listen } from "../net/listen.ts";
import type { Log } from "../base/log.ts";
import type { Metrics } from "./metrics.ts";
import { createServer } from "../net/node-http.ts";

export class Admin {
  readonly port: number;
  readonly #server: Server;
  readonly #log: Log;
  #metrics: Metrics | undefined;

  /** Resolves once the server is listening, or rejects with the system error. */
  static async open({ host, port }: Readonly<{ host: string; port: number }>, log: Log) {
    const server = createServer();
    const admin = new Admin(server, await listen(server, port, host), log);
    server.on("request", (request, response) => {
      admin.#answer(request, response).catch((error: unknown) => {
        admin.#log.error({ error }, "metrics failed");
        response.destroy();
      });
    });
    return admin;
  }

  private constructor(server: Server, port: number, log: Log) {
    this.#server = server;
    this.port = port;
    this.#log = log;
  }

  /** Starts serving metrics. Until then, requests get a 503. */
  show(metrics: Metrics): void {
    this.#metrics = metrics;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (!isRead(request)) return refuseMethod(response, "GET, HEAD");
    if (request.url !== "/metrics")
      return answerText(response, 404, "Not found. Metrics are at /metrics.");
    if (this.#metrics === undefined) return answerText(response, 503, "The relay is starting.");
    const text = await this.#metrics.text();
    response.setHeader("Content-Type", this.#metrics.contentType);
    response.writeHead(200).end(text);
    return undefined;
  }
}
