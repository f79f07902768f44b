/**
 * Implements `DeviceManager` of api/devices.ts: revokes or signs out the user's other devices, and
 * chooses where the recovery words are stored.
 */
import type { DeviceId, SpaceTag } from "@skein/shared/id/id.ts";
import { signRevocation } from "@skein/shared/space/revoking.ts";
import { t } from "../../language/t.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import {
  type DeviceManager,
  deviceNameKey,
  type FormerDevice,
  outKey,
  type Protection,
  type RevokeOutcome,
  type RevokedState,
} from "../api/devices.ts";
import type { OwnIdentity } from "../core/identity.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { LeaderStatus } from "../core/status.ts";
import { memberOf, requireSeed, seedOfWords, storeSeed } from "./custody.ts";
import { custodyKey, forgetKey, hasErasedItself } from "./device-requests.ts";
import { lostSpaces, relistSpace } from "./lost-spaces.ts";
import { reportedCustody } from "./own-devices.ts";
import { isPersonalSafe } from "./personal-safety.ts";
import { ownRevoked } from "./personal-keys.ts";
import { updateAdminKey } from "./admin-key.ts";
import { rotateWithout } from "./personal-rotation.ts";
import { removeOther } from "./removal-lock.ts";
import { setSigned } from "./signed-settings.ts";

interface Host {
  unlocked(secret: string | undefined): Promise<OwnIdentity>;
  readRecords(): Promise<void>;
}

/** A thief who keeps writing must not hold up the revocation. */
const syncWithinMs = 10_000;
const pollMs = 50;

export class LiveDeviceManager implements DeviceManager {
  readonly former: Observable<readonly FormerDevice[]>;
  readonly changed: Observable<unknown>;
  readonly #host: Host;
  readonly #personal: PersonalSettings;
  readonly #status: Observable<LeaderStatus>;
  readonly #openAllSpaces: (() => Promise<void>) | undefined;

  /** @param openAllSpaces reopens those that were put away, which a revocation must reach too. */
  constructor(
    host: Host,
    personal: PersonalSettings,
    status: Observable<LeaderStatus>,
    openAllSpaces?: () => Promise<void>,
  ) {
    this.#openAllSpaces = openAllSpaces;
    this.#host = host;
    this.#personal = personal;
    this.#status = status;
    const { membership, record, vector } = personal.core;
    this.changed = derived([membership, record, vector, personal.changed], (...all) => all);
    this.former = derived([this.changed], () => this.#former(), sameValue);
  }

  async revoke(device: DeviceId, secret?: string): Promise<RevokeOutcome> {
    const { core } = this.#personal;
    const me = await this.#host.unlocked(secret);
    const member = await memberOf(core.device, me);
    if (device === me.deviceId) throw new Error("a device cannot revoke itself");
    if (!(await this.#untilSynced())) return "offline";
    const isRevoked = ownRevoked(core).some((each) => each.device === device);
    if (!isRevoked && !this.#devices().includes(device))
      // Untranslated: an error for developers.
      throw new Error("That is not one of your devices.");
    await this.#openAllSpaces?.();
    if (isRevoked && (await isPersonalSafe(core))) return "revoked";
    const proof = await signRevocation(core.device.suite, member, device);
    await removeOther(this.#personal, () => rotateWithout(core, requireSeed(me), device, proof));
    return "revoked";
  }

  async signOut(device: DeviceId, secret?: string): Promise<void> {
    const me = await this.#host.unlocked(secret);
    await memberOf(this.#personal.core.device, me);
    await removeOther(this.#personal, () =>
      setSigned(this.#personal, me, outKey(device), this.#now()),
    );
  }

  async protect(words: string, { here, removesElsewhere }: Protection): Promise<boolean> {
    const personal = this.#personal;
    const { device, identity } = personal.core;
    const seed = await seedOfWords(device, identity(), words);
    if (seed === undefined) return false;
    const me = { ...identity(), seed };
    // Clear any earlier request that this device forget the seed. It would delete the seed again,
    // also in a leader tab that is behind.
    await personal.set(forgetKey(me.deviceId), "");
    await personal.core.untilApplied(personal.core.head.get());
    await storeSeed(device, seed, here);
    await this.#host.readRecords();
    await updateAdminKey(personal.core);
    await personal.set(custodyKey(me.deviceId), here.kind);
    for (const other of removesElsewhere ? this.#devices() : []) {
      if (other !== me.deviceId) await setSigned(personal, me, forgetKey(other), this.#now());
    }
    return true;
  }

  async stateOf(device: DeviceId): Promise<RevokedState> {
    const { core } = this.#personal;
    const spaces = await lostSpaces(this.#personal, device);
    const lost = [...spaces].flatMap(([tag, { name, within }]) =>
      within !== undefined && spaces.has(within) ? [] : [{ tag, name }],
    );
    return { lost, isListSafe: await isPersonalSafe(core) };
  }

  restoreSpace(device: DeviceId, tag: SpaceTag): Promise<void> {
    return relistSpace(this.#personal, device, tag);
  }

  #now(): string {
    return String(this.#personal.core.device.env.clock.now());
  }

  #devices(): DeviceId[] {
    const { membership, me } = this.#personal.core;
    const replicas = membership.get().members.get(me)?.replicas ?? [];
    return [...new Set(replicas.map(({ device }) => device))];
  }

  #former(): FormerDevice[] {
    const personal = this.#personal;
    const revoked = ownRevoked(personal.core).map(({ device }) => device);
    const erased = this.#devices().filter((device) => hasErasedItself(personal, device));
    return [...revoked, ...erased].map((device) => ({
      device,
      name: personal.get(deviceNameKey(device)).get() ?? t("A device"),
      custody: reportedCustody(personal, device),
      isRevoked: revoked.includes(device),
    }));
  }

  /**
   * Waits for the personal space, which lists the user's devices, to sync: a stale list would leave
   * newer devices without keys. `ahead` is set while the relay lacks new keys. Returns false if no
   * relay is connected.
   */
  async #untilSynced(): Promise<boolean> {
    const { device, tag, record } = this.#personal.core;
    let isConnected = false;
    const isSettled = (): boolean => {
      const { network, equal, missing } = this.#status.get().spaces.get(tag) ?? {};
      isConnected = network?.kind === "connected";
      const isSynced = equal === true && missing === 0 && record.get().ahead === undefined;
      const isComing = isConnected ? !isSynced : (network?.kind ?? "connecting") === "connecting";
      return !isComing;
    };
    await device.scheduler.poll(pollMs, isSettled, syncWithinMs);
    return isConnected;
  }
}
