/**
 * Holds the Automerge document of the catalog (a space's list of notes and channels) in this tab.
 * It pulls applied updates from the log and encodes user edits as operations. Loaded on demand,
 * never before the first paint.
 */
import { Writer } from "@skein/shared/bytes/writer.ts";
import { compareStamps, type RawOperation, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { AuthoredChange, WritingActor } from "@skein/shared/crdt/engine/automerge-document.ts";
import { automergeActor, peerSeed, writePeer } from "@skein/shared/crdt/engine/peer.ts";
import { authoredChanges } from "@skein/shared/read-models/authored-updates.ts";
import type { DocumentState, TailUpdate } from "@skein/shared/device/tail-rows.ts";
import type { WriterPosition } from "@skein/shared/device/writer.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { CatalogDocuments } from "@skein/shared/log/known-document.ts";
import type { NoteGesture } from "@skein/shared/catalog/catalog-history.ts";
import type { CatalogView } from "@skein/shared/catalog/catalog-view.ts";
import { Catalog, type CatalogEdit } from "@skein/shared/catalog/catalog.ts";
import type { ChannelField } from "@skein/shared/catalog/channel-fields.ts";
import type { FieldStore } from "@skein/shared/catalog/field-store.ts";
import type { ItemFields } from "@skein/shared/catalog/item-fields.ts";
import { LockViolation } from "@skein/shared/catalog/note-lock.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { changeKind } from "@skein/shared/device/placement.ts";
import { NoteLocked } from "../api/note-locked.ts";
import { catalogProgress } from "./catalog-progress.ts";
import { viewInRow } from "./catalog-row.ts";
import { LabelEdits } from "./label-edits.ts";
import { seenInNote, seenInSpace } from "./trash-seen.ts";
import { appendFields, convertedFields, fieldsIn, newFieldStore } from "./stored-fields.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { untilFilled } from "../../engine/core/space-waits.ts";

export { notesTogether } from "@skein/shared/catalog/catalog.ts";

/** Each wait takes up to five seconds. Together they outlast the retry of a snapshot's part. */
const pendingWaitsMax = 15;

interface CatalogActor extends WritingActor {
  readonly counter: number;
}

export type CatalogEditFn = (
  catalog: Catalog<CatalogActor>,
  timeMs: number,
) => CatalogEdit<CatalogActor> | undefined;

export interface ChannelWrite extends Stamp {
  readonly field: ChannelField;
  readonly value: string;
}

/** The number of the last update that was read from each of the catalog's documents. */
type ReadTo = Readonly<Record<keyof CatalogDocuments, number>>;

interface StoredCatalog {
  readonly catalog: Catalog<CatalogActor>;
  readonly fields: FieldStore;
  readonly readTo: ReadTo;
}

/** A read-only copy of the stored catalog. The caller closes it. */
export async function readCatalog(core: SpaceCore): Promise<StoredCatalog> {
  const { device, tag, documents } = core;
  await device.platform.loadAutomerge();
  const [main, first, external] = await verifiedStates(core);
  const readTo = { catalog: main.upTo, firstCatalog: first.upTo, catalogFields: external.upTo };
  const row = await device.queries.catalog(tag);
  const fields = newFieldStore(core);
  for (const each of [...convertedFields(core, first), ...fieldsIn(external.updates)])
    fields.add(each);
  const catalog = new Catalog<CatalogActor>({
    general: documents.general,
    snapshot: main.snapshot?.bytes,
    tail: authored(core, main.updates),
    external: fields,
    view: row?.upTo === sumOf(readTo) ? viewInRow(row) : undefined,
  });
  return { catalog, fields, readTo };
}

/**
 * A new device installs a snapshot first, and verifies its catalog once Automerge has loaded. The
 * fields are read last, because they are written before whatever needs them.
 */
async function verifiedStates(
  core: SpaceCore,
): Promise<[DocumentState, DocumentState, DocumentState]> {
  const { device, tag, documents } = core;
  const read = (document: DocumentId): Promise<DocumentState> =>
    device.models.document(tag, document);
  for (let waits = 0; waits < pendingWaitsMax; waits++) {
    // Subscribe before reading, so that a part that arrives in between is not missed.
    const filled = new Map(core.catalogDocuments.map((id) => [id, untilFilled(core, id)]));
    try {
      const { pending } = await catalogProgress(core);
      if (pending !== undefined) {
        await filled.get(pending)?.once;
        continue;
      }
      const [main, first] = await Promise.all([
        read(documents.catalog),
        read(documents.firstCatalog),
      ]);
      if (!main.pending && !first.pending)
        return [main, first, await read(documents.catalogFields)];
    } finally {
      for (const { stop } of filled.values()) stop();
    }
  }
  throw new Error("the catalog of the installed snapshot is not verified yet");
}

const sumOf = (readTo: ReadTo): number =>
  readTo.catalog + readTo.firstCatalog + readTo.catalogFields;

export class CatalogEngine {
  readonly #core: SpaceCore;
  readonly #catalog: Catalog<CatalogActor>;
  readonly #fields: FieldStore;
  readonly #labels: LabelEdits;
  #readTo: ReadTo;
  #closed = false;

  static async load(core: SpaceCore, nextCounter: () => number): Promise<CatalogEngine> {
    const stored = await readCatalog(core);
    stored.catalog.write(() => {
      const counter = nextCounter();
      const seed = seedOf(core, core.replica, core.nonce, counter);
      return { actor: automergeActor(seed), seq: 0, counter };
    });
    return new CatalogEngine(core, stored);
  }

  private constructor(core: SpaceCore, { catalog, fields, readTo }: StoredCatalog) {
    this.#core = core;
    this.#catalog = catalog;
    this.#fields = fields;
    this.#labels = new LabelEdits(core);
    this.#readTo = readTo;
  }

  get view(): CatalogView {
    return this.#catalog.view;
  }

  /** As in `CatalogProgress`, for the updates that the view includes. */
  get upTo(): number {
    return sumOf(this.#readTo);
  }

  get damage(): string | undefined {
    return this.#catalog.damage;
  }

  /**
   * Applies the updates stored since the last call. Returns false if the engine must be reloaded.
   */
  async pull(): Promise<boolean> {
    const { device, tag, documents } = this.#core;
    const { models } = device;
    const readTo = this.#readTo;
    const [after, firstAfter] = await Promise.all([
      models.updatesAfter(tag, documents.catalog, readTo.catalog),
      models.updatesAfter(tag, documents.firstCatalog, readTo.firstCatalog),
    ]);
    const first =
      firstAfter?.upTo === readTo.firstCatalog
        ? undefined
        : await models.document(tag, documents.firstCatalog);
    const external =
      (await models.updatesAfter(tag, documents.catalogFields, readTo.catalogFields)) ??
      (await models.document(tag, documents.catalogFields));
    const isPending = (await catalogProgress(this.#core)).pending !== undefined;
    if (this.#closed) return true;
    if (after === undefined || isPending) return false;
    const firstCatalog = first?.upTo ?? readTo.firstCatalog;
    this.#readTo = { catalog: after.upTo, firstCatalog, catalogFields: external.upTo };
    this.#add([
      ...(first ? convertedFields(this.#core, first) : []),
      ...fieldsIn(external.updates),
    ]);
    if (after.updates.length > 0) this.#catalog.apply(authored(this.#core, after.updates));
    return this.#catalog.damage === undefined;
  }

  #add(all: readonly ItemFields[]): void {
    const added = all.filter((fields) => fields.group !== "marks" && this.#fields.add(fields));
    if (added.length === 0) return;
    this.#catalog.reread({
      notes: added.flatMap(({ group, item }) => (group === "channel" ? [] : [item])),
      channels: added.flatMap(({ group, item }) => (group === "channel" ? [item] : [])),
    });
  }

  /**
   * Applies an edit to the view immediately, and resolves once it is in the log. Undefined if nothing
   * changed.
   */
  edit(applyEdit: CatalogEditFn): Promise<unknown> | undefined {
    const core = this.#core;
    const edit = this.#apply(applyEdit);
    if (edit === undefined) return undefined;
    const { actor, change } = edit;
    const build = ({ seq, openedAt }: WriterPosition): readonly RawOperation[] => {
      const peer = { distance: seq - openedAt, counter: actor.counter };
      const payload = writePeer(new Writer(change.length + 16), peer)
        .raw(change)
        .finish();
      return [{ kind: changeKind, payload }];
    };
    const fields = this.#fields.takeWritten();
    return Promise.all([
      appendFields(core, fields),
      core.append(core.documents.catalog, build, { shares: fields.length > 0 }),
    ]);
  }

  #apply(applyEdit: CatalogEditFn): ReturnType<CatalogEditFn> {
    try {
      return applyEdit(this.#catalog, this.#core.device.env.clock.now());
    } catch (error) {
      throw error instanceof LockViolation ? new NoteLocked(error.holder) : error;
    }
  }

  /** The last write to each field of a channel among these updates. */
  channelWrites(channel: DocumentId, updates: readonly TailUpdate[]): ChannelWrite[] {
    const last = new Map<ChannelField, ChannelWrite>();
    for (const update of updates.toSorted(compareStamps)) {
      const writes = authored(this.#core, [update]).flatMap(({ change }) =>
        this.#catalog.channelWrites(channel, change),
      );
      const { id, lamport } = update;
      for (const [field, value] of writes) last.set(field, { id, lamport, field, value });
    }
    return [...last.values()];
  }

  trashSeen(tree: NoteTree, note: DocumentId): Promise<string | undefined> {
    return seenInNote(this.#core, this.#labels, tree, note);
  }

  /** An edit that undoes a change. */
  undoing(hash: string): CatalogEditFn {
    return (catalog, timeMs) => catalog.takeBack(hash, timeMs, seenInSpace(this.#core));
  }

  history(countMax: number, since?: readonly string[]): readonly NoteGesture[] {
    return this.#catalog.history(countMax, since);
  }

  hasChange(hash: string): boolean {
    return this.#catalog.hasChange(hash);
  }

  /** Undefined while a local edit has not yet been read back from the log. */
  snapshot(): { readonly bytes: Uint8Array; readonly upTo: number } | undefined {
    const bytes = this.#catalog.snapshot();
    return bytes && { bytes, upTo: this.#readTo.catalog };
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#catalog.close();
  }
}

const authored = (
  { device, documents }: SpaceCore,
  updates: readonly TailUpdate[],
): AuthoredChange[] => authoredChanges(device.suite, documents.catalog, updates);

const seedOf = (
  { device, documents }: SpaceCore,
  replica: ReplicaId,
  nonce: Uint8Array,
  counter: number,
): Uint8Array => peerSeed(device.suite, replica, documents.catalog, nonce, counter);
