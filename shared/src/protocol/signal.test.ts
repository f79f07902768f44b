import { expect, it } from "vitest";
import { isMalformed } from "../bytes/malformed.ts";
import { type Candidate, decodeSignal, encodeSignal, type Signal } from "./signal.ts";

const host: Candidate = { type: "host", priority: 1, port: 9, address: "192.168.1.20" };
const offer = (
  candidates: readonly Candidate[],
  credentials: { user?: string; password?: string } = {},
): Signal => ({
  kind: "offer",
  attempt: new Uint8Array(8).fill(1),
  round: 0,
  description: {
    user: "zZNg",
    password: "jSEy0HGql2H65DblZSeWsZMt",
    fingerprint: new Uint8Array(32).fill(2),
    candidates,
    ...credentials,
  },
});
const isTaken = (signal: Signal): boolean => !isMalformed(decodeSignal(encodeSignal(signal)));

const takenOf = (addresses: readonly string[]): readonly string[] =>
  addresses.filter((address) => isTaken(offer([{ ...host, address }])));

it("WebRTC signalling accepts addresses in the formats that browsers produce", () => {
  const addresses = ["10.0.0.1", "fd00::2", "::ffff:10.0.0.1", "9748e932-2117.local", "ff0.local"];
  expect(takenOf(addresses)).toEqual(addresses);
});

it("WebRTC signalling rejects arbitrary host names and SDP line injection", () => {
  const addresses = ["tracker.example", "x.local.example", "10.0.0.1\r\na=x", "", " ", "X.local"];
  expect(takenOf(addresses)).toEqual([]);
  expect(isTaken(offer([{ ...host, port: 0 }]))).toBe(false);
  expect(isTaken(offer([], { user: "zZ\r\nNg" }))).toBe(false);
  expect(isTaken(offer([], { password: "short" }))).toBe(false);
});

it("WebRTC signalling rejects broadcast, multicast and unspecified addresses", () => {
  const addresses = ["224.0.0.251", "255.255.255.255", "::ffff:239.1.2.3", "ff02::fb", "0.0.0.0"];
  expect(takenOf([...addresses, "::"])).toEqual([]);
});

it("WebRTC signalling rejects truncated messages, trailing bytes and unknown kinds", () => {
  const bytes = encodeSignal(offer([host]));
  for (let length = 0; length < bytes.length; length++) {
    expect(isMalformed(decodeSignal(bytes.subarray(0, length)))).toBe(true);
  }
  expect(isMalformed(decodeSignal(Uint8Array.of(...bytes, 0)))).toBe(true);
  expect(isMalformed(decodeSignal(Uint8Array.of(9, ...bytes.subarray(1))))).toBe(true);
});
