/**
 * The user's settings: a last-writer-wins map in the *settings* document of their personal space, a
 * hidden one that syncs only between their devices.
 */
import { LwwMap } from "@skein/shared/crdt/op/lww-map.ts";
import type { Delivered, RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import { encodeSetting, type SetSetting, understandSetting } from "@skein/shared/space/setting.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import { storageTask } from "./device.ts";
import type { SpaceCore } from "./space-core.ts";

export class PersonalSettings {
  /** All settings, by key. */
  readonly all: Observable<ReadonlyMap<string, string>>;
  readonly #core: SpaceCore;
  readonly #settings = new LwwMap<Uint8Array>();
  readonly #version = new Cell(0);
  readonly changed: Observable<unknown> = this.#version;
  readonly #byKey = new Map<string, Observable<string | undefined>>();
  /** Keys that this tab has set, including uncommitted writes. */
  readonly #setHere = new Set<string>();
  readonly #cleanups: (() => void)[];
  readonly ready: Promise<void>;
  #loading = Promise.resolve();
  /** A load that is queued and has not started. */
  #nextLoad: Promise<void> | undefined;

  constructor(core: SpaceCore) {
    this.#core = core;
    this.all = derived([this.#version], () => {
      const text = new TextDecoder();
      return new Map([...this.#settings.value].map(([key, value]) => [key, text.decode(value)]));
    });
    const reload = storageTask(core.device, "settings", () => this.load());
    this.#cleanups = [
      core.onApplied.on((entries) => {
        for (const { replica, seq, lamport, document, operations } of entries) {
          if (document !== core.documents.settings) continue;
          operations.forEach((operation, index) => {
            this.#apply({ id: { replica, seq, index }, lamport }, operation);
          });
        }
        if (entries.some(({ document }) => document === core.documents.settings)) this.#changed();
      }),
      core.onMissed.on(reload.request),
      () => reload.close(),
    ];
    this.ready = this.load();
  }

  get core(): SpaceCore {
    return this.#core;
  }

  /** The log that holds the current value. */
  logOf(key: string): Stamp["id"]["replica"] | undefined {
    return this.#settings.get(key)?.id.replica;
  }

  get(key: string): Observable<string | undefined> {
    let setting = this.#byKey.get(key);
    if (setting === undefined) {
      setting = derived([this.#version], () => {
        const value = this.#settings.get(key)?.value;
        return value && new TextDecoder().decode(value);
      });
      this.#byKey.set(key, setting);
    }
    return setting;
  }

  /** The value and the Lamport time of its write. Undefined if the key was never set. */
  written(key: string): { readonly value: string; readonly lamport: number } | undefined {
    const written = this.#settings.get(key);
    return written && { value: new TextDecoder().decode(written.value), lamport: written.lamport };
  }

  /** Changes with every write that takes effect. */
  versionOf(key: string): string {
    const written = this.#settings.get(key);
    return `${written?.lamport}:${written?.id.replica}:${written?.id.index}`;
  }

  /** Includes keys that have been unset. */
  keysWritten(): readonly string[] {
    return [...this.#settings.state.keys()];
  }

  /** Reads a binary setting. */
  bytesOf(key: string): Uint8Array | undefined {
    const value = this.#settings.get(key)?.value;
    return value?.length === 0 ? undefined : value;
  }

  /** A copy of all settings as bytes. */
  get bytes(): ReadonlyMap<string, Uint8Array> {
    return this.#settings.value;
  }

  /** Resolves once it is committed. An empty value unsets the key. */
  async set(key: string, value: string | Uint8Array): Promise<void> {
    this.#setHere.add(key);
    const bytes = typeof value === "string" ? new TextEncoder().encode(value) : value;
    const op: SetSetting = { key, value: bytes };
    const operation = encodeSetting(op);
    const { documents, replica } = this.#core;
    const { head, lamport, index } = await this.#core.append(documents.settings, () => [operation]);
    this.#apply({ id: { replica, seq: head.to, index }, lamport }, operation);
    this.#changed();
  }

  /**
   * Sets a default for an unset key, unless this tab has already set it, possibly in an uncommitted
   * write.
   */
  async setFirst(key: string, value: string): Promise<void> {
    if (!this.#setHere.has(key)) await this.set(key, value);
  }

  close(): void {
    for (const cleanup of this.#cleanups) cleanup();
  }

  /**
   * Reloads from the read models. Every space calls this when a tab starts leading, so waiting
   * callers share one load.
   */
  load(): Promise<void> {
    this.#nextLoad ??= this.#loading.then(() => {
      this.#nextLoad = undefined;
      return this.#load();
    });
    this.#loading = this.#nextLoad.catch(() => {});
    return this.#nextLoad;
  }

  async #load(): Promise<void> {
    const { device, tag, documents } = this.#core;
    const operations = await device.models.operations(tag, documents.settings);
    const before = new Map(this.#settings.state);
    for (const operation of operations) this.#apply(operation, operation);
    if ([...this.#settings.state].some(([key, write]) => before.get(key) !== write))
      this.#changed();
  }

  /** Applying the same write again has no effect. */
  #apply({ id, lamport }: Stamp, operation: RawOperation): void {
    const understood = understandSetting(operation);
    if (understood.kind !== "known") return;
    const delivered: Delivered<SetSetting> = { id, lamport, op: understood.op };
    this.#settings.apply(delivered);
  }

  /**
   * Called once per batch, because every space then rereads its settings, and there can be
   * thousands.
   */
  #changed(): void {
    this.#version.set(this.#version.get() + 1);
  }
}
