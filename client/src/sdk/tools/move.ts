/** Moves a space to another relay (docs/moving.md). */
import { codes } from "@skein/shared/protocol/codes.ts";
import { programFiles } from "../../engine/blobs/program-files.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import {
  certificatesToBring,
  rememberedToken,
  showToken,
} from "../../engine/core/relay-admission.ts";
import { isOwner, writeMoveNotice } from "../../engine/relays/move-notice.ts";
import { movedRecord } from "../../engine/relays/moved-record.ts";
import { parseRelayAddress } from "../../engine/relays/space-relay.ts";
import { relayName, type RelayOrigin } from "../../transport/address.ts";
import { fetchConnectionReport, isUsable } from "../../transport/relay-reports.ts";
import { applyChange } from "../apply-change.ts";
import { SkeinError } from "../errors.ts";
import { outdatedError } from "../outdated.ts";
import { checkOrigin } from "../origin-check.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { rememberToken } from "../tokens.ts";
import type { SpaceContext } from "./context.ts";
import { download, uploadAll } from "./files.ts";
import { isCurrent, isDisconnected, isSent, poll, statusOf } from "./waits.ts";
import { usesRecovery } from "../../engine/devices/recovery-use.ts";
import { spacesOf } from "../joined-spaces.ts";
import { personalOf } from "./personal-space.ts";

const listedWithinMs = 10_000;

export const relayOf = ({ core }: Pick<Space, "core">): RelayOrigin =>
  core.record.get().relays[0] ?? core.device.relay;

export async function moveTo(
  context: SpaceContext,
  address: string,
  token: string | undefined,
  signal: AbortSignal,
): Promise<void> {
  const { app, space, sync } = context;
  const { core } = space;
  const relay = parseRelayAddress(address);
  if (relay === undefined)
    throw new SkeinError(
      "invalid-input",
      "`relay` must be an address such as https://skein.example.",
    );
  await core.ready;
  await checkOrigin(core.device.platform, relay);
  const report = await fetchConnectionReport(core.device.platform, relay);
  if (report === "local" || report === "remote") throw outdatedError(report, relay);
  if (!isUsable(report))
    throw new SkeinError("unreachable", `No relay answers at ${relay}. The space was not moved.`);
  const former = relayOf(space);
  await poll(() => isCurrent(app, core) || isDisconnected(app, core), signal);
  const announces = former !== relay && core.mayWrite && isOwner(core, core.me);
  // A relay that has the old one's data needs no token. But members must not leave a working relay for
  // one that refuses them.
  if (token !== undefined || (announces && !isDisconnected(app, core)))
    await register(core, relay, token);
  if (former !== relay) {
    if (announces) await leaveRelay(context, relay, signal);
    await core.changeRecord((record) => movedRecord(record, relay));
  }
  app.link.wish({ kind: "connect now" });
  // Until then, the status and the upload would concern the old relay.
  await poll(() => hasSwitched(app, core), signal);
  await uploadAll(context);
  await sync({ signal });
  if (former !== relay && usesRecovery(app.held.personal.get()))
    await untilMoveListed(context, former, signal);
}

function hasSwitched(app: Engine, core: SpaceCore): boolean {
  const network = statusOf(app, core)?.network;
  return (
    network !== undefined && "relay" in network && network.relay === relayName(relayOf({ core }))
  );
}

/** The person's list of spaces names the new relay, and follows the last space that leaves its own. */
async function untilMoveListed(
  { app, space }: SpaceContext,
  former: RelayOrigin,
  signal: AbortSignal,
): Promise<void> {
  const { core } = await personalOf(app);
  const stays = spacesOf(app).some((each) => relayOf(each) === former);
  const isDone = (): boolean => {
    if (!hasSwitched(app, core) || (!stays && relayOf({ core }) === former)) return false;
    if (stays && isDisconnected(app, core)) return true;
    return space.core.record.get().isMoveUnlisted !== true && isSent(core) && isCurrent(app, core);
  };
  await poll(isDone, signal, listedWithinMs);
}

async function register(
  { device, record }: SpaceCore,
  relay: RelayOrigin,
  given: string | undefined,
): Promise<void> {
  const token = given?.trim() ?? (await rememberedToken(device, relay)) ?? "";
  const answer = await showToken(device, relay, token, certificatesToBring(device, record.get()));
  if (answer.kind === "done") return rememberToken(device.kv, relay, token);
  const reason = answer.code === codes.unproven ? "pass its `token` to `moveTo`" : answer.detail;
  throw new SkeinError("refused", `${relay} refuses the space: ${reason}.`);
}

/** An owner takes along all that the old relay still has, and leaves the new address there. */
async function leaveRelay(
  context: SpaceContext,
  to: RelayOrigin,
  signal: AbortSignal,
): Promise<void> {
  const { app, space, life, inTurn } = context;
  const { core } = space;
  const isGone = (): boolean => isDisconnected(app, core);
  for (const file of await programFiles(core))
    if (!file.isDeleted && !isGone())
      await download(context, file, signal, (stall) => stall === undefined);
  signal.throwIfAborted();
  await life.write(() => applyChange(space, inTurn, () => writeMoveNotice(core, to)));
  await poll(() => isSent(core) || isGone(), signal);
}
