/**
 * The same spaces on all devices of a person, for the tab that leads: keys of those that this device is in go into
 * the personal space, sealed with everything there, and those that stand there are entered
 * (docs/decisions/2026-12-23-devices-of-one-person.md). What was left on one device is left on all. Everything
 * follows from the records and the settings, so nothing of it is lost with a tab.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { verifyCertificateChain } from "@skein/shared/protocol/access.ts";
import type { InviteKeys } from "@skein/shared/space/invite-bundle.ts";
import {
  decodeOwnSpace,
  encodeOwnSpace,
  isAhead,
  type OwnSpace,
  ownSpaceKey,
  tagOfOwnSpace,
} from "@skein/shared/space/own-space.ts";
import { relayOrigin } from "../transport/address.ts";
import type { Observable } from "./api.ts";
import type { Device } from "./device.ts";
import type { OwnIdentity } from "./identity.ts";
import { copySeeds } from "./invites.ts";
import { addressesToHand, keysToHand, shownKeys, withKeysOfRelay } from "./key-record.ts";
import { Soon } from "./observable.ts";
import { tellOfDevice } from "./own-devices.ts";
import type { PersonalSettings } from "./settings.ts";
import { isSignedOut } from "./signed-out.ts";
import { signOut } from "./signing-out.ts";
import type { SpaceCore } from "./space-core.ts";
import { type SpaceRecord, SpaceRecords } from "./space-records.ts";
import type { LeaderStatus } from "./status.ts";

/** How the person is called, on all their devices. */
const nameKey = "name";

export interface OwnSpacesHost {
  readonly personal: Observable<PersonalSettings | undefined>;
  me(): OwnIdentity;
  /** Another device of this person is in it. */
  enter(tag: SpaceTag, record: Omit<SpaceRecord, "replica">): Promise<void>;
  /** The person has left it on another device. */
  leave(tag: SpaceTag): Promise<void>;
  /** The person has another name by now. */
  called(name: string): Promise<void>;
  readonly status: Observable<LeaderStatus>;
  /** Another device has signed this one out: nothing stays on it. */
  forget(): Promise<void>;
}

const lookEveryMs = 100;

export class OwnSpaces {
  readonly #device: Device;
  readonly #cores: Observable<readonly SpaceCore[]>;
  readonly #host: OwnSpacesHost;
  readonly #records: SpaceRecords;
  readonly #look: Soon;
  readonly #followed = new Map<SpaceCore, () => void>();
  readonly #undo: (() => void)[] = [];
  #unfollowSettings: () => void = () => {};
  #looking = false;
  #lookAgain = false;
  #closed = false;

  constructor(device: Device, cores: Observable<readonly SpaceCore[]>, host: OwnSpacesHost) {
    this.#device = device;
    this.#cores = cores;
    this.#host = host;
    this.#records = new SpaceRecords(device.kv);
    this.#look = new Soon(
      () => void this.#run(),
      (run) => setTimeout(run, lookEveryMs),
    );
    this.#undo.push(
      cores.subscribe(() => this.#follow()),
      host.personal.subscribe(() => this.#follow()),
    );
    this.#follow();
  }

