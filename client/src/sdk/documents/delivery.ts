/** Derives how far this device's changes to a document have got. */
import { isBeyondCut } from "../../engine/core/cut-off.ts";
import { lastRebase } from "../../engine/core/rebased.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { ProviderError } from "../errors.ts";
import type { Delivery } from "../provider-types.ts";
import type { DocumentHost } from "./binding.ts";
import { departureOf } from "./space-state.ts";

/** An error is the reason why the latest edits were refused. */
export type SaveState = "loading" | "unsaved" | "saved" | ProviderError;

export const readOnlyError = (core: SpaceCore): ProviderError =>
  new ProviderError(
    "read-only",
    `${departureOf(core) ?? "Readers cannot edit."} Other members will not get these changes.`,
  );

/** @param ownSeq the position of this device's last entry for the document, or 0. */
export function deliveryOf(
  { core, link }: DocumentHost,
  state: SaveState,
  ownSeq: number,
): Delivery {
  if (state instanceof ProviderError) return "refused";
  if (state !== "saved") return state;
  if (ownSeq === 0) return "none";
  const { log, ledger } = core;
  // A rebase moves unsent entries to later positions.
  const seq = Math.max(ownSeq, lastRebase(core)?.to ?? 0);
  if (!core.mayWrite && isBeyondCut(core, { replica: log, seq })) return "refused";
  for (const replica of core.membership.get().memberByReplica.keys()) {
    const isOther = core.signerOf(replica) !== core.replica;
    if (isOther && ledger.deliveredTo(replica, log) >= seq) return "delivered";
  }
  const { sentTo, storedTo } = core.sent.get();
  const status = link.status.get().spaces.get(core.tag);
  // After a move, only the new relay counts.
  const isLeftBehind =
    seq > (status ? (status.surelySentTo ?? seq) : 0) ||
    (core.record.get().movedFrom && storedTo < seq);
  if (seq <= sentTo && !(isLeftBehind && core.mayWrite)) return "sent";
  return core.mayWrite ? "waiting" : "refused";
}
