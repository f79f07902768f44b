/** Yjs rooms with standard, unmodified clients. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { RunningRelay } from "@skein/server/serve.ts";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import type * as Y from "yjs";
import { startRelay, startRelayProcess, yjsRooms } from "../../support/relay.ts";
import { until, YjsEditor } from "../../support/yjs-editor.ts";

let relay: RunningRelay;
let nextRoom = 0;
const newRoom = (): string => `room ${nextRoom++}/ä`;

beforeAll(async () => {
  relay = await startRelay({
    limits: { yjsTickMs: 20 },
    yjs: yjsRooms(),
  });
});
afterEach(() => YjsEditor.closeAll());
afterAll(() => relay.close());

const editor = (room: string, options: { version?: 1 | 3; doc?: Y.Doc } = {}): YjsEditor =>
  new YjsEditor({ port: relay.port, room, ...options });

describe("a Yjs room", () => {
  it("is edited by clients of y-websocket 3 and 1.5 together", async () => {
    const room = newRoom();
    const ana = await editor(room, { version: 3 }).synced();
    const ben = await editor(room, { version: 1 }).synced();
    ana.write("from three");
    await until(() => ben.text === "from three");
    ben.write(", and one");
    await until(() => ana.text === "from three, and one");
    ana.doc.getText("text").delete(0, 5);
    await until(() => ben.text === "three, and one");
    expect(ana.text).toBe(ben.text);
  });

  it("sends a new client the whole document before it reports being synced", async () => {
    const room = newRoom();
    const ana = await editor(room).synced();
    for (const letter of "typed letter by letter") ana.write(letter);
    const ben = await editor(room).synced();
    expect(ben.text).toBe("typed letter by letter");
  });

  it("delivers a 12 MB document to connected and new clients", async () => {
    const room = newRoom();
    const [ana, ben] = await Promise.all([editor(room).synced(), editor(room).synced()]);
    ana.write("x".repeat(12_000_000));
    await until(() => ben.text.length === ana.text.length);
    const cem = await editor(room).synced();
    expect(cem.text.length).toBe(ana.text.length);
  });

  it("merges two clients' offline edits", async () => {
    const room = newRoom();
    const ana = await editor(room).synced();
    const ben = await editor(room, { version: 1 }).synced();
    ana.write("both know this. ");
    await until(() => ben.text === ana.text);
    ana.provider.disconnect();
    ben.provider.disconnect();
    ana.write("Ana was away. ");
    ben.write("So was Ben. ");
    ana.doc.getText("text").delete(0, 5);
    ana.provider.connect();
    ben.provider.connect();
    await until(() => ana.text.includes("Ben") && ben.text.includes("Ana"));
    expect(ana.text).toBe(ben.text);
    expect(ana.text.startsWith("know this")).toBe(true);
  });
});

describe("a message", () => {
  it("that is too long is refused without affecting other clients", async () => {
    const strict = await startRelay({
      limits: { yjsMessageBytesMax: 100_000 },
      yjs: yjsRooms(),
    });
    try {
      const guest = () => new YjsEditor({ port: strict.port, room: "r" }).synced();
      const [ana, ben] = [await guest(), await guest()];
      const closed = new Promise((resolve) => ana.provider.once("connection-close", resolve));
      ana.write("x".repeat(100_000));
      expect(await closed).toMatchObject({ code: 1009 });
      ana.close();
      ben.write("still here");
      expect((await guest()).text).toBe("still here");
    } finally {
      await strict.close();
    }
  });
});

describe("awareness", () => {
  it("shows connected clients, also to new ones, until they leave", async () => {
    const room = newRoom();
    const ana = await editor(room).synced();
    ana.provider.awareness.setLocalStateField("name", "Ana");
    const ben = await editor(room, { version: 1 }).synced();
    ben.provider.awareness.setLocalStateField("name", "Ben");
    await until(() => ana.present.length === 2 && ben.present.length === 2);
    expect(ana.present).toEqual(["Ana", "Ben"]);
    // Without a close frame, as when a laptop is shut.
    ben.provider.ws?.close();
    ben.provider.shouldConnect = false;
    await until(() => ana.present.length === 1);
  });

  it("shows a client again immediately after it reconnects", async () => {
    const room = newRoom();
    const ana = await editor(room).synced();
    const ben = await editor(room).synced();
    ben.provider.awareness.setLocalStateField("name", "Ben");
    await until(() => ana.present.length === 1);
    ben.provider.ws?.close();
    await until(() => ana.present.length === 0);
    await until(() => ana.present.length === 1);
    expect(ana.present).toEqual(["Ben"]);
  });

  it("shows the other clients to a reconnected one without waiting for their renewal", async () => {
    const room = newRoom();
    const [ana, ben] = [await editor(room).synced(), await editor(room, { version: 1 }).synced()];
    ana.write("they know each other");
    ana.provider.awareness.setLocalStateField("name", "Ana");
    await until(() => ben.present.length === 1 && ben.text === ana.text);
    ben.provider.disconnect();
    await until(() => ben.present.length === 0);
    ben.provider.connect();
    await until(() => ben.present.length === 1);
    expect(ben.present).toEqual(["Ana"]);
    // By themselves clients renew every 15 s.
  }, 12_000);
});

describe("a Yjs room with a token", () => {
  it("admits clients with the token, and denies permission to others", async () => {
    const guarded = await startRelay({
      yjs: yjsRooms({ access: { mode: "token", token: "open sesame" } }),
    });
    try {
      const { port } = guarded;
      const ana = await new YjsEditor({ port, room: "r", token: "open sesame" }).synced();
      const mallory = new YjsEditor({ port, room: "r", token: "open says me" });
      const closed = new Promise((resolve) => mallory.provider.once("closed", resolve));
      expect(await closed).toMatchObject({ code: 4401 });
      ana.write("private");
      expect(mallory.provider.synced).toBe(false);
    } finally {
      await guarded.close();
    }
  });
});

describe("a relay with disk storage", () => {
  it("restores a room after being killed, and accepts the edits made meanwhile", async () => {
    const folder = mkdtempSync(join(tmpdir(), "skein-yjs-"));
    const settings = { SKEIN_DATA: folder, SKEIN_YJS: "open" };
    const first = await startRelayProcess(settings);
    const { port } = first;
    try {
      const ana = await new YjsEditor({ port, room: "r" }).synced();
      ana.write("before");
      const ben = await new YjsEditor({ port, room: "r", version: 1 }).synced();
      await until(() => ben.text === "before");
      await first.relay.kill("SIGKILL");
      await until(() => !ana.provider.synced);
      ana.write(", meanwhile");
      const second = await startRelayProcess({ ...settings, SKEIN_PORT: `${port}` });
      try {
        await until(() => ben.text === "before, meanwhile");
        const cem = await new YjsEditor({ port, room: "r" }).synced();
        expect(cem.text).toBe("before, meanwhile");
      } finally {
        await second.relay.kill("SIGTERM");
      }
    } finally {
      await first.relay.kill("SIGKILL");
      rmSync(folder, { recursive: true });
    }
  });
});
