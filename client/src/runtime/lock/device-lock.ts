/**
 * The device passphrase. Every database row is encrypted with a random key
 * (shared/device/encrypted-kv.ts), and that key with the passphrase. Row keys remain visible. Tabs
 * share the key, so the user enters the passphrase once, and they all lock together.
 *
 *   none ──passphrase set──▶ open ──locked by the user or when idle──▶ locked ──passphrase──▶ open
 *                             └──passphrase removed: the key is stored in the clear──▶ none
 */
import type { Key, Kv, Writing } from "@skein/shared/device/kv.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { RowCipher } from "@skein/shared/device/encrypted-kv.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import { besidePlaceOf, keysOf } from "../../engine/core/beside-database.ts";
import { Cell } from "../../platform/observable.ts";
import { equalBytes, fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import type { Cost } from "../../engine/api/encrypted-file.ts";
import { isPlaceKey } from "../../platform/place-keys.ts";
import type { KeysUnderPassphrase } from "../../model/backup/passphrase.ts";
import type { Marks } from "../../platform/ports.ts";
import type { Platform } from "../../engine/core/device.ts";
import type { LockedDoor } from "../../engine/api/devices.ts";
import type { UsedPasskey } from "../../platform/webauthn.ts";
import type { KeysUnderPasskey } from "./passkey-keys.ts";
import { LockTimer } from "./lock-timer.ts";
import { Scheduler, type Timer } from "../../platform/scheduler.ts";

interface StoredLock {
  readonly sealed?: KeysUnderPassphrase;
  /** The same keys under a passkey. Present only beside `encrypted`. */
  readonly passkey?: KeysUnderPasskey | undefined;
  /** The keys in the clear, after the passphrase was removed. Rows stay encrypted. */
  readonly keys?: readonly Uint8Array[];
  /** Every row is encrypted with the newest key. */
  readonly isWhole: boolean;
  /** The device locks after this many minutes without input in any tab. Undefined disables that. */
  readonly idleMinutes?: number | undefined;
}

export interface LockState {
  readonly hasPassphrase: boolean;
  /** A passkey unlocks the device too. */
  readonly hasPasskey?: true;
  readonly idleMinutes: number | undefined;
}

export interface DeviceLockOptions {
  readonly platform: Platform;
  readonly name: string;
  readonly kv: Kv;
  readonly scheduler?: Scheduler;
  /** Shows the lock screen. Resolves once the device is unlocked. */
  readonly unlock: (door: LockedDoor) => Promise<void>;
  /** The screen must be cleared at once. `onLocked` or `onErased` follows. */
  readonly onHide: () => void;
  /** The tab must reload, so that no decrypted data stays in memory. */
  readonly onLocked: () => void;
  /** The device was erased, and the tab must reload. Nothing can be written until then. */
  readonly onErased: () => void;
  /** Called with the error if encrypting existing rows failed, and with undefined on success. */
  readonly onEncryptionError: (error: unknown) => void;
}

type Message =
  | { readonly kind: "ask" }
  | { readonly kind: "keys"; readonly keys: readonly Uint8Array[] }
  /** Drop all state and reload, because the device was locked or the keys changed. */
  | { readonly kind: "begin anew" }
  /** The device is being erased. This also applies to tabs that have no key. */
  | { readonly kind: "erasing" }
  /** The lock settings have changed. */
  | { readonly kind: "read again" }
  | { readonly kind: "touched"; readonly atMs?: number };

const encryptedMark = "sealed:";
const recordKey = "lock";
/** The lock record itself is stored unencrypted. */
const isClearRow = (store: string, key: Key): boolean => store === stores.meta && key === recordKey;
/**
 * Replaces the database during an erase. Reads and writes never settle, so no errors are reported.
 */
const stalledKv: Omit<Kv, "close"> = {
  read: () => new Promise(() => {}),
  write: () => new Promise(() => {}),
};
const stopsWithinMs = 50;
const clearsWithinMs = 1_000;
/** Other tabs reply within this time, unless they are suspended. */
const answersWithinMs = 250;
const keysFreshMs = 5_000;

export class DeviceLock {
  readonly state = new Cell<LockState>({ hasPassphrase: false, idleMinutes: undefined });
  /** The database for all other code, with transparent encryption. */
  readonly kv: Kv;
  readonly #options: DeviceLockOptions;
  readonly #records: Records<string, StoredLock>;
  readonly #channel: BroadcastChannel;
  readonly #opened = Promise.withResolvers<void>();
  /** Wraps another connection to the same database with the same encryption. */
  over = (kv: Kv): Kv => kv;
  #stored: StoredLock | undefined;
  #rows: Omit<Kv, "close">;
  #keys: readonly Uint8Array[] | undefined;
  #cipher: RowCipher | undefined;
  readonly #timer: LockTimer;
  /** Never closed: opening, locking and erasing take their full time even if the tab closes. */
  readonly #waits: Scheduler;
  #isWaiting = false;
  /** Keys that come later may have waited in a suspended tab while the device was locked. */
  #acceptsKeysUntilMs = 0;
  readonly #asking: Timer;

  static async open(options: DeviceLockOptions): Promise<DeviceLock> {
    const lock = new DeviceLock(options);
    await lock.#begin();
    return lock;
  }

  private constructor(options: DeviceLockOptions) {
    const { kv, platform, name, scheduler = new Scheduler(platform.timers) } = options;
    this.#options = options;
    this.#waits = new Scheduler(platform.timers);
    this.#asking = scheduler.timer();
    this.#rows = kv;
    this.#timer = new LockTimer(platform, scheduler, name, {
      onActivity: (atMs) => this.#post({ kind: "touched", atMs }),
      onIdle: () => void this.lockNow(),
      onLockedElsewhere: () => this.#onMessage({ kind: "begin anew" }),
    });
    this.#records = new Records(kv, "meta");
    this.kv = {
      read: (scope, body) => this.#rows.read(scope, body),
      write: (scope, durability, body) => this.#rows.write(scope, durability, body),
      close: () => {
        this.#timer.stop();
        this.#asking.cancel();
        this.#channel.close();
        kv.close();
      },
    };
    this.#channel = platform.newChannel(`${name}/lock`);
    this.#channel.onmessage = ({ data }: MessageEvent<Message>) => this.#onMessage(data);
  }

  /**
   * The platform's `localStorage`, with values encrypted like the rows. A closing page stores
   * drafts there.
   */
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
        if (held?.startsWith(encryptedMark) !== true) return held;
        const row = {
          sealed: this.#keys?.length,
          bytes: fromHex(held.slice(encryptedMark.length)),
        };
        try {
          return (this.#cipher?.decrypt("marks", key, row) as string | undefined) ?? null;
        } catch {
          // The value was encrypted with a former key.
          return null;
        }
      },
      setItem: (key, value) => {
        // A page that closes because of an erase must not store its drafts.
        if (this.#rows === stalledKv) return;
        const row = this.#cipher?.encrypt("marks", key, value);
        marks.setItem(key, row === undefined ? value : encryptedMark + toHex(row.bytes));
      },
    };
  }

  /** Restarts the wait for the automatic lock, although the user has given no input. */
  postpone(): void {
    this.#timer.postpone();
  }

  /** Sets or changes the passphrase. Resolves once all stored data is encrypted. */
  async setPassphrase(passphrase: string, cost?: Cost): Promise<void> {
    const { platform } = this.#options;
    const {
      passphrase: { encryptKeys },
      rowKeyBytes,
    } = await loadCiphers();
    const held = await this.#records.get(recordKey);
    const before = this.#keys ?? held?.keys ?? [];
    // Add a new key, so that one previously stored in the clear cannot decrypt future writes.
    const isNew = held?.sealed === undefined;
    const keys = isNew ? [...before, platform.env.random.bytes(rowKeyBytes)] : before;
    const encrypted = await encryptKeys(platform.env.random, passphrase, keys, cost);
    this.#stored = await this.#records.update(recordKey, (stored) => ({
      sealed: encrypted,
      passkey: isNew ? undefined : stored?.passkey,
      idleMinutes: stored?.idleMinutes,
      isWhole: !isNew && stored?.isWhole === true,
    }));
    await this.#use(keys);
    this.#setState({ hasPassphrase: true, idleMinutes: held?.idleMinutes });
    if (!isNew) return this.#post({ kind: "read again" });
    this.#post({ kind: "begin anew" });
    // A suspended tab may write a few rows before it is notified, so the next start checks again.
    await this.#encryptExistingRows(false);
  }

  /** Lets a passkey unlock the device. Rejects unless it has a passphrase and is unlocked. */
  async setPasskey(used: UsedPasskey): Promise<void> {
    const { encryptKeys } = (await loadCiphers()).passkey;
    if (this.#keys === undefined || !this.state.get().hasPassphrase)
      throw new Error("a passkey needs an unlocked device with a passphrase");
    await this.#storePasskey(encryptKeys(this.#random, used, this.#keys));
  }

  /** @param credential if given, any other passkey stays. */
  async removePasskey(credential?: Uint8Array): Promise<void> {
    const held = this.#stored?.passkey?.credential;
    if (held !== undefined && equalBytes(held, credential ?? held))
      await this.#storePasskey(undefined);
  }

  async #storePasskey(passkey: KeysUnderPasskey | undefined): Promise<void> {
    await this.#records.update(recordKey, (stored) =>
      stored?.sealed === undefined ? stored : { ...stored, passkey },
    );
    await this.#readAgain();
    this.#post({ kind: "read again" });
  }

  /** Restores the same passphrase in a database that the browser has erased. */
  copyInto(tx: Writing): void {
    if (this.#stored !== undefined) this.#records.put(tx, recordKey, this.#stored);
  }

  /** Checks a passphrase. */
  async isPassphrase(passphrase: string): Promise<boolean> {
    const stored = await this.#records.get(recordKey);
    if (stored?.sealed === undefined) return false;
    const { decryptKeys } = (await loadCiphers()).passphrase;
    return (await decryptKeys(this.#random, stored.sealed, passphrase)) !== undefined;
  }

  async removePassphrase(): Promise<void> {
    const keys = this.#keys ?? [];
    this.#stored = await this.#records.update(recordKey, (stored) => ({
      keys,
      isWhole: stored?.isWhole ?? false,
    }));
    this.#setState({ hasPassphrase: false, idleMinutes: undefined });
    this.#post({ kind: "read again" });
  }

  async setIdleMinutes(idleMinutes: number | undefined): Promise<void> {
    this.#stored = await this.#records.update(
      recordKey,
      (stored) => stored && { ...stored, idleMinutes },
    );
    this.#setState({ ...this.state.get(), idleMinutes });
    this.#post({ kind: "read again" });
  }

  /** Locks all tabs and clears notifications. */
  async lockNow(): Promise<void> {
    if (!this.state.get().hasPassphrase) return;
    this.#post({ kind: "begin anew" });
    this.#keys = undefined;
    this.#timer.markLocked();
    this.#options.onHide();
    await this.#clearNotifications();
    this.#options.onLocked();
  }

  /** Another tab is erasing the device, or has erased it. */
  erasedElsewhere(): void {
    if (this.#rows === stalledKv) return;
    this.#rows = stalledKv;
    this.#timer.stop();
    this.#options.onHide();
    // This also runs if the erasing tab dies. The reload then finds whatever data remains.
    void this.#options.platform.locks.request(this.#eraseLockName, () => this.#options.onErased());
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
      const isOpen = await this.#waits.within(
        answersWithinMs,
        this.#opened.promise.then(() => true),
      );
      if (!isOpen) {
        await this.#options.unlock({
          open: (passphrase) => this.#unlock(passphrase),
          passkey: stored.passkey?.credential,
          openWithPasskey: (secret) => this.#unlockWithPasskey(secret),
          opened: this.#opened.promise,
          erase: () => this.erase(),
        });
      }
      await this.#opened.promise;
    }
    this.#setState({ hasPassphrase: stored.sealed !== undefined, idleMinutes });
    if (stored.isWhole) return;
    const { onEncryptionError } = this.#options;
    this.#encryptExistingRows(true).then(() => onEncryptionError(undefined), onEncryptionError);
  }

  async #unlock(passphrase: string): Promise<boolean> {
    const stored = await this.#records.get(recordKey);
    const { decryptKeys } = (await loadCiphers()).passphrase;
    const keys =
      stored?.keys ??
      (stored?.sealed && (await decryptKeys(this.#random, stored.sealed, passphrase)));
    return this.#openWith(keys);
  }

  async #unlockWithPasskey(secret: Uint8Array): Promise<boolean> {
    const stored = await this.#records.get(recordKey);
    const { decryptKeys } = (await loadCiphers()).passkey;
    return this.#openWith(
      stored?.keys ?? (stored?.passkey && decryptKeys(this.#random, stored.passkey, secret)),
    );
  }

  async #openWith(keys: readonly Uint8Array[] | undefined): Promise<boolean> {
    if (keys === undefined) return false;
    await this.#use(keys);
    this.#post({ kind: "keys", keys });
    return true;
  }

  /**
   * Deletes all stored data, and makes all tabs reload.
   * @param begin writes the initial state for the next start, in the same transaction.
   */
  async erase(begin: (tx: Writing) => void = () => {}): Promise<void> {
    const { kv, platform, name, onErased } = this.#options;
    const rows = this.#rows;
    try {
      await platform.locks.request(this.#eraseLockName, async () => {
        this.#post({ kind: "erasing" });
        this.#rows = stalledKv;
        await this.#waits.sleep(stopsWithinMs);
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
        // Repeat for any tab that opened in the meantime and read the old data.
        this.#post({ kind: "erasing" });
      });
    } catch (error) {
      this.#rows = rows;
      throw error;
    }
    await this.#clearNotifications(true);
    onErased();
  }

  /** The name of the Web Lock that is held during an erase. */
  get #eraseLockName(): string {
    return `${this.#options.name}/erasing`;
  }

  /** Closes notifications and clears the badge. */
  async #clearNotifications(endsPush = false): Promise<void> {
    const clear = async () => {
      const port = await this.#options.platform.loadNotifications?.();
      for (const { tag } of (await port?.shown()) ?? []) await port?.close(tag);
      port?.badge(0);
      if (endsPush) await port?.push?.forget(this.#options.name);
    };
    // The service worker, which owns the notifications, may hang.
    await this.#waits.within(clearsWithinMs, clear()).catch(() => {});
  }

  async #use(keys: readonly Uint8Array[], isStillValid = (): boolean => true): Promise<void> {
    if (keys.length === 0) return;
    const { encryptedKv } = await loadCiphers();
    const cipher = await this.#cipherOf(keys);
    if (!isStillValid()) return;
    this.#cipher = cipher;
    this.over = (kv) => encryptedKv(kv, cipher, isClearRow);
    this.#rows = this.over(this.#options.kv);
    this.#keys = keys;
    this.#isWaiting = false;
    this.#opened.resolve();
  }

  async #cipherOf(keys: readonly Uint8Array[]): Promise<RowCipher> {
    const { RowCipher: Cipher } = await loadCiphers();
    return new Cipher(keys, this.#random);
  }

  /** Encrypts existing rows, including any that another tab wrote before it was notified. */
  async #encryptExistingRows(isWhole: boolean): Promise<void> {
    const keys = this.#keys;
    const { platform, name, kv } = this.#options;
    if (keys === undefined) return;
    await platform.locks.request(`${name}/sealing`, async () => {
      const { encryptAll } = await loadCiphers();
      const cipher = await this.#cipherOf(keys);
      for (const store of deviceStores) await encryptAll(kv, store, cipher, isClearRow);
      this.#encryptMarks();
      await this.#records.update(recordKey, (stored) => stored && { ...stored, isWhole });
    });
  }

  /** Encrypts the drafts in `localStorage`, which stay there until their channel is reopened. */
  #encryptMarks(): void {
    const { marks } = this;
    if (marks === undefined) return;
    for (const key of keysOf(marks)) {
      const value = key.startsWith(besidePlaceOf(this.#options.name)) ? marks.getItem(key) : null;
      if (value !== null) marks.setItem(key, value);
    }
  }

  #onMessage(message: Message): void {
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
        if (this.#rows === stalledKv) return;
        this.#keys = undefined;
        if (this.#isWaiting) return;
        this.#timer.stop();
        this.#options.onHide();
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
    this.#asking.start(answersWithinMs, () => this.#ask());
  }

  async #readAgain(): Promise<void> {
    const stored = await this.#records.get(recordKey);
    this.#stored = stored;
    if (this.#isWaiting || stored === undefined) return;
    const { sealed: encrypted, idleMinutes } = stored;
    this.#setState({ hasPassphrase: encrypted !== undefined, idleMinutes });
  }

  get #random() {
    return this.#options.platform.env.random;
  }

  #post(message: Message): void {
    this.#channel.postMessage(message);
  }

  #setState({ hasPassphrase, idleMinutes }: LockState): void {
    const state = { hasPassphrase, idleMinutes };
    this.state.set(this.#stored?.passkey === undefined ? state : { ...state, hasPasskey: true });
    if (state.hasPassphrase && this.#keys !== undefined) this.#timer.start(state.idleMinutes);
    else this.#timer.stop();
  }
}

const loadCiphers = () => import("./ciphers.ts");
