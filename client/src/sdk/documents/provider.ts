/** Implements `Provider`: the state and events of one connected document. */
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell, derived, Events, type Observable } from "../../platform/observable.ts";
import { documentNamed } from "../../engine/core/stored-document.ts";
import { ProviderError, SkeinError } from "../errors.ts";
import { untilCaughtUp } from "../follow-move.ts";
import { type Lifetime, when, type WriteBuffer } from "../lifetime.ts";
import type {
  Delivery,
  Provider,
  ProviderEvents,
  ProviderStatus,
  SharedDocument,
} from "../provider-types.ts";
import type { WaitOptions } from "../types.ts";
import type { DocumentAuthors } from "./authors.ts";
import { AwarenessSync } from "./awareness-sync.ts";
import { appliedMsMax, type Bind, type DocumentHost } from "./binding.ts";
import { deliveryOf, readOnlyError, type SaveState } from "./delivery.ts";
import { asProviderError, DocumentSync } from "./document-sync.ts";
import { commitBackups } from "./edit-backup.ts";
import { canSave, departureOf, connectionStatus, hasHistory, refusalOf } from "./space-state.ts";

/** A write to `localStorage` takes a moment to reach other processes. */
const recoverAfterMs = 500;

type Listener = (event: never) => void;

/** The states in which `waitFor` keeps waiting once the changes are saved. */
const statesBefore: ReadonlyMap<string, readonly Delivery[]> = new Map([
  ["saved", []],
  ["sent", ["waiting"]],
  ["delivered", ["waiting", "sent"]],
]);

/** Lasts from `connect` to `disconnect`. */
interface Connection {
  readonly awareness: AwarenessSync;
  isLoaded: boolean;
}

