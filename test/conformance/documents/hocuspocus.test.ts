import { once } from "node:events";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket } from "ws";
import * as Y from "yjs";
import { withKey } from "@skein/server/yjs/hocuspocus-protocol.ts";
import { closeCodes, encodeStep1, encodeUpdate } from "@skein/server/yjs/protocol.ts";
import { hocuspocusEditor, hocuspocusSocket } from "../../support/hocuspocus-editor.ts";
import { type RelayStage, startRelay, yjsRooms } from "../../support/relay.ts";
import { until, YjsEditor } from "../../support/yjs-editor.ts";

afterEach(() => YjsEditor.closeAll());

const token = "the-token-of-this-relay";
const withToken = () => yjsRooms({ access: { mode: "token", token } });

async function start(stage: RelayStage = {}) {
  const relay = await startRelay({ yjs: yjsRooms(), ...stage });
  onTestFinished(() => relay.close());
  return relay;
}

async function rawSocket(port: number, path = "/yjs") {
  const socket = new WebSocket(`ws://127.0.0.1:${port}${path}`);
  const received: unknown[] = [];
  socket.on("message", (data) => received.push(data));
  await once(socket, "open");
  return { socket, received, closed: once(socket, "close").then(([code]) => Number(code)) };
}

function updateWith(text: string) {
  const doc = new Y.Doc();
  doc.getText("text").insert(0, text);
  return encodeUpdate(Y.encodeStateAsUpdate(doc));
}

test("documents that share a socket keep separate content, and closing one leaves the others working", async () => {
  const { port, sockets } = await start();
  const socket = hocuspocusSocket(port);
  const [a, b] = [hocuspocusEditor(socket, "a"), hocuspocusEditor(socket, "b")];
  const twin = hocuspocusEditor(socket, "a", { sessionAwareness: true });
  a.text.insert(0, "first");
  await until(() => twin.text.length > 0 && a.isSaved() && b.isSaved());
  expect([twin.text.toJSON(), b.text.toJSON(), sockets.size]).toEqual(["first", "", 1]);
  const watcher = new YjsEditor({ port, room: "a" });
  a.provider.setAwarenessField("name", "Ana");
  await until(() => watcher.present.length === 1);
  a.provider.detach();
  await expect.poll(() => watcher.present, { timeout: 10_000 }).toEqual([]);
  b.provider.sendStateless("ignored");
  b.text.insert(0, "second");
  b.provider.forceSync();
  await until(b.isSaved);
  expect((await new YjsEditor({ port, room: "b" }).synced()).text).toBe("second");
});

test("a change counts as synced only once it is stored", async () => {
  const yjs = yjsRooms();
  const { port } = await start({ yjs });
  const ana = hocuspocusEditor(hocuspocusSocket(port), "a");
  const ben = await new YjsEditor({ port, room: "a" }).synced();
  await until(ana.isSaved);
  const disk = Promise.withResolvers<void>();
  const append = yjs.store.append.bind(yjs.store);
  vi.spyOn(yjs.store, "append").mockImplementation((...args) =>
    disk.promise.then(() => append(...args)),
  );
  ana.text.insert(0, "a");
  await until(() => ben.text === "a");
  ben.write("b");
  await until(() => ana.text.length === 2);
  expect(ana.provider.unsyncedChanges).toBe(1);
  disk.resolve();
  await until(ana.isSaved);
});

test("clients see each other's cursors again promptly after reconnecting", async () => {
  const { port, sockets } = await start({ limits: { yjsTickMs: 50 } });
  const [ana, ben] = [
    hocuspocusEditor(hocuspocusSocket(port), "a"),
    hocuspocusEditor(hocuspocusSocket(port), "a"),
  ];
  ana.provider.setAwarenessField("name", "Ana");
  ben.provider.setAwarenessField("name", "Ben");
  ana.text.insert(0, "a");
  const seen = () => `${ana.present()} ${ben.present()}`;
  await until(() => seen() === "Ana,Ben Ana,Ben" && ben.text.length === 1);
  await new Promise((resolve) => {
    for (const { provider } of [ana, ben]) provider.on("close", resolve);
    sockets.sendAway(1, () => 0);
  });
  await expect.poll(seen, { timeout: 10_000 }).toBe("Ana,Ben Ana,Ben");
});

test("each document needs the access token, either as a provider option or in the URL", async () => {
  const { port } = await start({ yjs: withToken() });
  const socket = hocuspocusSocket(port);
  const ana = hocuspocusEditor(socket, "a", { token });
  ana.text.insert(0, "secret");
  await until(ana.isSaved);
  expect(ana.provider.authorizedScope).toBe("read-write");
  const wrong = hocuspocusEditor(socket, "a", { token: "wrong", sessionAwareness: true });
  expect(await wrong.denied).toMatch(/need its token/);
  wrong.text.insert(0, "unwanted");
  ana.text.insert(0, "a ");
  await until(ana.isSaved);
  const ben = hocuspocusEditor(hocuspocusSocket(port, `?token=${token}`), "a");
  await until(ben.isSaved);
  expect([ben.text.toJSON(), wrong.text.toJSON()]).toEqual(["a secret", "unwanted"]);
});

test("a socket that sends no token gets no data and is closed", async () => {
  const { port } = await start({ yjs: withToken(), limits: { yjsTokenWithinMs: 200 } });
  const { socket, received, closed } = await rawSocket(port);
  socket.send(withKey("a", encodeStep1(new Map())));
  expect([await closed, received]).toEqual([closeCodes.denied, []]);
});

test("when one document is refused for exceeding a limit, another on the same WebSocket still saves", async () => {
  const { port } = await start({
    limits: { yjsDocumentsPerSocketMax: 2, yjsDocumentBytesMax: 500 },
  });
  const socket = hocuspocusSocket(port);
  const [a, b] = [hocuspocusEditor(socket, "a"), hocuspocusEditor(socket, "b")];
  expect(await hocuspocusEditor(socket, "c").denied).toMatch(/At most 2 documents/);
  expect(await hocuspocusEditor(socket, "x".repeat(201)).denied).toMatch(/1 to 200/);
  await until(b.isSaved);
  b.text.insert(0, "x".repeat(600));
  expect(await b.denied).toMatch(/quota/);
  a.text.insert(0, "fits");
  await until(a.isSaved);
  expect(b.isSaved()).toBe(false);
});

test("an idle socket is kept alive, and a malformed message closes it", async () => {
  const { port } = await start({ limits: { yjsSilenceMs: 10 } });
  const { socket, received, closed } = await rawSocket(port);
  await until(() => received.length > 0);
  socket.send(Uint8Array.of(200));
  expect(await closed).toBe(closeCodes.malformed);
});

test("a Yjs message of 15 MB is accepted in fragments of 128 KiB", async () => {
  const { port } = await start({ limits: { yjsCompactBytes: 1e9 } });
  const reader = await new YjsEditor({ port, room: "a" }).synced();
  const { socket } = await rawSocket(port, "/yjs/a");
  const [message, size] = [updateWith("x".repeat(15_000_000)), 131_072];
  for (let at = 0; at < message.length; at += size) {
    socket.send(message.subarray(at, at + size), { fin: at + size >= message.length });
  }
  await until(() => reader.text !== "" || socket.readyState !== socket.OPEN);
  expect(reader.text.length).toBe(15_000_000);
});
