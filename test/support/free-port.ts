/**
 * Allocates ports for test servers, below the ephemeral range so that the OS never assigns them. A
 * process reserves a block for its lifetime by listening on the block's first port. Two test
 * processes therefore never get the same port, however late their servers start.
 */
import { createServer, type Server } from "node:net";

const [first, last, blockLength] = [10_000, 30_000, 50];

/** The unallocated ports of this process's block. */
let left: number[] = [];

/** Returns an unused port of 127.0.0.1, reserved for the caller. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = left.shift() ?? (await takeBlock());
    if (await isFree(port)) return port;
  }
}

/** Reserves a block and returns its first usable port. */
async function takeBlock(): Promise<number> {
  for (let attempt = 0; attempt < 200; attempt++) {
    const blocks = (last - first) / blockLength;
    const start = first + blockLength * Math.floor(Math.random() * blocks);
    const keeper = await listenOn(start);
    if (keeper === undefined) continue;
    keeper.unref();
    left = Array.from({ length: blockLength - 1 }, (_, index) => start + 1 + index);
    return left.shift() ?? start;
  }
  throw new Error("no free port was found");
}

export async function isFree(port: number): Promise<boolean> {
  const server = await listenOn(port);
  if (server === undefined) return false;
  await new Promise((resolve) => server.close(resolve));
  return true;
}

function listenOn(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(undefined));
    server.listen(port, "127.0.0.1", () => resolve(server));
  });
}
