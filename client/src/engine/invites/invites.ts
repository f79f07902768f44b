/**
 * Creates and redeems invites: creating a link and uploading its encrypted bundle to the relay,
 * previewing a link without using it up, and joining with its keys. Requests carry the hash of the
 * link's code, never its secret. No part of a link is logged.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { seedBytes, seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import type { Env } from "@skein/shared/env.ts";
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { decodeHandCode, encodeHandCode, parseHandCode } from "@skein/shared/sync/hand-code.ts";
import { type AccessStatement } from "@skein/shared/protocol/access-certificate.ts";
import { verifyCertificateChain } from "@skein/shared/protocol/access.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { inviteVersion } from "@skein/shared/protocol/relay-reports.ts";
import { parseEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import {
  lobbyOf,
  type LobbyKeys,
  lobbySetting,
  encodeLobbyKeys,
  newLobbyKeys,
} from "@skein/shared/space/asking.ts";
import { encodeSetting } from "@skein/shared/space/setting.ts";
import {
  type AskingAt,
  type BundleRefusal,
  type InviteKeys,
  type InvitePreview as BundlePreview,
  decryptKeys,
  decryptPreview,
  encryptKeys,
  encryptPreview,
} from "@skein/shared/space/invite-bundle.ts";
import {
  formatInviteLink,
  inviteCodeHash,
  type InviteLink as ParsedLink,
  type InviteToken,
  newInviteToken,
  parseInviteLink,
} from "@skein/shared/space/invite-link.ts";
import {
  formatHandInvite,
  type HandInvite,
  parseHandInvite,
} from "@skein/shared/space/hand-invite.ts";
import { type InviteId, inviteId } from "@skein/shared/space/membership-operation.ts";
import { seedsFit } from "@skein/shared/space/rotation.ts";
import { invitableRole, mayInvite } from "@skein/shared/space/membership.ts";
import { t } from "../../language/t.ts";
import {
  inviteAddress,
  type RelayOrigin,
  relayName,
  relayOrigin,
} from "../../transport/address.ts";
import { outdatedIn } from "../../transport/relay-reports.ts";
import type { InviteLink, InviteOptions, InvitePreview, InviteRefusal } from "../api/invites.ts";
import type { Role } from "../api/members.ts";
import type { HandAnswer } from "../api/sync.ts";
import type { Device } from "../core/device.ts";
import { addressesToHand, keysToHand } from "../core/key-record.ts";
import type { LeaderLink } from "../core/leader-link.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { OwnIdentity } from "../core/identity.ts";
import type { SpaceRecord } from "../core/space-records.ts";
import { rejoin } from "./rejoin.ts";
import {
  bringWithin,
  certificatesToBring,
  rememberedToken,
  showToken,
} from "../core/relay-admission.ts";
import { currentName, hostsGuests } from "../core/space-kind.ts";
import { shownMs } from "../core/shown-ms.ts";
import { readmissionMark } from "@skein/shared/space/readmitted-invites.ts";
import { naming } from "@skein/shared/space/replacement.ts";
import { handRequest, inviteRequest, uninviteRequest } from "../core/leader-requests.ts";
import type { Observable } from "../../platform/observable.ts";
import type { PersonalSettings } from "../core/settings.ts";

/** The relay's maximum lifetime, less a day for clock skew. */
const relayLifeMsMax = limits.inviteLifeMsMax - 86_400_000;
/** A reachable relay replies well within this time. */
const fetchWithinMs = 10_000;
const waitMs = { unstated: 10_000, max: 300_000, spread: 2_000 };

/** Follows the name in a guest link's preview. It is an invisible character. */
const noteMark = "\u2063";

const onlyOwners = t("only owners can invite to this space");

export type Failed = { readonly kind: "failed"; readonly detail: string };

// Creating invites

