/** Takes back what was written here and has never left this device. Loaded when somebody asks for it. */
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { fileKind, fileOf, objectsOf } from "@skein/shared/chat/file.ts";
import { postOf } from "@skein/shared/chat/post.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { OpenedEntry } from "@skein/shared/device/delivery.ts";
import { FileShelf } from "@skein/shared/device/file-shelf.ts";
import { makeHollow } from "@skein/shared/device/hollowing.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import { clockKind } from "@skein/shared/log/plain.ts";
import type { TakenBack } from "./api.ts";
import { whileAway } from "./handing.ts";
import { tellHollow } from "./hollow-entries.ts";
import { nameOfStamp } from "./message-views.ts";
import { openOwn } from "./own-entries.ts";
import type { SpaceCore } from "./space-core.ts";

/** While a tab leads, entries of this device are applied within moments. */
const appliedWithinMs = 1_500;

export async function takeBack(core: SpaceCore, seq: number): Promise<TakenBack> {
  const { device, tag } = core;
  await core.untilApplied(core.head.get(), appliedWithinMs);
  const entries = await withChanges(core, seq);
  const hollow = await whileAway(core, () => makeHollow(device.kv, device.suite, tag, entries));
  if (hollow === undefined || hollow.length === 0) return { kind: "too late" };
  const operations = hollow.flatMap(({ plain }) => plain?.operations ?? []);
  const files = operations.flatMap((operation) =>
    operation.kind === fileKind ? (fileOf(operation) ?? []) : [],
  );
  // Before anybody hears that the message is gone, and clears away what it had.
  if (files.length > 0) {
    const shelf = new FileShelf(device.kv, tag);
    await shelf.unsay(files.flatMap(objectsOf), device.env.clock.now());
  }
  tellHollow(core, hollow);
  const isMessage = operations.some((operation) => postOf(operation) !== undefined);
  const said = operations.flatMap(wordsOf).slice(files.some(({ standsIn }) => standsIn) ? 1 : 0);
  const text = isMessage ? (said.at(-1) ?? "") : undefined;
  return { kind: "taken back", text, answers: operations.flatMap(answeredBy)[0], files };
}

/**
 * The entry, and what its author made of its message since: nobody would see that, and it would leave all the
 * same. Oldest first.
 */
async function withChanges(core: SpaceCore, seq: number): Promise<readonly OpenedEntry[]> {
  const found: OpenedEntry[] = [];
  try {
    for (let next = seq; next <= core.head.get();) {
      const opened = await openOwn(core, next);
      if (opened.length === 0) break;
      for (const entry of opened) {
        const [message] = found;
        if (message === undefined || changes(core, message, entry)) found.push(entry);
      }
      next += opened.length;
    }
  } catch (error) {
    if (!(error instanceof DamagedEntries)) throw error;
  }
  return found;
}

function changes(core: SpaceCore, message: OpenedEntry, { plain }: OpenedEntry): boolean {
  const isOf = (operation: RawOperation): boolean => {
    if (operation.kind === clockKind) return true;
    const op = amendmentOf(operation);
    if (op === undefined) return false;
    if (op.kind === "expire") return true;
    const { id, lamport } = op.message;
    const isSame = id.replica === core.replica && id.seq === message.seq;
    return isSame && lamport === message.plain?.lamport;
  };
  return plain?.operations.every(isOf) ?? false;
}

/** The message that it says another one answers. */
function answeredBy(operation: RawOperation): readonly string[] {
  const op = amendmentOf(operation);
  return op?.kind === "answer" ? [nameOfStamp(op.message)] : [];
}

/** What a message says by it: the last counts. */
function wordsOf(operation: RawOperation): readonly string[] {
  const post = postOf(operation);
  if (post !== undefined) return [post.text];
  const op = amendmentOf(operation);
  return op?.kind === "edit" ? [op.text] : [];
}
