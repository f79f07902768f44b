/**
 * The member list (section 4.2.1), for histories without concurrent membership changes.
 * Revoked and closed invites are left to the relay.
 */
import { check, concat, hex, type Reader } from "./bytes.ts";
import { hash, verify } from "./crypto.ts";
import { builtInDocument, type Entry, forEachOperation, Kind } from "./entries.ts";
import { verifyIntroduction } from "./identity.ts";
import { type Keys, Role } from "./keys.ts";
import type { Log } from "./log.ts";

export interface Member {
  readonly id: Buffer;
  name: string;
  role: number;
}

export class Members {
  readonly #keys: Keys;
  readonly #members = new Map<string, Member>();
  readonly #authors = new Map<Log, Member>();
  readonly #inviteRoles = new Map<string, number>();
  /** Joins that sort before their invite. */
  readonly #earlyJoins: { key: Buffer; member: Member }[] = [];
  /** By replica id: the last entry that counts once its member can no longer write. */
  readonly #cuts = new Map<string, number>();

  constructor(entries: Entry[], keys: Keys) {
    this.#keys = keys;
    forEachOperation(entries, builtInDocument(keys.tag, "membership"), this.#apply.bind(this));
  }

  authorOf({ log }: Entry): Member {
    const author = this.#authors.get(log);
    check(author, "Log without an introduction");
    return author;
  }

  allows({ log, seq }: Entry): boolean {
    const author = this.#authors.get(log);
    return !!author && (author.role >= Role.editor || seq <= (this.#cuts.get(hex(log.id)) ?? 1));
  }

  #apply(kind: number, input: Reader, entry: Entry): void {
    const { tag, first } = this.#keys;
    if (kind === Kind.introduce && entry.seq === 1 && !this.#authors.has(entry.log)) {
      this.#authors.set(entry.log, this.#member(verifyIntroduction(input, tag, entry.log.key)));
    }
    const author = this.authorOf(entry);
    const admit = (key: Buffer, label: string, role: number): void => {
      check(entry.seq === 1, "Admission outside the first entry");
      const name = input.text();
      verify(key, label, tag, author.id, entry.log.id, input.take(64));
      author.name = name;
      author.role = Math.max(author.role, role);
    };

    if (kind === Kind.genesis) {
      const adminKey = first.accessKeys[2];
      const marker = hash("skein/founder/1", adminKey).subarray(0, 4);
      const salt = concat(marker, hash("skein/founder/1", adminKey, author.id).subarray(0, 12));
      check(first.salt.equals(salt) || !first.salt.subarray(0, 4).equals(marker), "Wrong founder");
      input.u8(); // Space kind
      input.text(); // Space name
      admit(adminKey, "skein/genesis", Role.owner);
    } else if (kind === Kind.invite && author.role >= Role.editor) {
      const [key, role] = [input.take(32), input.u8()];
      check(role <= author.role, "Invite above its author's role");
      if (this.#inviteRoles.has(hex(key))) return;
      this.#inviteRoles.set(hex(key), role);
      for (const join of this.#earlyJoins) if (join.key.equals(key)) join.member.role ||= role;
    } else if (kind === Kind.join) {
      const key = input.take(32);
      admit(key, "skein/join", this.#inviteRoles.get(hex(key)) ?? Role.none);
      if (author.role === Role.none) this.#earlyJoins.push({ key, member: author });
    } else if (kind === Kind.role && author.role === Role.owner) {
      this.#member(input.take(16)).role = input.u8();
    } else if (kind === Kind.seen && author.role >= Role.editor) {
      this.#readCuts(input);
    } else if (kind === Kind.remove) {
      const target = this.#member(input.take(16));
      if (target === author) return; // Everything written before leaving stays.
      check(author.role === Role.owner, "Only owners remove others");
      this.#readCuts(input);
      target.role = Role.none;
    }
  }

  #readCuts(input: Reader): void {
    for (const [id, seq] of input.list(() => [hex(input.take(16)), input.varint()] as const)) {
      this.#cuts.set(id, Math.max(seq, this.#cuts.get(id) ?? 1));
    }
  }

  #member(id: Buffer): Member {
    const member = this.#members.get(hex(id)) ?? { id, name: hex(id), role: Role.none };
    this.#members.set(hex(id), member);
    return member;
  }
}