  close(): void {
    this.#closed = true;
    this.#unfollowSettings();
    for (const undo of [...this.#undo, ...this.#followed.values()]) undo();
  }

  #follow(): void {
    const ask = () => this.#look.ask();
    for (const core of this.#cores.get()) {
      if (!this.#followed.has(core)) this.#followed.set(core, core.record.subscribe(ask));
    }
    this.#unfollowSettings();
    this.#unfollowSettings = this.#host.personal.get()?.changed.subscribe(ask) ?? (() => {});
    ask();
  }

  async #run(): Promise<void> {
    this.#lookAgain = this.#looking;
    const personal = this.#host.personal.get();
    if (this.#looking || this.#closed || personal === undefined) return;
    this.#looking = true;
    const { troubles } = this.#device;
    try {
      await personal.ready;
      await this.#compare(personal);
      troubles.storage("own spaces", undefined);
    } catch (error) {
      troubles.storage("own spaces", error);
    } finally {
      this.#looking = false;
    }
    if (this.#lookAgain) this.#look.ask();
  }

  async #compare(personal: PersonalSettings): Promise<void> {
    const me = this.#host.me();
    if (isSignedOut(personal.all.get(), me.deviceId)) {
      await signOut({
        ...{ device: this.#device, me: me.deviceId, cores: this.#cores, personal },
        status: this.#host.status,
        forget: () => this.#host.forget(),
        isClosed: () => this.#closed,
      });
      if (this.#closed) return;
    }
    await tellOfDevice(this.#device, personal, me.deviceId);
    const name = personal.get(nameKey).get();
    if (name !== undefined) await this.#host.called(name);
    // A further device waits for what the first one says.
    else if (!me.isFurther) await personal.setFirst(nameKey, me.name);
    const listed = new Map<SpaceTag, OwnSpace | "unknown">();
    for (const [key, bytes] of personal.bytes) {
      const tag = tagOfOwnSpace(key);
      if (tag === undefined) continue;
      const space = decodeOwnSpace(bytes);
      // What a newer version has written stays as it is.
      listed.set(tag, isMalformed(space) ? "unknown" : space);
    }
    const records = await this.#records.all();
    const recordByTag = new Map(records.map(({ key, value }) => [key, value]));
    for (const { key: tag, value: record } of records) {
      if (this.#closed) return;
      const there = listed.get(tag);
      listed.delete(tag);
      if (record.kind === "personal" || there === "unknown") continue;
      // A conversation comes back with its space.
      const parent = record.within && recordByTag.get(record.within);
      const isBack = record.left === "away" && parent !== undefined && parent.left === undefined;
      if (isBack && there?.state === "in")
        await this.#host.enter(tag, recordOf(this.#device, there));
      if (record.left === "away" && there?.state === "left")
        await this.#records.change(tag, leftMeanwhile);
      // It is on their other devices, and the person may want it here again.
      if (record.left === "putting away" || record.left === "away") continue;
      if (record.left !== undefined) {
        if (there?.state === "left") {
          if (record.isLeftTold !== true) await this.#records.change(tag, toldOfLeaving);
        } else if (record.isLeftTold !== true || there === undefined) {
          await this.#list(personal, tag, { state: "left" });
        } else if (record.left === "gone")
          await this.#host.enter(tag, recordOf(this.#device, there));
      } else if (there?.state === "left" && record.isAnew !== true) {
        await this.#host.leave(tag);
      } else {
        const here = ownSpaceOf(record);
        if (here === undefined) continue;
        if (there === undefined || there.state === "left" || isAhead(here.keys, there.keys)) {
          await this.#list(personal, tag, here);
        } else await this.#take(tag, there.keys);
        if (record.isAnew === true) {
          const core = this.#cores.get().find((each) => each.tag === tag);
          await core?.changeRecord((held) => ({ ...held, isAnew: undefined }));
        }
      }
    }
    for (const [tag, space] of listed) {
      if (this.#closed) return;
      if (space === "unknown" || space.state === "left") continue;
      if (space.within && recordByTag.get(space.within)?.left !== undefined) continue;
      const { suite } = this.#device;
      const chain = await verifyCertificateChain(suite, space.keys.certificates);
      if (chain.kind === "refused" || chain.space !== tag) continue;
      await this.#host.enter(tag, recordOf(this.#device, space));
    }
  }

  /** Keys have changed, and another device of this person was given the new ones. */
  async #take(tag: SpaceTag, keys: InviteKeys): Promise<void> {
    const core = this.#cores.get().find((each) => each.tag === tag);
    const isNewer = (record: SpaceRecord) =>
      record.ahead === undefined && record.undelivered === undefined && isAhead(keys, record);
    if (core === undefined || !isNewer(core.record.get())) return;
    const { suite } = this.#device;
    const chain = await verifyCertificateChain(suite, keys.certificates);
    if (chain.kind === "refused" || chain.space !== tag) return;
    await core.changeRecord((record) => (isNewer(record) ? withOwnKeys(record, keys) : record));
  }

  #list(personal: PersonalSettings, tag: SpaceTag, space: OwnSpace): Promise<void> {
    return personal.set(ownSpaceKey(tag), encodeOwnSpace(space));
  }
}

/** What opens it, as far as relays know: no replica's secret, and no links. */
export function keysOf(record: SpaceRecord): InviteKeys {
  const shown = shownKeys(record);
  return {
    ...{ seeds: shown.seeds, ...keysToHand({ ...record, ...shown }) },
    addresses: addressesToHand(record.relays),
    // Whoever gets these is a member already.
    inviteSeed: new Uint8Array(32),
  };
}

function withOwnKeys(record: SpaceRecord, keys: InviteKeys): SpaceRecord {
  const { seeds, certificates, contentKeys } = keys;
  const isThere = (certificate: Uint8Array) =>
    certificates.some((each) => equalBytes(each, certificate));
  const at = record.certificates.findLastIndex(isThere);
  const common = record.certificates[at];
  const from = certificates.findIndex((each) => common !== undefined && equalBytes(each, common));
  return withKeysOfRelay(record, at, {
    seeds: copySeeds(seeds),
    certificates: certificates.slice(from + 1).map((each) => each.slice()),
    contentKeys: contentKeys.map((each) => each.slice()),
  });
}

function ownSpaceOf(record: SpaceRecord): Extract<OwnSpace, { state: "in" }> | undefined {
  const { kind, name, sinceMs, within } = record;
  if (kind === "personal") return undefined;
  return { state: "in", kind, name, sinceMs, within, keys: keysOf(record) };
}

/** It was put away here, and left on another device: from now on it can only be joined anew. */
const leftMeanwhile = (record: SpaceRecord): SpaceRecord =>
  record.left === "away" ? toldOfLeaving({ ...record, name: "", left: "gone" }) : record;

const toldOfLeaving = (record: SpaceRecord): SpaceRecord => ({ ...record, isLeftTold: true });

/** Of a space that stands among the person's own: how this device comes in. */
export function recordOf(
  device: Device,
  { kind, name, sinceMs, within, keys }: Extract<OwnSpace, { state: "in" }>,
): Omit<SpaceRecord, "replica"> {
  return {
    ...{ kind, name, sinceMs, ...openedBy(device, keys) },
    // The member is one already: their device needs an introduction only.
    admission: { kind: "named" },
    links: [],
    ...(within !== undefined && { within }),
  };
}

/** Keys are views of what they came in; a record keeps copies. */
export function openedBy(
  { relay }: Device,
  { seeds, certificates, contentKeys, addresses }: InviteKeys,
): Pick<SpaceRecord, "seeds" | "certificates" | "contentKeys" | "relays"> {
  const relays = addresses.flatMap((address) => relayOrigin(address) ?? []);
  return {
    seeds: copySeeds(seeds),
    certificates: certificates.map((bytes) => bytes.slice()),
    contentKeys: contentKeys.map((bytes) => bytes.slice()),
    relays: relays.length === 0 ? [relay] : relays,
  };
}
