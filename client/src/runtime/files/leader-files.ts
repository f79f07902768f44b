/** Adds the files of messages and notes to a space's `FileKeeper`, in the leader tab. */
import { understandAmendment } from "@skein/shared/chat/amendment.ts";
import { fileKind, fileOf, objectsOf, type PlacedFile } from "@skein/shared/chat/file.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { AmendedMessage } from "@skein/shared/crdt/op/amendment.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { fileBatches, filesWithChunks } from "@skein/shared/read-models/file-search.ts";
import { DraftFiles } from "@skein/shared/read-models/draft-files.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { isFileCommand } from "../../engine/blobs/file-command.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { reclaim } from "./reclaim.ts";
import type { LeaderFeature } from "../../engine/core/leader-feature.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { setHasRelayBlobs } from "./relay-blobs-flag.ts";
import { isKeptOffline, readStorageSettings } from "./storage-settings-api.ts";
import {
  FileKeeper,
  type FileKeeperOptions,
  type FileReference,
} from "../../engine/blobs/file-keeper.ts";
import type { LeaderCommand } from "../../engine/core/tabs.ts";

/**
 * The attempts to let the relay delete unneeded blobs. Any write to the space cancels an attempt.
 */
const reclaimAttemptsMax = 3;
/** The operation kind of a message deletion. */
const deleteKind = 0x32;

export class LeaderFiles implements LeaderFeature {
  /** Plug it in too. */
  readonly keeper: FileKeeper;
  readonly #core: SpaceCore;
  readonly #stop: () => void;

  /** @param onRenewed runs daily while the device is in sync, if the space has attachments. */
  constructor(options: FileKeeperOptions, onRenewed: (isClosed: () => boolean) => Promise<void>) {
    const { core } = options;
    const { device, tag } = core;
    this.#core = core;
    this.keeper = new FileKeeper(options, {
      batches: (chunks) => this.#batches(chunks),
      drafted: () => new DraftFiles(device.kv, tag).names(),
      onDropped: () => setHasRelayBlobs(device.kv, tag, true),
      onRenewed: async (relay) => {
        await this.#reclaim(relay);
        if ((await this.#batches().next()).done === true) return;
        await onRenewed(() => this.keeper.isClosed);
      },
    });

    this.keeper.inBackground(() => this.followSettings());

    this.#stop = core.onApplied.on((entries) => {
      this.keeper.inBackground(() => this.#dropDeleted(entries));
      if (this.keeper.fetchesAll) this.keeper.fetchAll(entries.flatMap(objectsIn));
    });
  }

  /** Reads whether the user keeps this space offline. */
  async followSettings(): Promise<void> {
    const settings = await readStorageSettings(this.#core.device.kv);
    this.keeper.keepOffline(isKeptOffline(settings, this.#core));
  }

  close(): void {
    this.#stop();
  }

  onCommand(command: LeaderCommand): void {
    if (isFileCommand(command)) this.keeper.move(command);
    else if (command.kind === "compare") this.keeper.connected();
    else if (command.kind === "connect now") this.keeper.transfers.connected();
  }

  /**
   * Deletes the files of entries that are about to be erased, unless a remaining message has them
   * too.
   */
  async dropOf(entries: readonly DecryptedEntry[]): Promise<void> {
    const objects = entries.flatMap(({ plain }) => (plain ? objectsIn(plain) : []));
    if (objects.length === 0) return;
    const erasing = new Set(entries.map(({ replica, seq }) => `${replica}:${seq}`));
    await this.keeper.dropUnnamed(objects, erasing);
  }

  /**
   * Deletes files that are about to be erased, unless another note or message has them.
   */
  async dropPlaced(files: readonly PlacedFile[]): Promise<void> {
    if (files.length === 0) return;
    const erasing = new Set(files.map(({ id }) => `${id.replica}:${id.seq}`));
    const objects = files.flatMap(({ file }) => objectsOf(file));
    await this.keeper.dropUnnamed(objects, erasing);
  }

  /** Deletes the files of messages that these entries delete, and cancels their transfers. */
  async #dropDeleted(entries: readonly ReadyEntry[]): Promise<void> {
    const { device, tag } = this.#core;
    const deleted: ObjectRef[] = [];
    for (const { document, operations } of entries) {
      for (const operation of operations) {
        const lamport = deletedAt(operation);
        if (document === undefined || lamport === undefined) continue;
        for (const placed of await device.queries.files(tag, document, lamport, lamport)) {
          if (await this.#isDeleted(document, placed)) deleted.push(...objectsOf(placed.file));
        }
      }
    }
    await this.keeper.dropUnnamed(deleted);
  }

  async #isDeleted(channel: DocumentId, { id, lamport, file }: PlacedFile): Promise<boolean> {
    const core = this.#core;
    const { queries } = core.device;
    const stamp = { id: { ...id, index: id.index - file.back }, lamport };
    const [message, amendments] = await Promise.all([
      queries.message(core.tag, channel, orderKey(stamp)),
      queries.amendments(core.tag, channel, lamport, lamport),
    ]);
    return (
      message !== undefined && new AmendedMessage(message, amendments, authorsIn(core)).isDeleted
    );
  }

  async #reclaim(relay: Session): Promise<void> {
    for (
      let count = 0;
      count < reclaimAttemptsMax && !this.keeper.isClosed && !relay.isClosed;
      count++
    ) {
      if (await reclaim(this.#core, relay, () => this.keeper.neededChunks())) return;
    }
  }

  async *#batches(chunks?: readonly BlobId[]): AsyncGenerator<readonly FileReference[]> {
    const { device, tag } = this.#core;
    const batches =
      chunks === undefined
        ? fileBatches(device.kv, tag)
        : [await filesWithChunks(device.kv, tag, chunks)];
    for await (const files of batches) {
      yield files.map((placed) => ({
        id: placed.id,
        objects: objectsOf(placed.file),
        isDeleted: () => this.#isDeleted(placed.channel, placed),
      }));
    }
  }
}

const objectsIn = ({ operations }: Pick<ReadyEntry, "operations">): readonly ObjectRef[] =>
  operations.flatMap((operation) => {
    const file = operation.kind === fileKind ? fileOf(operation) : undefined;
    return file === undefined ? [] : objectsOf(file);
  });

function deletedAt(operation: RawOperation): number | undefined {
  if (operation.kind !== deleteKind) return undefined;
  const understood = understandAmendment(operation);
  return understood.kind === "known" && understood.op.kind === "delete"
    ? understood.op.message.lamport
    : undefined;
}
