/** The outcome of applying a logged update to a Yjs or Automerge document. */
export type Applied =
  /** The document changed. */
  | { readonly kind: "applied" }
  /** The document already had it, from a local edit or the snapshot. */
  | { readonly kind: "known" }
  /** It refers to something outside its causal past. Every replica holds it until that arrives. */
  | { readonly kind: "waiting" }
  /** It is malformed, uses another author's id or is out of sequence. Every replica skips it. */
  | { readonly kind: "void"; readonly reason: string }
  /** The engine failed while applying it. The document must be reloaded. */
  | { readonly kind: "damaged"; readonly reason: string };
