/**
 * Sends delivery and read receipts to each author's inbox on the relay instead of broadcasting
 * them. This device's delivery clock (the entries that it has received) and read marks (those read,
 * per document) have one row per log. Each author's rows go into registers (signed values that
 * relays store) that only that author and this user fetch.
 */
import { isMalformed } from "../bytes/malformed.ts";
import type { Memo } from "../bytes/memo.ts";
import type { Keyring } from "../crypto/keyring.ts";
import type { EntryEncryptor } from "../crypto/entry-cipher.ts";
import { encryptRegister } from "../crypto/encrypt-register.ts";
import type { Env } from "../env.ts";
import type { ReceiptPart } from "../gossip/receipt-part.ts";
import type { EpochId, MemberId, RegisterName } from "../id/id.ts";
import { addressedPrefix } from "../log/addressed.ts";
import { parseRegister } from "../log/register.ts";
import type { StoredRegister } from "../log/store.ts";
import { type InboxPage, pageName, placeRows } from "./inbox-pages.ts";
import { decryptCached } from "./decrypt-cached.ts";
import { decodeReceipts, encodeReceipts } from "./register-values.ts";

/** The most registers written per round, to stay within a relay's rate limit. */
const writesMax = 64;

/** The rows that belong in each inbox. */
export type Inboxes = ReadonlyMap<RegisterName, readonly ReceiptPart[]>;

interface Written {
  readonly number: number;
  readonly page: InboxPage;
  /** Its key, if this device can read it. */
  readonly encryptedUnder: EpochId | undefined;
  /** A copy of this device wrote under the same number, and either version may have won. */
  readonly isContested?: boolean;
}

export async function inboxNameOf(keyring: Keyring, member: MemberId): Promise<RegisterName> {
  const derived = await keyring.registerName(`inbox/${member}`);
  return (addressedPrefix + derived.slice(0, addressedPrefix.length)) as RegisterName;
}

export class AddressedReceipts {
  readonly #env: Env;
  readonly #encryptor: EntryEncryptor;
  readonly #isCombined: (key: EpochId) => boolean;
  readonly #written = new Map<RegisterName, Written>();
  readonly #encrypted = new WeakSet<StoredRegister>();

  /** @param isCombined whether this device derived a key from those of several rotations. */
  constructor(env: Env, encryptor: EntryEncryptor, isCombined: (key: EpochId) => boolean) {
    this.#env = env;
    this.#encryptor = encryptor;
    this.#isCombined = isCombined;
  }

  mayHoldMarks({ name, number }: StoredRegister): boolean {
    const written = this.#written.get(name);
    return written?.number !== number || hasMarks(written.page);
  }

  /** Decodes an own register from the disk or a relay. Undefined if this instance wrote it. */
  async readBack(
    register: StoredRegister,
    memo?: Memo,
  ): Promise<readonly ReceiptPart[] | undefined> {
    if (this.#encrypted.has(register)) return undefined;
    const { name, number, bytes } = register;
    const plain = await decryptCached(this.#encryptor.keyring, register, memo);
    const decoded = plain === undefined ? [] : decodeReceipts(plain);
    const parts = isMalformed(decoded) ? [] : decoded;
    const parsed = parseRegister(bytes);
    const before = this.#written.get(name)?.number ?? -1;
    if (number >= before) {
      this.#written.set(name, {
        number,
        page: new Map(parts.map(({ document, vector }) => [document, vector])),
        encryptedUnder: parts.length === 0 || isMalformed(parsed) ? undefined : parsed.epoch,
        isContested: number === before,
      });
    }
    return parts;
  }

  /** Encrypts the changed registers. Without `sharesReads`, it withdraws all read marks. */
  write(
    inboxes: Inboxes | undefined,
    sharesReads: boolean,
  ): { readonly encrypting: readonly Promise<StoredRegister>[]; readonly isComplete: boolean } {
    const changed = new Map<RegisterName, InboxPage>();
    for (const [name, written] of this.#written) {
      const isWithdrawn = !sharesReads && hasMarks(written.page);
      if (isWithdrawn || (inboxes !== undefined && this.#isStale(written)))
        changed.set(name, written.page);
    }
    for (const [inbox, parts] of inboxes ?? []) {
      const before = this.#pagesOf(inbox);
      for (const [at, page] of placeRows(before, parts).entries()) {
        if (page !== before[at]) changed.set(pageName(inbox, at), page);
      }
    }
    const encrypting = [...changed].slice(0, writesMax).map(([name, page]) => {
      const shared = [...page].filter(([document]) => sharesReads || document === undefined);
      return this.#encrypt(name, new Map(shared));
    });
    return { encrypting, isComplete: changed.size <= writesMax };
  }

  /** Nobody else may be able to derive a combined key, so such a register follows the write key. */
  #isStale({ isContested, encryptedUnder }: Written): boolean {
    if (isContested === true) return true;
    const isOlderKey =
      encryptedUnder !== undefined && encryptedUnder !== this.#encryptor.keyring.current;
    return isOlderKey && this.#isCombined(encryptedUnder);
  }

  #pagesOf(inbox: RegisterName): readonly InboxPage[] {
    const pages: InboxPage[] = [];
    for (;;) {
      const written = this.#written.get(pageName(inbox, pages.length));
      if (written === undefined) return pages;
      pages.push(written.page);
    }
  }

  async #encrypt(name: RegisterName, page: InboxPage): Promise<StoredRegister> {
    const number = (this.#written.get(name)?.number ?? 0) + 1;
    this.#written.set(name, { number, page, encryptedUnder: this.#encryptor.keyring.current });
    const plain = encodeReceipts([...page].map(([document, vector]) => ({ document, vector })));
    const draft = { name, number, nonce: this.#env.random.bytes(12), plain };
    const register = await encryptRegister(this.#encryptor, draft);
    this.#encrypted.add(register);
    return register;
  }
}

const hasMarks = (page: InboxPage): boolean =>
  [...page.keys()].some((document) => document !== undefined);
