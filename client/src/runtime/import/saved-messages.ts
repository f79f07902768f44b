/**
 * Imports the messages of an export, with their timestamps, replies, pins and lifetimes. Reactions
 * are omitted, because all of them would be attributed to the importing user.
 */
import { draftEdit, encodeAmendment } from "@skein/shared/chat/amendment.ts";
import {
  type AttachedFile,
  encodeFile,
  fileChunksMax,
  filesMax,
  namesOf,
} from "@skein/shared/chat/file.ts";
import { withPollFooter } from "@skein/shared/chat/poll.ts";
import { draftPost, postOf } from "@skein/shared/chat/post.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import { type Expiry, claimedExpiryMs } from "@skein/shared/crdt/op/expiry.ts";
import { objectChunkCount } from "@skein/shared/crypto/encrypted-object.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { remapNoteLinks } from "../api/note-links.ts";
import type { SavedFile, SavedMessage } from "../../model/export/space-file.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface MessagesToImport {
  readonly messages: readonly SavedMessage[];
  /** The messages that the channel already has, by index. They are skipped, but can get replies. */
  readonly written?: ReadonlyMap<number, Stamp>;
  /** Maps the notes' ids in the export to their new ids. */
  readonly notes: ReadonlyMap<string, DocumentId>;
  /** Whether to prefix each message with its author's name. */
  readonly namesAuthors: boolean;
  /**
   * Stores a file on this device and queues its upload. Resolves with undefined if the export lacks
   * the file.
   */
  readonly keep: (file: SavedFile) => Promise<AttachedFile | undefined>;
  /** Gets the number of messages written so far. It may throw to stop. */
  readonly beforeEntry?: (done: number) => void;
}

/**
 * Messages are batched into log entries. An entry costs about the same whatever it holds, so these
 * are close to its limits.
 */
const entryMessagesMax = 240;
const entryBytesMax = 48_000;
/** The number of entries that may share a commit. Cancelling the import waits for them. */
const queuedEntriesMax = 16;

/** Parses a timestamp. An invalid one becomes 0, since it is only for display. */
export const timeOf = (text: string): number => Math.max(0, Date.parse(text) || 0);

/** Posts the messages. Resolves once all are committed. */
export async function importSavedMessages(
  core: SpaceCore,
  channel: DocumentId,
  toImport: MessagesToImport,
): Promise<void> {
  /** The stamps of the written messages, by their index in the export. */
  const said = new Map<number, Stamp>(toImport.written);
  const append = (operations: readonly RawOperation[], expiry: Expiry | undefined) => {
    const expiryOperations =
      expiry === undefined ? [] : [encodeAmendment({ ...expiry, kind: "expire" })];
    return core.append(channel, () => [...operations, ...expiryOperations], {
      disappears: expiryOperations.length > 0,
      shares: expiryOperations.length === 0,
    });
  };
  const queued: Promise<void>[] = [];
  const flush = () => Promise.all(queued.splice(0));
  try {
    for (const batch of batches(toImport)) {
      const [[done, first]] = batch;
      const lacksParent = first.answers !== undefined && !said.has(first.answers);
      if (lacksParent || queued.length >= queuedEntriesMax) await flush();
      toImport.beforeEntry?.(done);
      const { at, disappearsAfterDays: days } = first;
      const expiry = days === undefined ? undefined : { writtenMs: timeOf(at), days };
      if (expiry && claimedExpiryMs(expiry) <= core.device.env.clock.now()) continue;
      const operations: RawOperation[] = [];
      const indexes = new Map<number, number>();
      for (const [place, message] of batch) {
        const parent = message.answers === undefined ? undefined : said.get(message.answers);
        const { before, own, after } = await operationsOf(message, parent, toImport);
        if (own.length > 0) indexes.set(place, operations.length + before.length);
        operations.push(...before, ...own, ...after);
      }
      if (operations.length === 0) continue;
      const written = append(operations, expiry).then(async ({ head, lamport, index }) => {
        for (const [place, offset] of indexes) {
          const id = { replica: core.signerOf(head.replica), seq: head.to, index: index + offset };
          said.set(place, { id, lamport });
          const marks = marksOf(toImport.messages[place], operations[offset], { id, lamport });
          if (marks.length > 0) await append(marks, expiry);
        }
      });
      // `flush` reports a failure.
      written.catch(() => {});
      queued.push(written);
      // Wait for the pin to be written, so that pins keep their order.
      if (batch.some(([, { pinned }]) => pinned)) await flush();
    }
  } finally {
    await flush();
  }
}

