/** Creates and closes the space behind a guest link. */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { guestNoteId } from "../../model/note/derived-ids.ts";
import { until } from "../../platform/observable.ts";
import { type GuestRole, SharingRefused } from "../api/note-sharing.ts";
import { hostsGuests } from "../core/hidden-spaces.ts";
import { changeMember } from "../keys/key-change.ts";
import { type NoteRef, type NoteSpace, type NoteSpaces, parentOf } from "./note-ref.ts";
import {
  type LinkRecord,
  readRecords,
  recordClosed,
  recordLink,
  untilReadable,
} from "./records.ts";
import { codes } from "@skein/shared/protocol/codes.ts";

const connectMsMax = 20_000;
const nameCharactersMax = 60;

export async function createGuestLink(
  held: NoteSpaces,
  source: NoteRef,
  role: GuestRole,
): Promise<string> {
  const parent = parentOf(held, source.space);
  const { core, notes } = source.space;
  const row = notes.get().find(({ id, trashed }) => id === source.note && !trashed);
  if (row === undefined) throw new SharingRefused("This note has been moved or deleted.");
  if (!core.mayWrite || !parent.core.mayWrite || parent.ownership.get().invitableRole === undefined)
    throw new SharingRefused("Only members who can invite to this space can create guest links.");
  if (parent.sync.get().network.kind !== "connected")
    throw new SharingRefused("Connect to the relay to create a link.");
  const name = Array.from(row.title.trim()).slice(0, nameCharactersMax).join("") || "Untitled";
  const { tag } = await held.found("shared", name, core.identity(), {
    within: parent.tag,
    relays: parent.core.record.get().relays,
  });
  try {
    const space = held.space(tag);
    if (space === undefined) throw new Error(`no space ${tag}`);
    await space.catalog.createNotes([{ id: guestNoteId(tag), title: row.title }]);
    await (await import("./guest-copy.ts")).syncGuestCopy(source, space, role);
    await recordLink(core, tag, { note: source.note, role });
    await untilConnected(space);
    const invite = await space.createInvite({ role, expiresMs: undefined, uses: undefined });
    if (invite.kind === "link") return invite.url;
    throw new SharingRefused(`The relay did not accept the link (${invite.detail}).`);
  } catch (error) {
    await recordClosed(core, tag);
    // Marked as removed, so that leaving does not wait for a relay that refuses the space.
    await held.core(tag)?.changeRecord((record) => ({ ...record, removed: { by: undefined } }));
    await held.part(tag, "leave");
    throw error;
  }
}

/** A private relay refuses the space at first, until its parent has sponsored it. */
const untilConnected = ({ sync }: NoteSpace): Promise<void> =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, connectMsMax);
    const isAnswered = (): boolean => {
      const { network } = sync.get();
      return (
        network.kind === "connected" || (network.kind === "refused" && network.code === codes.quota)
      );
    };
    void until(sync, isAnswered).then(() => {
      clearTimeout(timer);
      resolve();
    });
  });

/** Revokes the invites and removes all guests with one key rotation. Does nothing the second time. */
export async function dismissGuests(space: NoteSpace): Promise<void> {
  const { core } = space;
  const invites = space.invites.get().filter(({ revoked }) => !revoked);
  for (const { id } of invites) {
    if ((await space.revokeInvite(id)).kind === "failed")
      await core.appendMembership({ kind: "revoke", publicKey: fromHex(id) });
  }
  const [last, ...others] = space.members.get().filter(({ isMe }) => !isMe);
  for (const { id } of others) await core.appendMembership({ kind: "remove", member: id, cut: [] });
  await untilReadable(core);
  // Someone can have fetched the keys without joining.
  if (last !== undefined || invites.length > 0)
    await changeMember(core, last && { kind: "remove", member: last.id, cut: [] }, true);
  await untilReadable(core);
}

/** Before the user leaves a space or conversation: nobody could close their links afterwards. */
export async function dismissGuestsOf(held: NoteSpaces, leaving: SpaceTag): Promise<void> {
  await held.whole;
  const links = new Map<SpaceTag, { readonly source: NoteSpace; readonly link: LinkRecord }>();
  const all = held.all.get();
  if (!all.some(({ core }) => hostsGuests(core))) return;
  for (const source of all) {
    if (hostsGuests(source.core) || (source.tag !== leaving && source.within !== leaving)) continue;
    for (const link of (await readRecords(source.core)).links)
      if (link.created?.host === source.core.me) links.set(link.space, { source, link });
  }
  const hosted = all
    .filter((space) => hostsGuests(space.core) && space.core.record.get().left === undefined)
    .filter(({ within, tag }) => within === leaving || links.has(tag));
  for (const space of hosted) {
    const { source, link } = links.get(space.tag) ?? {};
    if (source && link) await mergeLastEdits(source, space, link);
    await dismissGuests(space);
    if (source) await recordClosed(source.core, space.tag);
    await held.part(space.tag, "leave");
  }
}

async function mergeLastEdits(
  space: NoteSpace,
  guests: NoteSpace,
  { by, grant }: LinkRecord,
): Promise<void> {
  if (grant?.role !== "editor" || by !== space.core.me || !space.core.mayWrite) return;
  if (!space.notes.get().some(({ id, trashed }) => id === grant.note && !trashed)) return;
  const { syncGuestCopy } = await import("./guest-copy.ts");
  await syncGuestCopy({ space, note: grant.note }, guests, grant.role, { isLast: true }).catch(
    (error: unknown) => {
      if (!(error instanceof SharingRefused)) throw error;
    },
  );
}
