/**
 * Device linking against the golden vectors: seeds, confirmation digits, and the keys of a user's
 * spaces.
 */
import { expect, it } from "vitest";
import { webcrypto } from "node:crypto";
import { realEnv } from "@skein/client/engine/core/page-platform.ts";
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { memberIdOf, publicKeysOf } from "@skein/shared/crypto/identity.ts";
import { memberLabels, memberOfSeed } from "@skein/shared/crypto/member-seed.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { replicaId, spaceTag } from "@skein/shared/id/id.ts";
import {
  decodeLinkingGrant,
  decodeLinkingMessage,
  encodeLinkingGrant,
  encodeLinkingMessage,
  type LinkingMessage,
} from "@skein/shared/space/linking-message.ts";
import { formatLinkingLink, parseCarried, wordsOf } from "@skein/shared/space/linking-secret.ts";
import { LinkingGuest, linkingLabels } from "@skein/shared/space/linking.ts";
import { spaceOfSecret } from "@skein/shared/space/new-space.ts";
import { decodeOwnSpace, encodeOwnSpace } from "@skein/shared/space/own-space.ts";
import { bytesOf, type Field, fieldOf, hexOf, loadVectors } from "../../support/vectors.ts";

interface MemberVector {
  readonly seed: string;
  readonly words: string;
  readonly signingKey: string;
  readonly agreementKey: string;
  readonly member: string;
  readonly personal: Readonly<Record<string, string>>;
}
interface LinkingVector {
  readonly secret: string;
  readonly link: string;
  readonly words: string;
  readonly space: string;
  readonly ready: string;
  readonly done: string;
  readonly end: string;
  readonly commit: readonly Field[];
  readonly answer: readonly Field[];
  readonly reveal: readonly Field[];
  readonly transcript: string;
  readonly digits: string;
  readonly grant: readonly Field[];
}

const env = realEnv(webcrypto as unknown as Crypto);
const suites = [
  ["JavaScript", async () => nobleSuite(env.random)],
  ["WebCrypto", () => webSuite()],
] as const;
const [member] = loadVectors<MemberVector>("members.json");
const [linking] = loadVectors<LinkingVector>("linking.json");
const ownSpaces = loadVectors<{ name: string; bytes: readonly Field[] }>("own-spaces.json");
if (member === undefined || linking === undefined) throw new Error("no vectors");

it.each(suites)(
  "a recovery seed yields the expected member keys, recovery words and keys for the user's synced settings, in %s",
  async (_, open) => {
    const suite = await open();
    const seed = fromHex(member.seed);
    const keys = publicKeysOf(await memberOfSeed(suite, seed));
    expect([toHex(keys.signing), toHex(keys.agreement)]).toEqual([
      ...[member.signingKey, member.agreementKey],
    ]);
    expect(memberIdOf(suite, keys)).toBe(member.member);
    const { tag, certificate, contentKey, seeds } = await spaceOfSecret(
      ...([suite, seed, memberLabels.personal] as const),
    );
    const { role: _role, ...secrets } = seeds;
    const found = { certificate, contentKey, ...secrets };
    const inHex = Object.entries(found).map(([name, bytes]) => [name, toHex(bytes)]);
    expect({ ...Object.fromEntries(inHex), tag }).toEqual(member.personal);
    expect(wordsOf(seed)).toBe(member.words);
    expect(parseCarried(member.words)).toEqual({ kind: "recovery", seed });
  },
);

it.each(suites)(
  "two linking devices derive the golden confirmation digits, in %s",
  async (_, open) => {
    const suite = await open();
    const secret = fromHex(linking.secret);
    const { tag } = await spaceOfSecret(suite, secret, linkingLabels.space);
    expect(tag).toBe(linking.space);
    expect(formatLinkingLink("https://notes.example", secret)).toBe(linking.link);
    expect(wordsOf(secret)).toBe(linking.words);

    const nonce = fieldOf(linking.reveal, "nonce");
    const device = {
      signing: fieldOf(linking.reveal, "device signing key"),
      agreement: fieldOf(linking.reveal, "device agreement key"),
    };
    const pairOf = (publicKey: Uint8Array<ArrayBuffer>) => ({
      publicKey,
      secret: undefined as never,
    });
    const guest = new LinkingGuest({
      ...{ suite, space: spaceTag(fromHex(linking.space)), onChanged: () => {} },
      env: { ...env, random: { ...env.random, bytes: () => nonce } },
      device: { signing: pairOf(device.signing), agreement: pairOf(device.agreement) },
      keep: async () => {},
    });
    const saying = () => toHex(guest.saying ?? new Uint8Array());
    expect(saying()).toBe(hexOf(linking.commit));
    await guest.hear(replicaId(new Uint8Array(16)), bytesOf(linking.answer));
    expect(saying()).toBe(hexOf(linking.reveal));
    expect(guest.state).toMatchObject({ kind: "comparing", digits: linking.digits });
  },
);

it("linking messages and the transferred keys match the golden bytes", () => {
  const { ready, done, end, commit, answer, reveal, grant } = linking;
  for (const bytes of [ready, done, end, hexOf(commit), hexOf(answer), hexOf(reveal)]) {
    const message = decodeLinkingMessage(fromHex(bytes));
    expect(isMalformed(message)).toBe(false);
    expect(toHex(encodeLinkingMessage(message as LinkingMessage))).toBe(bytes);
  }
  const granted = decodeLinkingGrant(bytesOf(grant));
  if (isMalformed(granted)) throw granted;
  expect(granted).toMatchObject({ name: "Ana", seed: fromHex(member.seed) });
  expect(toHex(encodeLinkingGrant(granted))).toBe(hexOf(grant));
});

it.each(ownSpaces)("$name matches the golden bytes", ({ bytes }) => {
  const space = decodeOwnSpace(bytesOf(bytes));
  if (isMalformed(space)) throw space;
  expect(toHex(encodeOwnSpace(space))).toBe(hexOf(bytes));
});
