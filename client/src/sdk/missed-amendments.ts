/** Finds the edits, deletions and reactions that came in a snapshot, and so raised no event. */
import { setTimeout as pause } from "node:timers/promises";
import { compareStamps, type Delivered } from "@skein/shared/crdt/crdt.ts";
import type { Amendment } from "@skein/shared/crdt/op/amendment.ts";
import { amendmentsAfter } from "@skein/shared/read-models/amendment-rows.ts";
import type { Reading } from "@skein/shared/device/kv.ts";
import { allPending } from "@skein/shared/device/snapshot/pending-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../engine/core/space-core.ts";
import { pageSize } from "./stored-messages.ts";

type Missed = Delivered<Amendment> & { readonly channel: DocumentId };

const loadingPollMs = 250;

/** Oldest first. Waits until the snapshot's parts of these channels have arrived. */
export async function missedAmendments(
  { device, tag }: SpaceCore,
  channels: readonly DocumentId[],
  isMissed: (amendment: Delivered<Amendment>) => boolean,
  signal: AbortSignal,
): Promise<Missed[]> {
  async function read(tx: Reading): Promise<Missed[] | undefined> {
    const pending = await allPending(tx, tag);
    if (pending.some(({ document }) => channels.includes(document))) return undefined;
    const found: Missed[] = [];
    for (const channel of channels) {
      let after: Delivered<Amendment> | number | undefined = 0;
      while (after !== undefined) {
        const page = await amendmentsAfter(tx, tag, channel, after, pageSize);
        found.push(...page.filter(isMissed).map((each) => ({ ...each, channel })));
        after = page.at(-1);
      }
    }
    return found.sort(compareStamps);
  }
  for (;;) {
    const found = await device.kv.read([stores.pending, stores.amendments], read);
    if (found !== undefined) return found;
    await pause(loadingPollMs, undefined, { signal });
  }
}
