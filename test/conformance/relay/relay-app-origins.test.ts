/** What a relay offers the pages of other sites, with and without SKEIN_APP_ORIGINS. */
import { expect, it, onTestFinished, vi } from "vitest";
import { checkOrigin, unlessOriginRefused } from "@skein/client/sdk/origin-check.ts";
import type { RelayOrigin } from "@skein/client/transport/address.ts";
import { openLog } from "@skein/server/base/log.ts";
import { parseAppOrigins } from "@skein/server/base/setting-values.ts";
import { RelayClient, TestSpace } from "../../support/relay-client.ts";
import { type RelayStage, startRelay } from "../../support/relay.ts";

const app = "https://my.app.test";
const blob = `/blobs/${"ab".repeat(16)}/${"cd".repeat(32)}`;
const allowOrigin = "access-control-allow-origin";

async function relay(config: RelayStage["config"] = { appOrigins: [app] }) {
  const logged: string[] = [];
  const running = await startRelay({
    config: { spaceToken: "three-cups-of-tea", ...config },
    log: openLog("warn", (line) => logged.push(line)),
  });
  onTestFinished(() => running.close());
  const address = `http://127.0.0.1:${running.port}` as RelayOrigin;
  const ask = (origin: string, method: string, path: string) =>
    fetch(address + path, { method, headers: { origin } });
  return { port: running.port, address, ask, logged };
}

it("lets a listed origin sync, but does not accept it as the relay's own address", async () => {
  const { port } = await relay({ appOrigins: [app], spaceToken: undefined });
  const space = await TestSpace.found();
  const client = await RelayClient.connect(port, { origin: app });
  await client.greet();
  expect(await client.enter(space, [await space.newReplica()])).toMatchObject({ type: "welcome" });
  await client.close();
  await expect(
    RelayClient.connect(port, { headers: { host: new URL(app).host } }),
  ).rejects.toMatchObject({ status: 403 });
});

it.each([
  ["GET", "/stun", 200, 200],
  ["OPTIONS", "/spaces", 204, 403],
  ["POST", "/spaces", 401, 403],
  ["OPTIONS", blob, 204, 403],
  ["GET", blob, 401, 403],
])(
  "CORS lets only a listed origin read the response to %s %s",
  async (method, path, listed, unlisted) => {
    const { ask } = await relay();
    const read = async (origin: string) => {
      const { status, headers } = await ask(origin, method, path);
      return [status, headers.get(allowOrigin), headers.get("vary")];
    };
    expect(await read(app)).toEqual([listed, app, "Origin"]);
    for (const other of [`${app}:8443`, `${app}.test`, app.replace("https", "http"), "null"])
      expect(await read(other)).toEqual([unlisted, null, "Origin"]);
  },
);

it("admits packaged apps by their exact scheme and host", async () => {
  const appOrigins = parseAppOrigins("capacitor://localhost, tauri://localhost/") as string[];
  const { port, ask } = await relay({ appOrigins });
  for (const origin of ["capacitor://localhost", "tauri://localhost"]) {
    expect((await ask(origin, "OPTIONS", blob)).headers.get(allowOrigin)).toBe(origin);
    await (await RelayClient.connect(port, { origin })).close();
  }
  for (const origin of ["null", "ionic://localhost", "tauri://other"])
    await expect(RelayClient.connect(port, { origin })).rejects.toMatchObject({ status: 403 });
});

it("sends no CORS permission for health checks, metrics or the home page, even to a listed origin", async () => {
  const { ask } = await relay();
  for (const path of ["/healthz", "/readyz", "/metrics", "/"])
    expect((await ask(app, "GET", path)).headers.get(allowOrigin)).toBeNull();
});

it("refuses another origin's app by default, and logs one hint about SKEIN_APP_ORIGINS", async () => {
  const { port, logged } = await relay({});
  for (let count = 0; count < 3; count++)
    await expect(RelayClient.connect(port, { origin: app })).rejects.toMatchObject({ status: 403 });
  expect(logged).toEqual([expect.stringContaining("SKEIN_APP_ORIGINS")]);
});

it("the SDK fails with a hint about SKEIN_APP_ORIGINS when its origin is refused, but not when it is offline", async () => {
  vi.stubGlobal("location", { origin: app });
  onTestFinished(() => void vi.unstubAllGlobals());
  const page = {
    fetch: (url: string, init: RequestInit) => fetch(url, { ...init, headers: { origin: app } }),
  };
  const { address, logged } = await relay({});
  await expect(unlessOriginRefused(page, address, new Promise(() => {}))).rejects.toThrow(
    `refuses pages from ${app}. Add that origin to the relay's SKEIN_APP_ORIGINS.`,
  );
  expect(logged).toEqual([expect.stringContaining("SKEIN_APP_ORIGINS")]);
  await checkOrigin(page, (await relay()).address);
  await checkOrigin({ fetch: () => Promise.reject(new TypeError("offline")) }, address);
});
