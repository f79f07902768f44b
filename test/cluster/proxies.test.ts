/** The shipped proxy configurations, and `skein doctor` on them with the usual mistakes. */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { readFileSync } from "node:fs";
import { BlockList } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { Finding } from "@skein/server/admin/doctor-checks.ts";
import { doctorMain } from "@skein/server/admin/doctor.ts";
import { openLog } from "@skein/server/base/log.ts";
import { capture } from "../support/admin.ts";
import { freePort } from "../support/free-port.ts";
import { certificateFiles, startCaddy, startHaproxy, startNginx } from "../support/proxies.ts";
import { startRelay } from "../support/relay.ts";
import { selfSigned } from "../support/self-signed.ts";

async function doctor(...args: string[]) {
  const { code, stdout } = await capture(doctorMain, {}, [...args, "--json"]);
  const { checks } = JSON.parse(stdout) as { checks: Finding[] };
  const problems = checks.filter(({ status }) => status !== "ok");
  const text = problems.map((each) => `${each.check}: ${each.message} ${each.fix}`).join("\n");
  return { code, text, passed: checks.length - problems.length };
}

async function behind(
  start: typeof startNginx,
  {
    edit = (config: string) => config,
    origins = (own: string, _direct: string) => [own],
    pair = selfSigned(),
  } = {},
) {
  const [port, relayPort] = [await freePort(), await freePort()];
  const url = `https://localhost:${port}`;
  const proxies = new BlockList();
  proxies.addAddress("127.0.0.1");
  const logged: string[] = [];
  const relay = await startRelay({
    config: { port: relayPort, origins: origins(url, `http://127.0.0.1:${relayPort}`), proxies },
    app: { serve: (_, response, path) => path === "/" && Boolean(response.end("app")) },
    log: openLog("warn", (line) => logged.push(line)),
  });
  onTestFinished(() => relay.close());
  const files = certificateFiles(pair);
  const proxy = await start({ port, relayPort, files, edit });
  return { url, relay, proxy, logged, check: () => doctor(url, "--ca", files.certificate) };
}

const without = (header: string) => (config: string) =>
  config.replace(`proxy_set_header ${header} `, "#");

test.each([
  ["nginx", startNginx],
  ["Caddy", startCaddy],
  ["HAProxy", startHaproxy],
])("the shipped %s configuration passes every check, including HSTS", async (_, start) => {
  const { check, logged } = await behind(start);
  expect(await check()).toEqual({ code: 0, text: "", passed: 5 });
  expect(logged).toEqual([]);
});

test.each([
  ["nginx", startNginx],
  ["Caddy", startCaddy],
])("%s offers no HTTP/3, and logs no token while the relay is down", async (_, start) => {
  const pair = selfSigned();
  const { url, relay, proxy } = await behind(start, { pair });
  await relay.close();
  const request = get(`${url}/yjs/room?token=secret`, { ca: pair.certificate, agent: false });
  const [response] = (await once(request, "response")) as [IncomingMessage];
  await once(response.resume(), "end");
  await proxy.stop();
  expect(response.statusCode).toBe(502);
  expect.soft(response.headers["alt-svc"]).toBeUndefined();
  expect(proxy.output).not.toMatch(/secret|remote_ip|client:/);
});

test.runIf(process.platform === "linux")("HAProxy does not serve as root", async () => {
  const { proxy, check } = await behind(startHaproxy);
  await check();
  expect(readFileSync(`/proc/${proxy.pid}/status`, "utf8")).toMatch(/^Uid:\s+[1-9]/m);
});

test.each([
  ["upgrade", { edit: without("Upgrade") }, /^websocket: .*426.*forward the Upgrade/],
  ["host", { edit: without("Host") }, /^origin: .*preserve Host/],
  ["origin", { origins: (own: string) => [own.replace("https", "http")] }, /SKEIN_ORIGIN=https:/],
])(
  "a wrong %s header is reported by skein doctor, and logged once by the relay",
  async (cause, mistake, expected) => {
    const { check, logged } = await behind(startNginx, mistake);
    expect((await check()).code).toBe(1);
    expect((await check()).text).toMatch(expected);
    expect(logged.map((line): unknown => JSON.parse(line))).toMatchObject([{ cause }]);
  },
);

test.each([
  [
    /^upload: .*413.*client_max_body_size/,
    startNginx,
    { edit: (config: string) => config.replace(" 1m", " 256k") },
  ],
  [
    /^upload: .*request_body/,
    startCaddy,
    {
      edit: (config: string) =>
        config.replace("\treverse", "request_body {\nmax_size 200KB\n}\nreverse"),
    },
  ],
  [/^tls: .*X-Forwarded-Proto/, startNginx, { edit: without("X-Forwarded-Proto") }],
  [/^tls: .*Renew it/, startNginx, { pair: selfSigned({ to: "20010101000000Z" }) }],
  [
    /^origin: .*preserve Host/,
    startNginx,
    { edit: without("Host"), origins: (own: string, direct: string) => [own, direct] },
  ],
])("skein doctor reports %s", async (expected, start, mistake) => {
  const { check } = await behind(start, mistake);
  expect((await check()).text).toMatch(expected);
});

test("skein doctor explains the failure when an address has no relay", async () => {
  const { url, relay, check } = await behind(startNginx);
  const direct = `127.0.0.1:${relay.port}`;
  expect((await doctor(url)).text).toMatch(/not trusted.*--ca/);
  expect((await doctor(`${url}/skein/`)).text).toMatch(/cannot run under \/skein\//);
  expect(await (await fetch(`http://${direct}/skein/`)).text()).toContain("sub-path");
  expect((await doctor(direct)).text).toMatch(/handshake failed/);
  await relay.close();
  expect((await check()).text).toMatch(/cannot reach the relay \(502\)/);
  expect((await doctor(direct)).text).toMatch(/does not answer \(ECONNREFUSED\)/);
  for (const args of [[], ["not an address"], [url, "--nope"]]) {
    expect(await capture(doctorMain, {}, args)).toMatchObject({ code: 2 });
  }
});
