/** What the documentation promises, as verdicts about the model. */
import type { Role } from "@skein/client/engine/api/members.ts";
import type { Device } from "../device.ts";
import type { Act } from "./history.ts";
import type { Audience, Channel, Invite, Line, Link, Model, Note, Person } from "./model.ts";
import type { Register } from "./register.ts";
import { all, any, holds, not, surelyIf, type Verdict } from "./verdict.ts";

const ranks = { reader: 1, editor: 2, owner: 3 } as const;

const atLeast =
  (least: Role) =>
  (role: Role | undefined): boolean =>
    role !== undefined && ranks[role] >= ranks[least];

export const endsTrue = (flag: Register<boolean>): Verdict => holds(flag.final, Boolean);

export const hasRole = (audience: Audience, person: Person, least: Role): Verdict =>
  holds(audience.roleOf(person).final, atLeast(least));

/** Whether a person reads what is written in an audience once all devices have synced. */
export function reads(model: Model, audience: Audience, person: Person): Verdict {
  const isMember = hasRole(audience, person, "reader");
  if (audience.kind === "guests") return isMember;
  const isInWorkspace = hasRole(model.workspace, person, "reader");
  // Private notes outlive the membership, unless they are empty.
  const hasNotes = (): boolean =>
    model.notes.some((note) => note.audience === audience && noteExists(model, note) === "yes");
  if (audience.kind === "only me") return all(isMember, any(isInWorkspace, surelyIf(hasNotes())));
  // A removed member keeps their one-to-one conversations.
  return all(isMember, audience.kind === "direct" ? any(isInWorkspace, "maybe") : isInWorkspace);
}

/** Whether the author had a role that allows the act. A concurrent change of role makes it a race. */
function isAllowed(model: Model, act: Act, audience: Audience, least: Role): Verdict {
  const role = audience.roleOf(act.device.person);
  // A device that was offline gains nothing from not having heard of a demotion.
  if (!role.since(act.follows).some(atLeast(least))) return "no";
  const revocation = model.revocations.get(act.device);
  const inWorkspace = model.workspace.roleOf(act.device.person).during(act);
  return all(
    holds(role.during(act), atLeast(least)),
    surelyIf(revocation === undefined || revocation.sees.has(act)),
    surelyIf(audience.kind === "guests" || !inWorkspace.includes(undefined)),
  );
}

/** Whether a device shows its user with at least that role, whatever it has received since its last sync. */
export function appearsAs(model: Model, device: Device, audience: Audience, least: Role): Verdict {
  const known = model.history.knownTo(device);
  const has = (where: Audience, role: Role): Verdict =>
    holds(where.roleOf(device.person).since(known), atLeast(role));
  return all(has(audience, least), any(has(model.workspace, "reader"), "maybe"));
}

/** Whether the act was allowed and survived. */
export const counts = (model: Model, act: Act, audience: Audience, least: Role): Verdict =>
  all(isAllowed(model, act, audience, least), surelyIf(!act.mayBeLost));

const channelExists = (model: Model, { created, audience }: Channel): Verdict =>
  created === undefined ? "yes" : counts(model, created, audience, "editor");

/** Posting, editing, pinning and changing the channel. */
export function mayPublish(model: Model, act: Act, channel: Channel): Verdict {
  const { audience, isAnnouncementOnly } = channel;
  const isOpen = not(holds(isAnnouncementOnly.during(act), Boolean));
  return all(
    any(channelExists(model, channel), "maybe"),
    isAllowed(model, act, audience, "editor"),
    any(isOpen, isAllowed(model, act, audience, "owner")),
  );
}

export const publishes = (model: Model, act: Act, channel: Channel): Verdict =>
  all(mayPublish(model, act, channel), surelyIf(!act.mayBeLost));

export const noteExists = (model: Model, note: Note): Verdict =>
  all(counts(model, note.created, note.audience, "editor"), not(endsTrue(note.isDeleted)));

/** Whether a line was accepted where it was written: in its note, or in a guest copy. */
export function lineCounts(model: Model, { act, link, note, wasSent }: Line): Verdict {
  const audience = link?.guests ?? note.audience;
  return all(isAllowed(model, act, audience, "editor"), surelyIf(wasSent || !act.mayBeLost));
}

/** Whether a link's host still keeps its guests' copy up to date. */
export function isLinkOpen(model: Model, { note, created, isRevoked }: Link): Verdict {
  const { person } = created.device;
  const keepsRole = (audience: Audience): Verdict =>
    surelyIf(audience.roleOf(person).since(created.sees).every(atLeast("editor")));
  return all(
    counts(model, created, note.audience, "editor"),
    hasRole(note.audience, person, "editor"),
    reads(model, note.audience, person),
    keepsRole(note.audience),
    keepsRole(model.workspace),
    not(endsTrue(isRevoked)),
    not(endsTrue(note.isTrashed)),
    // A short stay in the trash only pauses it.
    surelyIf(!note.isTrashed.ever.includes(true)),
    noteExists(model, note),
  );
}

/** Whether an address is free of the revocations that close it: its own, and those of devices. */
export function isUnrevoked(model: Model, invite: Invite): Verdict {
  const { created, isRevoked } = invite;
  const audience = model.links.find(({ invites }) => invites.includes(invite))?.note.audience;
  const isShared = (audience ?? model.workspace) === model.workspace;
  const ends = model.endings.map((act): Verdict => {
    if (created.sees.has(act)) return "no";
    // In a conversation, a guest link ends only if the target has ever been a participant.
    return surelyIf(isShared && act.sees.has(created) && !act.mayBeLost);
  });
  const closes = [...model.revocations].map(([{ person }, act]): Verdict => {
    // Nothing valid shows that the keys of a void ruling left the revoked device out.
    const mayRepeat = model.voidRulings.some((ruling) => !created.sees.has(ruling));
    if (created.sees.has(act)) return rotatesAtOnce(model, act) && !mayRepeat ? "no" : "maybe";
    const isOwn = person === created.device.person;
    const staysMember = !model.workspace.roleOf(person).since(act.sees).includes(undefined);
    return surelyIf(
      act.sees.has(created) && (isOwn || (isShared && staysMember && !act.mayBeLost)),
    );
  });
  return not(any(endsTrue(isRevoked), ...closes, ...ends));
}

/**
 * Whether the key rotation that ends links follows a revocation at once. Otherwise it waits for an
 * owner, or is repeated after a concurrent one.
 */
export function rotatesAtOnce(model: Model, revocation: Act): boolean {
  const isOrdered = (act: Act): boolean =>
    act.device === revocation.device || act.sees.has(revocation) || revocation.sees.has(act);
  const roles = model.workspace.roleOf(revocation.device.person).since(revocation.sees);
  return roles.every((role) => role === "owner") && model.rulings.every(isOrdered);
}
