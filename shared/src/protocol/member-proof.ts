/**
 * A member proof brings a space to a private relay without the operator's token. It is a signature
 * over the space's tag with the current read key of a space already admitted there, the sponsor.
 */
import { toHex, fromHex } from "../bytes/bytes.ts";
import { Writer } from "../bytes/writer.ts";
import { bytesOfId, type SpaceTag } from "../id/id.ts";

export const memberProofLabel = "skein/member-proof/1";

/** Access certificates in one `POST /spaces`. */
export const admittedChainMax = 512;

export interface MemberProof {
  readonly sponsor: SpaceTag;
  readonly signature: Uint8Array;
}

/** It needs no nonce: a replay can only admit the same space at the same relay. */
export const memberProofMessage = (
  origin: string,
  sponsor: SpaceTag,
  space: SpaceTag,
): Uint8Array<ArrayBuffer> =>
  new Writer().text(origin).raw(bytesOfId(sponsor)).raw(bytesOfId(space)).finish();

/** The value of the `Authorization` header. */
export const formatMemberProof = ({ sponsor, signature }: MemberProof): string =>
  `Skein-Member ${sponsor}.${toHex(signature)}`;

export function parseMemberProof(header: string): MemberProof | undefined {
  const [, sponsor, signature] =
    /^skein-member +([0-9a-f]{32})\.([0-9a-f]{128})$/.exec(header.toLowerCase()) ?? [];
  if (sponsor === undefined || signature === undefined) return undefined;
  return { sponsor: sponsor as SpaceTag, signature: fromHex(signature) };
}
