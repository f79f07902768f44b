/**
 * Handles conversations that were started after a credential (a device's keys as text) was
 * exported. A "job" is one run from a fresh folder with that credential. A device receives a
 * conversation's keys only once, so the job that does stores them for later jobs in the personal
 * space (the user's synced settings), with its log's signing key.
 */
import { setTimeout as pause } from "node:timers/promises";
import { CopyTurns } from "../node/copy-turns.ts";
import { bytesOfValue, valueOfBytes } from "../node/value-bytes.ts";
import type { Engine } from "../engine/engine.ts";
import type { Platform, Device } from "../engine/core/device.ts";
import { PersonalSettings } from "../engine/core/settings.ts";
import type { SpaceCore } from "../engine/core/space-core.ts";
import type { OwnReplica } from "../engine/core/space-records.ts";
import { isListed } from "../engine/devices/space-list.ts";
import { SkeinError } from "./errors.ts";

const waitMsMax = 10_000;
const pollMs = 20;
const enteringWork = new Set(["conversation keys", "listing own spaces"]);

const byDevice = new WeakMap<Device, LaterConversations>();

export class LaterConversations {
  #personal: PersonalSettings | undefined;
  #listed: Promise<void> | undefined;

  /** Undefined unless the device was opened with a credential. */
  static of({ device }: SpaceCore): LaterConversations | undefined {
    return byDevice.get(device);
  }

  /** Call it for every space that starts syncing. */
  follow(core: SpaceCore): void {
    byDevice.set(core.device, this);
    if (core.record.get().kind !== "personal") return;
    this.#personal?.close();
    this.#personal = new PersonalSettings(core);
    this.#personal.ready.catch(core.device.onBug);
  }

  /** Whether the next job would find this conversation's keys. */
  hasStoredKeys({ tag, record }: SpaceCore): boolean {
    if (this.#personal === undefined) return false;
    const { sent, head } = this.#personal.core;
    return isListed(this.#personal, tag, record.get()) && sent.get().storedTo >= head.get();
  }

  /** Rejects if a write would have to wait for long. */
  async untilWritable(core: SpaceCore): Promise<void> {
    await until(() => mayIntroduce(core));
    if (!mayIntroduce(core))
      throw new SkeinError(
        "unreachable",
        "The relay has not stored this conversation's keys for later jobs. Try again.",
      );
  }

  /** Waits, once, until the conversations of earlier jobs are listed. */
  async untilListed(app: Engine): Promise<void> {
    if (app.network.get().kind === "connected") await (this.#listed ??= this.untilSettled(app));
  }

  /** Waits until offered conversations are entered and the relay has their keys for the next job. */
  untilSettled(app: Engine): Promise<void> {
    const isSettled = (): boolean =>
      this.#personal !== undefined &&
      isCurrent(this.#personal.core) &&
      !app.workReport().pending.some((name) => enteringWork.has(name)) &&
      app.spaces
        .get()
        .flatMap(({ tag }) => app.space(tag)?.conversations.all.get() ?? [])
        .every(({ core }) => (core.catchUp.isInSync.get() && !isEntering(core)) || !core.mayWrite);
    return until(() => app.network.get().kind !== "connected" || isSettled());
  }
}

export const staleCopy: NonNullable<Platform["staleCopy"]> = {
  untilCurrent: (core) => until(() => isCurrent(core)),
  mayIntroduce,
  shareReplica(personal, tag, record) {
    const { device, identity } = personal.core;
    // A member's offer of keys and the user's list of spaces can both lead here at once.
    return device.platform.locks.request(`${device.name}/replica/${tag}`, async () => {
      await until(() => isCurrent(personal.core));
      const key = `device/${identity().deviceId}/replica/${tag}`;
      const earlier = record.isAnew === true ? undefined : personal.bytesOf(key);
      if (earlier === undefined) {
        await personal.set(key, bytesOfValue(record.replica));
        return { ...record, admission: { kind: "named", isDone: false } as const };
      }
      const replica = valueOfBytes(earlier) as OwnReplica;
      return { ...record, replica, admission: { kind: "named", isDone: true } as const };
    });
  },
};

/** Whether this device may write its first entry, after which members stop offering the keys. */
function mayIntroduce(core: SpaceCore): boolean {
  const { within, admission, left } = core.record.get();
  if (core.isIntroduced || !within || admission.kind !== "named" || left !== undefined) return true;
  return LaterConversations.of(core)?.hasStoredKeys(core) === true;
}

/** Whether this job is the first in a conversation, and the relay lacks its first entry. */
function isEntering({ record, sent }: SpaceCore): boolean {
  const { admission } = record.get();
  return admission.kind === "named" && admission.isDone === false && sent.get().storedTo === 0;
}

/** Whether the space is in sync and fully uploaded. Also true if waiting cannot help. */
function isCurrent(core: SpaceCore): boolean {
  const { catchUp, sent, head } = core;
  if (!catchUp.isOnline || CopyTurns.of(core)?.isOverBranchLimit === true) return true;
  return catchUp.isInSync.get() && sent.get().storedTo >= head.get();
}

async function until(isDone: () => boolean): Promise<void> {
  for (let waitedMs = 0; waitedMs < waitMsMax && !isDone(); waitedMs += pollMs) await pause(pollMs);
}
