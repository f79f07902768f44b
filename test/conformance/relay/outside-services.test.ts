/** How the relay treats push services and buckets that misbehave. All of them are mocks on loopback. */
import { createECDH } from "node:crypto";
import { once } from "node:events";
import { createServer, type RequestListener, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { openLog } from "@skein/server/base/log.ts";
import type { CopyName } from "@skein/server/blobs/blob-bytes.ts";
import { S3Bucket } from "@skein/server/blobs/s3-bucket.ts";
import { PushQueue } from "@skein/server/push/queue.ts";
import { Vapid } from "@skein/server/push/vapid.ts";
import type { PushStore } from "@skein/server/store/push-store.ts";
import { spaceTag } from "@skein/shared/id/id.ts";

const patience = { timeout: 15_000 };

async function mock(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function queueFor(...services: string[]) {
  const keys = { p256dh: createECDH("prime256v1").generateKeys("base64url"), auth: "A".repeat(22) };
  const subscriptions = new Map(
    services.map((origin) => [origin, JSON.stringify({ endpoint: `${origin}/phone`, keys })]),
  );
  const store = {
    keys: async (pair) => pair,
    get: async (_, id) => subscriptions.get(id),
  } as PushStore;
  const logged: unknown[] = [];
  const log = openLog("warn", (line) => logged.push(JSON.parse(line)));
  const vapid = new Vapid(store, "https://skein.example");
  const queue = new PushQueue({ store, vapid, services, log, now: Date.now });
  onTestFinished(() => queue.close());
  const push = (service: string, count = 1): void => {
    for (let index = 0; index < count; index++)
      queue.add(spaceTag(new Uint8Array(16)), service, "a");
  };
  return { queue, push, logged, subscriptions };
}

test("an unresponsive push service delays no other, and unsubscribing cancels queued pushes", async () => {
  const held: ServerResponse[] = [];
  let delivered = 0;
  const silent = await mock((_, response) => held.push(response));
  const healthy = await mock((_, response) => response.end(() => delivered++));
  const { queue, push, logged, subscriptions } = queueFor(silent, healthy);
  push(silent, 48);
  push(healthy, 20);
  await expect.poll(() => [delivered, held.length], patience).toEqual([20, 16]);
  subscriptions.delete(silent);
  for (const response of held) response.end();
  await expect.poll(() => queue.isIdle, patience).toBe(true);
  expect([held.length, logged]).toEqual([16, []]);
});

test("an unreachable push service is logged with the cause, and cannot fill the queue", async () => {
  let requests = 0;
  const service = await mock(({ socket }) => requests++ === 0 && socket.destroy());
  const { queue, push, logged } = queueFor(service);
  push(service);
  await expect
    .poll(() => logged, patience)
    .toMatchObject([{ service: new URL(service).host, error: { cause: "UND_ERR_SOCKET" } }]);
  push(service, 10_000);
  await expect.poll(() => queue.isFull, patience).toBe(false);
});

test("a refused push is logged with its reason, without tokens", async () => {
  const service = await mock((_, response) =>
    response.writeHead(403).end(`BadJwtToken for ${"x".repeat(5_000)}`),
  );
  const { push, logged } = queueFor(service);
  push(service);
  await expect
    .poll(() => logged, patience)
    .toMatchObject([{ status: 403, reason: "BadJwtToken for …" }]);
});

test("a push throttled with 406 is tried four times", async () => {
  const service = await mock((_, response) =>
    response.writeHead(406, { "retry-after": "0" }).end(),
  );
  const { push, logged } = queueFor(service);
  push(service);
  await expect.poll(() => logged, patience).toHaveLength(4);
});

async function bucketAt(listener: RequestListener, warn?: (text: string) => void) {
  const credentials = { accessKeyId: "id", secretAccessKey: "secret" };
  const endpoint = await mock(listener);
  return new S3Bucket(
    { bucket: "files", prefix: "", endpoint, region: "us-east-1", isPathStyle: true, credentials },
    warn,
  );
}

test("uploads carry the checksum that Object Lock requires", async () => {
  let checksum: unknown;
  const bucket = await bucketAt(({ headers }, response) => {
    checksum = headers["content-md5"];
    response.end();
  });
  await bucket.setOwner("abc");
  expect(checksum).toBe("kAFQmDzST7DWlj99KOF/cg==");
});

test.each([
  [{}, []],
  [{ "x-amz-delete-marker": "true" }, [expect.stringContaining("lifecycle rule")]],
])(
  "deleting from S3 warns once about lifecycle rules, and only if the bucket is versioned: %j",
  async (headers, expected) => {
    const warnings: string[] = [];
    const bucket = await bucketAt(
      (_, response) => response.writeHead(204, headers).end(),
      (text) => warnings.push(text),
    );
    for (const name of ["a", "b"]) await bucket.delete([name as CopyName]);
    expect(warnings).toEqual(expected);
  },
);
