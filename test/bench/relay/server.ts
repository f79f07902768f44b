/**
 * `server.ts KIND FOLDER` runs one of the compared servers. It sends its port to the parent over
 * IPC, and then reports its resource use on request.
 */
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Server as Hocuspocus } from "@hocuspocus/server";
import { type WebSocket, WebSocketServer } from "ws";
import { freePort } from "../../support/free-port.ts";

export type ServerKind = "bare" | "skein" | "y-websocket" | "hocuspocus";

/** What a server process has used since it began. */
export interface Usage {
  readonly cpuMs: number;
  /** Objects and buffers. Counts only live ones if garbage collection was requested. */
  readonly heapBytes: number;
  readonly rssBytes: number;
}

const starters: Record<ServerKind, (folder: string) => Promise<number>> = {
  bare: async () => listen(broadcast),

  /** The real relay program, with its data in the folder. */
  async skein(folder) {
    const port = await freePort();
    Object.assign(process.env, {
      SKEIN_HOST: "127.0.0.1",
      SKEIN_PORT: String(port),
      SKEIN_DATA: folder,
      SKEIN_LIMITS: "off",
      SKEIN_YJS: "open",
      SKEIN_LOG: "error",
      SKEIN_SESSIONS: "20000",
    });
    process.argv.length = 2;
    await import("@skein/server/main.ts");
    return port;
  },

  async "y-websocket"(folder) {
    process.env["YPERSISTENCE"] = join(folder, "leveldb");
    const require = createRequire(import.meta.url);
    const { setupWSConnection } = require("y-websocket-1/bin/utils") as {
      setupWSConnection: (ws: WebSocket, request: unknown) => void;
    };
    return listen((sockets) => sockets.on("connection", setupWSConnection));
  },

  async hocuspocus() {
    const server = new Hocuspocus({ port: 0, address: "127.0.0.1", quiet: true });
    await server.listen();
    return server.address.port;
  },
};

/** The lower bound: forwards each message to the rest of the room without parsing it. */
function broadcast(sockets: WebSocketServer): void {
  const rooms = new Map<string, Set<WebSocket>>();
  sockets.on("connection", (ws, { url = "" }) => {
    const room = rooms.get(url) ?? new Set();
    rooms.set(url, room.add(ws));
    ws.on("message", (data) => {
      for (const other of room) if (other !== ws) other.send(data);
    });
    ws.on("close", () => room.delete(ws));
  });
}

async function listen(speak: (sockets: WebSocketServer) => void): Promise<number> {
  const server = createServer();
  speak(new WebSocketServer({ server, perMessageDeflate: false }));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return (server.address() as AddressInfo).port;
}

function usage(collects: boolean): Usage {
  // Also release the memory that V8 reserves after a burst.
  if (collects) globalThis.gc?.({ type: "major", execution: "sync", flavor: "last-resort" });
  const { user, system } = process.cpuUsage();
  const { heapUsed, external, rss } = process.memoryUsage();
  return { cpuMs: (user + system) / 1_000, heapBytes: heapUsed + external, rssBytes: rss };
}

const [kind, folder] = process.argv.slice(2);
const start = starters[kind as ServerKind];
const port = await start(folder ?? "");
process.on("message", (question) => process.send?.(usage(question === "live")));
process.on("disconnect", () => process.exit(0));
process.send?.({ port });
