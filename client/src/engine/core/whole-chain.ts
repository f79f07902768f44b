/**
 * Completes a space's certificate chain from its log. An invite carries only the first and the
 * newest certificates, but an empty relay and a returning member need those in between.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { accessCertificateBytes } from "@skein/shared/protocol/access-certificate.ts";
import { checkCertificates } from "@skein/shared/protocol/access.ts";
import {
  ancestryOfLast,
  type ChainLink,
  linksOf,
} from "@skein/shared/protocol/certificate-chain.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import { encodeSetting, understandSetting } from "@skein/shared/space/setting.ts";
import type { SpaceCore } from "./space-core.ts";
import { lacksOldKeys, shownKeys } from "./key-record.ts";

const settingPrefix = "certificate/";
const settingsPerEntryMax = 64;

/** The consecutive certificates up to the one presented to relays, as far back as they are known. */
export async function wholeChain(core: SpaceCore): Promise<readonly ChainLink[]> {
  const { suite } = core.device;
  const record = core.record.get();
  const own = linksOf(suite, shownKeys(record).certificates);
  if (!lacksOldKeys(suite, record)) return own;
  const all = [...(await loggedCertificates(core)), ...own];
  const copies = Map.groupBy(all, ({ hash }) => toHex(hash));
  const chain = ancestryOfLast(all);
  // A hash does not cover the signature, so any writer can log a copy with a wrong one.
  for (const [at, link] of chain.entries()) {
    const parent = chain[at - 1];
    for (const copy of copies.get(toHex(link.hash)) ?? []) {
      if (parent === undefined || equalBytes(copy.bytes, link.bytes)) continue;
      const verdict = await checkCertificates(suite, core.tag, [copy.bytes], parent);
      if (verdict.kind === "accepted") chain[at] = copy;
    }
  }
  return chain;
}

/**
 * Logs the certificates that reached this device only through a relay, because their author lost
 * authority. Later members could not complete the chain otherwise. Call it only when caught up.
 */
export async function logMissingCertificates(core: SpaceCore): Promise<void> {
  const logged = new Set((await loggedCertificates(core)).map(({ bytes }) => toHex(bytes)));
  const own = linksOf(core.device.suite, shownKeys(core.record.get()).certificates);
  // The entries of the newest rotations may still be on their way.
  const lastLogged = own.findLastIndex(({ bytes }) => logged.has(toHex(bytes)));
  const settings = own
    .slice(1, lastLogged + 1)
    .filter(({ bytes }) => !logged.has(toHex(bytes)))
    .map(({ n, bytes }) => encodeSetting({ key: settingPrefix + n, value: bytes }));
  for (let at = 0; at < settings.length; at += settingsPerEntryMax) {
    await core.append(core.documents.settings, () => settings.slice(at, at + settingsPerEntryMax));
  }
}

async function loggedCertificates({ device, tag, documents }: SpaceCore): Promise<ChainLink[]> {
  const certificates: Uint8Array[] = [];
  for (const { kind, payload } of await device.models.operations(tag, documents.membership)) {
    if (kind === membershipKinds.epoch) certificates.push(payload.slice(0, accessCertificateBytes));
  }
  for (const operation of await device.models.operations(tag, documents.settings)) {
    const setting = understandSetting(operation);
    if (setting.kind !== "known" || !setting.op.key.startsWith(settingPrefix)) continue;
    if (setting.op.value !== undefined) certificates.push(setting.op.value);
  }
  return linksOf(device.suite, certificates);
}
