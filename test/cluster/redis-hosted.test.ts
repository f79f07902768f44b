/** A Redis Cluster as cloud services offer it: with commands withheld, or one certificate for all nodes. */
import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { pipeline } from "node:stream";
import { createServer, getCACertificates, setDefaultCACertificates } from "node:tls";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { openLog } from "@skein/server/base/log.ts";
import { RedisBus, type RedisBusOptions } from "@skein/server/bus/redis.ts";
import { relayLimits } from "@skein/server/limits/limits.ts";
import { RedisCluster } from "../support/redis-cluster.ts";
import { selfSigned } from "../support/self-signed.ts";
import { spaceOn } from "./shards.ts";

const patience = { timeout: 5_000, interval: 10 };
const limits = { ...relayLimits, busTickMs: 20, busSilentTicksMax: 1_000 };

let cluster: RedisCluster;
beforeAll(async () => void (cluster = await RedisCluster.start(1)), 60_000);
afterAll(() => cluster.dispose());

function open(options: Pick<RedisBusOptions, "url" | "cluster">) {
  const lines: string[] = [];
  const log = openLog("warn", (line) => void lines.push(line));
  const bus = new RedisBus({ limits, log, ...options });
  onTestFinished(() => bus.close());
  return { bus, lines };
}

test("when Redis forbids CLIENT INFO, the relay logs it once, uses PING instead and keeps receiving messages", async () => {
  const node = cluster.ownerOf(0);
  expect(await node.ask("ACL SETUSER hosted on >password ~* &* +@all -client|info")).toBe("+OK");
  const options = { url: node.url.replace("//", "//hosted:password@"), cluster: {} };
  const { bus, lines } = open(options);
  await expect.poll(() => lines.join(), patience).toContain("NOPERM");
  expect(lines).toEqual([expect.stringContaining("Redis refuses CLIENT INFO")]);
  await expect.poll(() => bus.health.state, patience).toBe("up");
  const space = spaceOn(cluster, node);
  const heard: (number | undefined | "lost")[] = [];
  await bus.subscribe(
    space,
    ([number]) => heard.push(number),
    () => heard.push("lost"),
  ).ready;

  await node.ask("CONFIG RESETSTAT");
  await expect.poll(() => node.ask("INFO commandstats"), patience).toMatch(/ping:calls=\d\d/);
  const { bus: speaker } = open(options);
  await expect.poll(() => speaker.health.state, patience).toBe("up");
  speaker.publish(space, Uint8Array.of(7));
  await expect.poll(() => heard, patience).toEqual([7]);
  expect(lines).toHaveLength(1);
});

/** The certificate covers localhost and 127.0.0.1. The node announces `nodeIp`. */
async function openOverTls(configuredName: string, nodeIp: string) {
  // A cluster's only node announces no address by default.
  expect(await cluster.ownerOf(0).ask("CONFIG SET cluster-announce-ip 127.0.0.1")).toBe("+OK");
  const { certificate: cert, key } = selfSigned();
  const roots = getCACertificates();
  setDefaultCACertificates([cert]);
  onTestFinished(() => setDefaultCACertificates(roots));
  const listen = async (ip: string): Promise<string> => {
    const server = createServer({ cert, key }, (socket) =>
      pipeline(socket, connect(cluster.ownerOf(0).port, "127.0.0.1"), socket, () => {}),
    );
    await once(server.listen(0, ip), "listening");
    onTestFinished(() => void server.close());
    return `${ip}:${(server.address() as AddressInfo).port}`;
  };
  const [endpoint, node] = [await listen("127.0.0.1"), await listen(nodeIp)];
  const mapAddress = (address: string) => (address.startsWith(configuredName) ? endpoint : node);
  return open({ url: `rediss://${configuredName}`, cluster: { mapAddress } });
}

test.each([
  ["the configured host name", "localhost", "127.0.0.2"],
  ["that address", "redis.example", "127.0.0.1"],
])("a node at an IP address may have a certificate for %s", async (_, name, ip) => {
  const { bus, lines } = await openOverTls(name, ip);
  await expect.poll(() => lines[0] ?? bus.health.state, patience).toBe("up");
});

test("a node is refused if its certificate covers neither the configured name nor its IP address", async () => {
  const { bus, lines } = await openOverTls("redis.example", "127.0.0.2");
  await expect.poll(() => lines.join(), patience).toContain("IP: 127.0.0.2 is not in the cert");
  expect(bus.health.state).toBe("down");
});
