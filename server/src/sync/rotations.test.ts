/** Tests how a relay accepts key rotations. keys-at-relays.test.ts covers their delivery. */
import { expect, it } from "vitest";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { certificateHash } from "@skein/shared/protocol/access.ts";
import { newSpace } from "@skein/shared/space/new-space.ts";
import { newKeys, encryptRotation } from "@skein/shared/space/rotation.ts";
import { takeRotation } from "./rotations.ts";
import { MemoryRelayStore } from "../store/memory.ts";

let next = 1;
const random = {
  bytes: (length: number) => new Uint8Array(length).fill(next++),
  fraction: () => 0,
};
const suite = nobleSuite(random);

it("the relay accepts the first of two concurrent key rotations, and rejects the second", async () => {
  const { tag, certificate, seeds, contentKey } = await newSpace(suite, random);
  const founding = parseAccessCertificate(certificate);
  if (isMalformed(founding)) throw founding;
  const store = new MemoryRelayStore();
  await store.putCertificate(tag, {
    ...{ n: 0, bytes: certificate, hash: certificateHash(suite, founding) },
  });
  const changes = await Promise.all(
    [1, 2].map(async () => {
      const keys = await newKeys(suite, random, { certificate, admin: seeds.admin }, false);
      const by = { certificates: keys.certificates, admin: keys.seeds.admin };
      const handed = { grants: [], gone: [], older: [] };
      const [command] = await encryptRotation(suite, random, tag, contentKey, by, handed);
      if (command === undefined) throw new Error("no order");
      return { command, newest: keys.certificates.at(-1) };
    }),
  );
  const taken = await Promise.all(
    changes.map(({ command }) => takeRotation({ store, suite }, tag, command)),
  );
  expect(taken).toMatchObject([{ news: true }, { fault: "foreign" }]);
  const [first] = changes;
  expect((await store.certificate(tag))?.bytes).toEqual(first?.newest);
  const before = certificateHash(suite, founding);
  expect(await store.rotations(tag, before)).toEqual([first?.command]);
});
