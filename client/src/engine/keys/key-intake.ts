/**
 * Accepts a space's new keys from the log or a relay, and chooses the key to write with. Each key
 * rotation starts an epoch. It has a signed certificate, and grants: the keys encrypted to each
 * device.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { numberOfRole } from "@skein/shared/crypto/access-keys.ts";
import type { EpochGrant } from "@skein/shared/crypto/epoch-grant.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { checkCertificates } from "@skein/shared/protocol/access.ts";
import {
  ancestryOfLast,
  chainLengthMax,
  type ChainLink,
  linksOf,
} from "@skein/shared/protocol/certificate-chain.ts";
import { verifyRotation } from "@skein/shared/protocol/rotation.ts";
import { type Epoch, type Epochs, untoldEpochs } from "@skein/shared/space/epochs.ts";
import {
  contentKeyFinder,
  contentKeyOf,
  decryptGrants,
  decryptOlder,
  decryptRotation,
  type OwnKeys,
} from "@skein/shared/space/rotation.ts";
import { decryptSkip } from "@skein/shared/space/skip-command.ts";
import { joinedKeys, writingKey } from "@skein/shared/space/writing-key.ts";
import { denialsAmong, nobody } from "@skein/shared/space/epoch-operation.ts";
import {
  hashOf,
  isTooFarAhead,
  knownCertificate,
  withContentKeys,
  withKeysAhead,
  withKeysOfRelay,
  withKeysToRead,
  withShown,
} from "../core/key-record.ts";
import { unsentRulings } from "./key-requests.ts";
import { recoveryKeys } from "./recovery-grants.ts";
import type { SignedEpochs } from "./signed-epochs.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceRecord } from "../core/space-records.ts";

export class KeyIntake {
  readonly #core: SpaceCore;
  readonly #signed: SignedEpochs;
  /** The number of grants tried for each epoch, by its hash. */
  readonly #tried = new Map<string, number>();
  /** The certificates of commands that each carry only part of a chain. */
  #pages: readonly ChainLink[] = [];
  /** The hash of a certificate from the log in whose place the relay has accepted another. */
  #lost: string | undefined;

  constructor(core: SpaceCore, signed: SignedEpochs) {
    this.#core = core;
    this.#signed = signed;
  }

  /**
   * Whether the keys that are `ahead` may be presented only once the relay has sent them too. A
   * removed device would stay on a rotation that lost, and a relay that it is the first to refill
   * would then refuse every member.
   */
  get awaitsRelay(): boolean {
    const record = this.#core.record.get();
    const { ahead, certificates, removed } = record;
    if (ahead === undefined) return false;
    const next = hashOf(this.#core.device.suite, certificates.at(-ahead.certificates));
    return removed !== undefined || next === this.#lost || isTooFarAhead(record);
  }

  get #own(): OwnKeys {
    const core = this.#core;
    const { device, deviceId } = core.identity();
    const [firstKey = new Uint8Array()] = core.record.get().contentKeys;
    return { device: deviceId, agreement: device.agreement, firstKey };
  }

  async learn(epochs: Epochs): Promise<void> {
    const core = this.#core;
    const { suite } = core.device;
    const keyOf = contentKeyFinder(suite, core.record.get().contentKeys);
    for (const epoch of epochs.all) {
      const given = epoch.held.get(this.#own.device);
      if (given === undefined || this.#tried.get(epoch.hash) === epoch.grants.length) continue;
      const { certificates, seeds } = core.record.get();
      const isNewest = epoch.hash === hashOf(suite, certificates.at(-1));
      const isMore = isNewest && numberOfRole[given] > numberOfRole[seeds.role];
      const isKnown = keyOf(epoch.certificate) !== undefined;
      if (isKnown && !isMore && !this.#follows(epoch)) continue;
      this.#tried.set(epoch.hash, epoch.grants.length);
      // Ignore forged epochs. Otherwise some devices would write with keys that others cannot read.
      if ((await this.#signed.isSigned(epochs, epoch)) === false) continue;
      const grant = await this.#open(epoch);
      if (grant === undefined) continue;
      if (isNewest) {
        await core.changeRecord((record) => ({ ...record, seeds: grant.seeds }));
      } else await this.#adopt(epochs, epoch, grant);
    }
  }

  async #open({ certificate, grants }: Epoch): Promise<EpochGrant | undefined> {
    const { device, tag } = this.#core;
    const opened = await decryptGrants(device.suite, tag, this.#own, certificate, grants);
    return typeof opened === "string" ? undefined : opened;
  }

  /** Whether the epoch may extend this device's certificate chain. */
  #follows({ n }: Epoch): boolean {
    const core = this.#core;
    return n > knownCertificate(core.device.suite, core.record.get().certificates.at(-1)).n;
  }

  /**
   * Adopts the epoch's keys as the newest if its certificate extends this device's chain. Otherwise
   * stores them for decryption only.
   */
  async #adopt(epochs: Epochs, epoch: Epoch, { seeds, contentKey }: EpochGrant): Promise<void> {
    const core = this.#core;
    const { suite } = core.device;
    const newest = knownCertificate(suite, core.record.get().certificates.at(-1));
    const certificates: Uint8Array[] = [];
    let at: Epoch | undefined = epoch;
    while (at !== undefined && at.n > newest.n) {
      certificates.unshift(at.certificate);
      at = epochs.get(at.previous);
    }
    const judged = await checkCertificates(suite, core.tag, certificates, newest);
    const isOurs = core.logsOf(core.replica).includes(epoch.since.id.replica);
    await core.changeRecord((record) => {
      if (hashOf(suite, record.certificates.at(-1)) !== hashOf(suite, newest.bytes)) return record;
      const contentKeys = [contentKey];
      return judged.kind === "accepted" && judged.news
        ? withKeysAhead(record, { certificates, seeds, contentKeys }, isOurs)
        : withKeysToRead(record, contentKeys);
    });
  }

  /**
   * Chooses the write key. After concurrent rotations, devices write with a key combined from
   * theirs, so this also derives the combinations that others may have used.
   */
  async choose(epochs: Epochs, isAtRelay: boolean): Promise<void> {
    const core = this.#core;
    const { suite } = core.device;
    const { certificates, contentKeys } = core.record.get();
    // Keys that came from a relay and are not in the log yet must be assumed known to every former
    // member.
    const logged = await this.#signed.among(epochs, isAtRelay);
    const chain = [...logged, ...untoldEpochs(suite, certificates, logged)];
    // An invite omits old certificates. Until the log has filled that gap, keys before it would look like rivals
    // of the newest, and be combined into a key that nobody else derives.
    const afterGap = certificates[1] === undefined ? 1 : knownCertificate(suite, certificates[1]).n;
    const isWhole = afterGap === 1 || logged.some(({ n }) => n >= afterGap - 1);
    const all = isWhole ? chain : chain.filter(({ n }) => n >= afterGap);
    const membership = core.membership.get();
    const wanted = writingKey(suite, membership, all, contentKeys);
    const joined = joinedKeys(suite, all, contentKeys, undefined, membership);
    const isKnown = (each: Uint8Array) => contentKeys.some((known) => equalBytes(known, each));
    const news = joined.filter((each) => !isKnown(each));
    const last = contentKeys.at(-1);
    if (wanted === undefined || last === undefined) return;
    if (equalBytes(wanted, last) && news.length === 0) return;
    // Newer keys may have arrived in the meantime, which triggers another run.
    const isSame = (record: SpaceRecord) =>
      hashOf(suite, record.certificates.at(-1)) === hashOf(suite, certificates.at(-1));
    await core.changeRecord((record) =>
      isSame(record) ? withContentKeys(record, [...news, wanted]) : withKeysToRead(record, news),
    );
  }

  /** A long chain arrives in several commands. This is empty until the last has arrived. */
  #completed(certificates: readonly Uint8Array[]): readonly Uint8Array[] {
    const links = linksOf(this.#core.device.suite, certificates);
    if (ancestryOfLast(links).length === certificates.length) return certificates;
    this.#pages = [...this.#pages, ...links].slice(-chainLengthMax);
    const chain = ancestryOfLast(this.#pages);
    const start = chain.findIndex(({ n }) => n === links[0]?.n);
    return start < 0 ? [] : chain.slice(start).map(({ bytes }) => bytes);
  }

  async take(bytes: Uint8Array): Promise<void> {
    const core = this.#core;
    const { suite } = core.device;
    const rotation = await verifyRotation(suite, core.tag, bytes);
    const record = core.record.get();
    if (isRefusal(rotation)) return;
    const certificates = this.#completed(rotation.certificates);
    const first = parseAccessCertificate(certificates[0] ?? new Uint8Array());
    if (isMalformed(first)) return;
    const known = record.certificates.map((each) => knownCertificate(suite, each));
    const at = known.findIndex(({ hash }) => equalBytes(hash, first.previous));
    const from = known[at];
    const before = from && contentKeyOf(suite, from.bytes, record.contentKeys);
    const newest = hashOf(suite, certificates.at(-1));
    // If the log already supplied these keys, they only need to be presented to the relay. Later
    // ones wait for its next refusal, because they may have lost to another rotation.
    const count = known.findIndex(({ hash }) => toHex(hash) === newest) + 1;
    const isFromLog = count > 0 && !this.awaitsRelay;
    const hasLater = record.ahead !== undefined && count < known.length;
    if (from === undefined || before === undefined || (isFromLog && !hasLater)) return;
    const handed = await decryptRotation(suite, before, rotation);
    if (handed === undefined || handed.grants.length + handed.gone.length === 0) return;
    const judged = await checkCertificates(suite, core.tag, certificates, from);
    if (judged.kind === "refused") return;
    const next = known[at + 1];
    if (next && toHex(next.hash) !== hashOf(suite, certificates[0])) this.#lost = toHex(next.hash);
    const own = this.#own;
    const last = certificates.at(-1) ?? new Uint8Array();
    const adopt = async (grant: EpochGrant, older: readonly Uint8Array[]): Promise<void> => {
      const coming = {
        certificates: certificates.map((each) => each.slice()),
        seeds: grant.seeds,
        contentKeys: [...older, grant.contentKey],
      };
      this.#pages = [];
      await core.changeRecord((each) =>
        count > 0 ? withShown(each, count, coming.seeds) : withKeysOfRelay(each, at, coming),
      );
    };
    if (handed.older[0]?.recipient === nobody) {
      // A removed device would try every grant of a skip command at each key request.
      if (record.removed !== undefined) return;
      const owns = [own, (await recoveryKeys(core, own.firstKey)) ?? []].flat();
      const opened = await decryptSkip(suite, core.tag, owns, last, handed);
      return opened && adopt(opened, opened.skipped);
    }
    let grant = await decryptGrants(suite, core.tag, own, last, handed.grants);
    const denials = denialsAmong(handed.grants);
    const isRevoked = denials.some(
      ({ device, reason }) => device === own.device && reason !== "outdated",
    );
    const recovery =
      grant === "none" && !isRevoked ? await recoveryKeys(core, own.firstKey) : undefined;
    if (recovery) grant = await decryptGrants(suite, core.tag, recovery, last, handed.grants);
    if (typeof grant === "string") {
      if (isFromLog || (!isRevoked && !handed.gone.includes(core.me))) return;
      // Do not accept being removed yet: the author of these keys may not have seen this device's
      // unsent removal or demotion of them. A refused key request has no grants at all, and is
      // final.
      if (handed.grants.length > 0 && (await unsentRulings(core)).length > 0) return;
      // A new invite may have supplied later keys in the meantime. Until its join is written, owners
      // list this member as gone, so only the refusal of a request made with those keys counts.
      const isFinal = (each: SpaceRecord): boolean =>
        isRevoked
          ? knownCertificate(suite, each.certificates.at(-1)).n < knownCertificate(suite, last).n
          : handed.grants.length === 0 &&
            hashOf(suite, each.certificates.at(-1)) === toHex(from.hash);
      const isSuperseded = (each: SpaceRecord): boolean =>
        "isAgain" in each.admission && !isFinal(each);
      await core.changeRecord((each) =>
        isSuperseded(each) ? each : { ...each, removed: each.removed ?? { by: undefined } },
      );
      return;
    }
    await adopt(grant, await decryptOlder(suite, core.tag, own, handed.older));
  }
}