export async function createInvite(
  core: SpaceCore,
  link: LeaderLink,
  options: InviteOptions,
): Promise<InviteLink | Failed> {
  const { device, tag } = core;
  const { env } = device;
  await core.ready;
  const { members } = core.membership.get();
  const own = members.get(core.me)?.role ?? core.record.get().seeds.role;
  if (!mayInvite(own, options.role)) {
    return { kind: "failed", detail: `as ${own} you cannot invite an ${options.role}` };
  }
  const greatest = invitableRole(core.membership.get(), core.me, own);
  if (greatest === undefined) return { kind: "failed", detail: onlyOwners };
  // An ordinary owner's link admits an editor, whom the primary owner can promote.
  const role = options.role === "owner" ? greatest : options.role;
  const { expiresMs, asks = false } = options;
  // An owner approves each requester, so there is no use limit.
  const uses = asks ? undefined : options.uses;
  const encrypted = await encryptInvite(core, role, expiresMs, {
    asks,
    replaces: options.replaces,
  });
  const { token, inviteSeed: seed, codeHash, publicKey, preview, keys, lobbyKeys } = encrypted;
  const underKeys = core.record.get().certificates.length;
  // Upload first: the link is useless without the relay, and a failure then leaves nothing in the
  // log.
  const answer = await link.ask(inviteRequest, tag, {
    codeHash,
    expiresMs: expiryAtRelay(env, expiresMs),
    uses: uses ?? 0,
    preview,
    keys,
  });
  if (answer.kind === "refused") return { kind: "failed", detail: answer.detail };
  const id = inviteId(publicKey);
  // A private relay lets a space register its conversations only after seeing the operator's token
  // for it. An upgraded relay has not yet, if the space had no invites. Guests get no such right.
  const spaceToken = await rememberedToken(device, answer.relay);
  if (spaceToken !== undefined && core.record.get().within === undefined) {
    await showToken(
      device,
      answer.relay,
      spaceToken,
      certificatesToBring(device, core.record.get()),
    );
  }
  if (lobbyKeys !== undefined) {
    const brought = await bringLobby(device, answer.relay, lobbyKeys, core);
    if (brought.kind === "refused") {
      await link.ask(uninviteRequest, tag, { codeHash });
      return { kind: "failed", detail: brought.detail };
    }
    await publishJoinRequestKeys(core, id, lobbyKeys);
  }
  const mark = [...readmissionMark(core.membership.get(), core.me), ...naming(options.replaces)];
  await core.appendMembership({ kind: "invite", publicKey, role, expiresMs, uses, codeHash }, mark);
  const url = formatInviteLink(answer.relay, token);
  // A link that needs approval admits nobody by itself, so its seed is not kept.
  const made = {
    invite: id,
    url,
    underKeys,
    spaceName: encrypted.spaceName,
    version: inviteVersion(preview),
    ...(asks ? { asks } : { seed }),
  };
  await core.changeRecord((record) => ({ ...record, links: [...record.links, made] }));
  return { kind: "link", id, url };
}

/**
 * Publishes the keys that decrypt a link's join requests (`LobbyKeys`), so that other owners' devices
 * receive them too.
 */
export const publishJoinRequestKeys = (core: SpaceCore, invite: InviteId, lobbyKeys: LobbyKeys) =>
  core.append(core.documents.settings, () => [
    encodeSetting({ key: lobbySetting(invite), value: encodeLobbyKeys(lobbyKeys) }),
  ]);

/**
 * Registers a link's lobby (where join requests wait), which requesters cannot do on a private
 * relay. `parent` is the space that they ask to join.
 */
export async function bringLobby(
  device: Device,
  relay: RelayOrigin,
  { secret }: LobbyKeys,
  parent?: SpaceCore,
) {
  const lobby = await lobbyOf(device.suite, secret);
  return parent === undefined
    ? showToken(device, relay, (await rememberedToken(device, relay)) ?? "", lobby.certificate)
    : bringWithin(device, relay, lobby, parent.tag, parent.record.get());
}

/** A relay stores no invite forever. One without an expiry must be recreated after a year. */
export const expiryAtRelay = ({ clock }: Env, expiresMs: number | undefined): number =>
  Math.min(expiresMs ?? Number.POSITIVE_INFINITY, clock.now() + relayLifeMsMax);

const byHandLifeMs = 3_600_000;

/**
 * Creates a single-use invite to pass on by hand, without a relay. The invitee replies with a code.
 */
export async function inviteByHand(core: SpaceCore, link: LeaderLink): Promise<HandAnswer> {
  await core.ready;
  const membership = core.membership.get();
  if (membership.onlyOwnersInvite === true && membership.members.get(core.me)?.role !== "owner")
    throw new Error(onlyOwners);
  const offer = await link.ask(handRequest, core.tag, undefined);
  if (offer.kind !== "code") return offer;
  const { env } = core.device;
  const expiresMs = env.clock.now() + byHandLifeMs;
  const { token, codeHash, publicKey, preview, keys } = await encryptInvite(
    core,
    "editor",
    expiresMs,
  );
  const uses = 1;
  await core.appendMembership(
    { kind: "invite", publicKey, role: "editor", expiresMs, uses, codeHash },
    readmissionMark(membership, core.me),
  );
  const carried = parseHandCode(offer.code);
  if (typeof carried === "string")
    // Untranslated: an error for developers.
    throw new Error(`The connection offer could not be parsed: ${carried}.`);
  const code = formatHandInvite({ token, preview, keys, offer: encodeHandCode(carried) });
  return { kind: "code", code };
}

