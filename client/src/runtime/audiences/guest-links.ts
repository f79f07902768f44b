/**
 * Creates and closes guest links. A link is an invite to a separate space that holds only a copy of
 * one note. Its creator is the *host*.
 */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { guestNoteId } from "../../model/note/derived-ids.ts";
import { until } from "../../platform/observable.ts";
import { type GuestLink, type GuestRole, SharingRefused } from "./sharing-api.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { hostsGuests } from "../../engine/core/space-kind.ts";
import { awaitRevocations } from "../../engine/devices/await-revocations.ts";
import { changeMember } from "../../engine/keys/key-change.ts";
import { nameForTitle } from "./guest-name.ts";
import { loadCopying } from "./load-copying.ts";
import { type NoteRef, parentOf, requireNote } from "./note-ref.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import {
  type LinkRecord,
  readCloser,
  readEndings,
  readRecords,
  recordClosed,
  recordCloser,
  recordEndings,
  recordHostLeaving,
  recordLink,
  untilReadable,
} from "./records.ts";
import { watchDocument } from "../../engine/core/watch-document.ts";
import { recordInvite } from "./removed-guests.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { readerEndings } from "../../engine/core/reader-endings.ts";

const connectMsMax = 20_000;
const closeMsMax = 20_000;
/** How long a closing link waits for entries and files that may never become readable. */
const unreadableTimeoutMs = 60_000;
/**
 * The longest time that a relay stores an invite. The expiry is written to the log so that the
 * dialog can show it.
 */
const linkLifeMs = 365 * 86_400_000;

export async function createGuestLink(
  held: OpenSpaces,
  source: NoteRef,
  role: GuestRole,
): Promise<string> {
  const { syncGuestCopy } = await loadCopying();
  const parent = parentOf(held, source.space);
  const { core } = source.space;
  await source.space.catalog.catchUp();
  const row = checkShareable(parent, source);
  // The new space's first keys exclude the devices that are revoked in its parent.
  await untilRevoked(held, source.space);
  const { tag } = await held.entry.found("shared", nameForTitle(row.title), core.identity(), {
    within: parent.tag,
    relays: parent.core.record.get().relays,
  });
  try {
    const space = held.space(tag);
    // Untranslated: an error for programs.
    if (space === undefined) throw new Error(`The space ${tag} is not open on this device.`);
    await space.catalog.createNotes([{ id: guestNoteId(tag), title: row.title }]);
    await syncGuestCopy(source, space, role);
    await recordLink(core, tag, { note: source.note, role });
    await endExposedInvites(source.space, space);
    return await inviteGuests([source.space, parent], space, role);
  } catch (error) {
    await recordClosed(core, tag);
    // Marked as removed, so that leaving does not wait for a relay that refuses the space.
    await held.core(tag)?.changeRecord((record) => ({ ...record, removed: { by: undefined } }));
    await held.exit.part(tag, "leave");
    throw error;
  }
}

/**
 * Replaces a link that no longer admits anyone. The new link opens the same copy, and existing
 * guests stay.
 */
export async function renewGuestLink(
  held: OpenSpaces,
  source: NoteRef,
  { space, role }: GuestLink,
): Promise<string> {
  checkShareable(parentOf(held, source.space), source);
  const guests = held.space(space);
  if (guests === undefined || !hostsGuests(guests.core))
    throw new SharingRefused(t("Only the member who created a link can replace it."));
  await untilRevoked(held, source.space);
  await endExposedInvites(source.space, guests);
  return inviteGuests([source.space, parentOf(held, source.space)], guests, role);
}

/** A pending revocation would end a new link at once. */
async function untilRevoked(held: OpenSpaces, source: Space): Promise<void> {
  const spaces = [...new Set([parentOf(held, source), source])];
  const waits = spaces.map(({ core }) => awaitRevocations(core, held.personal.get()));
  if ((await Promise.all(waits)).includes(false))
    throw new SharingRefused(
      t(
        "The link was not created: a device revocation is still being sent; try again when in sync.",
      ),
    );
}

