/**
 * Deletes a space for everyone (docs/protocol.md section 10.5). An owner writes the deletion time
 * into the space's settings, and every device leaves the space at that time. Until then all members
 * see a notice, and any owner can cancel.
 */
import { isMalformed, Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import { encodeSetting, understandSetting } from "@skein/shared/space/setting.ts";
import type { SpaceEnding } from "../api/space-kind.ts";
import { Cell } from "../../platform/observable.ts";
import { shownMs } from "../core/shown-ms.ts";
import type { SpaceCore } from "../core/space-core.ts";

const key = "ending";
const format = 1;
const dayMs = 86_400_000;
const endsAfterMs = 7 * dayMs;
/** A member who learns of the deletion late still gets this long to save their data. */
const noticeMsMin = dayMs;

/** Schedules the deletion, or cancels it if `ends` is false. */
export async function setSpaceEnding(core: SpaceCore, ends: boolean): Promise<void> {
  const atMs = core.device.env.clock.now() + endsAfterMs;
  const value = ends ? new Writer().u8(format).varint(atMs).finish() : undefined;
  await core.append(core.documents.settings, () => [encodeSetting({ key, value })]);
}

export class Ending {
  readonly state = new Cell<SpaceEnding | undefined>(undefined);
  readonly #unsubscribers: (() => void)[];

  constructor(core: SpaceCore) {
    const { troubles } = core.device;
    const read = (): void => {
      readEnding(core).then(
        (ending) => {
          this.state.set(ending);
          troubles.storage("ending", undefined);
        },
        (error: unknown) => troubles.storage("ending", error),
      );
    };
    const task = core.device.scheduler.coalesce((run) => queueMicrotask(run), read);
    const reload = () => task.request();
    this.#unsubscribers = [
      core.onMissed.on(reload),
      core.onApplied.on((entries) => {
        if (entries.some(({ document }) => document === core.documents.settings)) reload();
      }),
    ];
    // A conversation is deleted with its parent space.
    if (core.record.get().within === undefined) core.ready.then(reload, () => {});
  }

  close(): void {
    for (const undo of this.#unsubscribers) undo();
  }
}

/** Reads the scheduled deletion from the database. Undefined if there is none. */
export async function readEnding(core: SpaceCore): Promise<SpaceEnding | undefined> {
  const { device, tag, documents, membership } = core;
  const { members, memberByReplica } = membership.get();
  const isOwners = (replica: Parameters<typeof memberByReplica.get>[0]) => {
    const member = members.get(memberByReplica.get(replica) ?? ("" as never));
    return member?.role === "owner" && member.removedBy === undefined;
  };
  const writes = (await device.models.operations(tag, documents.settings)).flatMap((each) => {
    const setting = understandSetting(each);
    const isIt = setting.kind === "known" && setting.op.key === key && isOwners(each.id.replica);
    return isIt ? [{ ...each, value: setting.op.value }] : [];
  });
  const last = writes.toSorted(compareStamps).at(-1);
  const atMs = last?.value && decode(last.value, readEnd);
  if (last === undefined || atMs === undefined || isMalformed(atMs)) {
    return undefined;
  }
  const by = memberByReplica.get(last.id.replica);
  return {
    by: by === undefined ? "" : core.nameOf(by),
    atMs: shownMs(Math.max(atMs, last.appliedAtMs + noticeMsMin)),
  };
}

function readEnd(reader: Parameters<Parameters<typeof decode>[1]>[0]): number {
  if (reader.u8() !== format)
    throw new Malformed("the space deletion was written by a newer version", "version");
  return reader.varint();
}
