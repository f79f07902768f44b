/**
 * Leaves skip commands at the relay, with which a device gets past many missed rotations while no
 * owner is online. They only save downloads, so one that cannot be made or stored is omitted.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { type Epochs, holdingOf } from "@skein/shared/space/epochs.ts";
import { contentKeyFinder, encryptGrants, encryptRotation } from "@skein/shared/space/rotation.ts";
import { encryptSkip } from "@skein/shared/space/skip-command.ts";
import { keysAside } from "../core/keys-aside.ts";
import { wholeChain } from "../core/whole-chain.ts";
import { type LeaderKeysOptions, skipCertificates } from "./key-options.ts";
import { recoveryRecipients } from "./recovery-grants.ts";
import { hasVoidRecipient, isRevocationPending } from "./revocation-plan.ts";

type SkipOptions = Pick<LeaderKeysOptions, "core" | "request" | "recoverySuite">;

/** The numbers of certificates that commands span. Each starts at a multiple of its number. */
const spans = [skipCertificates, 4 * skipCertificates];

/**
 * Call it only when caught up, and the relay has the newest keys.
 * @param after the relay's certificate number before this device delivered its rotations.
 */
export async function leaveSkipCommands(
  { core, request, recoverySuite = core.device.suite }: SkipOptions,
  epochs: Epochs,
  after: number,
): Promise<void> {
  const { suite, env } = core.device;
  const chain = await wholeChain(core);
  const { seeds, contentKeys, ahead } = core.record.get();
  const keyOf = contentKeyFinder(suite, contentKeys);
  const newest = chain.at(-1);
  const epoch = newest && epochs.get(toHex(newest.hash));
  const contentKey = newest && keyOf(newest.bytes);
  if (seeds.role !== "owner" || ahead !== undefined || !epoch || !contentKey) return;

  // Whoever has the newest key gets the skipped ones, which may be meant to exclude someone.
  const membership = core.membership.get();
  const { gone, above } = holdingOf(membership, epoch);
  if (gone.length + above.length + keysAside(core, epochs, true).against.size > 0) return;
  if (isRevocationPending(membership, epoch) || hasVoidRecipient(membership, epoch)) return;

  const { retireBytes = Infinity } = core.device.platform.snapshots ?? snapshotPolicy;
  const rotationBytes = encodeEpoch(epoch.certificate, epoch.grants).length;
  const due = spans.filter(
    (span) => epoch.n - (epoch.n % span) > after && span * rotationBytes >= retireBytes,
  );
  if (due.length === 0) return;

  // A skip command has no denial to stop a revoked device from using its member's grant.
  const withRevoked = new Set<string>(membership.revoked?.map(({ member }) => member));
  const members = recoveryRecipients(membership, epoch).filter(
    ({ device }) => !withRevoked.has(device),
  );
  const forRecovery = await encryptGrants(recoverySuite, core.tag, { seeds, contentKey }, members);
  const grants = [...epoch.grants, ...forRecovery];

  for (const span of due) {
    const reached = epoch.n - (epoch.n % span);
    const [start, ...links] = chain.filter(({ n }) => n >= reached - span);
    const before = start && keyOf(start.bytes);
    if (start?.n !== reached - span || before === undefined) continue;
    // Keys that the log does not explain stay with those who got them from the relay.
    const between = links.slice(0, -1);
    const skipped = between.flatMap(
      ({ hash, bytes }) => (epochs.get(toHex(hash)) && keyOf(bytes)) ?? [],
    );
    if (skipped.length < between.length) continue;
    const handed = await encryptSkip(suite, env.random, core.tag, { contentKey, grants, skipped });
    const by = { certificates: links.map(({ bytes }) => bytes), admin: seeds.admin };
    for (const command of await encryptRotation(suite, env.random, core.tag, before, by, handed)) {
      if ((await request({ type: "command", command })).kind === "refused") return;
    }
  }
}
