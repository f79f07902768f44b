import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { afterEach, expect, test } from "vitest";
import { systemEnv } from "../../base/system-env.ts";
import { Database } from "./database.ts";

const sockets = new Set<Socket>();

/** Accepts every login and then stops responding, like a machine that dies at that moment. */
const server = createServer((socket) => {
  sockets.add(socket);
  socket.on("error", () => {});
  socket.once("data", () => socket.write(Buffer.from("R\0\0\0\b\0\0\0\0Z\0\0\0\x05I", "latin1")));
});

afterEach(() => {
  for (const socket of sockets) socket.destroy();
  server.close();
});

test("calls fail by their deadline when the database stops responding after login", async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const url = `postgresql://skein@127.0.0.1:${port}/skein`;
  const database = new Database({ url, clock: systemEnv.clock, deadlineMs: 50 });
  for (let call = 0; call < 3; call++) {
    await expect(database.ping(false)).rejects.toMatchObject({ name: "StoreUnavailable" });
  }
  await database.close();
});
