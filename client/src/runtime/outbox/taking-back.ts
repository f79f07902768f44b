/** Cancels an entry that has never left this device. */
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { fileKind, fileOf, objectsOf, authoredText } from "@skein/shared/chat/file.ts";
import { postOf } from "@skein/shared/chat/post.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { eraseUnsentEntries } from "@skein/shared/read-models/erasure.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import { clockKind } from "@skein/shared/log/plain.ts";
import type { TakenBack } from "./api.ts";
import { ChannelAmendments } from "../messages/channel-amendments.ts";
import { whileNotSending } from "./sending-lock.ts";
import { announceErased } from "./erased-entries.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import { openOwn } from "./own-entries.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { stampOfName } from "../chat/api.ts";
import { textToEdit } from "../messages/mention-text.ts";

/** While there is a leader, this device's entries are applied well within this time. */
const appliedWithinMs = 1_500;

export async function takeBack(core: SpaceCore, seq: number): Promise<TakenBack> {
  const { device, tag } = core;
  await core.untilApplied(core.head.get(), appliedWithinMs);
  const [first, ...later] = await ownFrom(core, seq);
  // Include the author's later amendments to the message. They would be invisible, but would still
  // be sent.
  const entries = first ? [first, ...later.filter((entry) => amendsOnly(core, first, entry))] : [];
  const erased = await whileNotSending(core, () =>
    eraseUnsentEntries(device.kv, device.suite, tag, entries),
  );
  if (erased === undefined || erased.length === 0) return { kind: "too late" };
  const operations = operationsOf(erased);
  const files = operations.flatMap((operation) =>
    operation.kind === fileKind ? (fileOf(operation) ?? []) : [],
  );
  // Unqueue the files first, before listeners learn that the message is gone and delete its
  // attachments.
  if (files.length > 0) {
    const fileStore = new DeviceFileStore(device.kv, tag);
    await fileStore.unsay(files.flatMap(objectsOf), device.env.clock.now());
  }
  announceErased(core, erased);
  const isMessage = operations.some((operation) => postOf(operation) !== undefined);
  const versions = operations
    .flatMap(textsOf)
    .map((words, version) => authoredText(words, version, files));
  const [answers] = namedBy("answer", operations);
  // Resubmitting a cancelled edit would override any later edit of the same message.
  const editedLater = namedBy("edit", operationsOf(later));
  const edits = isMessage
    ? undefined
    : namedBy("edit", operations).find((name) => !editedLater.includes(name));
  // Nobody typed a statement, so there is no text to give back.
  const isTyped = isMessage && operations.every((each) => amendmentOf(each)?.kind !== "state");
  const text = isTyped || edits !== undefined ? textToEdit(core, versions.at(-1) ?? "") : undefined;
  const isReplaced = edits === undefined ? undefined : () => isEditedAfter(core, edits, first);
  return { kind: "taken back", text, edits, isReplaced, answers, files };
}

/** Whether the named message has an edit that would have won over the one in `entry`. */
async function isEditedAfter(
  core: SpaceCore,
  message: string,
  entry: DecryptedEntry | undefined,
): Promise<boolean> {
  const [stamp, plain] = [stampOfName(message), entry?.plain];
  if (stamp === undefined || plain === undefined) return false;
  await core.untilApplied(core.head.get(), appliedWithinMs);
  const amendments = new ChannelAmendments(core, plain.document);
  await amendments.readNamed([stamp]);
  const stored = amendments.named(stamp);
  if (stored === undefined) return false;
  const amended = amendments.of(stored);
  return amended.amendments.some(
    (each) => each.op.kind === "edit" && amended.mayChange(each) && each.lamport >= plain.lamport,
  );
}

/** This device's entries from `seq` on, oldest first, up to the first unreadable one. */
async function ownFrom(core: SpaceCore, seq: number): Promise<readonly DecryptedEntry[]> {
  const found: DecryptedEntry[] = [];
  try {
    for (let next = seq; next <= core.head.get();) {
      const opened = await openOwn(core, next);
      if (opened.length === 0) break;
      for (const entry of opened) found.push(entry);
      next += opened.length;
    }
  } catch (error) {
    if (!(error instanceof DamagedEntries)) throw error;
  }
  return found;
}

function amendsOnly(core: SpaceCore, message: DecryptedEntry, { plain }: DecryptedEntry): boolean {
  const isOf = (operation: RawOperation): boolean => {
    if (operation.kind === clockKind) return true;
    const op = amendmentOf(operation);
    if (op === undefined) return false;
    if (!("message" in op)) return true;
    const { id, lamport } = op.message;
    const isSame = id.replica === core.replica && id.seq === message.seq;
    return isSame && lamport === message.plain?.lamport;
  };
  return plain?.operations.every(isOf) ?? false;
}

const operationsOf = (entries: readonly DecryptedEntry[]): readonly RawOperation[] =>
  entries.flatMap(({ plain }) => plain?.operations ?? []);

/** The names of the messages that these operations reply to, or edit. */
const namedBy = (kind: "answer" | "edit", operations: readonly RawOperation[]): readonly string[] =>
  operations.map(amendmentOf).flatMap((op) => (op?.kind === kind ? nameOfStamp(op.message) : []));

/** The text that a post or an edit gives a message. The last one wins. */
function textsOf(operation: RawOperation): readonly string[] {
  const post = postOf(operation);
  if (post !== undefined) return [post.text];
  const op = amendmentOf(operation);
  return op?.kind === "edit" ? [op.text] : [];
}
