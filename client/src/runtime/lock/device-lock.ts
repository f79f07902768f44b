/**
 * The passphrase of a device. Every row of its database is sealed under a random key (shared/device/sealed-kv.ts),
 * and that under the passphrase; which rows there are stays to be seen. Tabs give the key to each other, so it is
 * asked for once, and let go of it together.
 *
 *   none ──a passphrase is set──▶ open ──locked, by a person or by silence──▶ locked ──the passphrase──▶ open
 *                                  └──taken away: the key lies beside the rows──▶ none
 */
import type { Key, Kv, Writing } from "@skein/shared/device/kv.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { RowSeal } from "@skein/shared/device/sealed-kv.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import { besidePlaceOf, keysOf } from "../core/beside-database.ts";
import { Cell } from "../../platform/observable.ts";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import type { Cost } from "../../model/backup/sealed-file.ts";
import { isPlaceKey } from "../../platform/place-keys.ts";
import type { KeysUnderPassphrase } from "../../model/backup/passphrase.ts";
import type { Marks } from "../../platform/ports.ts";
import type { Platform } from "../core/device.ts";
import type { LockedDoor } from "../api/devices.ts";
import { LockTimer } from "./lock-timer.ts";

/** @public */
export type { LockedDoor } from "../api/devices.ts";

interface StoredLock {
  readonly sealed?: KeysUnderPassphrase;
  /** Without a passphrase. Rows stay sealed, and it lies beside them. */
  readonly keys?: readonly Uint8Array[];
  /** Every row is sealed under the newest key. */
  readonly isWhole: boolean;
  /** Locks by itself when nobody has touched any tab for so long; undefined: never. */
  readonly idleMinutes?: number | undefined;
}

export interface LockState {
  readonly hasPassphrase: boolean;
  readonly idleMinutes: number | undefined;
}

export interface DeviceLockOptions {
  readonly platform: Platform;
  readonly name: string;
  readonly kv: Kv;
  /** Somebody has to give the passphrase. Resolves once the door is open. */
  readonly unlock: (door: LockedDoor) => Promise<void>;
  /** The screen must be cleared at once. `onLocked` or `onErased` follows. */
  readonly onHide?: () => void;
  /** This tab must begin anew: nothing that it has read may stay in its memory. */
  readonly onLocked: () => void;
  /** Likewise: nothing is stored here any more, and nothing can be written until then. */
  readonly onErased: () => void;
  /** Rows that were to be sealed are not, for this reason; undefined once they are. */
  readonly onUnsealed: (error: unknown) => void;
}

type Message =
  | { readonly kind: "ask" }
  | { readonly kind: "keys"; readonly keys: readonly Uint8Array[] }
  /** Let go of everything: `locked`, or the keys are others now. */
  | { readonly kind: "begin anew" }
  /** Everything is taken away, also from tabs that have no key. */
  | { readonly kind: "erasing" }
  /** What is set has changed. */
  | { readonly kind: "read again" }
  | { readonly kind: "touched"; readonly atMs?: number };

const sealedMark = "sealed:";
const recordKey = "lock";
/** What says how the other rows are opened. */
const isClearRow = (store: string, key: Key): boolean => store === stores.meta && key === recordKey;
/** Of what is about to be erased nothing is read or written, and nobody is told of a fault. */
const silent: Omit<Kv, "close"> = {
  read: () => new Promise(() => {}),
  write: () => new Promise(() => {}),
};
const stopsWithinMs = 50;
const clearsWithinMs = 1_000;
/** Other tabs answer at once, if they are awake. */
const answersWithinMs = 250;
const keysFreshMs = 5_000;

export class DeviceLock {
  readonly state = new Cell<LockState>({ hasPassphrase: false, idleMinutes: undefined });
  /** Rows as everybody above reads them. */
  readonly kv: Kv;
  readonly #options: DeviceLockOptions;
  readonly #records: Records<string, StoredLock>;
  readonly #channel: BroadcastChannel;
  readonly #opened = Promise.withResolvers<void>();
  /** Opens and seals the rows of another connection to the same database. */
  over = (kv: Kv): Kv => kv;
  #stored: StoredLock | undefined;
  #rows: Omit<Kv, "close">;
  #keys: readonly Uint8Array[] | undefined;
  #seal: RowSeal | undefined;
  readonly #timer: LockTimer;
  #isWaiting = false;
  /** Keys that come later may have waited in a suspended tab while the device was locked. */
  #acceptsKeysUntilMs = 0;
  #asking: ReturnType<typeof setTimeout> | undefined;

