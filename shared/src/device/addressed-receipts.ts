/**
 * Sends delivery and read receipts to each author's inbox on the relay instead of broadcasting
 * them. This device's delivery clock (the entries that it has received) and read marks (those read,
 * per document) have one row per log. The rows not yet broadcast are split into one register (a
 * signed value that relays store) per author.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { getOrInsert } from "../bytes/maps.ts";
import { dominates, seqOf } from "../clock/version-vector.ts";
import type { Keyring } from "../crypto/keyring.ts";
import type { EntrySealer } from "../crypto/seal.ts";
import { openRegister } from "../crypto/sealed-register.ts";
import { sealRegister } from "../crypto/seal-register.ts";
import type { Env } from "../env.ts";
import type { ReceiptPart } from "../gossip/receipt-part.ts";
import type { DocumentId, MemberId, RegisterName, ReplicaId } from "../id/id.ts";
import { addressedPrefix } from "../log/addressed.ts";
import type { StoredRegister } from "../log/store.ts";
import { registerPace } from "./register-pace.ts";
import { decodeReceipts, encodeReceipts } from "./register-values.ts";

/** More read marks would make every later receipt to that author expensive. */
const marksMax = 8;
/** Keeps a register within `inboxLimits.registerBytesMax`. */
const rowsMax = 100;
/** A device that catches up with more authors than this broadcasts once, which stores less. */
const newAuthorsMax = 32;
/** The most registers written per round, to stay within a relay's rate limit. */
const writesMax = 64;

export interface ReceiptRoutes {
  readonly me: MemberId;
  readonly ownReplicas: readonly ReplicaId[];
  /** False while every receipt has to be broadcast. */
  readonly isAddressing: boolean;
  /** Members with a device that cannot fetch its inbox. */
  readonly withoutInbox: ReadonlySet<MemberId>;
  /** Returns the member who owns a log. */
  memberOf(row: ReplicaId): MemberId | undefined;
}

interface Unpublished extends ReceiptPart {
  /** The rows that were broadcast. */
  readonly given: ReceiptPart["vector"];
}

/** Read marks are identified by their document, and the delivery clock by undefined. */
interface ReceiptPlan {
  /** Vectors to broadcast immediately. No addressed register is written until then. */
  readonly oversized: Set<DocumentId | undefined>;
  /** Vectors that must also be broadcast, at the usual pace. */
  readonly broadcast: Set<DocumentId | undefined>;
  readonly inboxes: Map<RegisterName, ReceiptPart[]>;
}

interface Written {
  readonly number: number;
  readonly parts: readonly ReceiptPart[];
  /** A copy of this device wrote under the same number, and either version may have won. */
  readonly isContested?: boolean;
}

export async function inboxNameOf(keyring: Keyring, member: MemberId): Promise<RegisterName> {
  const derived = await keyring.registerName(`inbox/${member}`);
  return (addressedPrefix + derived.slice(0, addressedPrefix.length)) as RegisterName;
}

export class AddressedReceipts {
  readonly #env: Env;
  readonly #sealer: EntrySealer;
  readonly #written = new Map<RegisterName, Written>();
  readonly #sealed = new WeakSet<StoredRegister>();

  constructor(env: Env, sealer: EntrySealer) {
    this.#env = env;
    this.#sealer = sealer;
  }

  get isEmpty(): boolean {
    return this.#written.size === 0;
  }

  mayHoldMarks({ name, number }: StoredRegister): boolean {
    const written = this.#written.get(name);
    return written?.number !== number || written.parts.some(isMark);
  }