export class DocumentProvider<Shared extends SharedDocument>
  implements Provider<Shared>, WriteBuffer
{
  readonly doc: Shared;
  readonly awareness: Awareness;
  readonly onDestroy = new Events<void>();
  status: ProviderStatus = "disconnected";
  synced = false;
  readonly host: DocumentHost;
  readonly id: DocumentId;
  /** Set by `space.authors`. */
  authors: DocumentAuthors | undefined;
  readonly #life: Lifetime;
  readonly #name: string;
  readonly #refusal: Observable<string>;
  readonly #loadBinding: () => Promise<Bind>;
  readonly #listeners = new Map<string, Map<Listener, "on" | "once">>();
  readonly #state = new Cell<SaveState>("loading");
  readonly #ownSeq = new Cell(0);
  readonly #delivery: Observable<Delivery>;
  readonly #loaded = Promise.withResolvers<void>();
  readonly #firstSync = Promise.withResolvers<void>();
  readonly whenLoaded: Promise<void> = this.#loaded.promise;
  readonly whenSynced: Promise<void> = this.#firstSync.promise;
  #connection: Connection | undefined;
  #sync: DocumentSync | undefined;
  #opening: Promise<void> | undefined;
  #closing: Promise<void> | undefined;
  #deletion: ProviderError | undefined;
  #isDestroyed = false;

  constructor(
    host: DocumentHost,
    life: Lifetime,
    name: string,
    doc: Shared,
    awareness: Awareness | undefined,
    loadBinding: () => Promise<Bind>,
  ) {
    const { core, link } = host;
    this.host = host;
    this.#life = life;
    this.id = documentNamed(core, name);
    this.#name = name.normalize();
    this.#loadBinding = loadBinding;
    this.doc = doc;
    this.awareness = awareness ?? new Awareness(doc instanceof Y.Doc ? doc : new Y.Doc());
    if (awareness === undefined) this.onDestroy.on(() => this.awareness.destroy());
    const refusal = derived([link.status, core.record], () => refusalOf(host));
    this.#refusal = refusal;
    this.#delivery = this.#deliveryOf(this.#state, this.#ownSeq, ["waiting"]);
    const readOnly = derived([core.record], () => this.readOnly);
    const cleanups = [
      readOnly.subscribe(() => this.#emit("read-only", this.readOnly)),
      refusal.subscribe(
        () => refusal.get() && this.report(new ProviderError("refused", refusal.get())),
      ),
      this.#delivery.subscribe(() => this.#onDelivery()),
      this.#ownSeq.subscribe(() => this.#connection?.awareness.flush()),
      link.status.subscribe(() => this.#updateStatus()),
      core.vector.subscribe(() => this.#updateStatus()),
      core.record.subscribe(() => this.#updateStatus()),
    ];
    for (const cleanup of cleanups) this.onDestroy.on(cleanup);
    // A program need not await these.
    for (const promise of [this.whenLoaded, this.whenSynced]) promise.catch(() => {});
    life.buffers.add(this);
  }

  get delivery(): Delivery {
    this.#sync?.check();
    return this.#delivery.get();
  }

  get awarenessSync(): AwarenessSync | undefined {
    return this.#connection?.awareness;
  }

  get readOnly(): boolean {
    return !canSave(this.host.core);
  }

  on(name: string, listener: Listener): void {
    getOrInsert(this.#listeners, name, () => new Map()).set(listener, "on");
  }

  once(name: string, listener: Listener): void {
    getOrInsert(this.#listeners, name, () => new Map()).set(listener, "once");
  }

  off(name: string, listener: Listener): void {
    this.#listeners.get(name)?.delete(listener);
  }

  connect(): void {
    if (this.#connection !== undefined || this.#isDestroyed) return;
    const awareness = new AwarenessSync({
      ...this.host,
      id: this.id,
      awareness: this.awareness,
      origin: this,
      onTabLeft: () =>
        this.host.core.device.scheduler.after(
          recoverAfterMs,
          () => void commitBackups(this.host, this.id),
        ),
      hasUnsavedEdits: () => this.#state.get() === "unsaved",
      report: (error) => this.report(error),
    });
    this.#connection = { awareness, isLoaded: false };
    this.#opening ??= this.#open();
    void this.#load(this.#connection);
    this.#updateStatus();
  }

  disconnect(): void {
    const connection = this.#connection;
    if (connection === undefined) return;
    this.#sync?.saveBeforePause();
    this.#connection = undefined;
    connection.awareness.close();
    this.#updateStatus();
  }

  destroy(): void {
    if (this.#isDestroyed) return;
    this.#isDestroyed = true;
    this.disconnect();
    const closing = this.#sync?.close() ?? this.#opening?.then(() => this.#sync?.close());
    const ended = "The provider was destroyed.";
    this.#closing = Promise.resolve(closing).finally(() => {
      this.#life.buffers.delete(this);
      if (this.#state.get() === "loading") this.#state.set(new ProviderError("refused", ended));
    });
    this.#endWaits(new SkeinError("closed", ended));
    this.onDestroy.emit();
    this.#listeners.clear();
  }

  waitFor(level: string, { signal }: WaitOptions = {}): Promise<void> {
    return this.#life.run(async (ended) => {
      const earlier = statesBefore.get(level);
      if (earlier === undefined)
        throw new SkeinError("invalid-input", "`level` must be one of: saved, sent, delivered.");
      const connection = this.#connection;
      await this.flush();
      if (connection === undefined || connection !== this.#connection)
        await when(this.#state, (state) => state !== "loading" && state !== "unsaved", ended);
      const state = this.#state.get();
      if (state instanceof ProviderError) throw state;
      // Later edits must not prolong the wait.
      const delivery = this.#deliveryOf(new Cell("saved"), new Cell(this.#ownSeq.get()), earlier);
      const outcome = (): Promise<Delivery> =>
        when(delivery, (each) => !earlier.includes(each), ended);
      const wasSynced = this.synced;
      const first = await outcome();
      if (level !== "saved" && (first === "sent" || first === "delivered")) {
        if (!wasSynced || !this.synced) await untilCaughtUp(this.host);
        await this.#sync?.read();
      }
      if (this.#deletion) throw this.#deletion;
      if ((await outcome()) !== "refused") return;
      throw this.readOnly
        ? readOnlyError(this.host.core)
        : new ProviderError("refused", this.#refusal.get());
    }, signal);
  }

  async flush(): Promise<void> {
    await this.#opening;
    if (!this.#isDestroyed) this.#sync?.retryFailed();
    await (this.#closing ?? this.#sync?.save());
  }

  report(error: ProviderError): void {
    if (this.#listeners.get("error")?.size) this.#emit("error", error);
    else this.host.core.device.onBug(error);
  }

  async #open(): Promise<void> {
    const { core } = this.host;
    try {
      // Earlier providers and the last page's backups may still be saving this document. Providers
      // that have not begun to open are left out, so that no two wait for each other.
      const earlier = [...this.#life.buffers]
        .filter(
          (other) =>
            !(other instanceof DocumentProvider) ||
            (other.id === this.id && other.#opening !== undefined),
        )
        .map((other) => other.flush());
      const [bind] = await Promise.all([this.#loadBinding(), core.ready, ...earlier]);
      await commitBackups(this.host, this.id);
      // The last page's edits may be in the log, but not in the document's rows yet.
      await core.untilApplied(core.head.get(), appliedMsMax);
      this.#sync = new DocumentSync({
        ...this.host,
        id: this.id,
        name: this.#name,
        bind,
        origin: this,
        state: this.#state,
        ownSeq: this.#ownSeq,
        authors: () => this.authors,
        onDeleted: () => this.#onDeleted(),
        isWatched: () => Boolean(this.awarenessSync?.devices.size),
        isPaused: () => this.#connection === undefined,
        report: (error) => this.report(error),
      });
    } catch (cause) {
      const error = asProviderError(cause);
      this.#state.set(error);
      this.#endWaits(error);
      this.report(error);
    }
  }

  #onDeleted(): void {
    const error = new ProviderError("refused", "The document was deleted.");
    this.#deletion = error;
    if (this.#isDestroyed) return;
    this.#state.set(error);
    this.#endWaits(error);
    if (this.#listeners.get("deleted")?.size) this.#emit("deleted", undefined);
    else this.report(error);
    this.destroy();
  }

  #endWaits(error: Error): void {
    for (const { reject } of [this.#loaded, this.#firstSync]) reject(error);
  }

  async #load(connection: Connection): Promise<void> {
    await this.#opening;
    if (this.#sync === undefined) return;
    await this.#sync.resume();
    if (connection !== this.#connection) return;
    connection.isLoaded = true;
    this.#loaded.resolve();
    this.#tellDocument((doc) => doc.isLoaded || doc.emit("load", [doc]));
    this.#updateStatus();
  }

  /** @param blocked the states that count as refused while the space cannot sync. */
  #deliveryOf(
    state: Observable<SaveState>,
    ownSeq: Observable<number>,
    blocked: readonly Delivery[],
  ): Observable<Delivery> {
    const { core } = this.host;
    return derived(
      [
        state,
        ownSeq,
        this.#refusal,
        this.host.link.status,
        core.sent,
        core.record,
        core.membership,
        core.registersVersion,
      ],
      (saveState, seq, refusal) => {
        const delivery = deliveryOf(this.host, saveState, seq);
        return refusal && blocked.includes(delivery) ? "refused" : delivery;
      },
    );
  }

  #onDelivery(): void {
    this.#emit("delivery", this.delivery);
    // The member lost write access after these changes were saved.
    if (this.delivery === "refused" && this.#state.get() === "saved" && this.readOnly)
      this.report(readOnlyError(this.host.core));
  }

  #updateStatus(): void {
    const status = this.#currentStatus();
    const refusal = departureOf(this.host.core) ?? refusalOf(this.host);
    if (refusal && status === "disconnected")
      this.#firstSync.reject(new ProviderError("refused", refusal));
    if (status !== this.status) {
      this.status = status;
      this.#setSynced(false);
      this.#emit("status", { status: this.status });
    }
    if (this.status !== "connected" || this.synced || !hasHistory(this.host)) return;
    void this.#sync?.read().then((isComplete) => {
      if (isComplete && this.status === "connected") this.#setSynced(true);
    });
  }

  #currentStatus(): ProviderStatus {
    if (this.#connection === undefined) return "disconnected";
    return this.#connection.isLoaded ? connectionStatus(this.host) : "connecting";
  }

  #setSynced(synced: boolean): void {
    if (synced === this.synced) return;
    this.synced = synced;
    if (synced) this.#firstSync.resolve();
    this.#tellDocument((doc) => doc.emit("sync", [synced, doc]));
    this.#emit("synced", synced);
    this.#emit("sync", synced);
  }

  /** A `Y.Doc` sets `isLoaded` and `isSynced` from the events that its provider emits on it. */
  #tellDocument(emit: (doc: Y.Doc) => unknown): void {
    try {
      if (this.doc instanceof Y.Doc) emit(this.doc);
    } catch (error) {
      this.host.core.device.onBug(error);
    }
  }

  #emit<Name extends keyof ProviderEvents>(name: Name, event: ProviderEvents[Name]): void {
    for (const [listener, mode] of Array.from(this.#listeners.get(name) ?? [])) {
      if (mode === "once") this.off(name, listener);
      try {
        listener(event as never);
      } catch (error) {
        this.host.core.device.onBug(error);
      }
    }
  }
}
