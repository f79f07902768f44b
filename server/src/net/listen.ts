/** Resolves with the port once the server listens; rejects with the system's error if it cannot. */
import type { Server } from "node:net";

/**
 * Connections that wait to be taken. When a relay of a fleet dies, thousands come at once, and who finds no
 * room tries again only after a second (RFC 6298). Linux allows 4,096 (`net.core.somaxconn`).
 */
const backlog = 4_096;

export function listen(server: Server, port: number, host: string): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen({ port, host, backlog }, () => {
      server.off("error", reject);
      const address = server.address();
      if (address === null || typeof address === "string") reject(new Error("no TCP port"));
      else resolve(address.port);
    });
  });
}
