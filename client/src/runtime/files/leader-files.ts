/**
 * The files of one space in the leading tab: they go out and come in (shared/device/file-transfers.ts), their
 * leases at relays are renewed for as long as a message names them, and those of deleted messages go.
 */
import { understandAmendment } from "@skein/shared/chat/amendment.ts";
import {
  fileKind,
  fileOf,
  nameOfObject,
  objectsOf,
  type PlacedFile,
} from "@skein/shared/chat/file.ts";
import { orderKey } from "@skein/shared/chat/order-key.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { AmendedMessage } from "@skein/shared/crdt/op/amendment.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import { type ChannelFile, filesAfter } from "@skein/shared/device/file-rows.ts";
import { DraftFiles } from "@skein/shared/device/draft-files.ts";
import { FileShelf, isWhole, type KeptFile } from "@skein/shared/device/file-shelf.ts";
import { FileTransfers } from "@skein/shared/device/file-transfers.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { OpenedEntry } from "@skein/shared/device/delivery.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import { blobListMax } from "@skein/shared/log/blob.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Sleeper } from "../../transport/alarm.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { setHasRelayBlobs } from "./relay-blobs-flag.ts";

const dayMs = 24 * 3_600_000;
/** Leases last thirty days, and relays up to 0.2.0 delete a blob as soon as its lease ends. */
const renewEveryMs = dayMs;
/** There is other work when a relay has just let this device in; but many a visit is short. */
const renewAfterMs = 10_000;
/** Whether it is due, while a connection lasts. */
const lookEveryMs = 3_600_000;
/** Deletions that this device has missed usually arrive by then. */
const restoreAfterMs = 500;
/** As many as are uploaded in parallel. */
const checkedPieces = 4;
/** Any write to the space cancels an attempt. */
const reclaimAttemptsMax = 3;
const readAtOnce = 64;
/** Chosen, and in no draft: its tab has died. In part, and never the rest: nobody has it, or wants it. */
const forgottenAfterMs = { chosen: dayMs, coming: 30 * dayMs } as const;
/** Kind `0x32`. */
const deleteKind = 0x32;

/** Under which it is kept when all files were last looked for at a relay. */
const renewalOf = ({ tag }: SpaceCore): string => `files/${tag}`;

export interface LeaderFilesOptions {
  readonly core: SpaceCore;
  readonly sessions: () => Iterable<Session>;
  /** Whether all that is held is applied, as far as it can be. */
  readonly isAtRest: () => boolean;
  /** What else of the space lies at the relay under a lease, with the files. False if that is to be done again. */
  readonly renewMore: (relay: Session) => Promise<boolean>;
  readonly onChanged: () => void;
  /** The relay lacks a file that it once stored. */
  readonly onLoss?: () => void;
}

export class LeaderFiles implements Sleeper {
  readonly shelf: FileShelf;
  readonly transfers: FileTransfers;
  readonly #options: LeaderFilesOptions;
  readonly #renewals: Records<string, number>;
  readonly #undo: () => void;
  readonly #checkedRelays = new WeakSet<Session>();
  #stopKeeping: () => void = () => {};
  #renewAtMs = Number.POSITIVE_INFINITY;
  /** After a renewal that may not have known all files. */
  #renewAgainMs = renewAfterMs;
  #closed = false;

