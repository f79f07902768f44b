import { expect, it } from "vitest";
import type { Network } from "../api/sync.ts";
import { StunServers } from "./stun-servers.ts";
import type { Platform } from "../core/device.ts";

const relay = "https://relay.test";
const connected: Network = { kind: "connected", relay };
const connecting: Network = { kind: "connecting", relay };

/** A relay that returns each of `answers` in turn. `undefined` means that it is unreachable. */
function asking(answers: (Response | undefined)[]) {
  const time = { now: 0 };
  const asked: string[] = [];
  const fetch = async (address: string) => {
    asked.push(address);
    const answer = answers.shift();
    if (answer === undefined) throw new TypeError("Failed to fetch");
    return answer;
  };
  const env = { clock: { now: () => time.now } };
  const stun = new StunServers({ platform: { fetch } as unknown as Platform, env, relay } as never);
  const look = async (network: Network) => {
    stun.look(network);
    await new Promise((done) => setTimeout(done));
    return asked.length;
  };
  return { stun, look, asked, time };
}

it("does not request STUN servers in offline mode", async () => {
  const { look, asked, stun } = asking([Response.json(["stun:a.test", "turn:b.test", 7])]);
  expect(await look({ kind: "off" })).toBe(0);
  expect(await look(connecting)).toBe(1);
  expect(asked).toEqual([`${relay}/stun`]);
  expect(stun.servers).toEqual(["stun:a.test"]);
  expect(await look(connected)).toBe(1);
});

it("requests STUN servers again on connecting, and retries after a delay if that fails", async () => {
  const busy = new Response("", { status: 503 });
  const { look, stun, time } = asking([undefined, busy, Response.json(["stun:a.test"])]);
  expect(await look(connecting)).toBe(1);
  time.now += 3_600_000;
  expect(await look(connecting)).toBe(1);
  expect(await look(connected)).toBe(2);
  expect(await look(connected)).toBe(2);
  expect(stun.servers).toEqual([]);
  time.now += 60_000;
  expect(await look(connected)).toBe(3);
  expect(stun.servers).toEqual(["stun:a.test"]);
});
