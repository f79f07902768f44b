/**
 * Renews the relay's leases on the snapshots and note histories that a new device may need, whoever
 * published them. This runs before the relay is told to delete (reclaim) data whose lease has
 * ended.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decodeHistoryIndex } from "@skein/shared/read-models/shared-note-history.ts";
import type { RegisterValues } from "@skein/shared/device/register-topics.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { RelayStorage } from "../../engine/relays/relay-storage.ts";
import {
  isGone,
  type Renewal,
  renewalOf,
  renewSnapshots,
} from "../../engine/relays/renew-snapshots.ts";

/** Returns false if something that the relay has could not be read or renewed. */
export async function renewPublished(
  core: SpaceCore,
  board: RegisterValues,
  session: Session,
  relay: RelayStorage,
): Promise<boolean> {
  const renewal = renewalOf(core, board, session, relay);
  return (await renewSnapshots(renewal)) && renewHistories(renewal);
}

/** Devices know different versions of a note, so only its publisher can withdraw a history. */
async function renewHistories({ board, source, relay, writerOf }: Renewal): Promise<boolean> {
  for (const [author, { index }] of board.pasts) {
    if (index === undefined) continue;
    const plain = await source.object(index, false);
    if (plain === undefined && !(await isGone(relay, index))) return false;
    if (plain === undefined || plain === "void") continue;
    const packs = decodeHistoryIndex(plain);
    if (isMalformed(packs) && writerOf(author) === undefined) continue;
    if (isMalformed(packs)) return false;
    const chunks = [...index.chunks, ...packs.flatMap(({ object }) => object.chunks)];
    if ((await relay.renew(chunks)) === "unreachable") return false;
  }
  return true;
}