export interface EncryptInviteOptions {
  /** The existing token, when an invite is uploaded again. */
  readonly token?: InviteToken;
  readonly inviteSeed?: Uint8Array | undefined;
  /** The link needs approval, and contains no keys. */
  readonly asks?: boolean;
  /** The member whom the link brings back. */
  readonly replaces?: MemberId | undefined;
  /** Content keys to omit. */
  readonly without?: readonly Uint8Array[];
}

/** Encrypts an invite's preview and the space's keys with the invite's secret. */
export async function encryptInvite(
  core: SpaceCore,
  role: Role,
  expiresMs: number | undefined,
  made: EncryptInviteOptions = {},
) {
  const { suite, env } = core.device;
  const record = core.record.get();
  const { seeds, relays, certificates } = record;
  const { without = [] } = made;
  const contentKeys = record.contentKeys.filter(
    (key) => !without.some((each) => equalBytes(each, key)),
  );
  const token = made.token ?? newInviteToken(env.random);
  const inviteSeed = made.inviteSeed ?? env.random.bytes(seedBytes);
  const lobbyKeys = made.asks === true ? newLobbyKeys(env.random) : undefined;
  const agreement = lobbyKeys && (await suite.agreementPairFromSeed(lobbyKeys.agreementSeed));
  const { publicKey } = await suite.signingPairFromSeed(inviteSeed);
  const name = currentName(core);
  const preview = await encryptPreview(suite, env.random, token, {
    spaceName: hostsGuests(core) ? name + noteMark : name,
    inviterName: core.identity().name,
    returningName: made.replaces && core.nameOf(made.replaces),
    role,
    expiresMs,
    ...(lobbyKeys &&
      agreement && { asking: { secret: lobbyKeys.secret, requestKey: agreement.publicKey } }),
  });
  const keys =
    lobbyKeys === undefined
      ? await encryptKeys(suite, env.random, token, {
          seeds: seedsForRole(seeds, role),
          ...keysToHand({ certificates, contentKeys }),
          inviteSeed,
          addresses: addressesToHand(relays),
        })
      : new Uint8Array();
  const codeHash = inviteCodeHash(suite, token.code);
  // Nobody joins with this key, so it can show members that the link needs approval (link-endings.ts).
  if (lobbyKeys !== undefined) publicKey.set(codeHash);
  return { token, inviteSeed, codeHash, publicKey, preview, keys, lobbyKeys, spaceName: name };
}

// Redeeming invites

export interface FoundInvite {
  readonly preview: InvitePreview;
  readonly link: ParsedLink;
  readonly relay: RelayOrigin;
  /** The encrypted keys of a manual invite, which no relay stores. */
  readonly keys?: Uint8Array;
  /** Where to send a join request, if the link needs approval. */
  readonly asking?: AskingAt | undefined;
}

/** Previews an invite without using it up. */
export async function findInvite(
  device: Device,
  cores: readonly SpaceCore[],
  text: string,
): Promise<FoundInvite | InviteRefusal> {
  const carried = parseHandInvite(text);
  if (typeof carried === "string") return refusal(carried, "");
  if (carried !== undefined) return readManualInvite(device, cores, carried);
  const link = parseInviteLink(text);
  if (link.kind === "refusal") {
    return link.reason === "not a link"
      ? refusal("not a link", "")
      : refusal("damaged", link.reason === "incomplete" ? "its end is missing" : "");
  }
  let relay = link.origin === undefined ? device.relay : relayOrigin(link.origin);
  if (relay === undefined) return refusal("damaged", "its address cannot be read");
  const codeHash = inviteCodeHash(device.suite, link.code);
  let encrypted = await request(device, relay, codeHash, "GET");
  if (!(encrypted instanceof Uint8Array) && encrypted.reason === "other host unreachable") {
    // The link may date from before the space moved here.
    const here = await request(device, device.relay, codeHash, "GET");
    if (here instanceof Uint8Array) [encrypted, relay] = [here, device.relay];
  }
  if (!(encrypted instanceof Uint8Array)) return encrypted;
  const opened = await decryptPreview(device.suite, link, encrypted);
  if (typeof opened === "string") return refusalOfBundle(opened);
  const mine = spaceOfCode(cores, codeHash, opened);
  if (typeof mine === "object") return mine;
  return { preview: previewOf(opened, mine, relay), link, relay, asking: opened.asking };
}

