/**
 * What people see of a space's catalog: its notes and channels as plain data. It is the read model
 * that is painted before the engine has loaded, so nothing here knows Automerge; what keeps it up to
 * date is in `catalog.ts`, which is loaded when the catalog changes or its history is asked for.
 */
import { expiryDaysMax } from "../crdt/op/expiry.ts";
import { type DocumentId, idBytes, type MemberId, type ReplicaId } from "../id/id.ts";

/** What a note is in the tree. Kinds of later versions are shown as pages. */
export type NoteKind = "page" | "folder";

/** A note that editors outside the space can read and write as well, in the clear (docs/protocol.md 13). */
export interface Published {
  /** Of the relay's Yjs rooms: 128 random bits in hexadecimal. Who knows it is let in. */
  readonly room: string;
  /** What the relay asks for, where it asks. */
  readonly token: string | undefined;
  /** The device that carries changes between the note and the room; undefined if nobody does. */
  readonly by: ReplicaId | undefined;
}

export interface CatalogNote {
  readonly id: DocumentId;
  readonly kind: NoteKind;
  /** May be empty, and is another person's text. */
  readonly title: string;
  /** One emoji, by convention. */
  readonly icon: string | undefined;
  /** As it was said; `NoteTree` resolves those that are missing or go round in a circle. */
  readonly parent: DocumentId | undefined;
  /** Place among siblings, see `fractional-index.ts`; equal ones are ordered by id. */
  readonly order: string;
  /** By the clock of who made it: for display only. */
  readonly createdMs: number;
  readonly createdBy: MemberId | undefined;
  readonly archived: boolean;
  readonly trashed: boolean;
  /** New notes can be made from it. */
  readonly template: boolean;
  /** Without their `#`, ascending. */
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
  /** Stands above the others, for everybody. */
  readonly pinned: boolean;
  /** How long what is written from now on stays, as somebody has set it; undefined if nobody ever did. */
  readonly stays: ChannelStays | undefined;
  /** The first channel: every space has it from the start. */
  readonly general: boolean;
}

export interface ChannelStays {
  /** 0: for ever. */
  readonly days: number;
  readonly setBy: MemberId;
  /** By their clock: for display only. */
  readonly setMs: number;
}

export interface CatalogView {
  /** The engine's heads this is a view of, ascending. */
  readonly heads: readonly string[];
  /** By order and then id, whatever their parents. */
  readonly notes: readonly CatalogNote[];
  /** The general channel first, then by order and id. */
  readonly channels: readonly CatalogChannel[];
}

/** What is new in a view since the one before. */
export interface CatalogChange {
  readonly notes: readonly DocumentId[];
  readonly channels: readonly DocumentId[];
}

/** Enough that nobody finds a room by trying. */
export const yjsRoomBytes = 16;

/** Titles, names, topics in UTF-8; a view cuts what is longer. */
export const catalogTextBytesMax = 1_024;

const generalName = "general";

/** What a space's catalog shows before anybody has written in it. */
export const emptyCatalogView = (general: DocumentId): CatalogView => ({
  heads: [],
  notes: [],
  channels: [generalChannel(general, undefined)],
});

// ── from the engine's fields to what they mean ─────────────────────────────────────────────────

/** The fields of one map as the engine holds them: anything that a member could write. */
export type CatalogFields = Readonly<Record<string, unknown>>;

export const noteOf = (id: DocumentId, fields: CatalogFields): CatalogNote => ({
  id,
  kind: fields["kind"] === "folder" ? "folder" : "page",
  title: textOf(fields["title"]) ?? "",
  icon: textOf(fields["icon"]),
  parent: hexOf<DocumentId>(fields["parent"], idBytes.document),
  order: textOf(fields["order"]) ?? "",
  archived: fields["archived"] === true,
  trashed: fields["trashed"] === true,
  template: fields["template"] === true,
  tags: tagsOf(fields),
  published: publishedOf(fields),
  ...created(fields),
});

