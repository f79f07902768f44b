/** Writes the posts, edits, deletions, reactions and pins of an open channel, and shows them there at once. */
import { draftEdit, encodeAmendment, understandAmendment } from "@skein/shared/chat/amendment.ts";
import {
  type AttachedFile,
  encodeFile,
  fileKind,
  fileOf,
  namesOf,
  type PlacedFile,
} from "@skein/shared/chat/file.ts";
import { draftPost, postOf } from "@skein/shared/chat/post.ts";
import { alternativesTo, countedReactions, withoutPollFooter } from "@skein/shared/chat/poll.ts";
import { bareEmoji } from "@skein/shared/crdt/op/amendment.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import { movedStamp, withMessagesMoved } from "@skein/shared/device/snapshot/unsent.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import { type Draft, type PostResult, stampOfName } from "../api/chat.ts";
import { authorsIn, type ChannelAmendments } from "../messages/channel-amendments.ts";
import type { ChannelWindow } from "./channel-window.ts";
import type { KeptDraft } from "./draft.ts";
import { forgetRemoval, noteRemoval } from "./left-removals.ts";
import { type MessageViews, nameOfStamp } from "../messages/message-views.ts";
import { unsentWarning, warnIfInterrupted } from "../core/interrupted-write.ts";
import { copiedPosts, watchMoves } from "../core/rebased.ts";
import { allSupportModeration, deletionOf } from "../messages/deletion.ts";
import { holdSending } from "../outbox/deletion-hold.ts";
import { textToStore } from "../messages/mention-text.ts";
import type { ChannelOptions } from "./channel.ts";

/** Without a leading tab nothing is applied. */
const appliedMsMax = 10_000;

/** The open channel. A message is given by its key or by its name. */
interface WriterHost {
  readonly window: ChannelWindow;
  readonly amendments: ChannelAmendments;
  readonly views: MessageViews;
  readonly draft: KeptDraft;
  /** Undefined outside the window. */
  keyHere(message: string): string | undefined;
  stored(message: string): Promise<StoredMessage | undefined>;
  isClosed(): boolean;
  changeDraft(change: Partial<Draft>): void;
  showNewest(): void;
  onChanged(): void;
}

export class ChannelWriter {
  readonly #options: ChannelOptions;
  readonly #host: WriterHost;
  readonly #window: ChannelWindow;
  readonly #amendments: ChannelAmendments;
  readonly #views: MessageViews;
  readonly #draft: KeptDraft;
  #written = 0;

  constructor(options: ChannelOptions, host: WriterHost) {
    this.#options = options;
    this.#host = host;
    this.#window = host.window;
    this.#amendments = host.amendments;
    this.#views = host.views;
    this.#draft = host.draft;
  }

