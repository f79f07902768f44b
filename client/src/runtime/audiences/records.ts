/**
 * Reads and writes the records of notes that were moved from another space, and of guest links.
 * They are settings of the note's space (docs/protocol/audiences.md).
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { compareStamps, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { encodeSetting, understandSetting } from "@skein/shared/space/setting.ts";
import type { GuestRole, NoteGuestLink } from "./sharing-api.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { canEdit } from "./note-ref.ts";

export interface MoveRecord {
  readonly note: DocumentId;
  readonly original: DocumentId;
  readonly by: MemberId;
  /** The original's edits at the time of the move. Empty if later ones are never merged automatically. */
  readonly copied: VersionVector;
}

export interface LinkRecord {
  readonly space: SpaceTag;
  readonly by: MemberId;
  /** The note and role that the link gives its guests. Undefined once it is revoked. */
  readonly grant: { readonly note: DocumentId; readonly role: GuestRole } | undefined;
  /** The first grant and its author, the *host*. Still set after a revocation. */
  readonly created:
    | {
        readonly note: DocumentId;
        readonly role: GuestRole;
        readonly host: MemberId;
        readonly stamp: Stamp;
      }
    | undefined;
  /** The link ended only because its host is leaving. Nobody revoked it. */
  readonly isHostLeaving: boolean;
  /** The host has confirmed that the link no longer opens. */
  readonly isClosed: boolean;
}

/** The digests of the columns that a move withheld from a note's copy (withheld-columns.ts). */
export interface Withheld {
  /** Of the list that has the note as a row. */
  readonly cells: readonly string[];
  /** Of the note itself, if it is a list. */
  readonly columns: readonly string[];
}

export interface Records {
  readonly moves: readonly MoveRecord[];
  readonly links: readonly LinkRecord[];
  /** Private notes that hold late edits, each with the id of the moved note that lacks them. */
  readonly lateEdits: ReadonlyMap<DocumentId, DocumentId>;
  /** By the original, or by the private note with its late changes. */
  readonly withheld: ReadonlyMap<DocumentId, Withheld>;
}

/** The number of log positions that fit into one setting. */
const logsMax = 350;
const appliedMsMax = 10_000;
/** After this, a device that has not finished closing a link counts as lost. */
const claimMsMax = 24 * 3_600_000;

export async function readRecords(core: SpaceCore): Promise<Records> {
  await core.ready;
  const operations = await core.device.models.operations(core.tag, core.documents.settings);
  const moves = new Map<string, MoveRecord>();
  const links = new Map<string, LinkRecord>();
  const lateEdits = new Map<DocumentId, DocumentId>();
  const withheld = new Map<DocumentId, Withheld>();
  for (const operation of operations.toSorted(compareStamps)) {
    const setting = understandSetting(operation);
    const by = core.memberOf(operation.id.replica);
    if (setting.kind !== "known" || by === undefined) continue;
    const [kind, id = ""] = setting.op.key.split("/");
    const [version, note, ...rest] = new TextDecoder().decode(setting.op.value).split(" ");
    if (kind === "guest") {
      const [role] = rest;
      const isLive = version === "1" && (role === "reader" || role === "editor");
      const grant = isLive ? ({ note: note as DocumentId, role } as const) : undefined;
      const before = links.get(id);
      if (before?.isClosed) continue;
      const created =
        before?.created ??
        (grant && { ...grant, host: by, stamp: { id: operation.id, lamport: operation.lamport } });
      const isClosed = version === "closed" && by === created?.host;
      const wasInUse = before?.grant !== undefined || before?.isHostLeaving === true;
      const isHostLeaving = version === "leaving" && by === created?.host && wasInUse;
      links.set(id, { space: id as SpaceTag, by, grant, created, isHostLeaving, isClosed });
    } else if (kind === "moved" && version === "1") {
      const copied = parsePositions(rest);
      moves.set(id, { note: id as DocumentId, original: note as DocumentId, by, copied });
    } else if (kind === "late") {
      if (version === "1") lateEdits.set(id as DocumentId, note as DocumentId);
      else lateEdits.delete(id as DocumentId);
    } else if (kind === "withheld" && version === "1") {
      withheld.set(id as DocumentId, { cells: digestsIn(note), columns: digestsIn(rest[0]) });
    }
  }
  return { moves: [...moves.values()], links: [...links.values()], lateEdits, withheld };
}

const digestsIn = (field = ""): string[] => field.match(/.{8}/gu) ?? [];

export async function readGuestLinks(core: SpaceCore): Promise<NoteGuestLink[]> {
  return (await readRecords(core)).links.flatMap(({ space, by, grant, created, isClosed }) => {
    if (created === undefined) return [];
    const { note, role, host } = grant ? { ...grant, host: by } : created;
    const state = isClosed || !canEdit({ core }, host) ? "ended" : grant ? "open" : "closing";
    return { space, note, role, creator: core.nameOf(host), state };
  });
}

