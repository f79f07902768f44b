import { createServer, request as httpRequest } from "node:http";
import { type AddressInfo, BlockList } from "node:net";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { openLog } from "../base/log.ts";
import { type Visitor, visitors } from "./visitor.ts";

const trusted = new BlockList();
trusted.addSubnet("127.0.0.0", 8, "ipv4");
trusted.addSubnet("10.0.0.0", 8, "ipv4");
trusted.addSubnet("fd00::", 8, "ipv6");

const warnings: string[] = [];
const log = openLog("warn", (line) => warnings.push(line));
const through = visitors({ proxies: trusted, log });
const direct = visitors({ proxies: undefined, log });
// Listens on all interfaces, where IPv4 addresses appear in IPv6-mapped form.
const server = createServer((request, response) => {
  const visitorOf = request.url === "/direct" ? direct : through;
  response.end(JSON.stringify([visitorOf(request), visitorOf(request)]));
});

beforeAll(() => new Promise<void>((resolve) => server.listen(0, "::", resolve)));
afterAll(() => new Promise((resolve) => server.close(resolve)));

async function seen(
  headers: Record<string, string | string[]>,
  path: "/direct" | "/through" = "/through",
): Promise<Visitor> {
  const { port } = server.address() as AddressInfo;
  const answer = await new Promise<unknown>((resolve, reject) => {
    const request = httpRequest({ host: "127.0.0.1", port, path, headers }, (response) => {
      json(response).then(resolve, reject);
    });
    request.on("error", reject).end();
  });
  const [visitor, again] = answer as [Visitor, Visitor];
  expect(again).toEqual(visitor);
  return visitor;
}

describe("through a trusted proxy", () => {
  test.each([
    ["192.0.2.7", "192.0.2.7"],
    ["192.0.2.7, 10.0.0.1, 10.0.0.2", "192.0.2.7"],
    // Addresses further left were written by the client.
    ["198.51.100.1, 192.0.2.7", "192.0.2.7"],
    ["10.9.9.9, 192.0.2.7, 10.0.0.1", "192.0.2.7"],
    ["192.0.2.7:4711", "192.0.2.7"],
    ["[2001:db8::9]:4711", "2001:db8:0:0::/64"],
    ["2001:db8::9, fd00::1", "2001:db8:0:0::/64"],
    // If all addresses are proxies, the farthest one is the client.
    ["10.0.0.3, 10.0.0.2", "10.0.0.3"],
    ["unknown", "127.0.0.1"],
    ["192.0.2.7, unknown, 10.0.0.1", "10.0.0.1"],
    ["", "127.0.0.1"],
  ])("X-Forwarded-For %j gives the client address %s", async (header, address) => {
    expect((await seen({ "x-forwarded-for": header })).address).toBe(address);
  });

  test("repeated forwarding headers are read as one list", async () => {
    const headers = { "x-forwarded-for": ["198.51.100.1", "192.0.2.7"] };
    expect((await seen(headers)).address).toBe("192.0.2.7");
  });

  test("the forwarded host and scheme are used", async () => {
    const headers = {
      host: "upstream:8787",
      "x-forwarded-host": "skein.example",
      "x-forwarded-proto": "https",
    };
    expect(await seen(headers)).toMatchObject({ host: "skein.example", encrypted: true });
    expect(await seen({ host: "skein.example" })).toMatchObject({
      host: "skein.example",
      encrypted: false,
    });
  });

  test("the X-Request-Id header is kept if it is a plain id, and replaced if it is malformed or may contain an address", async () => {
    const id = "4f8e21c09ab34e0c8a33f2b9d1c0ffee";
    expect((await seen({ "x-request-id": id })).id).toBe(id);
    // HAProxy's default format contains the client's address.
    for (const other of ["C0000207:C4E6_7F000001:01BB", "x", 'a"b'.padEnd(20)]) {
      expect((await seen({ "x-request-id": other })).id).toMatch(/^[\da-f-]{36}$/);
    }
  });
});

test("ignores forwarding headers from untrusted addresses, and warns once", async () => {
  const headers = {
    host: "localhost:1",
    "x-forwarded-for": "192.0.2.7",
    "x-forwarded-proto": "https",
    "x-forwarded-host": "skein.example",
    "x-request-id": "4f8e21c09ab34e0c8a33f2b9d1c0ffee",
  };
  for (let count = 0; count < 3; count++) {
    const visitor = await seen(headers, "/direct");
    expect(visitor).toMatchObject({ address: "127.0.0.1", host: "localhost:1", encrypted: false });
    expect(visitor.id).not.toBe(headers["x-request-id"]);
  }
  expect(warnings).toEqual([expect.stringContaining("SKEIN_PROXIES")]);
});