/**
 * The operations that mark a message as pinned or edited. An export has no earlier versions, so the
 * edit repeats the text.
 */
function marksOf(
  saved: SavedMessage | undefined,
  said: RawOperation | undefined,
  message: Stamp,
): readonly RawOperation[] {
  const post = saved?.edited === true && said !== undefined ? postOf(said) : undefined;
  const edit = post && draftEdit(message, post.text, post.timeMs);
  return [
    ...(edit?.kind === "ready" ? [edit.operation] : []),
    ...(saved?.pinned === true ? [encodeAmendment({ kind: "pin", message })] : []),
  ];
}

/**
 * Encodes one message. Files that the export lacks are listed in the text, so that the loss is
 * visible. If that list or the author's name does not fit, they become separate messages `before`
 * and `after` it.
 */
async function operationsOf(
  message: SavedMessage,
  parent: Stamp | undefined,
  { notes, namesAuthors, keep }: MessagesToImport,
): Promise<Record<"before" | "own" | "after", readonly RawOperation[]>> {
  const postsOf = (text: string): RawOperation[] => {
    const draft = draftPost(text, timeOf(message.at));
    return draft.kind === "ready" ? [draft.operation] : [];
  };
  const { attached, missing } = await filesOf(message, keep);
  const name = namesAuthors && message.author !== "" ? `${message.author}:` : "";
  const moved = remapNoteLinks(message.text, notes);
  const text = message.poll === true && name === "" ? withPollFooter(moved, message) : moved;
  const body = [...(text === "" ? [] : [text]), ...missing].join("\n");
  const standsIn = body === "" && name === "";
  const names = namesOf(attached);
  const whole = postsOf(standsIn ? names : name === "" ? body : `${name} ${body}`);
  const fits = whole.length > 0;
  const own = fits ? whole : postsOf(text);
  if (own.length > 0) {
    if (parent) own.push(encodeAmendment({ kind: "answer", message: parent }));
    for (const file of attached) own.push(encodeFile({ ...file, back: own.length, standsIn }));
  }
  return { before: fits ? [] : postsOf(name), own, after: fits ? [] : postsOf(missing.join("\n")) };
}

async function filesOf({ files = [] }: SavedMessage, keep: MessagesToImport["keep"]) {
  const attached: AttachedFile[] = [];
  const missing: string[] = [];
  let pieces = 0;
  for (const saved of files) {
    pieces += objectChunkCount(saved.size) + 1;
    const isRoom = attached.length < filesMax && pieces <= fileChunksMax;
    const file = isRoom ? await keep(saved) : undefined;
    if (file === undefined) missing.push(`${saved.name} is missing`);
    else attached.push(file);
  }
  return { attached, missing };
}

type Placed = readonly [place: number, message: SavedMessage];

/**
 * Whether a message needs its own entry. Files use up an entry's space, a reply must follow its
 * parent's entry, and an entry expires as a whole.
 */
const needsOwnEntry = ({ files = [], answers, disappearsAfterDays }: SavedMessage): boolean =>
  files.length > 0 || answers !== undefined || disappearsAfterDays !== undefined;

function* batches({
  messages,
  written,
}: MessagesToImport): Generator<readonly [Placed, ...Placed[]]> {
  let batch: [Placed, ...Placed[]] | undefined;
  let bytes = 0;
  const utf8 = new TextEncoder();
  for (const [place, message] of messages.entries()) {
    if (written?.has(place)) continue;
    const size = utf8.encode(message.author + message.text).length;
    bytes += size;
    const isRoom = batch && batch.length < entryMessagesMax && bytes <= entryBytesMax;
    if (batch && isRoom && !needsOwnEntry(batch[0][1]) && !needsOwnEntry(message)) {
      batch.push([place, message]);
      continue;
    }
    if (batch) yield batch;
    batch = [[place, message]];
    bytes = size;
  }
  if (batch) yield batch;
}
