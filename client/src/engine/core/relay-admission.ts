/**
 * Registers a space with a relay that does not know it, using the operator's token or proof of
 * membership in another space.
 */
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import {
  admittedChainMax,
  formatMemberProof,
  memberProofLabel,
  memberProofMessage,
} from "@skein/shared/protocol/member-proof.ts";
import { type RelayOrigin, spacesAddress } from "../../transport/address.ts";
import { DeviceSettingsRecord } from "./device-settings.ts";
import type { Device } from "./device.ts";
import { lacksOldKeys, shownKeys } from "./key-record.ts";
import { type SpaceRecord, SpaceRecords } from "./space-records.ts";
import type { RelayAnswer } from "./leader-requests.ts";

export interface Candidate {
  readonly tag: SpaceTag;
  /** The space's first access certificate, or what `certificatesToBring` returns. */
  readonly certificate: Uint8Array;
}

const answerWithinMs = 10_000;

/**
 * Each key rotation adds an access certificate, and the connection handshake carries only the
 * newest. An empty relay needs a longer chain beforehand.
 */
function hasLongChain({ suite }: Device, record: SpaceRecord): boolean {
  const { length } = shownKeys(record).certificates;
  return (
    length > limits.certificatesMax && length <= admittedChainMax && !lacksOldKeys(suite, record)
  );
}

export const certificatesToBring = (device: Device, record: SpaceRecord): Uint8Array =>
  concatBytes(
    ...shownKeys(record).certificates.slice(0, hasLongChain(device, record) ? undefined : 1),
  );

export const rememberedToken = async (
  { kv }: Device,
  relay: RelayOrigin,
): Promise<string | undefined> => (await new DeviceSettingsRecord(kv).read()).spaceTokens?.[relay];

/**
 * Presents the operator's token. `founding` is certificate 0 of the space to register, or its whole
 * chain.
 */
// Untranslated: an HTTP header.
export const showToken = (
  device: Device,
  relay: RelayOrigin,
  token: string,
  founding: Uint8Array,
): Promise<RelayAnswer> => post(device, relay, `Bearer ${token}`, founding);

/**
 * Registers a conversation or a lobby (where join requests wait). Other people hold its keys,
 * so it is registered as a dependant of its parent even if the token is available.
 */
export async function bringWithin(
  device: Device,
  relay: RelayOrigin,
  space: Candidate,
  parent: SpaceTag,
  record: SpaceRecord,
): Promise<RelayAnswer> {
  const answer = await showMembership(device, relay, space, parent, record);
  const token = await rememberedToken(device, relay);
  if (answer.kind === "done" || token === undefined) return answer;
  if (answer.code !== codes.forbidden) return answer;
  await showToken(device, relay, token, certificatesToBring(device, record));
  return showMembership(device, relay, space, parent, record);
}

/**
 * Registers a space whose keys only this user has: the personal space, or one used to link devices.
 * Membership comes before the token, so that the operator sees the space as part of its group.
 */
export async function bringOwn(
  device: Device,
  relay: RelayOrigin,
  space: Candidate,
  maySponsor: (tag: SpaceTag) => boolean = () => true,
): Promise<RelayAnswer> {
  let answer = refused(codes.unknownSpace, "this device is in no space at that relay");
  for (const { key, value } of await new SpaceRecords(device.kv).all()) {
    if (answer.kind === "done") break;
    const { kind, left, removed, relays } = value;
    const isMember = kind === "shared" && left === undefined && removed === undefined;
    if (isMember && relays.includes(relay) && maySponsor(key)) {
      answer = await showMembership(device, relay, space, key, value);
    }
  }
  const token = await rememberedToken(device, relay);
  if (answer.kind === "done" || token === undefined) return answer;
  return showToken(device, relay, token, space.certificate);
}

async function showMembership(
  device: Device,
  relay: RelayOrigin,
  { tag, certificate }: Candidate,
  sponsor: SpaceTag,
  record: SpaceRecord,
): Promise<RelayAnswer> {
  const { suite } = device;
  const { secret } = await suite.signingPairFromSeed(shownKeys(record).seeds.read);
  const message = memberProofMessage(relay, sponsor, tag);
  const signature = await suite.sign(secret, memberProofLabel, message);
  return post(device, relay, formatMemberProof({ sponsor, signature }), certificate);
}

async function post(
  device: Device,
  relay: RelayOrigin,
  authorization: string,
  certificates: Uint8Array,
): Promise<RelayAnswer> {
  try {
    const status = await postCertificates(
      device,
      spacesAddress(relay),
      certificates,
      authorization,
    );
    // 404: the relay is open to everyone.
    if (status === 204 || status === 404) return { kind: "done", relay };
    if (status === 507) return refused(codes.quota, quotaDetail);
    return refused(codeByStatus.get(status) ?? codes.unavailable, `the relay answered ${status}`);
  } catch (error) {
    return refused(codes.unavailable, error instanceof Error ? error.message : String(error));
  }
}

/** Returns the HTTP status. Rejects if the relay cannot be reached. */
export async function postCertificates(
  device: Device,
  address: string,
  certificates: Uint8Array,
  authorization?: string,
): Promise<number> {
  const { status } = await device.platform.fetch(address, {
    method: "POST",
    headers: {
      ...(authorization && { authorization }),
      "content-type": "application/octet-stream",
    },
    body: certificates.slice(),
    credentials: "omit",
    referrerPolicy: "no-referrer",
    cache: "no-store",
    signal: device.scheduler.timeoutSignal(answerWithinMs),
  });
  return status;
}

const quotaDetail = "this space has reached the relay’s limit, SKEIN_MEMBER_SPACES";

const codeByStatus = new Map([
  [401, codes.unproven],
  [403, codes.forbidden],
  [429, codes.tooFast],
]);

export const refused = (code: number, detail: string): RelayAnswer => ({
  kind: "refused",
  code,
  detail,
});
