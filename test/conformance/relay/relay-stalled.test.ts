import { once } from "node:events";
import { afterEach, expect, it, vi } from "vitest";
import { WebSocket } from "ws";
import type { RunningRelay } from "@skein/server/serve.ts";
import { MovableClock, startRelay, yjsRooms } from "../../support/relay.ts";
import { RelayClient, TestSpace } from "../../support/relay-client.ts";
import { until, YjsEditor } from "../../support/yjs-editor.ts";

let relay: RunningRelay | undefined;
afterEach(async () => {
  YjsEditor.closeAll();
  await relay?.close();
});

const mebibyte = 1_048_576;

it("buffers at most 2 MiB for a client that stops reading, and then disconnects it", async () => {
  const clock = new MovableClock();
  relay = await startRelay({ env: clock.env, limits: { closeMs: 50 } });
  const { sockets, port } = relay;
  const space = await TestSpace.found();
  const ana = await space.newReplica();
  const [author, reader] = [await RelayClient.connect(port), await RelayClient.connect(port)];
  for (const client of [author, reader]) {
    await client.greet();
    await client.enter(space, client === author ? [ana] : []);
  }
  await author.store(space, ana, await ana.write(1));
  await reader.nextOf("entries");
  reader.socket.pause();

  let most = 0;
  // More than all intermediate buffers hold together.
  for (let passed = 0; passed < 24; passed++) {
    for (let piece = 0; piece < 8; piece++) {
      const batch = await ana.write(2, { bodyBytes: 65_536 });
      expect(await author.store(space, ana, batch)).toBe(ana.length);
      most = Math.max(most, sockets.waitingBytes);
    }
  }
  expect(most).toBeLessThan(2 * mebibyte);

  for (let silent = 0; silent < 4; silent++) {
    clock.advance(20_000);
    author.send({ type: "ping", token: silent + 1 });
    await author.next("pong");
  }
  await vi.waitFor(() => expect(sockets.size).toBe(1), 5_000);
  expect(author.socket.readyState).toBe(author.socket.OPEN);
  await Promise.all([author.close(), reader.close()]);
}, 90_000);

it("disconnects a stalled Yjs client, while the other clients receive everything", async () => {
  relay = await startRelay({ yjs: yjsRooms(), limits: { closeMs: 50 } });
  const { sockets, port } = relay;
  const enter = () => new YjsEditor({ port, room: "r" }).synced();
  const [author, reader] = [await enter(), await enter()];
  const stalled = new WebSocket(`ws://127.0.0.1:${port}/yjs/r`);
  await once(stalled, "open");
  stalled.pause();
  await vi.waitFor(() => expect(sockets.size).toBe(3), 5_000);
  const lineOfReader = reader.provider.ws;

  let most = 0;
  // More than all intermediate buffers hold together, but below the room's size limit.
  for (let piece = 0; piece < 15 * 8 && sockets.size === 3; piece++) {
    author.doc.getArray("pieces").push([new Uint8Array(mebibyte / 8)]);
    await until(() => reader.doc.getArray("pieces").length > piece);
    most = Math.max(most, sockets.waitingBytes);
  }
  expect(most).toBeGreaterThan(mebibyte);
  expect(most).toBeLessThan(2 * mebibyte);
  await vi.waitFor(() => expect(sockets.size).toBe(2), 5_000);
  expect(reader.provider.ws).toBe(lineOfReader);
  stalled.terminate();
}, 90_000);

it("keeps a Yjs client connected that is slow to download a few images", async () => {
  relay = await startRelay({ yjs: yjsRooms(), limits: { closeMs: 50 } });
  const { sockets, port } = relay;
  const enter = () => new YjsEditor({ port, room: "r" }).synced();
  const [author, reader] = [await enter(), await enter()];
  const slow = new WebSocket(`ws://127.0.0.1:${port}/yjs/r`);
  await once(slow, "open");
  slow.pause();
  await vi.waitFor(() => expect(sockets.size).toBe(3), 5_000);
  let pictures = 0;
  while (sockets.waitingBytes < 4 * mebibyte && pictures < 15) {
    author.doc.getArray("pictures").push([new Uint8Array(mebibyte)]);
    pictures++;
    await until(() => reader.doc.getArray("pictures").length === pictures);
  }
  author.write("a word");
  const last = new Promise((resolve) => {
    slow.on("message", (data: Buffer) => data.includes("a word") && resolve("the word"));
    slow.on("close", resolve);
  });
  await until(() => reader.text === "a word");
  slow.resume();
  expect(await last).toBe("the word");
  slow.terminate();
}, 90_000);
