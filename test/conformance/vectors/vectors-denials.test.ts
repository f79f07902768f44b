/** Denials and the `features` register, as docs/protocol/keys.md and registers.md give them. */
import { expect, it } from "vitest";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { decodeItems, encodeItems } from "@skein/shared/device/register-values.ts";
import { deviceId } from "@skein/shared/id/id.ts";
import { denialGrant, denialsAmong } from "@skein/shared/space/epoch-operation.ts";

const device = deviceId(new Uint8Array(16).fill(2));
const grantOf = (...bytes: readonly number[]) => ({
  recipient: device,
  ephemeral: new Uint8Array(32),
  encrypted: Uint8Array.from(bytes),
});

it.each([
  ["revoked", 1],
  ["provisional", 2],
  ["outdated", 3],
] as const)(
  "the reason '%s' for withholding keys from a device is encoded as byte %i",
  (reason, byte) => {
    expect(denialGrant({ device, reason })).toEqual(grantOf(byte));
    expect(denialsAmong([grantOf(byte)])).toEqual([{ device, reason }]);
  },
);

it("unknown or malformed bytes are not decoded as a reason for withholding keys from a device", () => {
  const others = Array.from({ length: 252 }, (_, at) => grantOf(4 + at));
  expect(denialsAmong([grantOf(), grantOf(0), grantOf(1, 1), ...others])).toEqual([]);
});

it("a device's list of supported features has the documented encoding", () => {
  const names = ["revocation", "ranks"].map((name) => new TextEncoder().encode(name));
  const bytes = encodeItems(names);
  expect(toHex(bytes)).toBe("01020a7265766f636174696f6e0572616e6b73");
  expect(decodeItems(bytes)).toEqual(names);
});
