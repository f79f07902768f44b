/** The result of rejecting signed data, with the details that a session needs for its reply. */
import type { Fault } from "../bytes/malformed.ts";

/** `foreign`: it belongs to another space or replica. `forged`: a hash or signature is wrong. */
export type RefusalFault = Fault | "foreign" | "forged";

export interface Refusal {
  readonly kind: "refused";
  readonly fault: RefusalFault;
  /** A human-readable message. It never contains decrypted content. */
  readonly words: string;
}

export const refused = (fault: RefusalFault, words: string): Refusal => ({
  kind: "refused",
  fault,
  words,
});

export const isRefusal = <T extends object>(value: T | Refusal): value is Refusal =>
  "kind" in value && value.kind === "refused";
