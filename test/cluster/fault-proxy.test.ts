import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { afterEach, expect, test } from "vitest";
import { FaultProxy } from "../support/fault-proxy.ts";
import { freePort } from "../support/free-port.ts";

const closing: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

/** A client and the server's end of the same connection, with the proxy between them. */
async function through() {
  const target = await freePort();
  const server = createServer({ allowHalfOpen: true }, (socket) => socket.on("error", () => {}));
  server.listen(target, "127.0.0.1");
  await once(server, "listening");
  const port = await freePort();
  const proxy = await FaultProxy.open(target, port);
  const client = connect({ port, host: "127.0.0.1", allowHalfOpen: true });
  const [served] = (await once(server, "connection")) as [Socket];
  closing.push(
    () => server.close(),
    () => proxy.close(),
    () => client.destroy(),
  );
  for (const socket of [client, served]) socket.on("error", () => {});
  return { proxy, port, client, served, heard: listening(client), reached: listening(served) };
}

function listening(socket: Socket) {
  const all = { text: "", ended: false, closed: false };
  socket.setEncoding("latin1");
  socket.on("data", (text: string) => (all.text += text));
  socket.on("end", () => (all.ended = true));
  socket.on("close", () => (all.closed = true));
  return all;
}

const expectSoon = (what: () => unknown) => expect.poll(what, { timeout: 5_000, interval: 5 });
const aWhile = () => new Promise((resolve) => setTimeout(resolve, 60));

test("the proxy forwards data in both directions, and the end of the stream", async () => {
  const { client, served, heard, reached } = await through();
  const long = "x".repeat(3_000_000);
  client.write("up");
  served.write(long);
  served.end();
  await expectSoon(() => heard.text.length).toBe(long.length);
  await expectSoon(() => heard.ended).toBe(true);
  client.end(" and on");
  await expectSoon(() => reached).toMatchObject({ text: "up and on", ended: true });
});

test("the proxy delays data by the configured latency and keeps its order", async () => {
  const { proxy, client, reached } = await through();
  proxy.set({ latencyMs: 150 });
  client.write("slow ");
  await aWhile();
  expect(reached.text).toBe("");
  proxy.set({});
  client.write("then fast");
  await expectSoon(() => reached.text).toBe("slow then fast");
});

test("the proxy limits bandwidth", async () => {
  const { proxy, client, served, heard } = await through();
  proxy.set({ bytesPerSecond: 100_000 });
  client.write("go");
  const startMs = performance.now();
  served.write("x".repeat(20_000));
  await expectSoon(() => heard.text.length).toBe(20_000);
  expect(performance.now() - startMs).toBeGreaterThan(150);
});

test("the proxy sends buffered data at full speed once the bandwidth limit is removed", async () => {
  const { proxy, client, reached } = await through();
  proxy.set({ bytesPerSecond: 1 });
  client.write("an hour long".repeat(300));
  await aWhile();
  proxy.set({});
  client.end("");
  await expectSoon(() => reached).toMatchObject({ ended: true });
});

test("the proxy drops data in one direction without affecting the other", async () => {
  const { proxy, client, served, heard, reached } = await through();
  proxy.set({ swallows: "up" });
  client.write("lost");
  served.write("heard");
  await expectSoon(() => heard.text).toBe("heard");
  await aWhile();
  expect(reached.text).toBe("");
});

test("the proxy stops reading from the server until the stall is cleared", async () => {
  const { proxy, served, heard } = await through();
  proxy.set({ stallsReader: true });
  const long = "x".repeat(30_000_000);
  served.write(long);
  await aWhile();
  expect(served.writableLength).toBeGreaterThan(0);
  proxy.set({});
  await expectSoon(() => heard.text.length).toBe(long.length);
});

test("the proxy leaves the client's connection half-open after closing the server's side", async () => {
  const { proxy, client, served, heard, reached } = await through();
  proxy.halfOpen();
  await expectSoon(() => reached.closed || reached.ended).toBe(true);
  served.destroy();
  client.write("anybody?");
  await aWhile();
  expect(heard).toEqual({ text: "", ended: false, closed: false });
});

test("the proxy cuts a connection in the middle of the server's data", async () => {
  const { proxy, served, heard } = await through();
  proxy.cutAfter(5);
  served.write("one two three");
  await expectSoon(() => heard.closed).toBe(true);
  expect(heard.text).toBe("one t");
});

test.runIf(process.platform === "linux")(
  "the proxy accepts many simultaneous connections within a few event loop iterations",
  async () => {
    const { proxy, port } = await through();
    const many = Array.from({ length: 24 }, () => connect({ port, host: "127.0.0.1" }));
    closing.push(() => many.forEach((each) => each.destroy()));
    for (const each of many) each.on("error", () => {});
    for (let turn = 0; turn < 6; turn++) await new Promise((resolve) => setImmediate(resolve));
    expect(proxy.connectionCount).toBeGreaterThan(12);
  },
);
