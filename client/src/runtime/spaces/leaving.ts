/** Leaving a space, or putting it away: the others are to have all that this device has to tell before it forgets. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { Standstill } from "@skein/shared/device/file-transfers.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { isListed } from "../devices/own-spaces.ts";
import { leave } from "../keys/key-change.ts";
import { derived, nested, type Observable, until } from "../../platform/observable.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { recordAfter } from "../core/space-records.ts";
import type { LeaderStatus } from "../core/status.ts";
import { untilWritten } from "../core/until-written.ts";
import { hasLeftBy } from "../members/members.ts";

/** @public */
export { hasLeftBy } from "../members/members.ts";

const registerGoesOutMs = 3_000;
/** Why a file may stand still and go out all the same, with nothing done about it. */
const passing: ReadonlySet<Standstill> = new Set(["offline", "disk fails"]);

/** What a tab has around the space. */
export interface Around {
  readonly status: Observable<LeaderStatus>;
  readonly personal: Observable<PersonalSettings | undefined>;
  isClosed(): boolean;
}

/**
 * Of a space whose record says that it is being left. Takes as long as the device is cut off. Resolves with true
 * once the record has no keys any more, with false if the tab was closed before, or the record says otherwise by then.
 */
export async function finishLeaving(core: SpaceCore, around: Around): Promise<boolean> {
  const { left, replica } = core.record.get();
  await core.ready;
  const mayGo = () => left !== "putting away" || canComeBack(core, around);
  // Sending comes last: somebody may write for as long as it is in sight. Keys may change meanwhile, too.
  do {
    await until(listChanges(core, around), mayGo);
    // Nobody listens to who was removed.
    if (core.record.get().removed === undefined) await tellOthers(core, around);
  } while (!around.isClosed() && !mayGo());
  if (around.isClosed()) return false;
  let isOver = false;
  await core.changeRecord((record) => {
    // Another tab may have been faster, and the person may want otherwise by now.
    isOver = record.left === left && equalBytes(record.replica.certificate, replica.certificate);
    return isOver ? recordAfter(record, "over") : record;
  });
  return isOver;
}

/** What is put away comes back by the keys in the person's list, which the tab that leads writes. */
const canComeBack = ({ tag, record }: SpaceCore, { personal }: Around): boolean =>
  record.get().left !== "putting away" || isListed(personal.get(), tag, record.get());

const listChanges = ({ record }: SpaceCore, { personal }: Around): Observable<unknown> =>
  derived([record, nested(personal, (settings) => settings?.changed)], (...both) => both);

async function tellOthers(core: SpaceCore, around: Around): Promise<void> {
  const { status } = around;
  const isLeaving = core.record.get().left === "leaving";
  const { untilFilesAreSent } = await import("./forget-space.ts");
  const isStranded = (): boolean =>
    status
      .get()
      .spaces.get(core.tag)
      ?.forks.some((fork) => fork.isStranded) === true;
  const isUnsentGivenUp = () => core.givesUp.get() && (core.mayOnlyRead || isStranded());
  // Who puts it away still sees the space, and what stands in the way. Who has left does not, and would wait for ever.
  const isGivenUp = (file: BlobId): boolean => {
    if (isUnsentGivenUp()) return true;
    const { stands } = status.get().spaces.get(core.tag)?.transfers.get(file) ?? {};
    return isLeaving && (isShutOut(core, status) || (stands !== undefined && !passing.has(stands)));
  };
  const untilFilesAreOut = () => untilFilesAreSent(core.device.kv, core.tag, isGivenUp);
  // Keys change as soon as an owner hears of the leaving.
  if (isLeaving) await untilFilesAreOut();
  // Who stays a member gets in again, and has everything sent then. No relay takes what a reader has not sent.
  const isRemoved = () => core.record.get().removed !== undefined;
  const shutOut = isLeaving
    ? Promise.race([
        untilShutOut(core, status),
        until(core.record, isRemoved),
        untilLeftAsReader(core, around),
      ]).then(() => true)
    : until(derived([core.givesUp, core.record, status], isUnsentGivenUp), isUnsentGivenUp).then(
        () => true,
      );
  // Who may only read says so in a register, which the leading tab writes.
  if (isLeaving) await Promise.race([shutOut, until(core.record, () => core.mayWrite)]);
  if (isLeaving && core.mayWrite) await leave(core);
  // Somebody may go on writing meanwhile, in another tab.
  for (let isOver = false; !isOver && !around.isClosed();) {
    const head = core.head.get();
    isOver = await Promise.race([core.untilSent(head).then(() => false), shutOut]);
    await untilFilesAreOut();
    await untilWritten([core], Number.POSITIVE_INFINITY);
    isOver ||= core.head.get() === head;
  }
}

/** The space's keys open it at its relay no more: nobody there will hear anything. */
function isShutOut({ tag }: SpaceCore, status: Observable<LeaderStatus>): boolean {
  const network = status.get().spaces.get(tag)?.network;
  return network?.kind === "refused" && network.code === codes.unproven;
}

const untilShutOut = (core: SpaceCore, status: Observable<LeaderStatus>): Promise<void> =>
  until(status, () => isShutOut(core, status));

/** A register goes out a moment after it was written, if somebody is there. */
async function untilLeftAsReader(core: SpaceCore, { status }: Around): Promise<void> {
  const isTold = (): boolean => {
    const space = status.get().spaces.get(core.tag);
    const isMet = space?.network.kind === "connected" || (space?.peers.direct.length ?? 0) > 0;
    const said = core.board.introductions.get(core.replica)?.plain;
    return isMet && !core.mayWrite && hasLeftBy(core, said);
  };
  const changes = derived(
    [status, core.record, core.membership, core.registersVersion],
    (...all) => all,
  );
  do {
    await until(changes, isTold);
    await new Promise((done) => setTimeout(done, registerGoesOutMs));
  } while (!isTold());
}
