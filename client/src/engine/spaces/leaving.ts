/**
 * Completes leaving a space, or removing it from this device only ("putting it away"). All unsent
 * data must reach the others before the device deletes it.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { StallReason } from "@skein/shared/device/file-transfers.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { isListed } from "../devices/space-list.ts";
import { leave } from "../keys/key-change.ts";
import { appointHeir, untilOwnersKnown } from "../keys/appoint-heir.ts";
import { settleCrossedDepartures } from "../keys/crossed-departures.ts";
import { derived, nested, type Observable, until } from "../../platform/observable.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { kindOf } from "../core/space-kind.ts";
import { recordAfter } from "../core/space-records.ts";
import type { LeaderStatus } from "../core/status.ts";
import { untilWritten } from "../core/until-written.ts";
import { hasLeftBy } from "../members/members.ts";
import { untilFilesAreSent } from "./forget-space.ts";

const registerSendDelayMs = 3_000;
/** A relay that refuses its rooms must not keep the user from leaving. */
const roomsMsMax = 30_000;
/** Reasons for a stalled upload that clear up by themselves. */
const transientStalls: ReadonlySet<StallReason> = new Set(["offline", "disk fails"]);

/** The tab's state outside the space. */
export interface LeavingContext {
  readonly status: Observable<LeaderStatus>;
  readonly personal: Observable<PersonalSettings | undefined>;
  isClosed(): boolean;
  beforeDeletingKeys(): Promise<void>;
}

/**
 * Finishes a departure that the record's `left` field has begun. It waits for as long as the device
 * is offline. Resolves with true once the record's keys are deleted (the `"over"` transition), or
 * false if the tab closed or the record changed first.
 */
export async function finishLeaving(core: SpaceCore, context: LeavingContext): Promise<boolean> {
  const { left, replica } = core.record.get();
  await core.ready;
  const mayGo = () => left !== "putting away" || canComeBack(core, context);
  // Send last, because the user can write for as long as the space is visible. Repeat if the keys
  // changed meanwhile.
  do {
    await until(listChanges(core, context), mayGo);
    // A removed member can no longer send anything.
    if (core.record.get().removed === undefined) await sendRemaining(core, context);
  } while (!context.isClosed() && !mayGo());
  if (context.isClosed()) return false;
  let isOver = false;
  await core.changeRecord((record) => {
    // Another tab may have finished first, or the user may have changed their mind.
    isOver = record.left === left && equalBytes(record.replica.certificate, replica.certificate);
    return isOver ? recordAfter(record, "over") : record;
  });
  return isOver;
}

/**
 * A space that is put away is restored from the list of spaces and keys in the user's personal
 * settings, so the leader tab must have written its keys there.
 */
const canComeBack = ({ tag, record }: SpaceCore, { personal }: LeavingContext): boolean =>
  record.get().left !== "putting away" || isListed(personal.get(), tag, record.get());

const listChanges = ({ record }: SpaceCore, { personal }: LeavingContext): Observable<unknown> =>
  derived([record, nested(personal, (settings) => settings?.changed)], (...both) => both);

