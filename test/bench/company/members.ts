/** Writes a member's log and registers without running an app, which would read the whole space for each member. */
import type { Device } from "@skein/client/engine/core/device.ts";
import { restoreIdentity } from "@skein/client/engine/core/identity.ts";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { newReplica } from "@skein/client/engine/core/space-records.ts";
import { newPerson } from "@skein/client/engine/devices/first-setup.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import { introductionPayload } from "@skein/shared/crypto/identity.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { Writer } from "@skein/shared/device/writer.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { signAdmission } from "@skein/shared/space/admission.ts";
import { encodeMembershipOperation } from "@skein/shared/space/membership-operation.ts";

/** Joins by the host's invite, reads what the host has applied, and posts. The result lands in the host's database. */
export async function addMember(
  host: SpaceCore,
  { kv, store }: Pick<Device, "kv" | "store">,
  number: number,
): Promise<Writer> {
  const { device, tag: space, keyring, documents } = host;
  const { suite, env } = device;
  const name = `Member${number}`;
  const seed = host.record.get().links[0]?.seed;
  const draft = draftPost(`hello from ${number}`, Date.now());
  if (seed === undefined || draft.kind !== "ready") throw new Error("no invite or no message");

  const identity = await restoreIdentity(suite, await newPerson(device, name));
  const { publicKey, secret, certificate } = await newReplica(suite, identity, space);
  const replica = replicaIdOf(suite, publicKey);
  const encryptor = {
    keyring,
    space,
    replica,
    publicKey,
    secret: await suite.restoreSigningKey(secret),
  };
  const invite = await suite.signingPairFromSeed(seed);
  const admission = { space, member: identity.memberId, replica };
  const signature = await signAdmission(suite, invite.secret, "skein/join", admission);
  const payload = introductionPayload(identity.deviceCertificate, certificate);
  const writer = new Writer({
    ...{ env, encryptor, store },
    lock: (work) => work(),
    onAppended: () => {},
    onTrouble: (error) => error !== undefined && device.onBug(error),
  });
  await writer.append(documents.membership, () => [
    encodeMembershipOperation({ kind: "introduce", payload }),
    encodeMembershipOperation({ kind: "join", publicKey: invite.publicKey, name, signature }),
  ]);
  await writer.append(documents.general, () => [draft.operation]);

  // A relay gives the host only the receipts that are addressed to it.
  const seen = new Map([[host.log, host.head.get()]]);
  const registerStore = new OwnRegisterStore(env, encryptor);
  registerStore.setProfile(name);
  registerStore.clockMoved(seen);
  registerStore.markRead({ kind: "read", document: documents.general }, seen);
  registerStore.route({
    me: identity.memberId,
    ownReplicas: [replica],
    isAddressing: true,
    withoutInbox: new Set(),
    memberOf: () => host.me,
  });
  for (; registerStore.isWriting; registerStore.endPauses())
    await store.putRegisters(space, await registerStore.takeDue());
  // Only a log's author has these.
  await kv.write([stores.writers, stores.spares], "relaxed", async (tx) => {
    const { from, before } = beginningWith(space, replica);
    tx.delete(stores.writers, [space, replica]);
    tx.deleteRange(stores.spares, from, before);
  });
  return writer;
}