async function readManualInvite(
  device: Device,
  cores: readonly SpaceCore[],
  { token, preview, keys, offer }: HandInvite,
): Promise<FoundInvite | InviteRefusal> {
  // The preview decrypts even if the text is truncated, so check the connection offer at its end.
  const code = decodeHandCode(offer);
  if (typeof code === "string") return refusal(code, "");
  if (isMalformed(parseEphemeral(code.ephemeral))) return refusal("damaged", "its end is missing");
  const opened = await decryptPreview(device.suite, token, preview);
  if (typeof opened === "string") return refusalOfBundle(opened);
  // No relay enforces this invite's expiry.
  if ((opened.expiresMs ?? Number.POSITIVE_INFINITY) < device.env.clock.now()) {
    return refusal("expired or used up", "");
  }
  const mine = spaceOfCode(cores, inviteCodeHash(device.suite, token.code), opened);
  if (typeof mine === "object") return mine;
  const link = { kind: "invite link", origin: undefined, ...token } as const;
  const { relay } = device;
  return { preview: { ...previewOf(opened, mine, relay), relay: undefined }, link, relay, keys };
}

/** The record of a space that this device is about to join, without its replica. */
export interface Entrance {
  readonly tag: SpaceTag;
  readonly record: Omit<SpaceRecord, "replica">;
}

interface Spaces {
  readonly personal: Observable<PersonalSettings | undefined>;
  readonly entry: {
    join(tag: SpaceTag, record: Entrance["record"], me: OwnIdentity): Promise<boolean>;
  };
  space(tag: SpaceTag): { readonly core: SpaceCore } | undefined;
}

/** Adds the invite's space to the device, unless it is there already. */
export async function acceptInvite(
  device: Device,
  held: Spaces,
  identity: OwnIdentity,
  found: FoundInvite,
): Promise<SpaceTag | InviteRefusal> {
  if (found.preview.mine !== undefined) return found.preview.mine;
  if (found.preview.asks)
    return refusal("unknown or revoked", "this link only allows requesting to join");
  const entrance = await redeemInvite(device, found);
  if ("kind" in entrance) return entrance;
  const { tag } = entrance;
  const core = held.space(tag)?.core;
  if (core !== undefined) {
    const reason = await rejoin(core, entrance.record, held.personal.get()?.core);
    return reason === undefined ? tag : refusal(reason, "");
  }
  const isJoined = await held.entry.join(tag, entrance.record, identity);
  if (!isJoined) return refusal("damaged", "it leads to a personal space");
  return tag;
}

/** Fetches the keys, which counts as one use. */
async function redeemInvite(
  device: Device,
  { preview, link, relay, keys: carried }: FoundInvite,
): Promise<Entrance | InviteRefusal> {
  const { suite } = device;
  const codeHash = inviteCodeHash(suite, link.code);
  const encrypted = carried ?? (await request(device, relay, codeHash, "POST"));
  if (!(encrypted instanceof Uint8Array)) return encrypted;
  const keys = await decryptKeys(suite, link, encrypted);
  if (typeof keys === "string") return refusalOfBundle(keys);
  // No relay served a manual invite, so the members may not use this page's relay.
  const isElsewhere = carried !== undefined && !keys.addresses.includes(relay);
  const theirs = isElsewhere ? relayOrigin(keys.addresses[0] ?? "") : undefined;
  return entranceOf(device, keys, theirs ?? relay, preview.space);
}

/** @param relay one that is known to be reachable from this device. */
export async function entranceOf(
  device: Device,
  keys: InviteKeys,
  relay: RelayOrigin,
  name: string,
): Promise<Entrance | InviteRefusal> {
  const { suite, env } = device;
  const { seeds, certificates, contentKeys, inviteSeed } = keys;
  const chain = await verifyCertificateChain(suite, certificates);
  if (chain.kind === "refused") return refusal("damaged", chain.words);
  if (!(await fits(device, keys, chain.newest))) {
    return refusal("damaged", "its keys do not open the space");
  }
  // The bundle's arrays are views of the response buffer, so the record stores copies.
  const copies = (list: readonly Uint8Array[]) => list.map((bytes) => bytes.slice());
  return {
    tag: chain.space,
    record: {
      kind: "shared",
      name,
      certificates: copies(certificates),
      contentKeys: copies(contentKeys),
      seeds: copySeeds(seeds),
      relays: relaysOf(relay, keys.addresses),
      admission: { kind: "joiner", inviteSeed: inviteSeed.slice() },
      sinceMs: env.clock.now(),
      links: [],
    },
  };
}

