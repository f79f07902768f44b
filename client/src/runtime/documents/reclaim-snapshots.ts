/** Lets the relay delete replaced snapshots and deleted files, as files/reclaim.ts does in the app. */
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import { referenceDigest } from "@skein/shared/protocol/relay-storage.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { hasOnlyDocuments } from "../../engine/core/only-documents.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { relayStorage } from "../../engine/relays/relay-storage.ts";
import { publishedIn, renewalOf, renewSnapshots } from "../../engine/relays/renew-snapshots.ts";
import { programFiles } from "../../engine/blobs/program-files.ts";

/** Does nothing in a space that may have attachments or note histories, which this device cannot list. */
export async function reclaimSnapshots(core: SpaceCore, session: Session): Promise<void> {
  const { device, tag } = core;
  const { store } = device;
  const startedMs = Math.floor(device.env.clock.now());
  // The relay refuses the request unless it holds exactly these, so they are read first.
  const [heads, registers] = await Promise.all([store.heads(tag), store.registers(tag)]);
  const { vector, version } = await store.applied(tag);
  if (heads.some(({ replica, to }) => seqOf(vector, replica) < to)) return;
  if ((await store.isPartial(tag)) || !(await hasOnlyDocuments(core))) return;
  const files = await programFiles(core);
  if ((await store.applied(tag)).version !== version) return;
  const published = await publishedIn(core, registers);
  if (published === undefined) return;
  const { board, names } = published;
  if (board.notices.size === 0 && files.length === 0) return;
  if ([...board.pasts.values()].some(({ index }) => index)) return;
  const relay = await relayStorage(core);
  const chunks = files.flatMap(({ object, isDeleted }) => (isDeleted ? [] : object.chunks));
  if ((await relay.renew(chunks)) === "unreachable") return;
  if (!(await renewSnapshots(renewalOf(core, board, session, relay))) || session.isClosed) return;
  const digest = referenceDigest(heads, registers, names);
  await relay.reclaim({ startedMs, graceMs: 0, registers: names, digest });
}
