/** Sends a relay the certificates that do not fit in a hello (docs/protocol/access.md). */
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import type { ChainLink } from "@skein/shared/protocol/certificate-chain.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { admittedChainMax } from "@skein/shared/protocol/member-proof.ts";
import { type RelayOrigin, spacesAddress } from "../../transport/address.ts";
import type { SpaceCore } from "./space-core.ts";
import type { RelayAnswer } from "./leader-requests.ts";
import { postCertificates } from "./relay-admission.ts";
import { logMissingCertificates, wholeChain } from "./whole-chain.ts";

const rateLimitMs = 61_000;

/** Whether the relay accepts these consecutive certificates. Undefined if it is unavailable. */
export async function offerCertificates(
  { device, tag }: SpaceCore,
  relay: RelayOrigin,
  certificates: Uint8Array,
): Promise<boolean | undefined> {
  const address = `${spacesAddress(relay)}/${tag}/certificates`;
  const send = (): Promise<number | undefined> =>
    postCertificates(device, address, certificates).catch(() => undefined);
  let status = await send();
  // Starting again later would never get past the rate limit with a long chain.
  if (status === 429 && (await device.scheduler.sleep(rateLimitMs))) status = await send();
  return status === undefined || status === 429 || status >= 500 ? undefined : status === 204;
}

/**
 * Brings a relay that is empty, or was restored from an old backup, within a hello of the newest
 * certificate. Undefined if that has to be tried again.
 * @param register registers the space with the first certificates of its chain.
 */
export async function advanceRelay(
  core: SpaceCore,
  relay: RelayOrigin,
  register: (certificates: Uint8Array) => Promise<RelayAnswer | undefined>,
): Promise<RelayAnswer | undefined> {
  const chain = await wholeChain(core);
  const pages = pagesOf(chain);
  let answer = chain[0]?.n === 0 && pages[0] ? await register(pages[0]) : undefined;
  for (const page of pages) {
    const isAccepted = await offerCertificates(core, relay, page);
    if (isAccepted === undefined) return answer?.kind === "refused" ? answer : undefined;
    if (isAccepted) answer = { kind: "done", relay };
  }
  return answer;
}

/**
 * Makes sure that the log and the relay have the space's earlier certificates, which a returning
 * member needs. False if the relay is unavailable.
 */
export async function preserveChain(core: SpaceCore, relay: RelayOrigin): Promise<boolean> {
  await logMissingCertificates(core);
  const chain = (await wholeChain(core)).filter(({ n }) => n > 0);
  if (chain[0] === undefined) return true;
  const hasOldest = await offerCertificates(core, relay, chain[0].bytes);
  if (hasOldest !== false) return hasOldest === true;
  // Each page is vouched for by the one after it.
  for (const page of pagesOf(chain).toReversed()) {
    const isAccepted = await offerCertificates(core, relay, page);
    if (isAccepted !== true) return isAccepted === false;
  }
  return true;
}

/** Pages overlap, because a relay ignores one that ends within a hello of its own certificate. */
function pagesOf(chain: readonly ChainLink[]): Uint8Array[] {
  const overlap = limits.certificatesMax;
  const pages: Uint8Array[] = [];
  for (let at = 0; at === 0 || at + overlap < chain.length; at += admittedChainMax - overlap) {
    pages.push(concatBytes(...chain.slice(at, at + admittedChainMax).map(({ bytes }) => bytes)));
  }
  return pages;
}
