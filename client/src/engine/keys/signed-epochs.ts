/**
 * Determines which key rotations (epochs) in the log are authentic. Any writer can announce one. It
 * is authentic if a chain of signatures leads to its certificate from one that this device has.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { checkCertificates } from "@skein/shared/protocol/access.ts";
import type { Epoch, Epochs } from "@skein/shared/space/epochs.ts";
import { hashOf, knownCertificate } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";

export class SignedEpochs {
  readonly #core: SpaceCore;
  /** Verification results by certificate hash. Undefined means that no chain was found. */
  readonly #verdicts = new Map<string, boolean | undefined>();
  #certificates:
    | { readonly of: readonly Uint8Array[]; readonly byHash: ReadonlyMap<string, Uint8Array> }
    | undefined;

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  /**
   * Returns the epochs to trust. It omits those that merely claim to follow the newest, since
   * forged ones would cause endless rotations and make others write with the forger's keys. Without
   * a relay the chain may be incomplete, so a current or former owner's epochs are trusted then.
   * Anyone else's always need signatures.
   */
  async among(epochs: Epochs, isAtRelay: boolean): Promise<readonly Epoch[]> {
    const core = this.#core;
    const { certificates, ahead } = core.record.get();
    const newest = knownCertificate(core.device.suite, certificates.at(-1));
    const hasAll = isAtRelay && ahead === undefined;
    const { owners, memberByReplica } = core.membership.get();
    const wasOwner = (log: ReplicaId) => owners.some((id) => id === memberByReplica.get(log));
    const signed: Epoch[] = [];
    for (const epoch of epochs.all) {
      const isRival = epoch.n >= newest.n && epoch.n > 0 && epoch.hash !== toHex(newest.hash);
      const isOwners = [...epoch.authors].some(wasOwner);
      if (isOwners && !isRival) signed.push(epoch);
      else if ((await this.isSigned(epochs, epoch)) ?? (isOwners && !hasAll)) signed.push(epoch);
    }
    return signed;
  }

  /**
   * Whether a valid signature chain leads to the epoch from a certificate that this device has.
   * Undefined if there is no chain. Results are cached, since anyone can forge thousands.
   */
  async isSigned(epochs: Epochs, epoch: Epoch): Promise<boolean | undefined> {
    const core = this.#core;
    const { suite } = core.device;
    const own = this.#ownCertificates;
    const chain: Epoch[] = [];
    let at: Epoch | undefined = epoch;
    while (at !== undefined && !own.has(at.hash) && !this.#verdicts.has(at.hash)) {
      chain.push(at);
      at = epochs.get(at.previous);
    }
    const root = own.get(at?.hash ?? chain.at(-1)?.previous ?? "");
    let before = root ?? at?.certificate;
    let isSigned = root === undefined ? at && this.#verdicts.get(at.hash) : true;
    for (const { hash, certificate } of chain.toReversed()) {
      if (isSigned === true && before !== undefined) {
        const parent = knownCertificate(suite, before);
        const judged = await checkCertificates(suite, core.tag, [certificate], parent);
        isSigned = judged.kind === "accepted";
      }
      this.#verdicts.set(hash, isSigned);
      before = certificate;
    }
    return isSigned;
  }

  /** By hash. When they change, epochs that had no chain are checked again. */
  get #ownCertificates(): ReadonlyMap<string, Uint8Array> {
    const core = this.#core;
    const { certificates } = core.record.get();
    if (this.#certificates?.of !== certificates) {
      const byHash = new Map(certificates.map((each) => [hashOf(core.device.suite, each), each]));
      this.#certificates = { of: certificates, byHash };
      this.forgetRootless();
    }
    return this.#certificates.byHash;
  }

  /** Forgets the "no chain" results, because new rotations may complete a chain. */
  forgetRootless(): void {
    for (const [hash, verdict] of this.#verdicts) {
      if (verdict === undefined) this.#verdicts.delete(hash);
    }
  }
}
