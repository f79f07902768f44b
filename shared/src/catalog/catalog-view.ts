/**
 * The catalog's read model: a space's notes and channels as plain data. It is rendered before
 * Automerge has loaded, so this file does not depend on it. `catalog.ts` updates the view, and is
 * loaded only when the catalog changes or its history is needed.
 */
import { expiryDaysMax } from "../crdt/op/expiry.ts";
import { type DocumentId, idBytes, type MemberId, type ReplicaId } from "../id/id.ts";

/** Unknown kinds from later versions are shown as pages. */
export type NoteKind = "page" | "folder";

/** A note that external editors can also read and write, unencrypted (docs/protocol.md 13). */
export interface Published {
  /** The Yjs room's name on the relay: 128 random bits in hex. Knowing it grants access. */
  readonly room: string;
  /** The relay's access token, if it requires one. */
  readonly token: string | undefined;
  /** The device that syncs the note with the room, if any. */
  readonly by: ReplicaId | undefined;
}

/** Enough to make a room name unguessable. */
export const yjsRoomBytes = 16;

export interface CatalogNote {
  readonly id: DocumentId;
  readonly kind: NoteKind;
  /** Untrusted text, which may be empty. */
  readonly title: string;
  /** The titles that lost to a concurrent rename, until a member chooses one. Never empty. */
  readonly otherTitles?: readonly string[];
  /** One emoji, by convention. */
  readonly icon: string | undefined;
  /** The stored value. `NoteTree` resolves missing parents and cycles. */
  readonly parent: DocumentId | undefined;
  /** The position among siblings (`fractional-index.ts`). Ties are ordered by id. */
  readonly order: string;
  /** By the creator's clock, for display only. */
  readonly createdMs: number;
  readonly createdBy: MemberId | undefined;
  readonly archived: boolean;
  readonly trashed: boolean;
  /** The edits that were known when it was trashed (`seenField`). The first log trashed it. */
  readonly trashSeen?: string;
  /** The member who locked this note itself. `NoteTree.is` also covers its ancestors' locks. */
  readonly locked?: MemberId | undefined;
  /** The edits that were known when it was locked (`note-lock.ts`). */
  readonly lockSeen?: string | undefined;
  /** Whether new notes can be created from this one. */
  readonly template: boolean;
  /** Sorted, and without the leading `#`. */
  readonly tags: readonly string[];
  readonly published: Published | undefined;
}

export interface CatalogChannel {
  readonly id: DocumentId;
  readonly name: string;
  readonly topic: string | undefined;
  readonly order: string;
  readonly createdMs: number;
  readonly createdBy: MemberId | undefined;
  readonly archived: boolean;
  /** Whether the channel is listed above the others for all members. */
  readonly pinned: boolean;
  /** The retention period for new messages. Undefined if it was never set. */
  readonly stays: ChannelStays | undefined;
  /** Whether this is the default channel that every space starts with. */
  readonly general: boolean;
}

export interface ChannelStays {
  /** The retention period in days. 0 means forever. */
  readonly days: number;
  readonly setBy: MemberId;
  /** By the clock of the member who set it, for display only. */
  readonly setMs: number;
}

export interface CatalogView {
  /** The Automerge heads that this view reflects, sorted. */
  readonly heads: readonly string[];
  /** Sorted by order and then id, regardless of parent. */
  readonly notes: readonly CatalogNote[];
  /** The general channel first, then by order and id. */
  readonly channels: readonly CatalogChannel[];
}

/** The notes and channels that changed since the previous view. */
export interface CatalogChange {
  readonly notes: readonly DocumentId[];
  readonly channels: readonly DocumentId[];
}

/** The limit on titles, names and topics, in UTF-8. The view truncates longer ones. */
export const catalogTextBytesMax = 1_024;

const generalName = "general";

/** The view of a catalog that has no changes yet. */
export const emptyCatalogView = (general: DocumentId): CatalogView => ({
  heads: [],
  notes: [],
  channels: [generalChannel(general, undefined)],
});

// Parsing the stored fields

/** The raw fields of one Automerge map. A member could have written anything there. */
export type CatalogFields = Readonly<Record<string, unknown>>;

/** Each tag is a separate field, so that concurrently added tags are all preserved. */
export const tagField = (tag: string): string => `#${tag}`;

export const isTag = (name: string): boolean => name.startsWith("#");

/** Whether a note's field holds words that must be erased with it. */
export const isTextField = (name: string): boolean =>
  name === "title" || name === "icon" || isTag(name);

export const channelOf = (id: DocumentId, fields: CatalogFields): CatalogChannel => ({
  id,
  name: textOf(fields["name"]) ?? "",
  topic: textOf(fields["topic"]),
  order: textOf(fields["order"]) ?? "",
  archived: fields["archived"] === true,
  pinned: fields["pinned"] === true,
  stays: staysOf(fields["stays"]),
  general: false,
  ...created(fields),
});

/** Encodes the retention setting as one field, so that concurrent changes are never mixed. */
export const staysField = ({ days, setBy, setMs }: ChannelStays): string =>
  `1 ${days} ${setBy} ${Math.floor(setMs)}`;

export function staysOf(value: unknown): ChannelStays | undefined {
  const form = /^1 (\d{1,4}) ([0-9a-f]{32}) (\d{1,16})$/;
  const [, days, member, ms] = form.exec(textOf(value) ?? "") ?? [];
  const [setBy, setMs] = [hexOf<MemberId>(member, idBytes.member), Number(ms)];
  const isValid = Number(days) <= expiryDaysMax && Number.isSafeInteger(setMs);
  return setBy !== undefined && isValid ? { days: Number(days), setBy, setMs } : undefined;
}

/** The general channel always exists, with a derived id. Stored fields only modify it. */
export const generalChannel = (
  id: DocumentId,
  fields: CatalogFields | undefined,
): CatalogChannel => ({
  ...channelOf(id, fields ?? {}),
  name: textOf(fields?.["name"]) ?? generalName,
  archived: false,
  general: true,
});

export const created = (fields: CatalogFields): Pick<CatalogNote, "createdMs" | "createdBy"> => {
  const at = fields["createdMs"];
  return {
    createdMs: typeof at === "number" && Number.isSafeInteger(at) ? at : 0,
    createdBy: hexOf<MemberId>(fields["createdBy"], idBytes.member),
  };
};

export const textOf = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? clipped(value) : undefined;

export function hexOf<Id extends string>(value: unknown, bytes: number): Id | undefined {
  const isId = typeof value === "string" && value.length === bytes * 2 && /^[0-9a-f]*$/.test(value);
  return isId ? (value as Id) : undefined;
}

/** Truncates text to `catalogTextBytesMax` of UTF-8, at a character boundary. */
export function clipped(text: string): string {
  const bytes = new TextEncoder().encode(text);
  if (bytes.length <= catalogTextBytesMax) return text.toWellFormed();
  let end = catalogTextBytesMax;
  while (((bytes[end] ?? 0) & 0xc0) === 0x80) end--;
  return new TextDecoder().decode(bytes.subarray(0, end));
}

// Ordering

interface Ordered {
  readonly id: DocumentId;
  readonly order: string;
}

export function compareOrder(a: Ordered, b: Ordered): number {
  if (a.order !== b.order) return a.order < b.order ? -1 : 1;
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0;
}

export const compareChannels = (a: CatalogChannel, b: CatalogChannel): number =>
  a.general === b.general ? compareOrder(a, b) : a.general ? -1 : 1;
