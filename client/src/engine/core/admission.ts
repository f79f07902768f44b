/** The operations in the first entry of a device's log: who it is, and why it is a member. */
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { introductionPayload } from "@skein/shared/crypto/identity.ts";
import { signAdmission } from "@skein/shared/space/admission.ts";
import {
  encodeMembershipOperation,
  inviteId,
  membershipKinds,
  type MembershipOperation,
} from "@skein/shared/space/membership-operation.ts";
import {
  denialGrant,
  encodeEpoch,
  grantsPerEpochMax,
} from "@skein/shared/space/epoch-operation.ts";
import type { SpaceCore } from "./space-core.ts";
import { guestCopyName, hostsGuests } from "./space-kind.ts";
import { omitsDependencies } from "@skein/shared/space/readmitted-invites.ts";

export async function admissionOperations(core: SpaceCore): Promise<readonly RawOperation[]> {
  const { device, tag: space, replica } = core;
  const { suite } = device;
  const { memberId: member, deviceCertificate, name } = core.identity();
  const record = core.record.get();
  const introduce: MembershipOperation = {
    kind: "introduce",
    payload: introductionPayload(deviceCertificate, record.replica.certificate),
  };
  const admission = { space, member, replica };
  const { seeds } = record;
  let admissionOperation: MembershipOperation;
  if (record.admission.kind === "named") return [encodeMembershipOperation(introduce)];
  if (record.admission.kind === "joiner") {
    const { publicKey, secret } = await suite.signingPairFromSeed(record.admission.inviteSeed);
    const signature = await signAdmission(suite, secret, "skein/join", admission);
    admissionOperation = { kind: "join", publicKey, name, signature };
  } else {
    // The founder has been demoted since, and an earlier log already holds the genesis (the
    // operation that creates the space).
    if (seeds.role !== "owner") return [encodeMembershipOperation(introduce)];
    const { secret } = await suite.signingPairFromSeed(seeds.admin);
    const signature = await signAdmission(suite, secret, "skein/genesis", admission);
    const [spaceKind, spaceName] = hostsGuests(core)
      ? (["private", guestCopyName] as const)
      : [record.kind, record.name];
    admissionOperation = { kind: "genesis", spaceKind, spaceName, name, signature };
  }
  const others = record.admission.kind === "founder" ? (record.admission.others ?? []) : [];
  const admits = others.map((member) => ({ kind: "role", member, role: "owner" }) as const);
  const isRanked = record.admission.kind === "founder" && record.admission.isRanked === true;
  const ranked = isRanked ? [{ kind: "ranked" } as const] : [];
  const operations = [introduce, admissionOperation, ...ranked, ...admits].map(
    encodeMembershipOperation,
  );
  return admissionOperation.kind === "genesis"
    ? [...operations, ...firstDenials(core)]
    : operations;
}

/** An empty list if this device's join must have no dependencies, or undefined for the usual ones. */
export async function joinDependencies(core: SpaceCore): Promise<readonly [] | undefined> {
  const { admission } = core.record.get();
  if (admission.kind !== "joiner") return undefined;
  const { publicKey } = await core.device.suite.signingPairFromSeed(admission.inviteSeed);
  return omitsDependencies(core.membership.get(), inviteId(publicKey)) ? [] : undefined;
}

/**
 * Records in a new conversation that the devices revoked in its enclosing space never got its keys,
 * so that it needs no key rotation for them.
 */
function firstDenials(core: SpaceCore): readonly RawOperation[] {
  const [certificate] = core.record.get().certificates;
  const grants = (core.outer?.()?.membership.get().revoked ?? [])
    .filter(({ member }) => member === core.me || !hostsGuests(core))
    .slice(0, grantsPerEpochMax)
    .map(({ device }) => denialGrant({ device, reason: "revoked" }));
  if (certificate === undefined || grants.length === 0 || core.isIntroduced) return [];
  return [{ kind: membershipKinds.epoch, payload: encodeEpoch(certificate, grants) }];
}
