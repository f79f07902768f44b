/** Manages the identity of this device's user, from the first name or link to signing out. */
import { Cell, derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { Me } from "../api/app.ts";
import type { Trouble } from "../api/trouble.ts";
import type {
  Custody,
  DeviceManager,
  Linking,
  LinkingRefusal,
  LinkOptions,
} from "../api/devices.ts";
import type { Network } from "../api/sync.ts";
import { assertName } from "../core/assert-name.ts";
import type { Device } from "../core/device.ts";
import { custodyOf, IdentityRecord, type OwnIdentity } from "../core/identity.ts";
import type { LeaderLink } from "../core/leader-link.ts";
import type { StorageWatch } from "../core/storage-state.ts";
import type { Engine } from "../engine.ts";
import type { OpenSpaces } from "../open-spaces.ts";
import { loadMemberActions, loadRecoveryActions } from "./load-actions.ts";

/** Problems that explain why the device has no identity. They are cleared once it has one. */
const isMissingIdentityProblem = ({ kind }: Trouble): boolean =>
  kind === "storage evicted" || kind === "signed out";

const changeable = (me: OwnIdentity | undefined): unknown => [
  me?.name,
  custodyOf(me),
  me?.isSeedTemporary,
  me?.sealedSeed?.join(),
];

export class Account {
  readonly identity = new Cell<OwnIdentity | undefined>(undefined);
  readonly me: Observable<Me | undefined>;
  readonly custody: Observable<Custody> = derived([this.identity], custodyOf);
  readonly #record: IdentityRecord;
  readonly #device: Device;
  readonly #held: OpenSpaces;
  readonly #link: LeaderLink;
  readonly #storage: StorageWatch;

  constructor({ device, held, link, storageWatch: storage }: Engine) {
    this.#device = device;
    this.#held = held;
    this.#link = link;
    this.#storage = storage;
    this.#record = new IdentityRecord(device.kv, device.suite);
    this.me = derived(
      [this.identity],
      (identity) =>
        identity && {
          name: identity.name,
          member: identity.memberId,
          device: identity.deviceId,
          isFurther: identity.isFurther,
        },
    );
    this.identity.subscribe(() => this.#held.all.get().forEach(({ core }) => core.namesChanged()));
  }

  /** Throws until the user has given a name. */
  get current(): OwnIdentity {
    const identity = this.identity.get();
    // Untranslated: an error for developers.
    if (identity === undefined) throw new Error("This device has no identity yet.");
    return identity;
  }

  async introduce(name: string): Promise<void> {
    assertName(name);
    const { newPerson } = await loadMemberActions();
    const identity = await this.#record.add(await newPerson(this.#device, name));
    this.identity.set(identity);
    this.#storage.rememberKept();
    this.#device.troubles.over(isMissingIdentityProblem);
    await this.#held.entry.foundPersonal(identity);
    this.#device.tabs.post({ kind: "records" });
    void this.#storage.look();
  }

  /** Adopts a name that is already in the personal settings. */
  async called(name: string): Promise<void> {
    if (name === this.current.name) return;
    const identity = await this.#record.rename(name);
    if (identity === undefined)
      // Untranslated: an error for developers.
      throw new Error("This device has no identity yet.");
    this.identity.set(identity);
    this.#device.tabs.post({ kind: "records" });
    this.#link.wish({ kind: "name", name });
  }

  /**
   * The identity with its seed, the secret that the recovery words encode, for one action. Rejects
   * if `secret` (the words or their passphrase) is wrong.
   */
  async unlocked(secret: string | undefined): Promise<OwnIdentity> {
    const seed = await this.#seed(secret);
    if (secret !== undefined && seed === undefined)
      // Untranslated: an error for developers.
      throw new Error("wrong recovery words or passphrase");
    return { ...this.current, seed };
  }

  async #seed(secret: string | undefined): Promise<OwnIdentity["seed"]> {
    if (secret === undefined) return this.custody.get() === "words" ? this.current.seed : undefined;
    return (await loadRecoveryActions()).unlockSeed(this.#device, this.current, secret);
  }

  async manager(openAllSpaces?: () => Promise<void>): Promise<DeviceManager> {
    const { LiveDeviceManager } = await loadRecoveryActions();
    return new LiveDeviceManager(
      this,
      this.#held.personalSpace()[1],
      this.#link.status,
      openAllSpaces,
    );
  }

  async setSetting(key: string, value: string): Promise<void> {
    const personal = this.#held.personal.get();
    if (personal === undefined)
      // Untranslated: an error for developers.
      throw new Error("This device has no identity yet.");
    if (value === "" || !/^device\/\w+\/out$/u.test(key)) return personal.set(key, value);
    const { setSigned, removeOther } = await loadMemberActions();
    await removeOther(personal, () => setSigned(personal, this.current, key, value));
  }

  /**
   * The twelve words that recover this identity on a new device. Undefined if `secret` is wrong,
   * or if `secret` is omitted and `custody` is not `words`.
   */
  async recoveryWords(secret?: string): Promise<string | undefined> {
    const seed = await this.#seed(secret);
    return seed && (await loadRecoveryActions()).wordsOf(seed);
  }

  /** Whether the relay refuses to store the list of spaces that recovery depends on. */
  isRecoveryRefused(): boolean {
    return this.#personalNetwork()?.kind === "refused";
  }

  #personalNetwork(): Network | undefined {
    return this.#link.status.get().spaces.get(this.#held.personalSpace()[0].tag)?.network;
  }

  /**
   * Links two devices to one user. `carried` is the link or the twelve words that the other device
   * shows; without it, this device shows them. On a device with no user yet, it also accepts
   * recovery words.
   */
  async link(
    carried?: string,
    { secret }: LinkOptions = {},
  ): Promise<Linking | LinkingRefusal | "restored"> {
    const { beginLinking } = await loadRecoveryActions();
    const identity = this.identity.get() && (await this.unlocked(secret));
    return beginLinking(
      {
        device: this.#device,
        identity,
        personal: identity && this.#held.personalSpace()[0].record.get(),
        settings: this.#held.personal.get(),
        personalNetwork: () => this.#personalNetwork(),
        onLinked: () => this.linked(),
      },
      carried,
    );
  }

  /** Call after linking or restoring has stored an identity. */
  async linked(): Promise<void> {
    await this.readRecords();
    this.#storage.rememberKept();
    // For a user who restored from recovery words, the personal space is derived from the seed.
    await this.#held.entry.foundPersonal(this.current);
    this.#device.tabs.post({ kind: "records" });
  }

  /** Undefined until the user has entered a name. */
  async readIdentity(): Promise<OwnIdentity | undefined> {
    const identity = await this.#record.read();
    if (custodyOf(identity) !== "words" || identity?.isFurther !== true) return identity;
    // The first paint waits for this, so it does not load the other recovery actions.
    await (await import("../devices/custody.ts")).markEarlierRecovery(this.#device);
    return this.#record.read();
  }

  /** Reloads the identity and the spaces that belong to it. */
  async readRecords(): Promise<void> {
    const [identity, records] = await Promise.all([this.readIdentity(), this.#held.records()]);
    const before = this.identity.get();
    if (identity !== undefined && !sameValue(changeable(identity), changeable(before)))
      this.identity.set(identity);
    if (identity !== undefined) this.#device.troubles.over(isMissingIdentityProblem);
    await this.#held.follow(records);
    this.#device.troubles.storage("records", undefined);
  }

  /** Reports why the device has no identity, if it had one before. */
  lookForReason(signedOutAtMs: number | undefined): void {
    const { troubles, env } = this.#device;
    if (signedOutAtMs !== undefined) {
      troubles.raise({ kind: "signed out", atMs: signedOutAtMs });
    } else if (this.#storage.wasKept) {
      troubles.raise({ kind: "storage evicted", atMs: env.clock.now() });
    }
  }
}