  constructor(options: LeaderFilesOptions) {
    const { core, sessions, onChanged } = options;
    const { device, tag } = core;
    this.#options = options;
    this.shelf = new FileShelf(device.kv, tag);
    this.#renewals = new Records(device.kv, "meta", { form: 1, upgrade: () => 0 });
    this.transfers = new FileTransfers({
      clock: device.env.clock,
      suite: device.suite,
      shelf: this.shelf,
      sessions,
      onDone: (object, way, source) => {
        // Its author takes it for sent now, and may never bring it to a relay.
        if (source?.withRelay === false) this.#try(this.#renewals.update(renewalOf(core), () => 0));
        if (way === "in") this.#tell(object, way);
        else this.#try(this.shelf.sent(object).then(() => this.#tell(object, way)));
      },
      onShared: (object) => {
        const atMs = device.env.clock.now();
        const kept = this.shelf.keep({ object, as: "shared", atMs });
        this.#try(kept.then(() => this.#tell(object, "out")));
      },
      onChanged,
      onBug: device.onBug,
    });
    const undo = [
      core.onApplied.on((entries) => this.#try(this.#dropDeleted(entries))),
      core.onHollow.on(({ objects }) => this.#try(this.#dropGone(objects))),
    ];
    this.#undo = () => undo.forEach((each) => each());
    this.#try(this.transfers.send());
    this.#try(this.#forget());
    if (device.platform.keepsFiles === true) {
      this.#stopKeeping = core.onApplied.on((all) => this.#fetchAll(all.flatMap(objectsIn)));
      this.#try(this.#fetchMissing());
    }
  }

  /** A relay or another device is there. */
  connected(): void {
    this.transfers.connected();
    this.#renewAgainMs = renewAfterMs;
    this.#renewWithin(renewAfterMs);
    for (const session of this.#options.sessions()) {
      if (!session.withRelay || session.mode !== "write" || this.#checkedRelays.has(session))
        continue;
      this.#checkedRelays.add(session);
      this.#try(this.#checkForLoss(session));
    }
  }

  /**
   * The relay may have been wiped, restored or replaced. Asks for the pieces of each stored file that
   * are uploaded last, and brings the daily renewal forward if one is missing.
   */
  async #checkForLoss(relay: Session): Promise<void> {
    const { core, onChanged } = this.#options;
    const unsent = new Set((await this.shelf.outgoing()).map(nameOfObject));
    const ends = (await this.shelf.all())
      .filter(
        ({ as, object }) =>
          (as === "whole" || as === "shared") && !unsent.has(nameOfObject(object)),
      )
      .map(({ object }) => ({ ...object, chunks: object.chunks.slice(-checkedPieces) }));
    const lacking = await lackingAt(relay, ends);
    if (lacking === undefined || lacking.size === 0 || this.#closed) return;
    await this.#renewals.update(renewalOf(core), () => 0);
    this.#renewWithin(restoreAfterMs);
    this.#options.onLoss?.();
    onChanged();
  }

  async renewalDueMs(): Promise<number> {
    const { core } = this.#options;
    const lastMs = (await this.#renewals.get(renewalOf(core))) ?? 0;
    return Math.min(lastMs, core.device.env.clock.now()) + renewEveryMs;
  }

  #renewWithin(ms: number): void {
    this.#renewAtMs = Math.min(this.#renewAtMs, this.#options.core.device.env.clock.now() + ms);
  }

  wakeAtMs(): number {
    return Math.min(this.transfers.wakeAtMs(), this.#renewAtMs);
  }

  tick(): void {
    this.transfers.tick();
    const now = this.#options.core.device.env.clock.now();
    if (now < this.#renewAtMs) return;
    this.#renewAtMs = now + lookEveryMs;
    this.#try(this.#renew());
  }

  close(): void {
    this.#closed = true;
    this.#undo();
    this.#stopKeeping();
    this.transfers.close();
  }

  #tell(object: ObjectRef, way: "in" | "out"): void {
    const { core } = this.#options;
    const file = nameOfObject(object);
    core.fileMoved(file, way);
    core.device.tabs.post({ kind: "file moved", space: core.tag, file, way });
  }

  /** Small ones first, and those of which nobody has all for as long as it takes. */
  #fetchAll(objects: readonly ObjectRef[]): void {
    for (const object of objects) this.transfers.fetch(object);
  }

  async #fetchMissing(): Promise<void> {
    for await (const files of this.#allFiles()) {
      for (const placed of files) {
        const objects = objectsOf(placed.file);
        const kept = await Promise.all(objects.map((each) => this.shelf.kept(nameOfObject(each))));
        if (kept.every(isWhole) || (await this.#isDeleted(placed.channel, placed))) continue;
        this.#fetchAll(objects);
      }
    }
  }

  /** Of the whole space, some at a time. */
  async *#allFiles(): AsyncGenerator<readonly ChannelFile[]> {
    const { device, tag } = this.#options.core;
    let after: Parameters<typeof filesAfter>[2];
    while (!this.#closed) {
      const from = after;
      const files = await device.kv.read([stores.files], (tx) =>
        filesAfter(tx, tag, from, readAtOnce),
      );
      const last = files.at(-1);
      if (last === undefined) return;
      yield files;
      after = [last.channel, orderKey(last)];
    }
  }

  /** What was begun, and never finished. */
  async #forget(): Promise<void> {
    const { device, tag } = this.#options.core;
    const now = device.env.clock.now();
    const drafted = await new DraftFiles(device.kv, tag).names();
    const isForgotten = ({ object, as, atMs }: KeptFile): boolean => {
      if (as !== "chosen" && as !== "coming") return false;
      const name = nameOfObject(object);
      // Somebody may just have asked for the rest.
      const isWanted = drafted.has(name) || this.transfers.facts.has(name);
      return !isWanted && now - atMs > forgottenAfterMs[as];
    };
    const all = await this.shelf.all();
    if (!all.some(isForgotten)) return;
    const others = piecesBut(all, isForgotten);
    for (const kept of all)
      if (isForgotten(kept)) await this.shelf.drop(kept.object, kept.as, others);
  }

  /** Nothing of it is to be read any more, and what was on its way need not arrive. */
  async #dropDeleted(entries: readonly ReadyEntry[]): Promise<void> {
    const { device, tag } = this.#options.core;
    const deleted: ObjectRef[] = [];
    for (const { document, operations } of entries) {
      for (const operation of operations) {
        const lamport = deletedAt(operation);
        if (document === undefined || lamport === undefined) continue;
        for (const placed of await device.models.files(tag, document, lamport, lamport)) {
          if (await this.#isDeleted(document, placed)) deleted.push(...objectsOf(placed.file));
        }
      }
    }
    await this.dropUnnamed(deleted);
  }

  /** Drops those that only deleted messages have. */
  async dropUnnamed(objects: readonly ObjectRef[]): Promise<void> {
    if (objects.length > 0) await this.#drop(await this.#unnamed(objects));
  }

  /** Those of which no message that stands names a piece: a member may name, and delete, another's file. */
  async #unnamed(
    objects: readonly ObjectRef[],
    going: ReadonlySet<string> = new Set(),
  ): Promise<readonly ObjectRef[]> {
    const pieces = new Set(objects.flatMap(({ chunks }) => chunks));
    const named = new Set<BlobId>();
    for await (const files of this.#allFiles()) {
      for (const placed of files) {
        if (going.has(`${placed.id.replica}:${placed.id.seq}`)) continue;
        const chunks = objectsOf(placed.file).flatMap((object) => object.chunks);
        const common = chunks.filter((id) => pieces.has(id));
        if (common.length === 0 || (await this.#isDeleted(placed.channel, placed))) continue;
        for (const id of common) named.add(id);
      }
    }
    // Then not all were looked at.
    if (this.#closed) return [];
    return objects.filter(({ chunks }) => !chunks.some((id) => named.has(id)));
  }

  /** Of messages that are about to go, unless one that stays has them, too. */
  async dropOf(entries: readonly OpenedEntry[]): Promise<void> {
    const objects = entries.flatMap(({ plain }) => (plain ? objectsIn(plain) : []));
    if (objects.length === 0) return;
    const going = new Set(entries.map(({ replica, seq }) => `${replica}:${seq}`));
    await this.#drop(await this.#unnamed(objects, going));
  }

  /** Of notes that are about to be erased, unless another note or a message has them. */
  async dropPlaced(files: readonly PlacedFile[]): Promise<void> {
    if (files.length === 0) return;
    const going = new Set(files.map(({ id }) => `${id.replica}:${id.seq}`));
    const objects = files.flatMap(({ file }) => objectsOf(file));
    await this.#drop(await this.#unnamed(objects, going));
  }

  /** Of messages that are gone, as far as they are here. Those that may be said again only stay here. */
  async #dropGone(objects: readonly ObjectRef[]): Promise<void> {
    const kept = await Promise.all(objects.map((object) => this.shelf.kept(nameOfObject(object))));
    for (const [at, object] of objects.entries()) {
      if (kept[at]?.as !== "chosen") continue;
      this.transfers.leave(object);
      this.#tell(object, "out");
    }
    const left = objects.filter((_, at) => kept[at] !== undefined && kept[at].as !== "chosen");
    if (left.length > 0) await this.#drop(await this.#unnamed(left));
  }

  async #drop(objects: readonly ObjectRef[]): Promise<void> {
    for (const object of objects) {
      this.transfers.leave(object);
      await this.shelf.drop(object);
      this.#tell(object, "out");
    }
    const { device, tag } = this.#options.core;
    if (objects.length > 0) await setHasRelayBlobs(device.kv, tag, true);
  }

  async #isDeleted(channel: DocumentId, { id, lamport, file }: PlacedFile): Promise<boolean> {
    const { core } = this.#options;
    const { models } = core.device;
    const stamp = { id: { ...id, index: id.index - file.back }, lamport };
    const [message, amendments] = await Promise.all([
      models.message(core.tag, channel, orderKey(stamp)),
      models.amendments(core.tag, channel, lamport, lamport),
    ]);
    return (
      message !== undefined && new AmendedMessage(message, amendments, authorsIn(core)).isDeleted
    );
  }

  /**
   * Any device of any member does this for all files of the space, and uploads those that the relay has
   * lost. A synced writer then lets the relay reclaim the rest.
   */
  async #renew(): Promise<void> {
    const { core, sessions, isAtRest, renewMore, onChanged } = this.#options;
    const { clock } = core.device.env;
    const name = renewalOf(core);
    // Either way: the clock may have been set back.
    if (Math.abs(clock.now() - ((await this.#renewals.get(name)) ?? 0)) < renewEveryMs) return;
    const relay = [...sessions()].find(({ withRelay, isClosed }) => withRelay && !isClosed);
    if (relay === undefined) return;
    // Entries, and parts of a snapshot, that are still to come may have files too.
    const knowsAll =
      relay.isFollowing &&
      relay.missing === 0 &&
      isAtRest() &&
      (await core.device.models.pending(core.tag)).length === 0;
    for await (const files of this.#allFiles()) {
      if (!(await this.#renewAll(relay, files))) return;
    }
    const isDone = !this.#closed && (await renewMore(relay)) && knowsAll;
    if (this.#closed) return;
    if (isDone) {
      await this.#renewals.update(name, () => clock.now());
      await this.#reclaim(relay);
      return;
    }
    this.#renewWithin(this.#renewAgainMs);
    this.#renewAgainMs *= 2;
    // It wants to be called at another time now.
    onChanged();
  }

  async #reclaim(relay: Session): Promise<void> {
    // If the module cannot be loaded, nothing is deleted today.
    const loaded = await import("./reclaim.ts").catch(() => undefined);
    for (let count = 0; count < reclaimAttemptsMax && !this.#closed && !relay.isClosed; count++) {
      if (await loaded?.reclaim(this.#options.core, relay, () => this.#neededChunks())) return;
    }
  }

  /** Undefined if this was closed before all files were read. */
  async #neededChunks(): Promise<readonly BlobId[] | undefined> {
    const needed: ObjectRef[] = [];
    for await (const files of this.#allFiles()) {
      for (const placed of files) {
        if (!(await this.#isDeleted(placed.channel, placed)))
          needed.push(...objectsOf(placed.file));
      }
    }
    return this.#closed ? undefined : needed.flatMap(({ chunks }) => chunks);
  }

  /** Lets go of those that a relay has in whole; undefined if none answers. */
  async free(objects: readonly ObjectRef[]): Promise<readonly BlobId[] | undefined> {
    const relay = [...this.#options.sessions()].find(({ withRelay }) => withRelay);
    const lacking = relay && (await lackingAt(relay, objects));
    if (lacking === undefined) return undefined;
    const freed = objects.filter(({ chunks }) => !chunks.some((id) => lacking.has(id)));
    const names = new Set(freed.map(nameOfObject));
    const others = piecesBut(await this.shelf.all(), ({ object }) =>
      names.has(nameOfObject(object)),
    );
    for (const object of freed) await this.shelf.drop(object, undefined, others);
    return [...names];
  }

  /** False if the relay did not answer. */
  async #renewAll(relay: Session, files: readonly ChannelFile[]): Promise<boolean> {
    const [objects, deleted]: [ObjectRef[], ObjectRef[]] = [[], []];
    for (const placed of files) {
      const isDeleted = await this.#isDeleted(placed.channel, placed);
      (isDeleted ? deleted : objects).push(...objectsOf(placed.file));
    }
    // The tab that heard of it may have died before they were gone.
    await this.#dropGone(deleted);
    const lacking = await lackingAt(relay, objects);
    if (lacking === undefined) return false;
    if (relay.mode !== "write") return true;
    const { membership, me } = this.#options.core;
    const own = files.filter(({ id }) => membership.get().memberByReplica.get(id.replica) === me);
    const ownNames = new Set(own.flatMap(({ file }) => objectsOf(file).map(nameOfObject)));
    for (const object of objects) {
      if (!object.chunks.some((id) => lacking.has(id))) continue;
      const kept = await this.shelf.kept(nameOfObject(object));
      if (kept?.as === "whole" && ownNames.has(nameOfObject(object))) await this.#markUnsent(kept);
      if (isWhole(kept)) this.transfers.bringAgain(object);
    }
    return true;
  }

  /** Its message stops saying "Sent" until the relay has the file again. */
  async #markUnsent({ object, atMs }: KeptFile): Promise<void> {
    const { core } = this.#options;
    if ((await this.shelf.say([object], atMs)).length > 0) return;
    const files = [nameOfObject(object)];
    core.filesGoOut(files);
    core.device.tabs.post({ kind: "wish", wish: { kind: "send files", space: core.tag, files } });
  }

  /** A database that fails is told of elsewhere; the next leader, or the next look, does it again. */
  #try(work: Promise<unknown>): void {
    const { device, tag } = this.#options.core;
    work.then(
      () => device.troubles.storage(`files ${tag}`, undefined),
      (error: unknown) => {
        if (!this.#closed) device.troubles.storage(`files ${tag}`, error);
      },
    );
  }
}

/** Of the files that stay: a member may have made one that goes up of their pieces. */
const piecesBut = (all: readonly KeptFile[], goes: (file: KeptFile) => boolean): Set<BlobId> =>
  new Set(all.flatMap((file) => (goes(file) ? [] : file.object.chunks)));

const objectsIn = ({ operations }: Pick<ReadyEntry, "operations">): readonly ObjectRef[] =>
  operations.flatMap((operation) => {
    const file = operation.kind === fileKind ? fileOf(operation) : undefined;
    return file === undefined ? [] : objectsOf(file);
  });

/** Renews what is there, and tells what is not; undefined if there is no answer. */
export async function lackingAt(
  relay: Session,
  objects: readonly ObjectRef[],
): Promise<ReadonlySet<BlobId> | undefined> {
  const chunks = objects.flatMap((object) => object.chunks);
  const lacking = new Set<BlobId>();
  for (let at = 0; at < chunks.length; at += blobListMax) {
    const blobs = chunks.slice(at, at + blobListMax);
    const answer = await relay.askForBlob({ type: "keep", blobs });
    if (answer.type !== "lacking") return undefined;
    for (const id of answer.blobs) lacking.add(id);
  }
  return lacking;
}

function deletedAt(operation: RawOperation): number | undefined {
  if (operation.kind !== deleteKind) return undefined;
  const understood = understandAmendment(operation);
  return understood.kind === "known" && understood.op.kind === "delete"
    ? understood.op.message.lamport
    : undefined;
}