async function sendRemaining(core: SpaceCore, context: LeavingContext): Promise<void> {
  const { status } = context;
  const isLeaving = core.record.get().left === "leaving";
  const isStranded = (): boolean =>
    status
      .get()
      .spaces.get(core.tag)
      ?.forks.some((fork) => fork.isStranded) === true;
  const isUnsentGivenUp = () => core.givesUp.get() && (core.mayOnlyRead || isStranded());
  // `stands` is the reason why an upload is stalled. A user who puts a space away still sees the
  // space and that reason. One who has left does not, and would wait forever.
  const isGivenUp = (file: BlobId): boolean => {
    if (isUnsentGivenUp()) return true;
    const { stands } = status.get().spaces.get(core.tag)?.transfers.get(file) ?? {};
    return (
      isLeaving &&
      (isShutOut(core, status) || (stands !== undefined && !transientStalls.has(stands)))
    );
  };
  const { scheduler } = core.device;
  const untilFilesUploaded = () =>
    untilFilesAreSent(core.device.kv, core.tag, isGivenUp, scheduler);
  // Upload files first, because the keys are rotated as soon as an owner learns of the departure.
  if (isLeaving) await untilFilesUploaded();
  // Resolves when sending should be abandoned. A member who stays can reconnect and send later, but
  // no relay accepts a read-only member's unsent entries.
  const isRemoved = () => core.record.get().removed !== undefined;
  const shutOut = isLeaving
    ? Promise.race([
        untilShutOut(core, status),
        until(core.record, isRemoved),
        untilLeftAsReader(core, context),
      ]).then(() => true)
    : until(derived([core.givesUp, core.record, status], isUnsentGivenUp), isUnsentGivenUp).then(
        () => true,
      );
  if (core.record.get().partingHandovers !== undefined)
    await Promise.race([shutOut, untilRegisterSent(core, context, () => true)]);
  const hasEqualOwners = kindOf(core) === "workspace" && !core.membership.get().ranks;
  if (isLeaving && hasEqualOwners) await Promise.race([shutOut, untilOwnersKnown(core, status)]);
  // A read-only member announces the departure in a register, which the leader tab writes.
  if (isLeaving) await Promise.race([shutOut, until(core.record, () => core.mayWrite)]);
  // Private notes have nobody to tell, and nobody who could readmit the user if another device has more.
  if (isLeaving && core.mayWrite && kindOf(core) !== "private notes") {
    if (hasEqualOwners) await appointHeir(core);
    await leave(core);
    if (hasEqualOwners && !(await Promise.race([core.untilSent(core.head.get()), shutOut])))
      await settleCrossedDepartures(core, status, shutOut);
  }
  await Promise.race([core.untilSent(core.head.get()), shutOut]);
  await context.beforeDeletingKeys();
  // The user may keep writing in another tab meanwhile.
  for (let isOver = false; !isOver && !context.isClosed();) {
    const head = core.head.get();
    isOver = await Promise.race([core.untilSent(head).then(() => false), shutOut]);
    await untilFilesUploaded();
    await untilWritten([core], Number.POSITIVE_INFINITY, scheduler);
    isOver ||= core.head.get() === head;
  }
  // The leader is emptying these rooms (audiences/stopped-rooms.ts), and no other device knows them.
  const areEmptied = until(core.record, () => !core.record.get().stoppedRooms?.length);
  await scheduler.within(roomsMsMax, Promise.race([shutOut, areEmptied]));
}

/** Whether the relay rejects the space's keys, so that nothing more can be sent there. */
function isShutOut({ tag }: SpaceCore, status: Observable<LeaderStatus>): boolean {
  const network = status.get().spaces.get(tag)?.network;
  return network?.kind === "refused" && network.code === codes.unproven;
}

const untilShutOut = (core: SpaceCore, status: Observable<LeaderStatus>): Promise<void> =>
  until(status, () => isShutOut(core, status));

function untilLeftAsReader(core: SpaceCore, context: LeavingContext): Promise<void> {
  const isAnnounced = (): boolean =>
    !core.mayWrite && hasLeftBy(core, core.board.introductions.get(core.replica)?.plain);
  return untilRegisterSent(core, context, isAnnounced);
}

/** Waits until a register is written, and has had time to be sent over a live connection. */
async function untilRegisterSent(
  core: SpaceCore,
  { status }: LeavingContext,
  isWritten: () => boolean,
): Promise<void> {
  const isOffered = (): boolean => {
    const space = status.get().spaces.get(core.tag);
    const isConnected =
      space?.network.kind === "connected" || (space?.peers.direct.length ?? 0) > 0;
    return isConnected && isWritten();
  };
  const changes = derived(
    [status, core.record, core.membership, core.registersVersion],
    (...all) => all,
  );
  do {
    await until(changes, isOffered);
    await core.device.scheduler.sleep(registerSendDelayMs);
  } while (!isOffered());
}
