/**
 * Tests how clients are routed to relays, and that sync works on any of them. One cluster has two
 * HAProxy instances: one balances by fewest connections, the other by space. The last two tests run
 * concurrently because one of them waits a minute.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { failoverAddress, type RelayOrigin } from "@skein/client/transport/address.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { FaultProxy } from "../support/fault-proxy.ts";
import { Cluster } from "../support/relay-cluster.ts";
import { freePort } from "../support/free-port.ts";
import { Haproxy } from "../support/haproxy.ts";
import { until, YjsEditor } from "../support/yjs-editor.ts";
import { Crowd } from "./crowd.ts";

let cluster: Cluster;
let bySpace: Haproxy;
let bySpacePort: number;
let spoiltPort: number;

beforeAll(async () => {
  [bySpacePort, spoiltPort] = [await freePort(), await freePort()];
  const settings = { SKEIN_YJS: "open" };
  cluster = await Cluster.start({ alsoAt: [bySpacePort, spoiltPort], settings });
  const { relayPorts: relays } = cluster;
  bySpace = await Haproxy.start({ port: bySpacePort, relays, bySpace: true });
}, 270_000);
afterAll(async () => {
  YjsEditor.closeAll();
  await bySpace.stop();
  await cluster.stop();
});

const countsAt = async (haproxy: Haproxy): Promise<readonly number[]> =>
  (await haproxy.relays()).map(({ connections }) => connections);

const ascending = (a: number, b: number): number => a - b;

test("routes devices that share a space to one relay when balancing by space", async () => {
  const sockets: WebSocket[] = [];
  const enter = async (near: string): Promise<void> => {
    const socket = new WebSocket(`ws://127.0.0.1:${bySpacePort}/sync?near=${near}`);
    sockets.push(socket);
    await once(socket, "open");
  };
  const others = Array.from({ length: 30 }, (_, number) => (number * 2_111).toString(16));
  await Promise.all(others.map((near) => enter(near.padStart(4, "0"))));
  const before = await countsAt(bySpace);
  for (let device = 0; device < 4; device++) await enter("abcd");
  const more = (await countsAt(bySpace)).map((count, relay) => count - (before[relay] ?? 0));
  for (const socket of sockets) socket.terminate();
  expect(before.filter((count) => count > 0)).toHaveLength(3);
  expect(more.toSorted(ascending)).toEqual([0, 0, 4]);
});

test("HAProxy retries a failover connection on another relay when one passes health checks but never completes the WebSocket upgrade", async () => {
  const [port, ...relays] = [
    await freePort(),
    await freePort(),
    await freePort(),
    await freePort(),
  ] as const;
  const asked = new Set<number>();
  for (const relay of relays) {
    // Passes health checks but never completes a WebSocket upgrade.
    const server = createServer((_, response) => response.end());
    server.on("upgrade", (_, socket) => {
      asked.add(relay);
      socket
        .on("error", () => {})
        .on("end", () => socket.destroy())
        .resume();
    });
    await once(server.listen(relay, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
  }
  const haproxy = await Haproxy.start({ port, relays });
  onTestFinished(() => haproxy.stop());
  const socket = new WebSocket(failoverAddress(`http://127.0.0.1:${port}` as RelayOrigin));
  onTestFinished(() => socket.on("error", () => {}).terminate());
  // Any other request would wait at the first relay for 30 s.
  await expect.poll(() => asked.size, { timeout: 15_000 }).toBeGreaterThan(1);
});

test.concurrent("third-party Yjs clients on different relays stay in sync while each relay restarts", async () => {
  const { port } = cluster;
  const ana = await new YjsEditor({ port, room: "r", version: 3 }).synced();
  const ben = await new YjsEditor({ port, room: "r", version: 1 }).synced();
  ana.provider.awareness.setLocalStateField("name", "Ana");
  ben.provider.awareness.setLocalStateField("name", "Ben");
  for (const [number, relay] of cluster.relays.entries()) {
    expect((await countsAt(cluster.haproxy)).toSorted(ascending)).toEqual([0, 1, 1]);
    const restarted = relay.stop().then(() => relay.start());
    ana.write(`a${number} `);
    ben.write(`b${number} `, 0);
    await restarted;
    await cluster.allUp();
    ana.write(`c${number} `);
    await until(() => ana.text === ben.text && ana.text.includes(`b${number}`));
    await until(() => [ana, ben].every(({ present }) => present.join() === "Ana,Ben"));
  }
  const words = ana.text.trim().split(" ").toSorted();
  expect(words).toEqual(["a0", "a1", "a2", "b0", "b1", "b2", "c0", "c1", "c2"]);
}, 360_000);

test.concurrent("a device reconnects and delivers all its writes after its connection drops silently", async () => {
  const proxy = await FaultProxy.open(bySpacePort, spoiltPort);
  const addresses = [spoiltPort, bySpacePort].map((port) => `http://127.0.0.1:${port}`);
  const scale = { spaces: 1, devicesEach: 2, writesEveryMs: 500 };
  const crowd = new Crowd({ ...scale, addresses, prng: new Prng(1) });
  try {
    await crowd.gather();
    proxy.halfOpen();
    for (const device of crowd.devices) await device.write();
    expect(await crowd.reckon()).toEqual([]);
  } finally {
    await crowd.end();
    await proxy.close();
  }
}, 360_000);