/** Each is a field of its own, so that of two who give a note tags at once both are heard. */
export const tagField = (tag: string): string => `#${tag}`;

function tagsOf(fields: CatalogFields): readonly string[] {
  const tags = Object.keys(fields).filter(
    (key) => key.startsWith("#") && fields[key] === true && tagOf(key) === key.slice(1),
  );
  // Without a comparison by language, which devices may not share.
  return tags.length === 0
    ? noTags
    : tags
        .map((key) => key.slice(1))
        .sort()
        .slice(0, tagsMax);
}

const noTags: readonly string[] = [];

/** More than these are not shown. */
export const tagsMax = 64;
const tagLettersMax = 64;

/**
 * What somebody has written as a tag, in the one form that all agree on: "#Bees and Honey" is
 * `bees-and-honey`. Undefined if nothing is left of it.
 */
export function tagOf(text: string): string | undefined {
  const plain = text
    .toWellFormed()
    .normalize("NFC")
    .toLowerCase()
    .replace(/^[\s#]+/u, "")
    .replaceAll(/\s+/gu, "-")
    .replaceAll(/[^\p{L}\p{M}\p{N}\p{Extended_Pictographic}_/-]/gu, "");
  const short = Array.from(plain)
    .slice(0, tagLettersMax)
    .join("")
    .replaceAll(/^[/-]+|[/-]+$/gu, "");
  return short === "" ? undefined : short;
}

function publishedOf(fields: CatalogFields): Published | undefined {
  const room = hexOf<string>(fields["published"], yjsRoomBytes);
  if (room === undefined) return undefined;
  const by = hexOf<ReplicaId>(fields["publishedBy"], idBytes.replica);
  return { room, token: textOf(fields["publishedToken"]), by };
}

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

/** One field: of two who set it at once one counts, with all that they said. */
export const staysField = ({ days, setBy, setMs }: ChannelStays): string =>
  `1 ${days} ${setBy} ${Math.floor(setMs)}`;

export function staysOf(value: unknown): ChannelStays | undefined {
  const form = /^1 (\d{1,4}) ([0-9a-f]{32}) (\d{1,16})$/;
  const [, days, member, ms] = form.exec(textOf(value) ?? "") ?? [];
  const [setBy, setMs] = [hexOf<MemberId>(member, idBytes.member), Number(ms)];
  const isMeant = Number(days) <= expiryDaysMax && Number.isSafeInteger(setMs);
  return setBy !== undefined && isMeant ? { days: Number(days), setBy, setMs } : undefined;
}

/** The general channel exists by derivation: what is written of it only renames it. */
export const generalChannel = (
  id: DocumentId,
  fields: CatalogFields | undefined,
): CatalogChannel => ({
  ...channelOf(id, fields ?? {}),
  name: textOf(fields?.["name"]) ?? generalName,
  archived: false,
  general: true,
});

const created = (fields: CatalogFields): Pick<CatalogNote, "createdMs" | "createdBy"> => {
  const at = fields["createdMs"];
  return {
    createdMs: typeof at === "number" && Number.isSafeInteger(at) ? at : 0,
    createdBy: hexOf<MemberId>(fields["createdBy"], idBytes.member),
  };
};

const textOf = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? clipped(value) : undefined;

function hexOf<Id extends string>(value: unknown, bytes: number): Id | undefined {
  const isId = typeof value === "string" && value.length === bytes * 2 && /^[0-9a-f]*$/.test(value);
  return isId ? (value as Id) : undefined;
}

/** At most `catalogTextBytesMax` of UTF-8, cut between characters. */
export function clipped(text: string): string {
  const bytes = new TextEncoder().encode(text);
  if (bytes.length <= catalogTextBytesMax) return text.toWellFormed();
  let end = catalogTextBytesMax;
  while (((bytes[end] ?? 0) & 0xc0) === 0x80) end--;
  return new TextDecoder().decode(bytes.subarray(0, end));
}

// ── order ─────────────────────────────────────────────────────────────────────────────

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
