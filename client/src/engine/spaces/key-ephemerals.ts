/**
 * Helpers for key requests, with which a device that missed a key rotation asks online owners for
 * the current keys. Requests and replies are ephemeral messages.
 */
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import { encodeEphemeralContent, type KeyContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { ReplicaId, MemberId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { PresentDevices } from "./present-devices.ts";

/**
 * The probability that an owner's device replies to a key request that two others should handle.
 */
const backupReplyProbability = 0.25;

/** Encrypts under the space's first key, which every member has. */
export function encryptKeyEphemeral(
  core: SpaceCore,
  to: ReplicaId | undefined,
  content: KeyContent,
): Promise<Uint8Array<ArrayBuffer>> {
  const [firstKey = new Uint8Array()] = core.record.get().contentKeys;
  const first = epochIdOf(core.device.suite, firstKey);
  return core.encryptEphemeral(encodeEphemeralContent(content), to, first);
}

/** The first two owner devices always reply. Others do so occasionally, in case both refuse. */
export function shouldAnswerKeyRequest(core: SpaceCore, devices: PresentDevices): boolean {
  return devices.ownersFirst() <= 1 || core.device.env.random.fraction() <= backupReplyProbability;
}

export function presentOwners(core: SpaceCore, devices: PresentDevices): Set<MemberId> {
  return new Set(
    devices
      .present()
      .flatMap((replica) => (devices.isOwners(replica) ? (core.memberOf(replica) ?? []) : [])),
  );
}
