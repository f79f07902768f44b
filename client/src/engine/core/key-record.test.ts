import { describe, expect, it } from "vitest";
import type { AccessSeeds } from "@skein/shared/crypto/access-keys.ts";
import { countOfKeys } from "@skein/shared/space/invite-bundle.ts";
import {
  addressesToHand,
  keysToHand,
  shownKeys,
  withContentKeys,
  withDelivered,
  withKeysAhead,
  withKeysOfRelay,
  withKeysToRead,
} from "./key-record.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { SpaceRecord } from "./space-records.ts";

const bytes = (value: number) => Uint8Array.of(value);
const seeds = (value: number): AccessSeeds => ({ role: "reader", read: bytes(value) });
const founded = {
  certificates: [bytes(10)],
  contentKeys: [bytes(0)],
  seeds: seeds(0),
} as unknown as SpaceRecord;
const coming = (value: number) => ({
  certificates: [bytes(10 + value)],
  seeds: seeds(value),
  contentKeys: [bytes(value)],
});
const values = (all: readonly Uint8Array[]) => all.map(([value]) => value);

describe("rotated keys that the relay has not accepted yet", () => {
  it("are not used to log in to the relay, even after the keys change a second time", () => {
    const one = withKeysAhead(founded, coming(1), true);
    const two = withKeysAhead(one, coming(2), false);
    for (const record of [one, two]) {
      expect(shownKeys(record)).toEqual({ certificates: [bytes(10)], seeds: seeds(0) });
    }
    expect(values(two.contentKeys)).toEqual([0, 1, 2]);
    expect(shownKeys({ ...two, ahead: undefined }).seeds).toEqual(seeds(2));
  });

  it("are used to log in once the relay has them, even if still newer keys are waiting to be sent", () => {
    const one = withKeysAhead(founded, coming(1), true);
    expect(withDelivered(one, 2, seeds(1))).toMatchObject({ ahead: undefined });
    // A second rotation happens while the first is in flight.
    const two = withKeysAhead(one, coming(2), true);
    const told = withDelivered(two, 2, seeds(1));
    expect(values(shownKeys(told).certificates)).toEqual([10, 11]);
    expect(shownKeys(told).seeds).toEqual(seeds(1));
    expect(told.undelivered).toBe(1);
  });

  it("are replaced when the relay accepts someone else's new keys, but are kept for decrypting", () => {
    const one = withKeysAhead(founded, coming(1), true);
    const other = withKeysOfRelay(one, 0, coming(5));
    expect(values(other.certificates)).toEqual([10, 15]);
    expect(values(other.contentKeys)).toEqual([0, 1, 5]);
    expect(other).toMatchObject({ seeds: seeds(5), ahead: undefined, undelivered: undefined });
    expect(withDelivered(other, 2, seeds(1))).toBe(other);
  });
});

it("adding an encryption key again moves it to the end of the key list, except the space's initial key, which stays first", () => {
  const many = withContentKeys(founded, [bytes(1), bytes(2)]);
  expect(values(withContentKeys(many, [bytes(1)]).contentKeys)).toEqual([0, 2, 1]);
  expect(values(withContentKeys(many, [bytes(0), bytes(2)]).contentKeys)).toEqual([0, 1, 2]);
});

it("adding keys meant only for reading old content does not change which key encrypts new content", () => {
  const reading = withKeysToRead(withKeysToRead(founded, [bytes(7)]), [bytes(8), bytes(0)]);
  expect(values(keysToHand(reading).contentKeys)).toEqual([0, 7, 8, 0]);
  const changed = withContentKeys(reading, [bytes(1)]);
  expect(values(withKeysToRead(changed, [bytes(9)]).contentKeys)).toEqual([0, 7, 8, 9, 1]);
  expect([reading, changed].map(countOfKeys)).toEqual([3, 4]);
  expect(values(withKeysToRead(founded, [bytes(0)]).contentKeys)).toEqual([0]);
});

it("after very many key rotations, a new member receives only the space's original key and its most recent keys", () => {
  const all = Array.from({ length: 120 }, (_, value) => bytes(value));
  const { certificates, contentKeys } = keysToHand({ certificates: all, contentKeys: all });
  expect(values(certificates)).toEqual([0, ...values(all.slice(-13))]);
  expect(values(contentKeys)).toEqual([0, ...values(all.slice(-89))]);
});

it("a device passes on at most eight relay addresses, and skips an overlong address", () => {
  const few = Array.from({ length: 9 }, (_, at) => `https://${at}.test` as RelayOrigin);
  const long = `https://${"a".repeat(250)}` as RelayOrigin;
  expect(addressesToHand([long, ...few])).toEqual(few.slice(0, 8));
});
