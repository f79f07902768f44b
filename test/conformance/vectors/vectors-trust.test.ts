/** Device revocations and owner ranks, composed on OpenSSL from docs/protocol/membership.md. */
import { expect, it } from "vitest";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { memberIdOf, publicKeysOf } from "@skein/shared/crypto/identity.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { deviceId, replicaId, spaceTag } from "@skein/shared/id/id.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import {
  encodeMembershipOperation,
  type MembershipOperation,
  understandMembership,
} from "@skein/shared/space/membership-operation.ts";
import { signCharter } from "@skein/shared/space/membership-charter.ts";
import { verifyRevocation } from "@skein/shared/space/membership-revocation.ts";
import { signRevocation } from "@skein/shared/space/revoking.ts";
import { ed25519PublicKey, S } from "../../support/open-ssl.ts";

const suite = nobleSuite(new Prng(1));
const seed = Buffer.alloc(32, 1);
const ana = {
  signing: await suite.signingPairFromSeed(seed),
  agreement: await suite.newAgreementPair(),
};
const member = memberIdOf(suite, publicKeysOf(ana));
const keys = Buffer.concat([ed25519PublicKey(seed), ana.agreement.publicKey]);
const hash = "04".repeat(16);

function expectBytes(op: MembershipOperation, kind: number, hex: string): void {
  const raw = encodeMembershipOperation(op);
  expect([raw.kind, toHex(raw.payload)]).toEqual([kind, hex]);
  expect(understandMembership(raw)).toEqual({ kind: "known", op });
  expect(understandMembership({ kind, payload: raw.payload.slice(0, -1) }).kind).toBe("void");
}

it("a device revocation has the documented encoding", async () => {
  const device = Buffer.alloc(16, 2);
  const statement = Buffer.concat([keys, device]);
  const expected = toHex(statement) + toHex(S(seed, "skein/revoke-device/1", statement));
  const proof = await signRevocation(suite, ana, deviceId(device));
  const replica = replicaId(Buffer.alloc(16, 3));
  expectBytes(
    { kind: "revokeDevice", proof, cut: [{ replica, seq: 7 }], entries: [hash] },
    0x1c,
    `${expected}01${replica}0701${hash}`,
  );
  expect(await verifyRevocation(suite, proof)).toEqual({ member, device: deviceId(device) });
  expect(await verifyRevocation(suite, proof.with(64, 9))).toBeUndefined();
  expect(await verifyRevocation(suite, proof.slice(1))).toBeUndefined();
});

it("the signed statement that names a space's primary owner has the documented encoding", async () => {
  const space = spaceTag(Buffer.alloc(16, 5));
  const terms = `02${member}01${member}01${hash}`;
  const signature = S(seed, "skein/charter/1", Buffer.from(space + terms, "hex"));
  const charter = { term: 2, primary: member, signers: [member], entries: [hash] };
  expectBytes(
    await signCharter(suite, ana, space, charter),
    0x1d,
    terms + toHex(keys) + toHex(signature),
  );
});

it("the owners-only invite setting and the flag that a space has a primary owner have the documented encoding", () => {
  expectBytes(
    { kind: "policy", ownersOnly: true, members: [member], entries: [hash] },
    0x1e,
    `0101${member}01${hash}`,
  );
  expect(understandMembership({ kind: 0x1e, payload: Uint8Array.of(2, 0, 0) }).kind).toBe("void");
  expect(encodeMembershipOperation({ kind: "ranked" })).toEqual({
    kind: 0x1f,
    payload: Uint8Array.of(),
  });
});