/** Ends the invites from before a removal or a device revocation. Guests who have joined stay. */
export async function endExposedInvites(source: Space, guests: Space): Promise<void> {
  const { core } = guests;
  if (readerEndings(source.core).length === 0) return;
  const count = readerEndings(source.core, (await linkOf(source, guests))?.created?.stamp).length;
  // Without the lock, a second run could revoke the replacement that follows the first.
  await core.device.platform.locks.request(`${core.device.name}/endings/${core.tag}`, async () => {
    if ((await readEndings(core)) >= count) return;
    // Someone can have fetched the keys without joining.
    if (await revokeInvites(guests)) await changeMember(core, undefined, true);
    await recordEndings(core, count);
  });
}

/** Returns false if none was left. */
async function revokeInvites(space: Space): Promise<boolean> {
  const { core } = space;
  const invites = core.membership.get().invites.filter(({ revoked }) => !revoked);
  for (const { invite: id } of invites) {
    if ((await space.invites.revoke(id)).kind === "failed")
      await core.appendMembership({ kind: "revoke", publicKey: fromHex(id) });
  }
  return invites.length > 0;
}

function checkShareable(parent: Space, { space, note }: NoteRef): CatalogNote {
  const row = requireNote({ space, note });
  const mayInvite = parent.core.mayWrite && parent.ownership.get().invitableRole !== undefined;
  if (!space.core.mayWrite || !mayInvite)
    throw new SharingRefused(
      t("Only members who can invite to this space can create guest links."),
    );
  if (parent.sync.get().network.kind !== "connected")
    throw new SharingRefused(t("Connect to the relay to create a link."));
  return row;
}

async function inviteGuests(
  sources: readonly Space[],
  space: Space,
  role: GuestRole,
): Promise<string> {
  await untilConnected(space);
  const expiresMs = space.core.device.env.clock.now() + linkLifeMs;
  const invite = await space.createInvite({ role, expiresMs, uses: undefined });
  if (invite.kind !== "link")
    throw new SharingRefused(
      t("The relay did not accept the link ({detail}).", { detail: invite.detail }),
    );
  await recordInvite(sources, space, invite.id);
  return invite.url;
}

/** A private relay refuses a new space at first, until the parent space has vouched for it. */
function untilConnected({ core, sync }: Space): Promise<void> {
  const isAnswered = (): boolean => {
    const { network } = sync.get();
    return (
      network.kind === "connected" || (network.kind === "refused" && network.code === codes.quota)
    );
  };
  return core.device.scheduler.within(connectMsMax, until(sync, isAnswered));
}

const linkOf = async (source: Space, guests: Space): Promise<LinkRecord | undefined> =>
  (await readRecords(source.core)).links.find(({ space }) => space === guests.tag);

/**
 * Performs the next step of closing a link. The device must be in sync. Returns false if more steps
 * remain.
 */
export async function closeLink(held: OpenSpaces, source: Space, guests: Space): Promise<boolean> {
  const { core } = guests;
  const closer = await readCloser(core);
  if (closer === undefined) await recordCloser(core);
  // Guests can write until the relay has the new keys, so the device has to sync again after that.
  // `ahead` and `undelivered` are set until then.
  if ((await dismissGuests(guests)) || closer === undefined) return false;
  const { ahead, undelivered } = core.record.get();
  if ((ahead ?? undelivered) !== undefined) return false;
  const link = await linkOf(source, guests);
  if (link?.isClosed === false) {
    const { network, coming } = guests.sync.get();
    if (network.kind !== "connected" || coming > 0) return false;
    const isOverdue = closer.ageMs > unreadableTimeoutMs;
    // A relay may have stored entries of readers, which must never count.
    if (link.created?.role === "editor" && !(await acceptLastEntries(guests, isOverdue)))
      return false;
    // `closer` is the device that claimed the job of closing. Check it only now: a device that
    // leaves the space copies the guests' last entries even without that claim.
    if (!closer.isThisDevice) return false;
    const { eraseGuestCopy, keepGuestWork } = await loadCopying();
    if (!(await keepGuestWork(held, source, guests, link, isOverdue))) return false;
    // A disconnect may have interrupted a download.
    if (guests.sync.get().network.kind !== "connected") return false;
    if (!(await eraseGuestCopy(guests))) return false;
    await recordClosed(source.core, guests.tag);
  }
  await held.exit.part(guests.tag, "leave");
  return true;
}

/**
 * Accepts entries that guests wrote concurrently with their removal. The guests saw them as sent,
 * but they are valid only if the host lists them.
 */
