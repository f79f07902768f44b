/**
 * Who may ask for a space's blobs over HTTP: whoever shows a pass that was signed with a key of its
 * newest access certificate (`shared/src/protocol/blob-pass.ts`). One pass comes with hundreds of
 * requests, so a good one is remembered for a few seconds; then the certificate may have changed.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access.ts";
import {
  faultOfPass,
  parseBlobPass,
  type PassFault,
  type PassPlace,
} from "@skein/shared/protocol/blob-pass.ts";
import type { Mode } from "@skein/shared/protocol/messages.ts";
import type { RelayStore } from "../store/store.ts";

const rememberMs = 10_000;
/** Devices that move files at the same time; of others each request costs a signature. */
const passesMax = 10_000;

export type Admission =
  | { readonly kind: "admitted"; readonly mode: Mode; readonly untilMs: number }
  /** No pass, or one that opens nothing; the words are for whoever wrote it. */
  | { readonly kind: "refused"; readonly words: string };

export interface PassesOptions {
  readonly suite: VerifyingSuite;
  readonly store: Pick<RelayStore, "certificate">;
}

export class Passes {
  readonly #options: PassesOptions;
  readonly #good = new RecentMap<string, Extract<Admission, { kind: "admitted" }>>(passesMax);

  constructor(options: PassesOptions) {
    this.#options = options;
  }

  /** @param header `Authorization`, as it came. */
  async admit(place: PassPlace, header: string | undefined, nowMs: number): Promise<Admission> {
    const text = /^Skein +(\S+)$/i.exec(header ?? "")?.[1];
    if (text === undefined) return refused("A pass is needed: Authorization: Skein <pass>");
    const name = `${place.space} ${place.origin} ${text}`;
    const known = this.#good.get(name);
    if (known !== undefined && nowMs < known.untilMs) return known;

    const { suite, store } = this.#options;
    const pass = parseBlobPass(text);
    if (isMalformed(pass)) return refused(`That is no pass: ${pass.message}.`);
    const certificate = await store.certificate(place.space);
    const newest = certificate && parseAccessCertificate(certificate.bytes);
    // It was read before it was kept.
    if (isMalformed(newest)) throw new Error(`the known access certificate: ${newest.message}`);
    const fault = await faultOfPass(suite, place, newest, pass, nowMs);
    if (fault !== undefined) return refused(wordsOf[fault]);
    const untilMs = Math.min(pass.untilMs, nowMs + rememberMs);
    const admitted = { kind: "admitted", mode: pass.mode, untilMs } as const;
    this.#good.set(name, admitted);
    return admitted;
  }
}

/** Who holds no key of a space does not learn whether it is known here. */
const wordsOf: Readonly<Record<PassFault, string>> = {
  suite: "The pass is of a suite that is not spoken here.",
  time: "The pass has expired, or is for more than an hour: see Date for the time here.",
  forged: "The pass opens nothing here: enter the space first, with its newest keys.",
};

const refused = (words: string): Admission => ({ kind: "refused", words });
