/**
 * Writes the join of a device that has taken an invite's keys for a space that it already had
 * (invites/rejoin.ts). Runs in the leader tab.
 */
import { Writer } from "@skein/shared/bytes/writer.ts";
import { encryptEntry } from "@skein/shared/crypto/entry-cipher.ts";
import { introductionPayload, makeReplicaCertificate } from "@skein/shared/crypto/identity.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import { prefixOf } from "@skein/shared/id/id.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { clockKind, dependenciesMax } from "@skein/shared/log/plain.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { signAdmission } from "@skein/shared/space/admission.ts";
import { encodeMembershipOperation, inviteId } from "@skein/shared/space/membership-operation.ts";
import type { DeviceIntroductionOptions } from "./device-introduction.ts";
import { joinDependencies } from "../core/admission.ts";

const pollMs = 50;
/** The invite's entry may follow a long history, or be invalid. */
const inviteMsMax = 60_000;
/** A reader with unsent entries never gets in sync. */
const catchUpMsMax = 10_000;
const appliedMsMax = 5_000;

export async function joinAgain(
  options: DeviceIntroductionOptions,
  introduceAsReader: () => Promise<void>,
): Promise<void> {
  const { core, effects, hasAll } = options;
  const { admission } = core.record.get();
  if (admission.kind !== "joiner") return;
  const { inviteSeed } = admission;
  const invite = await core.device.suite.signingPairFromSeed(inviteSeed);
  const id = inviteId(invite.publicKey);
  const until = (isDone: () => boolean, msMax: number): Promise<boolean> =>
    core.device.scheduler.poll(pollMs, () => effects.closed || isDone(), msMax);

  // The join must sort after the removal and the keys, so that owners know which keys this device has.
  await until(() => core.membership.get().invites.some((each) => each.invite === id), inviteMsMax);
  const isCaughtUp = await until(hasAll, catchUpMsMax);
  if (effects.closed) return;
  const me = () => core.membership.get().members.get(core.me);
  if (!isCaughtUp || me()?.hasLeft !== false) {
    if (core.record.get().seeds.role === "reader") await introduceAsReader();
    else await (core.isIntroduced ? joinInNewLog(options, invite) : core.introduce());
    await until(() => me()?.hasLeft === false, appliedMsMax);
    // A join that admits nobody makes an owner rotate the keys, and a removed device uploads nothing.
    if (me()?.hasLeft !== false) await until(hasAll, catchUpMsMax);
  }
  if (effects.closed) return;
  const by = me()?.removedBy;
  await core.changeRecord((record) => ({
    ...record,
    admission: { kind: "joiner", inviteSeed },
    removed: by && { by },
  }));
}

/**
 * Only a log's first entry can hold a join, so this writes a log with that one entry and discards
 * its key. The admission covers all of the member's logs.
 */
async function joinInNewLog(
  { core, replica: { applied, exchange } }: DeviceIntroductionOptions,
  invite: SigningPair,
): Promise<void> {
  const { suite, env } = core.device;
  const { tag: space, me: member } = core;
  const { device, deviceCertificate, name } = core.identity();
  const { publicKey, secret } = await suite.newSigningPair();
  const replica = replicaIdOf(suite, publicKey);
  const certificate = await makeReplicaCertificate(suite, device.signing, space, publicKey);
  const operations = [
    { kind: clockKind, payload: new Writer().varint(env.clock.now()).finish() },
    encodeMembershipOperation({
      kind: "introduce",
      payload: introductionPayload(deviceCertificate, certificate),
    }),
    encodeMembershipOperation({
      kind: "join",
      publicKey: invite.publicKey,
      name,
      signature: await signAdmission(suite, invite.secret, "skein/join", {
        space,
        member,
        replica,
      }),
    }),
  ];
  // The device's own entries do not count yet, so the join does not depend on them.
  const deps =
    (await joinDependencies(core)) ??
    applied.frontier
      .filter((each) => core.memberOf(each.replica) !== member)
      .slice(0, dependenciesMax)
      .map((each) => ({ replica: prefixOf(each.replica), seq: each.seq }));
  const lamport = Math.max(applied.lamport, core.membership.get().spokenAt) + 1;
  const nonce = env.random.bytes(16);
  const { entry, hash, signature } = await encryptEntry(
    { ...core.encryptor, replica, publicKey, secret },
    {
      seq: 1,
      previous: zeroHash,
      writer: { kind: "opens", nonce },
      nonce,
      plain: { deps, lamport, document: core.documents.membership, operations },
    },
  );
  const run = {
    replica,
    publicKey,
    first: 1,
    entries: [entry],
    previous: zeroHash,
    hashes: [hash],
    signature,
  };
  await exchange.persist([run]);
  exchange.heldElsewhere(run);
  exchange.onHeld(run, undefined);
  exchange.compare();
}
