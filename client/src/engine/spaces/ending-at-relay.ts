/**
 * Tells the relay that a space is deleted for everyone (ending.ts). An owner's device does this
 * before it leaves.
 */
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import { encodePruneCommand, pruneLabel, pruneStatement } from "@skein/shared/log/prune-command.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { limits } from "@skein/shared/protocol/limits.ts";

/**
 * Revokes the invites and prunes all logs. The relay deletes the data when its retention period
 * ends.
 */
export async function deleteSpaceAtRelay(
  core: SpaceCore,
  request: (request: RelayRequest) => Promise<Answer>,
): Promise<boolean> {
  const { device, tag } = core;
  const { suite, store } = device;
  const { seeds } = core.record.get();
  if (seeds.role !== "owner") return true;
  for (const { codeHash, revoked } of core.membership.get().invites) {
    if (!revoked) await request({ type: "uninvite", codeHash });
  }
  const heads = (await store.heads(tag)).filter(({ to }) => to > 0);
  // A full list also deletes the logs that it omits.
  const rows = heads.slice(0, limits.logsMax).map(({ publicKey, to: seq, hash, branch }) => ({
    publicKey,
    seq,
    hash,
    ...(branch && { branch: { seq: branch.seq, hash: branch.hash } }),
  }));
  // Greater than any snapshot's number, since a snapshot cannot cover more entries than exist.
  const number = heads.reduce((sum, { to }) => sum + to, 1);
  const { secret } = await suite.signingPairFromSeed(seeds.admin);
  const statement = { suite: suite.id, space: tag, number, snapshot: new Uint8Array(32), rows };
  const signature = await suite.sign(secret, pruneLabel, pruneStatement(statement));
  const command = encodePruneCommand({ ...statement, signature });
  return (await request({ type: "command", command })).kind === "done";
}