export function recordMove(
  core: SpaceCore,
  { note, original, copied }: Omit<MoveRecord, "by">,
): Promise<void> {
  const logs = copied.size > logsMax ? [] : Array.from(copied, (log) => log.join(":"));
  return write(core, `moved/${note}`, ["1", original, ...logs].join(" "));
}

/** Without `copy`, the edits are no longer offered. */
export const recordLateEdits = (
  core: SpaceCore,
  kept: DocumentId,
  copy: DocumentId | undefined,
): Promise<void> => write(core, `late/${kept}`, copy === undefined ? "" : `1 ${copy}`);

export const recordWithheld = (
  core: SpaceCore,
  note: DocumentId,
  { cells, columns }: Withheld,
): Promise<void> => write(core, `withheld/${note}`, `1 ${cells.join("")} ${columns.join("")}`);

export const recordLink = (
  core: SpaceCore,
  space: SpaceTag,
  grant: LinkRecord["grant"],
): Promise<void> =>
  write(core, `guest/${space}`, grant === undefined ? "" : `1 ${grant.note} ${grant.role}`);

export const recordHostLeaving = (core: SpaceCore, space: SpaceTag): Promise<void> =>
  write(core, `guest/${space}`, "leaving");

export async function recordClosed(core: SpaceCore, space: SpaceTag): Promise<void> {
  const link = (await readRecords(core)).links.find((each) => each.space === space);
  if (core.mayWrite && link?.created?.host === core.me && !link.isClosed)
    await write(core, `guest/${space}`, "closed");
}

/**
 * Finds the device that closes a revoked link: the user's first device with an unexpired claim,
 * which is the setting `closer` in the guests' space.
 */
export async function readCloser(
  core: SpaceCore,
): Promise<{ readonly isThisDevice: boolean; readonly ageMs: number } | undefined> {
  await core.ready;
  const operations = await core.device.models.operations(core.tag, core.documents.settings);
  for (const operation of operations.toSorted(compareStamps)) {
    const [setting, { replica }] = [understandSetting(operation), operation.id];
    if (
      setting.kind !== "known" ||
      setting.op.key !== "closer" ||
      core.memberOf(replica) !== core.me
    )
      continue;
    const ageMs = Math.abs(
      core.device.env.clock.now() - Number(new TextDecoder().decode(setting.op.value)),
    );
    if (ageMs < claimMsMax) return { isThisDevice: core.signerOf(replica) === core.replica, ageMs };
  }
  return undefined;
}

export const recordCloser = (core: SpaceCore): Promise<void> =>
  write(core, "closer", String(core.device.env.clock.now()));

/**
 * How many link-ending events the user knew of when they last invited guests, or ended the
 * invites. It is the setting `endings` in the guests' space.
 */
export async function readEndings(core: SpaceCore): Promise<number> {
  return (await ownValues(core, "endings")).reduce((most, text) => Math.max(most, Number(text)), 0);
}

export const recordEndings = (core: SpaceCore, count: number): Promise<void> =>
  write(core, "endings", String(count));

/** The removals that the user knew of when they created that invite to the guests' space. */
export async function readKnownRemovals(core: SpaceCore, invite: string): Promise<VersionVector> {
  const [text] = await ownValues(core, `removals/${invite}`);
  return parsePositions(text?.split(" ") ?? []);
}

export function recordKnownRemovals(
  core: SpaceCore,
  invite: string,
  known: VersionVector,
): Promise<void> {
  const logs = Array.from(known, (log) => log.join(":")).slice(-logsMax);
  return write(core, `removals/${invite}`, logs.join(" "));
}

const parsePositions = (logs: readonly string[]): VersionVector =>
  new Map(logs.map((log) => [log.slice(0, 32) as ReplicaId, Number(log.slice(33))]));

/** Guests can write settings too, so only the user's own values count. */
async function ownValues(core: SpaceCore, key: string): Promise<string[]> {
  await core.ready;
  const operations = await core.device.models.operations(core.tag, core.documents.settings);
  return operations.flatMap((operation) => {
    const setting = understandSetting(operation);
    const isOwn = core.memberOf(operation.id.replica) === core.me;
    return isOwn && setting.kind === "known" && setting.op.key === key
      ? new TextDecoder().decode(setting.op.value)
      : [];
  });
}

async function write(core: SpaceCore, key: string, text: string): Promise<void> {
  const value = new TextEncoder().encode(text);
  await core.append(core.documents.settings, () => [encodeSetting({ key, value })]);
  await untilReadable(core);
}

/** Waits until the read models include this device's writes. */
export const untilReadable = (core: SpaceCore): Promise<void> =>
  core.untilApplied(core.head.get(), appliedMsMax);
