/** The parts of the bundled relay that load on demand, with the libraries that are bundled for them. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { freePort } from "../../support/free-port.ts";
import { PostgresServer } from "../../support/postgres.ts";
import { RedisServer } from "../../support/redis.ts";
import { test } from "../harness/test.ts";
import { editorExamples } from "./doc-examples.ts";
import type { Installed } from "./installed.ts";

/** Stores objects in `objects`, and lists none. */
async function startBucket(objects: Map<string, Buffer>) {
  const server = createServer((request, response) => {
    const [path = "", query = ""] = (request.url ?? "").split("?");
    void buffer(request).then((body) => {
      if (request.method === "PUT") objects.set(path, body);
      else if (query.includes("list-type")) response.write("<ListBucketResult/>");
      else if (objects.has(path)) response.write(objects.get(path));
      else response.writeHead(404).write("<Error><Code>NoSuchKey</Code></Error>");
      response.end();
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server;
}

export function relayCases(installed: Installed): void {
  test("the relay runs with PostgreSQL, Redis, S3, push and metrics", async ({ sdk }) => {
    await using services = new AsyncDisposableStack();
    const postgres = services.adopt(await PostgresServer.start(), (server) => server.dispose());
    const redis = services.adopt(await RedisServer.start(), (server) => server.stop());
    const objects = new Map<string, Buffer>();
    const bucket = services.use(await startBucket(objects));
    const metricsPort = await freePort();
    const origin = `http://127.0.0.1:${await freePort()}`;
    const settings = Object.entries({
      SKEIN_PORT: new URL(origin).port,
      SKEIN_ORIGIN: origin,
      SKEIN_ADMIN_PORT: metricsPort,
      SKEIN_DATABASE_URL: postgres.url,
      SKEIN_REDIS_URL: redis.url,
      SKEIN_S3_BUCKET: "files",
      SKEIN_S3_ENDPOINT: `http://127.0.0.1:${(bucket.address() as AddressInfo).port}`,
      SKEIN_S3_ACCESS_KEY_ID: "relay",
      SKEIN_S3_SECRET_ACCESS_KEY: "secret",
      SKEIN_DRAIN_SECONDS: 0,
    }).map(([name, value]) => `${name}=${value}`);
    const skein = (...words: string[]) =>
      installed.run("env", ...settings, "node_modules/.bin/skein", ...words);
    const relay = services.adopt(skein("serve"), async (command) => void (await command.stop()));
    await relay.address();

    const hers = await (await sdk.open({ origin }, "Ana")).createSpace("Garden");
    const before = objects.size;
    const { id } = await hers.addFile(new Blob(["Beans"]));
    await hers.sync();
    expect(objects.size).toBeGreaterThan(before);
    const his = await (await sdk.open({ origin }, "Ben")).join(await hers.invite());
    expect(await (await his.getFile(id)).text()).toBe("Beans");
    expect(await redis.ask("CLIENT LIST TYPE pubsub")).toContain("sub=");
    expect(await (await fetch(`${origin}/push`)).json()).toMatchObject({
      key: expect.stringMatching(/^[\w-]{87}$/),
    });
    const metrics = await fetch(`http://127.0.0.1:${metricsPort}/metrics`);
    expect(await metrics.text()).toContain("# TYPE skein_");
    expect(await skein("admin", "spaces").output()).toContain(hers.id);
  });

  test("the relay command in docs/editors.md of 0.6.0 accepts the page's origin", async () => {
    const [serve = ""] = editorExamples.serve.split("\n");
    const relay = installed.run("env", "SKEIN_PORT=0", ...serve.split(" "));
    const address = await relay.address();
    const origin = "http://localhost:5173";
    const { headers } = await fetch(`${address}/stun`, {
      headers: { origin },
    });
    expect(headers.get("access-control-allow-origin")).toBe(origin);
  });

  test("each subcommand loads and prints its help", async () => {
    const names = (await installed.skein("--help").output()).match(/(?<=^ {2})[a-z][\w-]+/gm) ?? [];
    expect(names).toEqual(expect.arrayContaining(["serve", "doctor", "sync"]));
    for (const name of names)
      expect(await installed.skein(name, "--help").output()).toContain(name);
  });
}
