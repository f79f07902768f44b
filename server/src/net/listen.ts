/** Starts a server and resolves with its port, or rejects with the system error. */
import type { Server } from "node:net";

/**
 * The accept queue. When a relay of a cluster dies, thousands of clients arrive at once, and one
 * that finds the queue full retries only after a second (RFC 6298). Linux allows 4,096
 * (`net.core.somaxconn`).
 */
const backlog = 4_096;

export function listen(server: Server, port: number, host: string): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen({ port, host, backlog }, () => {
      server.off("error", reject);
      const address = server.address();
      if (address === null || typeof address === "string")
        reject(new Error("the server is not listening on a TCP port"));
      else resolve(address.port);
    });
  });
}
