/**
 * Conversations that are newer than a credential. Their keys are handed to a device only once, so the job
 * that gets them leaves them in the personal space, with the key of its log, for the jobs that follow.
 */
import { setTimeout as pause } from "node:timers/promises";
import { CopyTurns } from "../node/copy-turns.ts";
import { bytesOfValue, valueOfBytes } from "../node/value-bytes.ts";
import type { LiveApp } from "../runtime/compose/app.ts";
import type { Device, Platform } from "../runtime/core/device.ts";
import type { SpaceCore } from "../runtime/core/space-core.ts";
import type { OwnReplica } from "../runtime/core/space-records.ts";

const waitMsMax = 10_000;
const pollMs = 20;
const enteringWork = new Set(["conversation keys", "listing own spaces"]);

const byDevice = new WeakMap<Device, LaterConversations>();

export class LaterConversations {
  #personal: SpaceCore | undefined;
  #listed: Promise<void> | undefined;

  /** Undefined unless the device was opened with a credential. */
  static of({ device }: SpaceCore): LaterConversations | undefined {
    return byDevice.get(device);
  }

  /** Call it for every space that starts syncing. */
  follow(core: SpaceCore): void {
    byDevice.set(core.device, this);
    if (core.record.get().kind === "personal") this.#personal = core;
  }

  /** Waits, once, until the conversations of earlier jobs are listed. */
  async untilListed(app: LiveApp): Promise<void> {
    if (app.network.get().kind === "connected") await (this.#listed ??= this.untilSettled(app));
  }

  /** Waits until offered conversations are entered and the relay has their keys for the next job. */
  untilSettled(app: LiveApp): Promise<void> {
    const isSettled = (): boolean =>
      this.#personal !== undefined &&
      isCurrent(this.#personal) &&
      !app.workReport().pending.some((name) => enteringWork.has(name)) &&
      app.spaces
        .get()
        .flatMap(({ tag }) => app.space(tag)?.inner.all.get() ?? [])
        .every(({ core }) => core.catchUp.isInSync.get() || !core.mayWrite);
    return until(() => app.network.get().kind !== "connected" || isSettled());
  }
}

export const staleCopy: NonNullable<Platform["staleCopy"]> = {
  untilCurrent: (core) => until(() => isCurrent(core)),
  shareReplica(personal, tag, record) {
    const { device, identity } = personal.core;
    // An offer and the list of spaces can lead here at the same time.
    return device.platform.locks.request(`${device.name}/replica/${tag}`, async () => {
      await until(() => isCurrent(personal.core));
      const key = `device/${identity().deviceId}/replica/${tag}`;
      const earlier = record.isAnew === true ? undefined : personal.bytesOf(key);
      if (earlier === undefined) {
        await personal.set(key, bytesOfValue(record.replica));
        return record;
      }
      const replica = valueOfBytes(earlier) as OwnReplica;
      return { ...record, replica, admission: { kind: "named", isDone: true } as const };
    });
  },
};

/** Also true if waiting cannot help. */
function isCurrent(core: SpaceCore): boolean {
  const { catchUp, sent, head } = core;
  if (!catchUp.isOnline || CopyTurns.of(core)?.isOverBranchLimit === true) return true;
  return catchUp.isInSync.get() && sent.get().storedTo >= head.get();
}

async function until(isDone: () => boolean): Promise<void> {
  for (let waitedMs = 0; waitedMs < waitMsMax && !isDone(); waitedMs += pollMs) await pause(pollMs);
}
