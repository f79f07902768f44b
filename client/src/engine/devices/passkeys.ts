/** Implements `Passkeys` of api/passkeys.ts. Loaded on demand. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { isSeedOf } from "@skein/shared/crypto/member-seed.ts";
import type { DeviceId, SpaceTag } from "@skein/shared/id/id.ts";
import { parseRegister } from "@skein/shared/log/register.ts";
import { wordsOf } from "@skein/shared/space/linking-secret.ts";
import {
  encodePasskeyRecord,
  decryptSeed,
  encryptEnding,
  encryptSeed,
  vaultOf,
} from "@skein/shared/space/passkey-vault.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { NewPasskey } from "../../platform/webauthn.ts";
import { deviceNameKey } from "../api/devices.ts";
import {
  isLive,
  type OwnPasskey,
  type Passkeys,
  type RecoveryMeans,
  usedKey,
} from "../api/passkeys.ts";
import { custodyOf, type OwnIdentity } from "../core/identity.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { LeaderStatus } from "../core/status.ts";
import { replaceSeed, wordsState } from "./custody.ts";
import { endingKey, listedPasskeys, publishPasskey, recordKey } from "./passkey-list.ts";

interface Host {
  unlocked(secret: string | undefined): Promise<OwnIdentity>;
  readRecords(): Promise<void>;
}

export class LivePasskeys implements Passkeys {
  readonly means: Observable<RecoveryMeans>;
  readonly #host: Host;
  readonly #personal: PersonalSettings;

  constructor(host: Host, personal: PersonalSettings, status: Observable<LeaderStatus>) {
    this.#host = host;
    this.#personal = personal;
    const isRefused = derived(
      [status],
      ({ spaces }) => spaces.get(personal.core.tag)?.network.kind === "refused",
    );
    this.means = derived(
      [personal.changed, isRefused],
      (_changed, isListRefused) => ({
        passkeys: ownPasskeys(personal),
        words: wordsState(personal),
        isListRefused,
      }),
      sameValue,
    );
  }

  async add(passkey: NewPasskey, secret?: string): Promise<boolean> {
    const { suite, env } = this.#personal.core.device;
    const seed = await this.#seed(secret);
    const vault = await vaultOf(suite, passkey.secret);
    const { publicKey, bytes } = await encryptSeed(suite, env.random, vault, seed);
    const record = encodePasskeyRecord({
      credential: passkey.credential,
      host: passkey.host,
      isSynced: passkey.isSynced,
      createdAtMs: Math.floor(env.clock.now()),
      certificate: vault.certificate,
      writeSeed: vault.seeds.write,
      publicKey,
      register: bytes,
    });
    // Listed before it is uploaded, so that no passkey works that cannot be ended.
    await this.#personal.set(recordKey(vault.tag), record);
    return publishPasskey(this.#personal, vault.tag);
  }

  async end(id: SpaceTag, secret?: string): Promise<boolean> {
    const personal = this.#personal;
    const { device, identity } = personal.core;
    const seed = await this.#seed(secret);
    const passkey = listedPasskeys(personal).find((each) => each.id === id);
    const register = passkey && parseRegister(passkey.register);
    if (register === undefined || isMalformed(register)) throw new Error("no such passkey");
    if (custodyOf(identity()) === "none" && wordsState(personal) !== "kept") {
      await replaceSeed(device, { seed });
      await this.#host.readRecords();
    }
    const ending = await encryptEnding(device.suite, device.env.random, id, register.name, seed);
    if (passkey?.ending === undefined) await personal.set(endingKey(id), ending.bytes);
    return publishPasskey(personal, id);
  }

  async words(passkeySecret: Uint8Array): Promise<string | undefined> {
    const { device, identity, mayWrite } = this.#personal.core;
    const vault = await vaultOf(device.suite, passkeySecret);
    const passkey = listedPasskeys(this.#personal).find(({ id }) => id === vault.tag);
    // A revoked device would not hear that a passkey has ended.
    if (passkey === undefined || !isLive(passkey) || !mayWrite) return undefined;
    const seed = await decryptSeed(device.suite, vault, passkey.register);
    const isOwn = seed !== undefined && (await isSeedOf(device.suite, seed, identity().memberKeys));
    return isOwn ? wordsOf(seed) : undefined;
  }

  async #seed(secret: string | undefined): Promise<Uint8Array<ArrayBuffer>> {
    const { seed } = await this.#host.unlocked(secret);
    if (seed === undefined) throw new Error("this needs the recovery words");
    return seed;
  }
}

function ownPasskeys(personal: PersonalSettings): readonly OwnPasskey[] {
  const { membership, me } = personal.core;
  const replicas = membership.get().members.get(me)?.replicas ?? [];
  const devices: readonly DeviceId[] = [...new Set(replicas.map(({ device }) => device))];
  return listedPasskeys(personal).map(({ id, credential, host, createdAtMs, isSynced, state }) => ({
    id,
    credential,
    host,
    createdAtMs,
    isSynced,
    state,
    usedBy: devices
      .filter((device) => personal.written(usedKey(device))?.value === id)
      .map((device) => ({ device, name: personal.written(deviceNameKey(device))?.value })),
  }));
}
