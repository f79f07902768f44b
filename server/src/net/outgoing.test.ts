import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { afterEach, expect, test, vi } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import { BatchDelay } from "./batch-delay.ts";
import { Outgoing, type Outlet, paces } from "./outgoing.ts";

const over: (() => void)[] = [];
afterEach(() => {
  for (const end of over.splice(0)) end();
});

/** A real WebSocket with its send queue, and a record of its writes. */
interface Reader {
  readonly ws: WebSocket;
  readonly socket: Duplex;
  readonly outlet: Outlet;
  readonly writes: Uint8Array[];
  readonly client: WebSocket;
  readonly heard: Buffer[];
}

async function open(count: number, delay?: BatchDelay): Promise<Reader[]> {
  const outgoing = new Outgoing(delay);
  const server = createServer();
  const sockets = new WebSocketServer({ noServer: true, perMessageDeflate: false });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  over.push(() => {
    server.closeAllConnections();
    server.close();
  });
  const { port } = server.address() as AddressInfo;
  const readers: Reader[] = [];
  const clients: Pick<Reader, "client" | "heard">[] = [];
  server.on("upgrade", (request, socket, head) => {
    const writes: Uint8Array[] = [];
    sockets.handleUpgrade(request, socket, head, (ws) => {
      const write = socket.write.bind(socket);
      socket.write = (bytes: Uint8Array, done?: unknown) => {
        writes.push(bytes);
        return write(bytes, done as undefined);
      };
      const client = clients[readers.length];
      if (client === undefined) throw new Error("nobody asked");
      readers.push({ ws, socket, outlet: outgoing.outlet(ws, socket), writes, ...client });
    });
  });
  for (let index = 0; index < count; index++) {
    const client = new WebSocket(`ws://127.0.0.1:${port}`);
    const heard: Buffer[] = [];
    client.on("message", (data: Buffer) => heard.push(data));
    clients.push({ client, heard });
    over.push(() => client.terminate());
    await once(client, "open");
  }
  return readers;
}

const bytes = (length: number, fill = 7): Uint8Array => new Uint8Array(length).fill(fill);

test("messages of any length arrive separately", async () => {
  const [reader] = await open(1);
  const sent = [0, 1, 125, 126, 65_535, 65_536, 200_000, 3].map((length) => bytes(length, length));
  for (const message of sent) reader?.outlet.send(message, paces.news);
  reader?.outlet.close(1000);
  await once(reader?.client as WebSocket, "close");
  expect(reader?.heard.map((each) => new Uint8Array(each))).toEqual(sent);
});

test("messages queued together go out in one socket write per client, and clients that get the same bytes share one buffer", async () => {
  const readers = await open(3);
  for (const message of [bytes(10), bytes(20)]) {
    for (const { outlet } of readers) outlet.send(message, paces.news);
  }
  expect(readers.map(({ outlet }) => outlet.waitingBytes)).toEqual([34, 34, 34]);
  expect(readers.map(({ writes }) => writes.length)).toEqual([0, 0, 0]);
  await new Promise((resolve) => setImmediate(resolve));
  expect(readers.map(({ writes }) => writes.length)).toEqual([1, 1, 1]);
  expect(readers[1]?.writes[0]).toBe(readers[0]?.writes[0]);
  expect(readers[2]?.writes[0]).toBe(readers[0]?.writes[0]);
});

const turn = () => new Promise((resolve) => setImmediate(resolve));

/**
 * A client whose relay sent the given number of messages in the last second. The clock is frozen.
 */
async function afterSecondOf(messages: number, utilization = 1) {
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  over.push(() => void vi.useRealTimers());
  const [reader] = await open(1, new BatchDelay(() => performance.now() * (1 - utilization)));
  if (reader === undefined) throw new Error("no reader");
  for (let tenth = 0; tenth < 10; tenth++) {
    vi.advanceTimersByTime(100);
    for (let left = messages / 10; left > 0; left--) reader.outlet.send(bytes(0), paces.answer);
    await turn();
  }
  reader.writes.length = 0;
  const send = async (length: number, pace: keyof typeof paces): Promise<void> => {
    reader.outlet.send(bytes(length), paces[pace]);
    await turn();
  };
  return { send, outlet: reader.outlet, lengths: () => reader.writes.map(({ length }) => length) };
}