  static async open(options: DeviceLockOptions): Promise<DeviceLock> {
    const lock = new DeviceLock(options);
    await lock.#begin();
    return lock;
  }

  private constructor(options: DeviceLockOptions) {
    const { kv, platform, name } = options;
    this.#options = options;
    this.#rows = kv;
    this.#timer = new LockTimer(platform, name, {
      onActivity: (atMs) => this.#post({ kind: "touched", atMs }),
      onIdle: () => void this.lockNow(),
      onLockedElsewhere: () => this.#hear({ kind: "begin anew" }),
    });
    this.#records = new Records(kv, "meta");
    this.kv = {
      read: (scope, body) => this.#rows.read(scope, body),
      write: (scope, durability, body) => this.#rows.write(scope, durability, body),
      close: () => {
        this.#timer.stop();
        clearTimeout(this.#asking);
        this.#channel.close();
        kv.close();
      },
    };
    this.#channel = platform.newChannel(`${name}/lock`);
    this.#channel.onmessage = ({ data }: MessageEvent<Message>) => this.#hear(data);
  }

  /** What lies beside the database when a page goes away in a hurry is sealed as well. */
  get marks(): Marks | undefined {
    const { marks } = this.#options.platform;
    if (marks === undefined) return undefined;
    return {
      get length() {
        return marks.length;
      },
      key: (at) => marks.key(at),
      removeItem: (key) => marks.removeItem(key),
      getItem: (key) => {
        const held = marks.getItem(key);
        if (held?.startsWith(sealedMark) !== true) return held;
        const row = { sealed: this.#keys?.length, bytes: fromHex(held.slice(sealedMark.length)) };
        try {
          return (this.#seal?.open("marks", key, row) as string | undefined) ?? null;
        } catch {
          // From before the key was another one.
          return null;
        }
      },
      setItem: (key, value) => {
        // A page that is erased goes away in a hurry too.
        if (this.#rows === silent) return;
        const row = this.#seal?.seal("marks", key, value);
        marks.setItem(key, row === undefined ? value : sealedMark + toHex(row.bytes));
      },
    };
  }

  /** Sets one, or another one. Everything that is stored is sealed before it resolves. */
  async setPassphrase(passphrase: string, cost?: Cost): Promise<void> {
    const { platform } = this.#options;
    const [{ sealKeys }, { rowKeyBytes }] = await Promise.all([loadPassphrase(), loadSealed()]);
    const held = await this.#records.get(recordKey);
    const before = this.#keys ?? held?.keys ?? [];
    // The one that lay beside the rows until now opens nothing that is written from now on.
    const isNew = held?.sealed === undefined;
    const keys = isNew ? [...before, platform.env.random.bytes(rowKeyBytes)] : before;
    const sealed = await sealKeys(platform.env.random, passphrase, keys, cost);
    this.#stored = await this.#records.update(recordKey, (stored) => ({
      ...{ sealed, idleMinutes: stored?.idleMinutes },
      isWhole: !isNew && stored?.isWhole === true,
    }));
    await this.#use(keys);
    this.#tellState({ hasPassphrase: true, idleMinutes: held?.idleMinutes });
    if (!isNew) return this.#post({ kind: "read again" });
    this.#post({ kind: "begin anew" });
    // A tab that sleeps may write a row or two before it hears of it: the next start looks once more.
    await this.#sealRest(false);
  }

  /** Gives a database that the browser has erased the same passphrase again. */
  copyInto(tx: Writing): void {
    if (this.#stored !== undefined) this.#records.put(tx, recordKey, this.#stored);
  }

  /** Whether that is the one. */
  async isPassphrase(passphrase: string): Promise<boolean> {
    const stored = await this.#records.get(recordKey);
    if (stored?.sealed === undefined) return false;
    const { openKeys } = await loadPassphrase();
    return (await openKeys(this.#random, stored.sealed, passphrase)) !== undefined;
  }

  async removePassphrase(): Promise<void> {
    const keys = this.#keys ?? [];
    this.#stored = await this.#records.update(recordKey, (stored) => ({
      keys,
      isWhole: stored?.isWhole ?? false,
    }));
    this.#tellState({ hasPassphrase: false, idleMinutes: undefined });
    this.#post({ kind: "read again" });
  }

  async setIdleMinutes(idleMinutes: number | undefined): Promise<void> {
    this.#stored = await this.#records.update(
      recordKey,
      (stored) => stored && { ...stored, idleMinutes },
    );
    this.#tellState({ ...this.state.get(), idleMinutes });
    this.#post({ kind: "read again" });
  }

  /** In all tabs. What notifications say is taken from the screen. */
  async lockNow(): Promise<void> {
    if (!this.state.get().hasPassphrase) return;
    this.#post({ kind: "begin anew" });
    this.#keys = undefined;
    this.#timer.markLocked();
    this.#options.onHide?.();
    await this.#clearScreen();
    this.#options.onLocked();
  }

  /** Another tab is erasing the device, or has erased it. */
  erasedElsewhere(): void {
    if (this.#rows === silent) return;
    this.#rows = silent;
    this.#timer.stop();
    this.#options.onHide?.();
    // Also if the tab that does it dies over it: what is left is there again then.
    void this.#options.platform.locks.request(this.#erasing, () => this.#options.onErased());
  }

  async #begin(): Promise<void> {
    const stored = await this.#records.get(recordKey);
    this.#stored = stored;
    if (stored === undefined) return;
    const { idleMinutes } = stored;
    if (stored.keys !== undefined) await this.#use(stored.keys);
    else {
      this.#isWaiting = true;
      this.#ask();
      const isOpen = await Promise.race([
        this.#opened.promise.then(() => true),
        new Promise<boolean>((done) => setTimeout(done, answersWithinMs, false)),
      ]);
      if (!isOpen) {
        await this.#options.unlock({
          open: (passphrase) => this.#unlock(passphrase),
          opened: this.#opened.promise,
          erase: () => this.erase(),
        });
      }
      await this.#opened.promise;
    }
    this.#tellState({ hasPassphrase: stored.sealed !== undefined, idleMinutes });
    if (stored.isWhole) return;
    const { onUnsealed } = this.#options;
    this.#sealRest(true).then(() => onUnsealed(undefined), onUnsealed);
  }

  async #unlock(passphrase: string): Promise<boolean> {
    const stored = await this.#records.get(recordKey);
    const { openKeys } = await loadPassphrase();
    const keys =
      stored?.keys ?? (stored?.sealed && (await openKeys(this.#random, stored.sealed, passphrase)));
    if (keys === undefined) return false;
    await this.#use(keys);
    this.#post({ kind: "keys", keys });
    return true;
  }

  /**
   * Takes away all that is stored here, in all tabs, and their memory with it.
   * @param begin writes what the next start is to find, in the same transaction.
   */
  async erase(begin: (tx: Writing) => void = () => {}): Promise<void> {
    const { kv, platform, name, onErased } = this.#options;
    const rows = this.#rows;
    try {
      await platform.locks.request(this.#erasing, async () => {
        this.#post({ kind: "erasing" });
        this.#rows = silent;
        await new Promise((done) => setTimeout(done, stopsWithinMs));
        await kv.write(deviceStores, "strict", async (tx) => {
          for (const store of deviceStores) {
            tx.deleteRange(store, Number.NEGATIVE_INFINITY, ["\uffff"]);
          }
          begin(tx);
        });
        this.#timer.stop();
        const { marks } = platform;
        for (const key of marks === undefined ? [] : keysOf(marks)) {
          if (key.startsWith(`${name}/`) || isPlaceKey(key)) marks?.removeItem(key);
        }
        // A tab that was opened meanwhile has read what was there.
        this.#post({ kind: "erasing" });
        // Those of an earlier version know this word alone.
        this.#post({ kind: "begin anew" });
      });
    } catch (error) {
      this.#rows = rows;
      throw error;
    }
    await this.#clearScreen(true);
    onErased();
  }

  /** Held as long as it takes. */
  get #erasing(): string {
    return `${this.#options.name}/erasing`;
  }

  /** What notifications say. */
  async #clearScreen(endsPush = false): Promise<void> {
    const clear = async () => {
      const port = await this.#options.platform.loadNotifications?.();
      for (const { tag } of (await port?.shown()) ?? []) await port?.close(tag);
      port?.badge(0);
      if (endsPush) await port?.push?.forget(this.#options.name);
    };
    // The service worker, which knows them, may hang.
    const late = new Promise((done) => setTimeout(done, clearsWithinMs));
    await Promise.race([clear().catch(() => {}), late]);
  }

  async #use(keys: readonly Uint8Array[], isStillValid = (): boolean => true): Promise<void> {
    if (keys.length === 0) return;
    const { sealedKv } = await loadSealed();
    const seal = await this.#sealOf(keys);
    if (!isStillValid()) return;
    this.#seal = seal;
    this.over = (kv) => sealedKv(kv, seal, isClearRow);
    this.#rows = this.over(this.#options.kv);
    this.#keys = keys;
    this.#isWaiting = false;
    this.#opened.resolve();
  }

  async #sealOf(keys: readonly Uint8Array[]): Promise<RowSeal> {
    const { RowSeal: Seal } = await loadSealed();
    return new Seal(keys, this.#random);
  }

  /** Rows from before, also those that another tab has written while it had not heard yet. */
  async #sealRest(isWhole: boolean): Promise<void> {
    const keys = this.#keys;
    const { platform, name, kv } = this.#options;
    if (keys === undefined) return;
    await platform.locks.request(`${name}/sealing`, async () => {
      const { sealAll } = await loadSealed();
      const seal = await this.#sealOf(keys);
      for (const store of deviceStores) await sealAll(kv, store, seal, isClearRow);
      this.#sealMarks();
      await this.#records.update(recordKey, (stored) => stored && { ...stored, isWhole });
    });
  }

  /** A draft lies beside the database until its channel is opened again. */
  #sealMarks(): void {
    const { marks } = this;
    if (marks === undefined) return;
    for (const key of keysOf(marks)) {
      const value = key.startsWith(besidePlaceOf(this.#options.name)) ? marks.getItem(key) : null;
      if (value !== null) marks.setItem(key, value);
    }
  }

  #hear(message: Message): void {
    switch (message.kind) {
      case "ask":
        this.#timer.check();
        if (this.#keys !== undefined) this.#post({ kind: "keys", keys: this.#keys });
        return;
      case "keys":
        if (this.#isWaiting) void this.#receive(message.keys);
        return;
      case "begin anew":
        this.#acceptsKeysUntilMs = 0;
        if (this.#rows === silent) return;
        this.#keys = undefined;
        if (this.#isWaiting) return;
        this.#timer.stop();
        this.#options.onHide?.();
        return this.#options.onLocked();
      case "erasing":
        return this.erasedElsewhere();
      case "read again":
        void this.#readAgain();
        return;
      case "touched":
        this.#timer.noteActivity(message.atMs);
    }
  }

  #ask(): void {
    this.#acceptsKeysUntilMs = this.#options.platform.env.clock.now() + keysFreshMs;
    this.#post({ kind: "ask" });
  }

  async #receive(keys: readonly Uint8Array[]): Promise<void> {
    const untilMs = this.#acceptsKeysUntilMs;
    if (this.#options.platform.env.clock.now() < untilMs) {
      return this.#use(keys, () => this.#acceptsKeysUntilMs >= untilMs);
    }
    // Asks only after the other queued messages have been dropped too.
    clearTimeout(this.#asking);
    this.#asking = setTimeout(() => this.#ask(), answersWithinMs);
  }

  async #readAgain(): Promise<void> {
    const stored = await this.#records.get(recordKey);
    this.#stored = stored;
    if (this.#isWaiting || stored === undefined) return;
    const { sealed, idleMinutes } = stored;
    this.#tellState({ hasPassphrase: sealed !== undefined, idleMinutes });
  }

  get #random() {
    return this.#options.platform.env.random;
  }

  #post(message: Message): void {
    this.#channel.postMessage(message);
  }

  #tellState(state: LockState): void {
    this.state.set(state);
    if (state.hasPassphrase && this.#keys !== undefined) this.#timer.start(state.idleMinutes);
    else this.#timer.stop();
  }
}

const loadPassphrase = () => import("../../model/backup/passphrase.ts");
const loadSealed = () => import("@skein/shared/device/sealed-kv.ts");
