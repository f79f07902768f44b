/** Waits until an own message is sent, delivered or read, or until this device can send receipts. */
import { derived } from "../platform/observable.ts";
import { type OpenChannel, stampOfName } from "../runtime/chat/api.ts";
import type { SpaceCore } from "../engine/core/space-core.ts";
import type { Space } from "../engine/space.ts";
import { currentId, requireRow } from "./channels.ts";
import { SkeinError } from "./errors.ts";
import { when } from "./lifetime.ts";

const levels: readonly string[] = ["sent", "delivered", "read"];
/** A corrupted entry is never applied, so the wait ends here and the receipt then says "failed". */
const rebuildMsMax = 30_000;
const pollMs = 10;
/** A space begins to sync soon after it opens, also offline, unless the disk fails. */
const beginsWithinMs = 5_000;

export async function untilSyncing({ core, link }: Space): Promise<void> {
  const hasBegun = (): boolean => link.status.get().spaces.has(core.tag);
  await core.device.scheduler.poll(pollMs, hasBegun, beginsWithinMs);
}

export async function untilReceipt(
  core: SpaceCore,
  open: OpenChannel,
  givenId: string,
  level: string,
  signal: AbortSignal,
): Promise<void> {
  const reached = levels.slice(levels.indexOf(level));
  for (;;) {
    signal.throwIfAborted();
    const id = currentId(core, givenId);
    const isRebased = (): boolean => currentId(core, givenId) !== id;
    const place = stampOfName(id)?.id;
    const ownSeq = place?.replica === core.replica && place.seq <= core.head.get() ? place.seq : 0;
    // If copies of this folder wrote conflicting entries, the channel is emptied and refilled.
    await core.untilApplied(ownSeq, rebuildMsMax);
    const applied = core.vector.get();
    const row = await requireRow(open, id).catch(async (error: unknown) => {
      const { vector } = await core.device.store.applied(core.tag);
      const isRebuilding = (vector.get(core.log) ?? 0) < (applied.get(core.log) ?? 0);
      if (ownSeq === 0 || !(isRebuilding || isRebased() || core.vector.get() !== applied))
        throw error;
    });
    if (row === undefined || isRebased()) continue;
    if (!row.isMine || !levels.includes(level)) {
      throw new SkeinError(
        "invalid-input",
        `waitFor takes an own message and one of: ${levels.join(", ")}.`,
      );
    }
    // Two offline copies of this folder can give two messages one id, so wait for both.
    const receipts = open.messages
      .get()
      .filter(({ key }) => key === row.key || open.nameOf(key) === id)
      .map(({ key }) => open.receipt(key));
    const outcome = derived([core.sent, core.head, ...receipts], () => {
      if (isRebased()) return "moved";
      const all = receipts.map((receipt) => receipt.get());
      const failed = all.find((each) => each.level === "failed");
      if (failed !== undefined) return failed;
      // A message that was unloaded from memory reads as "saving", so the loop loads it again.
      if (all.length === 0 || all.some((each) => each.level === "saving")) return "moved";
      const isStored = core.ledger.storedTo(core.log) >= ownSeq;
      return isStored && all.every((each) => reached.includes(each.level)) ? "reached" : "pending";
    });
    const result = await when(outcome, (now) => now !== "pending", signal);
    if (result === "reached") return;
    if (typeof result === "string") continue;
    throw new SkeinError("refused", `The message cannot be sent: ${result.reason?.kind}.`);
  }
}