test("a lightly loaded relay delays no message", async () => {
  const { send, lengths } = await afterSecondOf(100);
  for (const pace of ["news", "news", "lossy", "lossy"] as const) await send(1, pace);
  expect(lengths()).toEqual([3, 3, 3, 3]);
});

test("a relay with many messages and CPU time to spare delays nothing", async () => {
  const { send, lengths } = await afterSecondOf(45_000, 0.6);
  for (const pace of ["news", "news", "lossy", "lossy"] as const) await send(1, pace);
  expect(lengths()).toEqual([3, 3, 3, 3]);
});

test("a busy relay pauses after a flush, and batches new messages into one write", async () => {
  const { send, lengths } = await afterSecondOf(10_000);
  await send(10, "news");
  vi.advanceTimersByTime(10);
  for (let message = 0; message < 3; message++) await send(10, "news");
  expect(lengths()).toEqual([12]);
  vi.advanceTimersByTime(10);
  expect(lengths()).toEqual([12, 36]);
});

test("a connection's time of writing is set when a queued message is flushed, not when it is queued", async () => {
  const { send, outlet } = await afterSecondOf(10_000);
  await send(10, "news");
  outlet.writtenAtMs = -1;
  await send(10, "news");
  expect(outlet.writtenAtMs).toBe(-1);
  vi.advanceTimersByTime(20);
  expect(outlet.writtenAtMs).not.toBe(-1);
});

test("a reply is sent immediately, together with the queued messages", async () => {
  const { send, lengths } = await afterSecondOf(10_000);
  for (const pace of ["news", "news", "answer", "answer"] as const) await send(1, pace);
  expect(lengths()).toEqual([3, 6, 3]);
});

test("a busy relay holds back low-priority messages longer, but sends them along with the next normal message", async () => {
  const { send, lengths } = await afterSecondOf(10_000);
  await send(1, "lossy");
  await send(2, "lossy");
  vi.advanceTimersByTime(16);
  expect(lengths()).toEqual([3]);
  await send(3, "news");
  expect(lengths()).toEqual([3, 9]);
  await send(4, "lossy");
  vi.advanceTimersByTime(34);
  expect(lengths()).toEqual([3, 9, 6]);
});

test("a client's backlog grows while it does not read, includes an overhead per write, and empties when it resumes", async () => {
  const [reader] = await open(1);
  if (reader === undefined) throw new Error("no reader");
  const { outlet, client, socket, writes } = reader;
  outlet.send(bytes(1_000), paces.news);
  expect(outlet.isBehindBy(100)).toBe(false);
  client.pause();
  while (!outlet.isBehindBy(100_000)) outlet.send(bytes(200_000), paces.news);
  expect(socket.writableLength).toBeGreaterThan(100_000);
  outlet.send(bytes(10), paces.news);
  outlet.flush();
  expect(writes.at(-1)?.buffer.byteLength).toBe(12);

  const before = outlet.waitingBytes;
  for (let letter = 0; letter < 100; letter++) {
    outlet.send(bytes(10), paces.news);
    outlet.flush();
  }
  expect(outlet.waitingBytes - before).toBeGreaterThan(100 * 300);
  client.resume();
  await vi.waitFor(() => expect(outlet.waitingBytes).toBe(0), 8_000);
});

test("three clients that broadcast each receive the other two's messages in order", async () => {
  const readers = await open(3);
  readers.forEach((_, author) => {
    const message = bytes(1, author);
    readers.forEach(({ outlet }, index) => {
      if (index !== author) outlet.send(message, paces.news);
    });
  });
  for (const { outlet } of readers) outlet.close(1000);
  await Promise.all(readers.map(({ client }) => once(client, "close")));
  expect(readers.map(({ heard }) => heard.map((each) => each[0]))).toEqual([
    [1, 2],
    [0, 2],
    [0, 1],
  ]);
});

test("nothing is written after the client's close frame", async () => {
  const [reader] = await open(1);
  if (reader === undefined) throw new Error("no reader");
  reader.outlet.send(bytes(5), paces.news);
  reader.client.close(1000);
  // The reply to a close frame is sent as soon as that frame is read.
  while (reader.ws.readyState === WebSocket.OPEN) {
    await new Promise((resolve) => setImmediate(resolve));
  }
  const before = reader.writes.length;
  reader.outlet.send(bytes(5), paces.news);
  reader.outlet.flush();
  expect(reader.writes.length).toBe(before);
});
