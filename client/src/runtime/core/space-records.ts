/**
 * What this device must keep of a space to open it again: keys, certificates, relays, and its own
 * replica there. Everything else in the database can be had from others; this cannot. Access seeds
 * and content keys are bytes, because members hand them on; the replica's secret is a handle.
 */
import type { AccessSeeds } from "@skein/shared/crypto/access-keys.ts";
import { makeReplicaCertificate } from "@skein/shared/crypto/identity.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import type { Kv, Writing } from "@skein/shared/device/kv.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { DeviceId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import { after, isLetGo, type Parting, type Stay } from "@skein/shared/space/parting.ts";
import type { KeptTerm } from "@skein/shared/space/membership-terms.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import { type OwnIdentity, type StoredPair, storePair } from "./identity.ts";
import type { WebSuite } from "../crypto/web-suite.ts";

export interface SpaceRecord extends Stay {
  readonly kind: SpaceKind;
  /** As last known: for the list before anything else is read. */
  readonly name: string;
  /** Access certificates, oldest first. */
  readonly certificates: readonly Uint8Array[];
  /** Content keys, `K_0` first, the one that is written under last, though it is `K_0` again. */
  readonly contentKeys: readonly Uint8Array[];
  readonly seeds: AccessSeeds;
  /** So many of the last certificates relays have not asked for yet, and the seeds of before (key-record.ts). */
  readonly ahead?: { readonly certificates: number; readonly seeds: AccessSeeds } | undefined;
  /** So many of them relays are to hear of from this device. */
  readonly undelivered?: number | undefined;
  /** Invites are revoked that a relay still keeps. */
  readonly isToWithdraw?: boolean | undefined;
  /** How many of them there were when a relay let this device in last. */
  readonly entered?: number | undefined;
  /** An owner has removed this person; by whom, as far as this device was told. */
  readonly removed?: { readonly by: MemberId | undefined } | undefined;
  /** Best first, never empty. */
  readonly relays: readonly RelayOrigin[];
  /** The relays that it had before its last move. */
  readonly movedFrom?: readonly RelayOrigin[];
  /** The user's list of spaces, from which new devices take the address, does not have that move yet. */
  readonly isMoveUnlisted?: boolean | undefined;
  readonly replica: OwnReplica;
  /** How this device came in: said again by the first entry of its log, until that is committed. */
  readonly admission: SpaceAdmission;
  readonly sinceMs: number;
  /** Of a conversation: the space whose members have it. */
  readonly within?: SpaceTag;
  /** Of a conversation that others began: who handed over its keys. */
  readonly handedBy?: MemberId;
  /** Conversations offered in this space that need the user's consent. */
  readonly requests?: readonly {
    readonly tag: SpaceTag;
    readonly by: MemberId;
    readonly isAccepted: boolean;
  }[];
  /** Of a direct one: this person wanted it here, so it is shown also before its first word. */
  readonly isAskedFor?: boolean;
  /** Devices of members that are no news here (further-devices.ts). */
  readonly knownDevices?: {
    /** Another one where this record has come by a backup. */
    readonly by: ReplicaId;
    /** Of who has several. */
    readonly counts: Readonly<Record<MemberId, number>>;
    readonly own: readonly DeviceId[];
    /** The other members' devices. Versions up to 0.3.0 stored only `counts`. */
    readonly others?: Readonly<Record<MemberId, readonly DeviceId[]>>;
  };
  /** Left from another device: its rows and former record stay until then (retained-spaces.ts). */
  readonly retained?: { readonly untilMs: number; readonly record: SpaceRecord } | undefined;
  /** The primary owners that this device has accepted (leader-terms.ts). */
  readonly terms?: readonly KeptTerm[];
  /** Links made on this device, which nobody else can show again. */
  readonly links: readonly OwnLink[];
}

/** The key pair of this device in the space, certified by the device. */
export interface OwnReplica extends StoredPair {
  readonly certificate: Uint8Array;
}

export type SpaceAdmission =
  /** `others`: whom the founder admits in the same breath. */
  | { readonly kind: "founder"; readonly isRanked?: boolean; readonly others?: readonly MemberId[] }
  /** Somebody else admitted this member by name. */
  | { readonly kind: "named"; readonly isDone?: boolean }
  /** `isDone`: another copy has written the first entry, and this one downloads it. */
  | { readonly kind: "joiner"; readonly inviteSeed: Uint8Array; readonly isDone?: boolean };

export interface OwnLink {
  /** Public key of the invite, in hexadecimal. */
  readonly invite: string;
  readonly url: string;
  /** What whoever joins by it signs with; links of earlier versions are without. */
  readonly seed?: Uint8Array;
  /** Whoever uses it asks to come in. */
  readonly asks?: boolean;
  /** How many certificates the space had when it was put at the relay last; 0 if the relay lost it. */
  readonly underKeys?: number;
  /** `inviteVersion` of what was put there. */
  readonly version?: string;
  /** Uses that the relay no longer counts, because it lost the invite. */
  readonly usedBefore?: number;
  /** This device has taken it away at the relay, which is for good. */
  readonly isWithdrawn?: boolean;
}

export const spaceRecords = (kv: Kv): Records<SpaceTag, SpaceRecord> => new Records(kv, "spaces");

/** Everything but its record. */
export function deleteSpaceRows(tx: Writing, tag: SpaceTag): void {
  const kept: readonly string[] = [stores.meta, stores.spaces, stores.leadership];
  const { from, before } = beginningWith(tag);
  for (const store of deviceStores.filter((each) => !kept.includes(each))) {
    tx.delete(store, tag);
    tx.deleteRange(store, from, before);
  }
}

export class SpaceRecords {
  readonly #kv: Kv;
  readonly #records: Records<SpaceTag, SpaceRecord>;

  constructor(kv: Kv) {
    this.#kv = kv;
    this.#records = spaceRecords(kv);
  }

  all(): Promise<readonly { readonly key: SpaceTag; readonly value: SpaceRecord }[]> {
    return this.#records.all();
  }

  /**
   * Keeps a new space; of two tabs that join at once the first one's record stays. One that this device had let go of
   * is there again.
   */
  async add(tag: SpaceTag, record: SpaceRecord): Promise<SpaceRecord> {
    // Retained rows belong to the former replica.
    if ((await this.#records.get(tag))?.retained !== undefined) await this.endRetention(tag);
    const kept = await this.#records.update(tag, (held) =>
      held === undefined || isLetGo(held) ? record : held,
    );
    return kept ?? record;
  }

  endRetention(tag: SpaceTag): Promise<void> {
    return this.#kv.write(deviceStores, "strict", async (tx) => {
      const held = await this.#records.read(tx, tag);
      if (held?.retained === undefined) return;
      deleteSpaceRows(tx, tag);
      this.#records.put(tx, tag, { ...held, retained: undefined });
    });
  }

  /** Undefined if the space is not kept any more. */
  change(
    tag: SpaceTag,
    change: (record: SpaceRecord) => SpaceRecord,
  ): Promise<SpaceRecord | undefined> {
    return this.#records.update(tag, (held) => held && change(held));
  }
}

export async function newReplica(
  suite: WebSuite,
  identity: OwnIdentity,
  tag: SpaceTag,
): Promise<OwnReplica> {
  const pair = await suite.newSigningPair();
  const { signing } = identity.device;
  const certificate = await makeReplicaCertificate(suite, signing, tag, pair.publicKey);
  return { ...storePair(suite, pair), certificate };
}

/** Of a space that is let go of nothing stays but the word that this is over, and the name of one that is away. */
export function recordAfter(record: SpaceRecord, event: Parting): SpaceRecord {
  const next = after(record, event);
  if (next === record || !isLetGo(next)) return next;
  const seeds = { role: "reader", read: new Uint8Array() } as const;
  const name = next.left === "away" ? next.name : "";
  return { ...next, name, seeds, contentKeys: [], certificates: [], links: [] };
}
