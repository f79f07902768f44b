/** What the views know of the people in a space, and of their devices. */
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";

export type Role = "owner" | "editor" | "reader";

export interface Ownership {
  /** Undefined where all owners are equal. They may have left. */
  readonly primary: MemberId | undefined;
  /** This user can appoint and remove owners. */
  readonly managesOwners: boolean;
  /** A primary owner has handed the role to two different members. */
  readonly isContested: boolean;
  /** Owners who ask to become the primary owner, each with the owners who have not agreed yet. */
  readonly proposals: readonly {
    readonly primary: MemberId;
    readonly awaited: readonly MemberId[];
  }[];
  /** Owners with a device that does not support ranks. */
  readonly outdated: readonly MemberId[];
  /** Members who could undo their removal by this user, with a modified app. */
  readonly reversible: readonly MemberId[];
  readonly onlyOwnersInvite: boolean;
  /** The greatest role that this user can put on an invite. Undefined if they cannot invite. */
  readonly invitableRole: Role | undefined;
}

export interface MemberHistory {
  /** Newest first. */
  readonly events: readonly MemberEvent[];
  /** Who is here, then who was; in the order in which they came. */
  readonly people: readonly MemberTrace[];
}

/** `name` is whom it is about, `by` who did it. */
export interface MemberEvent {
  readonly key: string;
  readonly kind: "founded" | "joined" | "let in" | "given role" | "removed" | "left";
  /** As their device's clock had it; undefined where nothing tells. */
  readonly atMs: number | undefined;
  readonly name: string;
  readonly by: string | undefined;
  readonly role: Role | undefined;
  /** By which link they came. */
  readonly link: { readonly madeMs: number | undefined; readonly uses: number } | undefined;
}

export interface MemberTrace {
  readonly id: MemberId;
  readonly name: string;
  readonly role: Role;
  readonly isHere: boolean;
  readonly devices: readonly {
    readonly replica: ReplicaId;
    readonly sinceMs: number | undefined;
    /** Entries of its log that count, and those that came too late. */
    readonly changes: number;
    readonly ignored: number;
  }[];
}

export interface DeviceTrace {
  /** Where it wrote, the last place first. */
  readonly places: readonly PlaceTrace[];
  /** So many of its last entries were looked at. */
  readonly looked: number;
}

export interface PlaceTrace {
  /** That of the catalog for what is of the space as a whole. */
  readonly document: DocumentId;
  readonly messages: number;
  readonly changes: number;
  /** As the device's clock had it, to half a minute; undefined where nothing tells. */
  readonly lastMs: number | undefined;
}

export interface RemovedMember {
  readonly id: MemberId;
  readonly name: string;
  /** Who removed them. */
  readonly by: string;
}

export type FurtherDevice = Pick<MemberRow, "id" | "name" | "isMe">;

export interface MemberRow {
  readonly id: MemberId;
  readonly name: string;
  readonly role: Role;
  readonly isMe: boolean;
  readonly presence: "online" | "away" | "offline";
  readonly lastSeen: LastSeen | undefined;
  readonly where: DocumentId | undefined;
  readonly typingIn: DocumentId | undefined;
  readonly devices: readonly DeviceRow[];
  /** This person has compared the safety number with them, on any device. */
  readonly isVerified: boolean;
  /** Somebody else was called like them before, with other keys: they are still here, or not any more. */
  readonly namesake: "here" | "gone" | undefined;
  /** A bot, command or headless peer, by its own account. */
  readonly isProgram?: boolean;
}

/** When somebody gave a sign, by this device's clock. */
export interface LastSeen {
  readonly atMs: number;
  /** The name of whoever told; undefined if they were heard themselves. */
  readonly via: string | undefined;
}

export interface DeviceRow {
  readonly replica: ReplicaId;
  readonly isThis: boolean;
  readonly presence: "online" | "away" | "offline";
  /** Undefined for this device, and for who was never heard of. */
  readonly lastSeen: LastSeen | undefined;
  /** What it is known not to have; undefined for who has not told yet. */
  readonly behind: Behind | undefined;
  /** How it is reached now; undefined for this device, and for one that is not there. */
  readonly path: "direct" | "relay" | "other devices" | undefined;
}

export interface Behind {
  readonly count: number;
  /** Entries of everybody; in large spaces of this device alone: others seldom tell there what else they have. */
  readonly of: "everybody" | "this device";
}

/** For where nothing but a name stands for somebody. */
export function toldApart(member: Pick<MemberRow, "name" | "namesake" | "isVerified">): string {
  const { name, namesake } = member;
  if (namesake === undefined || member.isVerified) return name;
  return namesake === "here" ? `another ${name}` : `${name} (different keys)`;
}