async function acceptLastEntries({ core }: Space, isOverdue: boolean): Promise<boolean> {
  const logs = (await core.device.store.heads(core.tag))
    .filter(({ replica }) => (core.memberOf(replica) ?? core.me) !== core.me)
    .filter(({ replica, to }) => to > (core.vector.get().get(replica) ?? 0))
    .map(({ replica, to }) => ({ replica, seq: to }));
  const { reach } = core.membership.get();
  if (logs.every(({ replica, seq }) => seq <= (reach.get(replica) ?? seq)))
    return logs.length === 0 || isOverdue;
  await core.appendMembership({ kind: "seen", logs });
  return false;
}

/**
 * Revokes the invites and removes all guests with one key rotation. Returns false if that was
 * already done.
 */
export async function dismissGuests(space: Space): Promise<boolean> {
  const { core } = space;
  await core.ready;
  const hadInvites = await revokeInvites(space);
  const [last, ...others] = space.members.get().filter(({ isMe }) => !isMe);
  for (const { id } of others) await core.appendMembership({ kind: "remove", member: id, cut: [] });
  await untilReadable(core);
  // Someone can have fetched the keys without joining.
  const hasRotated =
    (last !== undefined || hadInvites) &&
    (await changeMember(core, last && { kind: "remove", member: last.id, cut: [] }, true));
  await untilReadable(core);
  return hasRotated;
}

/**
 * Closes the user's guest links before they leave a space or conversation, because nobody could
 * close them afterwards.
 */
export async function dismissGuestsOf(held: OpenSpaces, leaving: SpaceTag): Promise<void> {
  await held.whole;
  const sources = new Map<SpaceTag, Space>();
  const all = held.all.get();
  if (!all.some(({ core }) => hostsGuests(core))) return;
  for (const source of all) {
    if (hostsGuests(source.core) || (source.tag !== leaving && source.within !== leaving)) continue;
    for (const link of (await readRecords(source.core)).links)
      if (link.created?.host === source.core.me) sources.set(link.space, source);
  }
  const hosted = all
    .filter((space) => hostsGuests(space.core) && space.core.record.get().left === undefined)
    .filter(({ within, tag }) => within === leaving || sources.has(tag));
  await Promise.all(hosted.map((guests) => checkReachable(sources.get(guests.tag), guests)));
  await Promise.all(hosted.map((guests) => closeNow(held, sources.get(guests.tag), guests)));
}

/** After leaving, the host could not add the edits and comments that wait at the relay. */
async function checkReachable(source: Space | undefined, guests: Space): Promise<void> {
  if (source?.core.mayWrite !== true || source.core.record.get().isLeftElsewhere) return;
  const grant = (await linkOf(source, guests))?.grant;
  if (grant?.role !== "editor" || source.catalog.tree.get().is("trashed", grant.note)) return;
  if (guests.sync.get().network.kind === "connecting") await untilConnected(guests);
  const { kind } = guests.sync.get().network;
  if (kind !== "connected" && kind !== "refused")
    throw new SharingRefused(
      t(
        "Connect before you leave, so that your guests’ latest edits and comments reach the notes.",
      ),
    );
}

/**
 * Waits for `closeLink` to close the link if possible. Otherwise saves the guests' work that this
 * device has received.
 */
async function closeNow(held: OpenSpaces, source: Space | undefined, guests: Space): Promise<void> {
  if (source?.core.mayWrite) {
    await recordHostLeaving(source.core, guests.tag);
    if (guests.sync.get().network.kind === "connected") await untilClosed(source, guests);
    const link = await linkOf(source, guests);
    if (link?.isClosed !== false) return held.exit.part(guests.tag, "leave");
    const { keepGuestWork } = await loadCopying();
    await keepGuestWork(held, source, guests, link, true).catch((error: unknown) => {
      if (!(error instanceof SharingRefused)) throw error;
    });
  }
  await dismissGuests(guests);
  if (source) await recordClosed(source.core, guests.tag);
  await held.exit.part(guests.tag, "leave");
}

async function untilClosed(source: Space, guests: Space): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const check = (): void => {
    linkOf(source, guests).then((link) => link?.isClosed === true && resolve(), reject);
  };
  const stop = watchDocument(source.core, source.core.documents.settings, check);
  check();
  await source.core.device.scheduler.within(closeMsMax, promise).finally(stop);
}
