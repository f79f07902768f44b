import { expect, test } from "vitest";
import { readConfig } from "./config.ts";
import { turnAddressOf } from "./turn-settings.ts";

const secret = "0123456789abcdef";
const complete = { SKEIN_TURN: "turn:turn.example", SKEIN_TURN_SECRET: secret };

test("TURN is off by default, and its lifetime alone is reported as ignored", () => {
  expect(readConfig({ SKEIN_TURN_SECONDS: "5" })).toMatchObject({
    config: { turn: undefined },
    warnings: ["SKEIN_TURN_SECONDS is ignored because SKEIN_TURN is not set."],
  });
});

test("reads a list of URLs, the secret and the lifetime", () => {
  const SKEIN_TURN = "TURN:a.example, turns:a.example:443?transport=tcp,turn:a.example";
  const urls = ["turn:a.example", "turns:a.example:443?transport=tcp"];
  expect(readConfig({ ...complete, SKEIN_TURN })).toMatchObject({
    config: { turn: { urls, secret, lifetimeMs: 3_600_000 } },
    warnings: [],
  });
  expect(readConfig({ ...complete, SKEIN_TURN_SECONDS: "2 min" })).toMatchObject({
    config: { turn: { lifetimeMs: 120_000 } },
  });
});

test("accepts a port that Chromium never uses, with a warning", () => {
  const urls = ["turn:a.example:993?transport=tcp", "turn:a.example:80", "turn:a.example:1024"];
  expect(readConfig({ ...complete, SKEIN_TURN: urls.join() })).toMatchObject({
    config: { turn: { urls } },
    warnings: [expect.stringMatching(/^SKEIN_TURN contains .*:993.* never use .* Use port 443/)],
  });
});

test.each([
  ["turn:a.example", { host: "a.example", port: 3_478, transport: "udp" }],
  ["turn:192.0.2.1:80?transport=tcp", { host: "192.0.2.1", port: 80, transport: "tcp" }],
  ["turns:[2001:db8::1]", { host: "2001:db8::1", port: 5_349, transport: "tls" }],
  ["stun:a.example", undefined],
  ["turn://a.example", undefined],
  ["turn:me@a.example", undefined],
  ["turn:a.example:65536", undefined],
  ["turn:[1:2]", undefined],
  ["turns:a.example?transport=udp", undefined],
])("the address of %s is %o", (url, address) => {
  expect(turnAddressOf(url)).toEqual(address);
});

test.each([
  [{ SKEIN_TURN: "" }, /^SKEIN_TURN_SECRET needs SKEIN_TURN\. For example SKEIN_TURN=turn:/],
  [{ SKEIN_TURN_SECRET: "" }, /^SKEIN_TURN needs SKEIN_TURN_SECRET\./],
  [{ SKEIN_TURN: "a.example" }, /contains a.example, which is not turn:HOST/],
  [{ SKEIN_TURN: "," }, /contains no URL/],
  [{ SKEIN_TURN: "123456789".replace(/./g, "turn:a:$&,") }, /more than 8 URLs/],
  [{ SKEIN_TURN_SECRET: "short" }, /^SKEIN_TURN_SECRET must have at least 16 characters/],
  [{ SKEIN_TURN_SECRET_FILE: "secret.txt" }, /^SKEIN_TURN_SECRET is set twice/],
  [{ SKEIN_TURN_SECONDS: "0" }, /is not a whole number from 1 to 86400/],
])("%o is refused with one reason", (change, reason) => {
  expect(readConfig({ ...complete, ...change })).toEqual({
    kind: "refused",
    problems: [expect.stringMatching(reason)],
  });
});