  post(text: string, answered?: string, files: readonly AttachedFile[] = []): Promise<PostResult> {
    const { core, channel, onTyping } = this.#options;
    const { env } = core.device;
    const timeMs = env.clock.now();
    const standsIn = files.length > 0 && text.trim() === "";
    const said = standsIn ? namesOf(files) : textToStore(core, text);
    const typed = standsIn ? said : withoutPollFooter(text);
    const drafted = draftPost(said, timeMs);
    if (drafted.kind === "refused") return Promise.resolve(drafted);
    const key = `${core.device.tabs.id}:${channel}:${this.#written++}`;
    const question = this.#window.message(this.#host.keyHere(answered ?? "") ?? "");
    const operations = [drafted.operation];
    const stamp = question ? this.#amendments.stampOf(question) : stampOfName(answered ?? "");
    if (stamp !== undefined) {
      if (question !== undefined) this.#amendments.know(question);
      this.#views.answering.set(key, stamp);
      operations.push(encodeAmendment({ kind: "answer", message: stamp }));
    }
    const sending = files.map((file, at) => ({ ...file, back: operations.length + at, standsIn }));
    operations.push(...sending.map(encodeFile));
    let days = this.#options.staysDays();
    const addExpiry = (): { disappears: boolean; after: number } => {
      days = this.#options.staysDays();
      if (days > 0) operations.push(encodeAmendment({ kind: "expire", writtenMs: timeMs, days }));
      return { disappears: days > 0, after: core.catchUp.historyEnd };
    };
    const { catchUpCatalog } = this.#options;
    const waiting = core.catchUp.knowsHistory
      ? catchUpCatalog?.()
      : core.catchUp.untilListed().then(catchUpCatalog);
    const deferred = waiting?.then(addExpiry);
    this.#views.sending.set(key, sending);
    this.#window.write(key, said, timeMs);
    // While it is drawn it is on its way to the disk.
    const appending = core.append(channel, () => operations, deferred ? { deferred } : addExpiry());
    // Right after whoever calls, so that it is drawn in one with what they do when they are told.
    queueMicrotask(() => this.#host.onChanged());
    // It stands there; where that cannot be read it is on its way all the same.
    this.#host.showNewest();
    core.device.troubles.startSaving(drafted, () => typed);
    const finish = (): void => core.device.troubles.finishSaving(drafted);
    appending.then(finish, finish);
    const cancelWarning =
      days > 0
        ? warnIfInterrupted(core, unsentWarning)
        : warnIfInterrupted(
            core,
            () => unsentWarning(typed),
            () => typed,
          );
    appending.then(cancelWarning, cancelWarning);
    void appending.then(({ head, lamport, index }) => {
      const id = { replica: head.replica, seq: head.to, index };
      this.#committed(operations, id, lamport);
      this.#window.commit(key, { id, lamport, timeMs, text: said });
      this.#views.answering.delete(key);
      this.#views.sending.delete(key);
      this.#host.onChanged();
      // Until now the draft was the only copy that would have survived.
      if (this.#host.isClosed() && files.length > 0) this.#draft.sentLate();
      else this.#draft.keep();
      // After the message: others see it take the place of "is typing", and nothing is in its way.
      onTyping(false);
      if (files.length > 0) this.#options.onFilesSent(files);
    });
    return Promise.resolve({ kind: "posted", message: key });
  }

  async edit(message: string, text: string): Promise<PostResult> {
    const { core } = this.#options;
    const stored = await this.#amendments.reads.run(async ({ stands }) => {
      const found = await this.#host.stored(message);
      if (found === undefined) return undefined;
      // Of one that stands elsewhere it is not known yet whether it is deleted, and how long it stays.
      if (this.#host.keyHere(message) === undefined) {
        await this.#amendments.readNamed([this.#amendments.stampOf(found)]);
      }
      return stands(found) ? found : undefined;
    });
    if (stored === undefined || this.#amendments.of(stored).isDeleted) {
      throw new Error("the message is not here any more");
    }
    const stamp = this.#amendments.stampOf(stored);
    const said = text.trim() === "" ? namesOf(this.#amendments.filesOf(stored)) : text;
    const drafted = draftEdit(
      stamp,
      said === text ? textToStore(core, text) : said,
      core.device.env.clock.now(),
    );
    if (drafted.kind === "refused") return drafted;
    this.#options.onTyping(false);
    core.device.troubles.startSaving(drafted, () => said);
    await this.#append(stored, drafted.operation).finally(() =>
      core.device.troubles.finishSaving(drafted),
    );
    return { kind: "posted", message };
  }