export const refusal = (reason: InviteRefusal["reason"], detail: string): InviteRefusal => ({
  kind: "refusal",
  reason,
  detail,
});

const previewOf = (
  { spaceName, inviterName, returningName, role, expiresMs, asking }: BundlePreview,
  mine: SpaceTag | undefined,
  relay: RelayOrigin,
): InvitePreview => ({
  kind: "invite",
  space: spaceName,
  ...(spaceName.endsWith(noteMark) && { space: spaceName.slice(0, -1), isNote: true }),
  inviter: inviterName,
  ...(returningName && { returningName }),
  role,
  expiresMs: expiresMs && shownMs(expiresMs),
  mine,
  asks: asking !== undefined,
  relay: relayName(relay),
});

/**
 * Every member knows the hashes of their space's codes. A removed member knows only those from
 * before the removal, which readmit nobody without approval.
 */
function spaceOfCode(
  cores: readonly SpaceCore[],
  codeHash: Uint8Array,
  { asking }: BundlePreview,
): SpaceTag | InviteRefusal | undefined {
  const own = cores.find((core) =>
    core.membership.get().invites.some((invite) => equalBytes(invite.codeHash, codeHash)),
  );
  if (own?.record.get().removed === undefined) return own?.tag;
  return asking === undefined ? refusal("removed", "") : undefined;
}

async function request(
  device: Device,
  relay: RelayOrigin,
  codeHash: Uint8Array,
  method: "GET" | "POST",
): Promise<Uint8Array | InviteRefusal> {
  const { platform, env, relay: own } = device;
  try {
    const response = await platform.fetch(inviteAddress(relay, toHex(codeHash)), {
      method,
      // Reveal as little as possible to the relay.
      credentials: "omit",
      referrerPolicy: "no-referrer",
      cache: "no-store",
      signal: device.scheduler.timeoutSignal(fetchWithinMs),
    });
    const outdated = outdatedIn(response);
    if (outdated !== undefined)
      return refusal(outdated === "local" ? "newer version" : "relay outdated", relayName(relay));
    const seconds = Number(response.headers.get("retry-after"));
    // Jitter keeps a group of devices from retrying at the same moment.
    const retryAfterMs = (): number =>
      (seconds > 0 ? Math.min(seconds * 1_000, waitMs.max) : waitMs.unstated) +
      env.random.fraction() * waitMs.spread;
    if (response.status === 503 && seconds > 0) {
      return { ...refusal("relay unreachable", "it answered 503"), retryAfterMs: retryAfterMs() };
    }
    switch (response.status) {
      case 200:
        return new Uint8Array(await response.arrayBuffer());
      case 404:
        return refusal("unknown or revoked", "");
      case 410:
        return refusal("expired or used up", "");
      case 429:
        return { ...refusal("too fast", ""), retryAfterMs: retryAfterMs() };
      default:
        return refusal("relay unreachable", `it answered ${response.status}`);
    }
  } catch (error) {
    // The content security policy lets the page reach only the relays that its host lists.
    if (relay !== own) return refusal("other host unreachable", relayName(relay));
    return refusal("relay unreachable", error instanceof Error ? error.message : String(error));
  }
}

const refusalOfBundle = (fault: BundleRefusal): InviteRefusal =>
  refusal(fault, fault === "damaged" ? "its secret does not fit" : "");

/**
 * Whether the seeds match the newest certificate. Otherwise the device would store a space that it
 * cannot open.
 */
export const fits = (
  { suite }: Device,
  { seeds }: InviteKeys,
  newest: AccessStatement,
): Promise<boolean> => seedsFit(suite, seeds, newest);

export function copySeeds(seeds: InviteKeys["seeds"]): InviteKeys["seeds"] {
  const read = seeds.read.slice();
  if (seeds.role === "reader") return { role: "reader", read };
  const write = seeds.write.slice();
  if (seeds.role === "editor") return { role: "editor", read, write };
  return { role: "owner", read, write, admin: seeds.admin.slice() };
}

/**
 * The relay that served the link goes first, since it is known to be reachable. Others may be
 * private hosts.
 */
function relaysOf(served: RelayOrigin, addresses: readonly string[]): RelayOrigin[] {
  const relays = new Set([served]);
  for (const address of addresses) {
    const origin = relayOrigin(address);
    if (origin !== undefined) relays.add(origin);
  }
  return [...relays];
}
