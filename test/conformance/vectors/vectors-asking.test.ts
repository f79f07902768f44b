/** Join requests against the golden vector, which was computed with another library. */
import { expect, it } from "vitest";
import { webcrypto } from "node:crypto";
import { realEnv } from "@skein/client/engine/core/page-platform.ts";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { replicaId, spaceTag } from "@skein/shared/id/id.ts";
import { decodeAsked, encodeAsked } from "@skein/shared/space/asked.ts";
import {
  answerSecretOf,
  lobbyOf,
  decodeLobbyKeys,
  encodeLobbyKeys,
  decryptAnswer,
  decryptRequest,
  encryptAnswer,
  encryptRequest,
} from "@skein/shared/space/asking.ts";
import { decryptPreview } from "@skein/shared/space/invite-bundle.ts";
import {
  bytesOf,
  type Field,
  fieldOf,
  hexOf,
  loadVectors,
  type SeedVector,
} from "../../support/vectors.ts";

interface AskingVector {
  readonly code: string;
  readonly secret: string;
  readonly preview: { readonly plain: readonly Field[]; readonly bytes: string };
  readonly requestKey: readonly Field[];
  readonly lobby: string;
  readonly asker: SeedVector;
  readonly replica: string;
  readonly member: string;
  readonly request: { readonly plain: readonly Field[]; readonly bytes: readonly Field[] };
  readonly letIn: readonly Field[];
  readonly declined: readonly Field[];
  readonly asked: readonly Field[];
}

const { random } = realEnv(webcrypto as unknown as Crypto);
const suite = nobleSuite(random);
const [vector] = loadVectors<AskingVector>("asking.json");
if (vector === undefined) throw new Error("no vector");
const place = {
  lobby: spaceTag(fromHex(vector.lobby)),
  asker: replicaId(fromHex(vector.replica)),
};
const answerSecret = fieldOf(vector.request.plain, "answer secret");

it("the keys for join requests in an invite link that needs approval match the golden vector", async () => {
  const token = { code: fromHex(vector.code), secret: fromHex(vector.secret) };
  const preview = await decryptPreview(suite, token, fromHex(vector.preview.bytes));
  const requestKey = decodeLobbyKeys(bytesOf(vector.requestKey));
  if (typeof preview === "string" || isMalformed(requestKey)) throw new Error("it cannot be read");
  const { publicKey } = await suite.agreementPairFromSeed(requestKey.agreementSeed);
  expect(preview.asking).toEqual({ secret: requestKey.secret, requestKey: publicKey });
  expect((await lobbyOf(suite, requestKey.secret)).tag).toBe(vector.lobby);
  expect(toHex(encodeLobbyKeys(requestKey))).toBe(hexOf(vector.requestKey));
});

it("a join request decrypts only with the request key, and identifies its sender", async () => {
  const requestKey = await suite.agreementPairFromSeed(
    fieldOf(vector.requestKey, "agreement secret"),
  );
  const padded = new Uint8Array([...bytesOf(vector.request.bytes), 0, 0, 0]);
  const opened = await decryptRequest(suite, requestKey, place, padded);
  expect(opened).toMatchObject({ name: "Ben", answerSecret });
  expect(opened?.introduction.memberId).toBe(vector.member);
  const others = await suite.newAgreementPair();
  expect(await decryptRequest(suite, others, place, padded)).toBeUndefined();
  const asAnother = { ...place, asker: replicaId(new Uint8Array(16)) };
  expect(await decryptRequest(suite, requestKey, asAnother, padded)).toBeUndefined();

  const introduction = new Uint8Array([
    ...fieldOf(vector.request.plain, "device certificate"),
    ...fieldOf(vector.request.plain, "replica certificate"),
  ]);
  const again = { name: "Ben", answerSecret, introduction };
  const encrypted = await encryptRequest(suite, requestKey.publicKey, place, again);
  expect(await decryptRequest(suite, requestKey, place, encrypted ?? padded)).toEqual(opened);
  // Signed for another replica, as if someone replayed a request that they had read.
  const stolen = await encryptRequest(suite, requestKey.publicKey, asAnother, again);
  expect(await decryptRequest(suite, requestKey, asAnother, stolen ?? padded)).toBeUndefined();
});

it("the sender of a join request can decrypt an approval or refusal, but not a response encrypted with the wrong secret", async () => {
  expect(await answerSecretOf(suite, { seed: fromHex(vector.asker.seed) })).toEqual(answerSecret);
  const letIn = await decryptAnswer(suite, place, answerSecret, bytesOf(vector.letIn));
  expect(letIn).toMatchObject({ kind: "let in", keys: { seeds: { role: "editor" } } });
  const declined = { kind: "declined" } as const;
  expect(await decryptAnswer(suite, place, answerSecret, bytesOf(vector.declined))).toEqual(
    declined,
  );
  const forged = await encryptAnswer(suite, random, place, new Uint8Array(32), declined);
  expect(await decryptAnswer(suite, place, answerSecret, forged)).toBeUndefined();
  if (letIn === undefined) throw new Error("nobody was let in");
  const again = await encryptAnswer(suite, random, place, answerSecret, letIn);
  expect(await decryptAnswer(suite, place, answerSecret, again)).toEqual(letIn);
});

it("a join request in the user's settings matches the golden vector", () => {
  const asked = decodeAsked(bytesOf(vector.asked));
  if (isMalformed(asked)) throw asked;
  expect(asked).toMatchObject({ state: "waiting", relay: "https://notes.example", role: "editor" });
  expect(toHex(encodeAsked(asked))).toBe(hexOf(vector.asked));
});