  remove(message: string): () => boolean {
    const stored = this.#window.message(message);
    if (stored === undefined || !this.#mayDelete(stored)) return () => false;
    const name = this.#views.nameOf(stored);
    // So that it is not forgotten meanwhile how long the message stays.
    this.#amendments.know(stored);
    const { edit } = this.#draft.now.get();
    const { core, removals } = this.#options;
    const stamp = this.#amendments.stampOf(stored);
    const movesSince = watchMoves(core);
    const removal = { channel: this.#options.channel, message: name };
    const holds = this.#isUnsent(stored) && !removals.hidden.get().has(name);
    const release = holds ? holdSending(core) : undefined;
    // Noted at once: after a crash, the next page would send the message.
    if (holds) noteRemoval(core, removal);
    const finish = (): Promise<void> => {
      const moves = movesSince() ?? copiedPosts(core);
      const moved = moves ? movedStamp(stamp, core.replica, moves) : stamp;
      if (moved === stamp) return this.#removeNow(stored);
      noteRemoval(core, { channel: this.#options.channel, message: nameOfStamp(moved) });
      forgetRemoval(core, removal);
      return this.removeLeft(nameOfStamp(moved));
    };
    const undo = removals.begin(name, () => finish().finally(release));
    return () => {
      if (!undo()) return false;
      forgetRemoval(core, removal);
      release?.();
      // An edit ends with its message, and comes back with it.
      if (edit?.message === name && this.#draft.now.get().edit === undefined)
        this.#host.changeDraft({ edit });
      return true;
    };
  }

  #mayDelete({ id }: Stamp): boolean {
    const { core } = this.#options;
    return (
      core.ownReplicas().has(id.replica) ||
      core.memberOf(id.replica) === core.me ||
      core.rules.mayModerate
    );
  }

  #isUnsent({ id }: Stamp): boolean {
    const { core } = this.#options;
    return id.replica === core.log && id.seq > core.sent.get().sentTo;
  }

  /** Does what another page had no time for. */
  async removeLeft(message: string): Promise<void> {
    const { core } = this.#options;
    const stamp = stampOfName(message);
    // It may have been written a moment before it was deleted, and a full disk applies nothing.
    await core.untilApplied(core.head.get());
    await this.#amendments.reads.run(async (read) => {
      if (stamp !== undefined) await this.#amendments.readNamed([stamp]);
      const stored = stamp && this.#amendments.named(stamp);
      if (stored !== undefined) await this.#removeNow(stored);
      // One that is about to come again stays noted, for the next page.
      else if (!read.isVoid) forgetRemoval(core, { channel: this.#options.channel, message });
    });
  }

  /** Resolves when every open channel has heard. The page may go away at any point. */
  async #removeNow(stored: StoredMessage): Promise<void> {
    const { core, takeBack } = this.#options;
    const removal = { channel: this.#options.channel, message: this.#views.nameOf(stored) };
    noteRemoval(core, removal);
    const movesSince = watchMoves(core);
    const amended = this.#amendments.of(stored);
    if (!amended.isDeleted && this.#mayDelete(stored)) {
      const erases = core.memberOf(stored.id.replica) === core.me || allSupportModeration(core);
      await this.#append(stored, ...deletionOf(core, amended, erases));
    }
    // Who was never told of it need not be told that it is gone. That takes its time and may fail, so it comes second.
    if (!movesSince() && core.sent.get().sentTo < stored.id.seq) await takeBack(stored.id);
    forgetRemoval(core, removal);
    await core.untilApplied(core.head.get(), appliedMsMax);
  }

  async react(message: string, emoji: string, given: boolean): Promise<void> {
    const stored = this.#window.message(message);
    if (stored === undefined) return;
    const stamp = this.#amendments.stampOf(stored);
    const { core } = this.#options;
    const amended = this.#amendments.of(stored);
    const isGiven = countedReactions(amended, authorsIn(core)).some(
      (each) => bareEmoji(each.emoji) === bareEmoji(emoji) && each.members.includes(core.me),
    );
    if (given === isGiven) return;
    const operations = alternativesTo(amended, emoji).flatMap((each) => {
      const observed = amended.additionsOf(core.me, each);
      return observed.length === 0
        ? []
        : encodeAmendment({ kind: "unreact", message: stamp, emoji: each, observed });
    });
    if (given) operations.unshift(encodeAmendment({ kind: "react", message: stamp, emoji }));
    await this.#append(stored, ...operations);
  }

  amend(stored: StoredMessage, kind: "pin" | "unpin"): Promise<void> {
    const stamp = this.#amendments.stampOf(stored);
    return this.#append(stored, encodeAmendment({ kind, message: stamp }));
  }

  /** Resolves when it is committed; shown from then on. It stays for as long as its message does. */
  async #append(message: StoredMessage, ...operations: RawOperation[]): Promise<void> {
    const { core, channel } = this.#options;
    const { expiry } = this.#amendments.of(message);
    if (expiry !== undefined) operations.push(encodeAmendment({ ...expiry, kind: "expire" }));
    // A change to an unsent message may be cancelled with it, so it must carry no dependencies.
    const appending = { disappears: expiry !== undefined || this.#isUnsent(message) };
    const movesSince = watchMoves(core);
    const build = (): RawOperation[] => {
      const moves = movesSince() ?? copiedPosts(core);
      return moves
        ? operations.map((each) => withMessagesMoved(each, core.replica, moves))
        : operations;
    };
    const { head, lamport, index } = await core.append(channel, build, appending);
    this.#committed(build(), { replica: head.replica, seq: head.to, index }, lamport);
  }

  #committed(operations: readonly RawOperation[], first: Stamp["id"], lamport: number): void {
    const files: PlacedFile[] = [];
    for (const [at, operation] of operations.entries()) {
      if (postOf(operation) !== undefined) continue;
      const id = { ...first, index: first.index + at };
      const file = operation.kind === fileKind ? fileOf(operation) : undefined;
      if (file !== undefined) {
        files.push({ id, lamport, file });
        continue;
      }
      const understood = understandAmendment(operation);
      if (understood.kind !== "known") throw new Error(`an amendment is ${understood.kind}`);
      this.#amendments.add([{ id, lamport, op: understood.op }]);
    }
    this.#amendments.addFiles(files);
  }
}
