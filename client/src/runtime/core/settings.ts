/**
 * What the person has set, in the *settings* document of their personal space, so that it reaches their
 * other devices: an operation-based map in which the last writer of a key wins.
 */
import { LwwMap } from "@skein/shared/crdt/op/lww-map.ts";
import type { Delivered, RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import { encodeSetting, type SetSetting, understandSetting } from "@skein/shared/space/setting.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import type { SpaceCore } from "./space-core.ts";

export class PersonalSettings {
  /** All that is set, by key. */
  readonly all: Observable<ReadonlyMap<string, string>>;
  readonly #core: SpaceCore;
  readonly #settings = new LwwMap<Uint8Array>();
  readonly #version = new Cell(0);
  readonly changed: Observable<unknown> = this.#version;
  readonly #byKey = new Map<string, Observable<string | undefined>>();
  /** Keys that this tab has set, also if that is not committed yet. */
  readonly #setHere = new Set<string>();
  readonly #undo: (() => void)[];
  readonly ready: Promise<void>;
  #loading = Promise.resolve();
  /** It has not begun yet. */
  #nextLoad: Promise<void> | undefined;

  constructor(core: SpaceCore) {
    this.#core = core;
    this.all = derived([this.#version], () => {
      const text = new TextDecoder();
      return new Map([...this.#settings.value].map(([key, value]) => [key, text.decode(value)]));
    });
    this.#undo = [
      core.onApplied.on((entries) => {
        for (const { replica, seq, lamport, document, operations } of entries) {
          if (document !== core.documents.settings) continue;
          operations.forEach((operation, index) => {
            this.#take({ id: { replica, seq, index }, lamport }, operation);
          });
        }
        if (entries.some(({ document }) => document === core.documents.settings)) this.#changed();
      }),
      core.onMissed.on(() => {
        this.load().catch((error: unknown) => core.device.troubles.storage("settings", error));
      }),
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

  /** With the Lamport time of when it was set; undefined if it never was. */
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

  /** Of a setting that is no text. */
  bytesOf(key: string): Uint8Array | undefined {
    const value = this.#settings.get(key)?.value;
    return value?.length === 0 ? undefined : value;
  }

  /** Of all such; a copy. */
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
    this.#take({ id: { replica, seq: head.to, index }, lamport }, operation);
    this.#changed();
  }

  /** Of a key that is not set: it does not take the place of a value that is still on its way to the disk. */
  async setFirst(key: string, value: string): Promise<void> {
    if (!this.#setHere.has(key)) await this.set(key, value);
  }

  close(): void {
    for (const undo of this.#undo) undo();
  }

  /** Takes in what the read models have now. Every space asks when a tab begins to lead: those who wait share a turn. */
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
    for (const operation of operations) this.#take(operation, operation);
    if ([...this.#settings.state].some(([key, write]) => before.get(key) !== write))
      this.#changed();
  }

  /** A register takes the same write any number of times. */
  #take({ id, lamport }: Stamp, operation: RawOperation): void {
    const understood = understandSetting(operation);
    if (understood.kind !== "known") return;
    const delivered: Delivered<SetSetting> = { id, lamport, op: understood.op };
    this.#settings.apply(delivered);
  }

  /** Once for all that came together: every space looks at its settings then, and years have thousands. */
  #changed(): void {
    this.#version.set(this.#version.get() + 1);
  }
}
