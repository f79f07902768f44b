/**
 * Where the bytes of blobs lie: in files, in a table, one day in a bucket. Whose they are, and until
 * when, stands in the store's tables (`leased-blobs.ts`); here is only what is large. Bytes that are
 * written get a name of their own, which no others ever have: who deletes late, from whichever relay
 * of a fleet, deletes nothing that was written since, and nobody is locked out meanwhile.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { Env } from "@skein/shared/env.ts";
import { type BlobId, idBytes } from "@skein/shared/id/id.ts";

/** Every rejection is `StoreUnavailable`. */
export interface BlobBytes {
  /**
   * Resolves when they would survive a power cut; until then they may be there or not, never in part.
   * A name is only ever given the same bytes, never twice at a time.
   */
  put(name: CopyName, bytes: Uint8Array): Promise<void>;

  get(name: CopyName): Promise<Uint8Array | undefined>;

  /** One that is not there is gone already. */
  delete(names: readonly CopyName[]): Promise<void>;

  /** Ascending, those behind `after` if it is given; less than `countMax` only where the last one is. */
  list(countMax: number, after?: CopyName): Promise<readonly CopyName[]>;
}

declare const brand: unique symbol;

/**
 * `<blob id>-<when it was written, ms since 1970, 12 digits><8 random digits>`, all in lower-case
 * hexadecimal: what a name begins with is the hash of what it names.
 */
export type CopyName = string & { readonly [brand]: "CopyName" };

const idLength = 2 * idBytes.blob;
const timeLength = 12;
const diceBytes = 4;
const form = new RegExp(`^[0-9a-f]{${idLength}}-[0-9a-f]{${timeLength + 2 * diceBytes}}$`);

export function newCopyName(id: BlobId, { clock, random }: Env): CopyName {
  const time = clock.now().toString(16).padStart(timeLength, "0");
  return `${id}-${time}${toHex(random.bytes(diceBytes))}` as CopyName;
}

/** Undefined for what somebody else has put beside them. */
export const copyName = (text: string): CopyName | undefined =>
  form.test(text) ? (text as CopyName) : undefined;

export const writtenAtMs = (name: CopyName): number =>
  Number.parseInt(name.slice(idLength + 1, idLength + 1 + timeLength), 16);

export type PutBlob =
  /** Or it was already; its lease is renewed. */
  | "kept"
  /** An owner has let go of it. */
  | "dropped";