  /** Decodes an own register from the disk or a relay. Undefined if this instance wrote it. */
  async readBack(register: StoredRegister): Promise<readonly ReceiptPart[] | undefined> {
    if (this.#sealed.has(register)) return undefined;
    const plain = await openRegister(this.#sealer.keyring, register.bytes);
    const decoded = plain instanceof Uint8Array ? decodeReceipts(plain) : [];
    const parts = isMalformed(decoded) ? [] : decoded;
    const { name, number } = register;
    const before = this.#written.get(name)?.number ?? -1;
    if (number >= before)
      this.#written.set(name, { number, parts, isContested: number === before });
    return parts;
  }

  async plan(vectors: readonly Unpublished[], routes: ReceiptRoutes): Promise<ReceiptPlan> {
    const plan: ReceiptPlan = { oversized: new Set(), broadcast: new Set(), inboxes: new Map() };
    // Largest first, so that the cheapest marks are the ones that overflow.
    for (const own of vectors.toSorted((a, b) => b.vector.size - a.vector.size)) {
      const { document, given } = own;
      // Unread counts on the user's other devices need whole marks.
      const isForOwn = isMark(own) && routes.withoutInbox.has(routes.me);
      let newAuthors = 0;
      for (const [member, vector] of this.#rowsByAuthor(own, routes)) {
        if (isForOwn || routes.withoutInbox.has(member)) plan.broadcast.add(document);
        const name = await inboxNameOf(this.#sealer.keyring, member);
        getOrInsert(plan.inboxes, name, () => []).push({ document, vector });
        const isKnown = this.#written.has(name) || [...vector.keys()].some((log) => given.has(log));
        if (!isKnown) newAuthors++;
      }
      if (newAuthors > newAuthorsMax) plan.oversized.add(document);
    }
    for (const parts of plan.inboxes.values()) {
      for (const { document } of overflowOf(parts)) plan.oversized.add(document);
    }
    if (plan.oversized.size > 0) plan.inboxes.clear();
    return plan;
  }

  /** Encrypts the changed registers. Without `sharesReads`, it withdraws all read marks. */
  write(
    inboxes: ReceiptPlan["inboxes"] | undefined,
    sharesReads: boolean,
  ): { readonly sealing: readonly Promise<StoredRegister>[]; readonly isComplete: boolean } {
    const changed = new Map<RegisterName, readonly ReceiptPart[]>();
    for (const [name, { parts }] of sharesReads ? [] : this.#written) {
      if (parts.some(isMark)) changed.set(name, parts);
    }
    for (const [name, parts] of inboxes ?? []) {
      if (!contains(this.#written.get(name), parts)) changed.set(name, parts);
    }
    const sealing = [...changed].slice(0, writesMax).map(([name, parts]) => {
      const shared = sharesReads ? parts : parts.filter((part) => !isMark(part));
      return this.#seal(name, shared);
    });
    return { sealing, isComplete: changed.size <= writesMax };
  }

  #rowsByAuthor(own: Unpublished, routes: ReceiptRoutes): Map<MemberId, Map<ReplicaId, number>> {
    const byAuthor = new Map<MemberId, Map<ReplicaId, number>>();
    const isLarge = own.vector.size > registerPace.smallSpaceLogs;
    for (const [log, seq] of own.vector) {
      if (seq <= seqOf(own.given, log)) continue;
      // A first entry is a join, which shows no status. Confirming it costs a register per pair.
      if (!isMark(own) && (log === this.#sealer.replica || (seq === 1 && isLarge))) continue;
      // The clock can be derived again, but every row of a mark has to be stored somewhere.
      const author = routes.memberOf(log) ?? (isMark(own) ? routes.me : undefined);
      if (author === undefined) continue;
      getOrInsert(byAuthor, author, () => new Map<ReplicaId, number>()).set(log, seq);
    }
    return byAuthor;
  }

  async #seal(name: RegisterName, parts: readonly ReceiptPart[]): Promise<StoredRegister> {
    const number = (this.#written.get(name)?.number ?? 0) + 1;
    this.#written.set(name, { number, parts });
    const draft = { name, number, nonce: this.#env.random.bytes(12), plain: encodeReceipts(parts) };
    const register = await sealRegister(this.#sealer, draft);
    this.#sealed.add(register);
    return register;
  }
}

const isMark = ({ document }: ReceiptPart): boolean => document !== undefined;

function overflowOf(parts: readonly ReceiptPart[]): readonly ReceiptPart[] {
  if (parts.reduce((rows, { vector }) => rows + vector.size, 0) > rowsMax) return parts;
  const marks = parts.filter(isMark);
  return marks.length > marksMax ? marks.slice(marksMax / 2) : [];
}

function contains(written: Written | undefined, parts: readonly ReceiptPart[]): boolean {
  if (written === undefined || written.isContested === true) return false;
  return parts.every(({ document, vector }) =>
    written.parts.some((part) => part.document === document && dominates(part.vector, vector)),
  );
}
