/**
 * Orders a relay to erase the bodies of entries that this device has erased (see expiring.ts). A
 * device may order this for its own log, and for every log if its member owns the space.
 */
import type { SigningKey, Suite } from "../crypto/suite.ts";
import type { Clock } from "../env.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import {
  bodyDropEntriesMax,
  bodyDropLabel,
  bodyDropStatement,
  type BodyDropStatement,
  type DropsBy,
  encodeBodyDrop,
} from "../log/body-drop.ts";
import { deleteRelayErasures, dueRelayErasures } from "./expiry-queue.ts";
import type { Kv } from "../device/kv.ts";

export interface BodyDropsOptions {
  readonly kv: Kv;
  readonly suite: Suite;
  readonly space: SpaceTag;
  /** The key that signs orders about a log, or undefined if this device is not authorised. */
  readonly keyOf: (
    log: ReplicaId,
  ) => Promise<{ readonly by: DropsBy; readonly secret: SigningKey } | undefined>;
  readonly clock: Clock;
  /** Resolves to false if the relay did not carry out the order. */
  readonly send: (command: Uint8Array) => Promise<boolean>;
}

export async function signedDrop(
  suite: Suite,
  secret: SigningKey,
  fields: Omit<BodyDropStatement, "suite">,
): Promise<Uint8Array> {
  const statement = { ...fields, suite: suite.id };
  const signature = await suite.sign(secret, bodyDropLabel, bodyDropStatement(statement));
  return encodeBodyDrop({ ...statement, signature });
}

/** Sends all orders that are due. Resolves to false if some must be retried later. */
export async function commandDrops(options: BodyDropsOptions): Promise<boolean> {
  const { kv, suite, space, clock, keyOf, send } = options;
  for (;;) {
    const pending = await dueRelayErasures(kv, space, clock.now(), bodyDropEntriesMax);
    if (pending.length === 0) return true;
    const dueMs = Math.max(...pending.map((entry) => entry.dueMs));
    for (const [log, unordered] of Map.groupBy(pending, ({ replica }) => replica)) {
      const entries = unordered.toSorted((a, b) => a.seq - b.seq);
      const key = await keyOf(log);
      if (key !== undefined) {
        const statement = { space, log, by: key.by, dueMs, entries };
        if (!(await send(await signedDrop(suite, key.secret, statement)))) return false;
      }
      await deleteRelayErasures(kv, space, entries);
    }
  }
}
