/** Writes the messages of five generated members straight into the owner's database. */
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { Chatter, postOperation, type Turn, turnsPerEntry } from "../group/chatter.ts";
import { ClubYear, required } from "../turnover/club-history.ts";

export const newestText = "This is the newest message.";
const writers = 5;

export interface HistoryOptions {
  readonly messages: number;
  /** This many of the oldest messages share entries. A snapshot is nearly the same either way. */
  readonly packed: number;
  readonly events: readonly DocumentId[];
  readonly seed: number;
}

/**
 * Returns the number of entries.
 * @param core the owner's, who has made an invite and closed the app.
 */
export async function writeHistory(
  core: SpaceCore,
  kv: Kv,
  { messages, packed, events, seed }: HistoryOptions,
): Promise<number> {
  const { suite } = core.device;
  const store = appStore(kv, suite);
  const { applied } = await store.writerBase(core.tag, core.log);
  const club = new ClubYear(core, { current: [], former: [] }, applied.lamport);
  const invite = await suite.signingPairFromSeed(required(core.record.get().links[0]?.seed));
  for (let count = 0; count < writers; count++) await club.admit(invite);

  const chatter = new Chatter(seed, events);
  const timeMs = Date.now();
  const turnAt = (number: number): Turn => ({ number, timeMs });
  // The oldest message always has a reaction.
  await club.author(1).append([reactionTo(await chatter.say(club.author(0), turnAt(0)))]);
  let number = 1;
  for (let entry = 0; number + turnsPerEntry <= packed; entry++) {
    const turns = Array.from({ length: turnsPerEntry }, () => turnAt(number++));
    await chatter.sayAtOnce(club.author(entry), turns);
  }
  for (; number < messages - 1; number++) await chatter.say(club.author(number), turnAt(number));
  await club.author(number).append([postOperation(newestText, timeMs)]);

  await store.append(core.tag, club.batches);
  await store.putRegisters(core.tag, await club.profiles());
  return club.batches.length;
}

const reactionTo = (message: Stamp): RawOperation =>
  encodeAmendment({ kind: "react", message, emoji: "👍" });
