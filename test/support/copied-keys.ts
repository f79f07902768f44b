/**
 * A client that has a copy of a device's keys and a relay's whole store, and ignores membership. It
 * collects further keys from grants, rotations, handovers and the personal list until none is new.
 */
import type { SpaceRecord } from "@skein/client/engine/core/space-records.ts";
import type { RelayStore } from "@skein/server/store/store.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { decryptGrant } from "@skein/shared/crypto/epoch-grant.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import { memberOfSeed } from "@skein/shared/crypto/member-seed.ts";
import type { AgreementPair, Suite } from "@skein/shared/crypto/suite.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import { RegisterValues } from "@skein/shared/device/register-topics.ts";
import type { DeviceStore } from "@skein/shared/device/store.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { spaceTagOf } from "@skein/shared/protocol/access.ts";
import { verifyRotation } from "@skein/shared/protocol/rotation.ts";
import { decodeEpoch, type Grant } from "@skein/shared/space/epoch-operation.ts";
import { decryptHandover } from "@skein/shared/space/handover.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import { decodeOwnSpace } from "@skein/shared/space/own-space.ts";
import { decryptRotation } from "@skein/shared/space/rotation.ts";
import { understandSetting } from "@skein/shared/space/setting.ts";
import { knownCertificate } from "@skein/client/engine/core/key-record.ts";
import { asText } from "./recoverable.ts";

type Keys = Pick<SpaceRecord, "certificates" | "contentKeys">;

export interface CopiedKeys {
  readonly suite: Suite;
  readonly agreement: AgreementPair;
  readonly seed: Uint8Array | undefined;
  readonly spaces: readonly Keys[];
  /** The nonces of entries that the relay has pruned. They are not secret. */
  readonly prunedNonce?: DeviceStore["sessionNonce"];
}

/** The operations that it can decrypt, as one text. */
export async function readableWith(copy: CopiedKeys, store: RelayStore): Promise<string> {
  const { suite, seed } = copy;
  const pairs = [copy.agreement, ...(seed ? [(await memberOfSeed(suite, seed)).agreement] : [])];
  const spaces = new Map<SpaceTag, { certificates: Uint8Array[]; contentKeys: Uint8Array[] }>();
  let count = 0;
  const add = (list: Uint8Array[], more: readonly Uint8Array[]): void => {
    for (const bytes of more) {
      if (!list.some((each) => Buffer.compare(each, bytes) === 0)) count += list.push(bytes);
    }
  };
  const learn = ({ certificates, contentKeys }: Keys): void => {
    const first = parseAccessCertificate(certificates[0] ?? new Uint8Array());
    if (isMalformed(first)) return;
    const tag = spaceTagOf(suite, first);
    const known = spaces.get(tag) ?? { certificates: [], contentKeys: [] };
    spaces.set(tag, known);
    add(known.certificates, certificates);
    add(known.contentKeys, contentKeys);
  };
  copy.spaces.forEach(learn);

  for (;;) {
    const [before, texts] = [count, [] as string[]];
    for (const [tag, { certificates, contentKeys }] of spaces) {
      const keyring = new Keyring(suite, tag, contentKeys[0] ?? new Uint8Array());
      for (const key of contentKeys) keyring.add(key);
      const grants: Grant[] = [];
      for (const operation of await operationsIn(keyring, store, copy)) {
        texts.push(asText(operation.payload));
        const epoch = operation.kind === membershipKinds.epoch && decodeEpoch(operation.payload);
        if (epoch && !isMalformed(epoch)) grants.push(...epoch.grants);
        const setting = understandSetting(operation);
        const listed =
          setting.kind === "known" && setting.op.value && decodeOwnSpace(setting.op.value);
        if (listed && !isMalformed(listed) && listed.state === "in") learn(listed.keys);
      }
      for (const certificate of certificates) {
        for (const bytes of await store.rotations(tag, knownCertificate(suite, certificate).hash)) {
          const rotation = await verifyRotation(suite, tag, bytes);
          if (isRefusal(rotation)) throw new Error("the relay stored an invalid rotation");
          add(certificates, rotation.certificates);
          for (const key of contentKeys)
            grants.push(...((await decryptRotation(suite, key, rotation))?.grants ?? []));
        }
      }
      const board = new RegisterValues(keyring);
      await board.know([{ kind: "handovers" }]);
      for (const register of await store.registers(tag)) await board.take(register);
      for (const pair of pairs) {
        for (const grant of grants) {
          const opened = await decryptGrant(suite, tag, pair, grant);
          if (opened) add(contentKeys, [opened.contentKey]);
        }
        for (const [from, { handovers }] of board.handovers) {
          for (const handover of handovers) {
            const opened = await decryptHandover(suite, { space: tag, from }, pair, handover);
            if (opened) learn(opened.keys);
          }
        }
      }
    }
    if (count === before) return texts.join("\n");
  }
}

/** Tries each entry separately, including those after one that it cannot decrypt. */
async function operationsIn(
  keyring: Keyring,
  relay: RelayStore,
  { prunedNonce }: CopiedKeys,
): Promise<RawOperation[]> {
  const store = {
    read: relay.read.bind(relay),
    hashes: relay.hashes.bind(relay),
    async sessionNonce(space: SpaceTag, log: ReplicaId, seq: number) {
      const writer = (await relay.read(space, log, seq, 1))?.entries[0]?.writer;
      return writer?.kind === "opens" ? writer.nonce : prunedNonce?.(space, log, seq);
    },
  } as DeviceStore;
  const operations: RawOperation[] = [];
  for (const { replica, from, to } of await relay.heads(keyring.space)) {
    for (let seq = from; seq <= to; seq++) {
      const [entry] = await decryptHeld({ keyring, store }, replica, seq, 1);
      operations.push(...(entry?.plain?.operations ?? []));
    }
  }
  return operations;
}
