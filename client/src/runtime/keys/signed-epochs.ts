/**
 * Which of the changes of keys that a log tells of are real. Anybody who may write can say that there is one; it is
 * real where a row of signatures leads to its certificate from one that this device has.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { checkCertificates } from "@skein/shared/protocol/access.ts";
import type { Epoch, Epochs } from "@skein/shared/space/epochs.ts";
import { hashOf, knownCertificate } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";

export class SignedEpochs {
  readonly #core: SpaceCore;
  /** Whether certificates hold that others changed keys by, by hash. */
  readonly #verdicts = new Map<string, boolean | undefined>();
  #certificates:
    | { readonly of: readonly Uint8Array[]; readonly byHash: ReadonlyMap<string, Uint8Array> }
    | undefined;

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  /**
   * Without certificates that only say that they come after the newest ones: whoever invents some would have keys
   * changed for ever, and others write under theirs. Who is not at a relay may lack what leads to the real ones,
   * and takes the word of who is an owner or was one. Of anybody else nothing counts without the signatures.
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
   * Whether a row of signatures leads there from a certificate that this device has; undefined without a row. Each is
   * looked at once: anybody may invent thousands.
   */
  async isSigned(epochs: Epochs, epoch: Epoch): Promise<boolean | undefined> {
    const core = this.#core;
    const { suite } = core.device;
    const own = this.#ownCertificates;
    const row: Epoch[] = [];
    let at: Epoch | undefined = epoch;
    while (at !== undefined && !own.has(at.hash) && !this.#verdicts.has(at.hash)) {
      row.push(at);
      at = epochs.get(at.previous);
    }
    const root = own.get(at?.hash ?? row.at(-1)?.previous ?? "");
    let before = root ?? at?.certificate;
    let isSigned = root === undefined ? at && this.#verdicts.get(at.hash) : true;
    for (const { hash, certificate } of row.toReversed()) {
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

  /** By hash. What had no row may have one with others than before. */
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

  /** The log has told of more. */
  forgetRootless(): void {
    for (const [hash, verdict] of this.#verdicts) {
      if (verdict === undefined) this.#verdicts.delete(hash);
    }
  }
}
