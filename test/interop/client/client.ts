/** A client for one space. It keeps the logs in memory and replays them for each read. */
import { check, concat, hex, list, text, varint } from "./bytes.ts";
import { type Catalog, readCatalog } from "./catalog.ts";
import { readChannel } from "./channel.ts";
import { Connection } from "./connection.ts";
import { publicKey, sign } from "./crypto.ts";
import {
  builtInDocument,
  decryptLogs,
  encodePlaintext,
  type Entry,
  Kind,
  type Operation,
  withoutDeferred,
} from "./entries.ts";
import { createIdentity, type Identity } from "./identity.ts";
import type { Invite } from "./invite.ts";
import { RemovedError, Role } from "./keys.ts";
import { Log } from "./log.ts";
import { Members } from "./members.ts";
import { readNote } from "./note.ts";
import type { Replica } from "./session.ts";

const MAX_DEPS = 64;

function boundedText(value: string, maxBytes: number): Buffer {
  check(value && Buffer.byteLength(value) <= maxBytes, `Expected 1 to ${maxBytes} bytes of text`);
  return text(value);
}

export class Client {
  readonly connection: Connection;
  readonly #invite: Invite;
  readonly #identity: Identity;
  readonly #replica: Replica;

  /** Connects at once. Wait for `connection.sync()` before reading or writing. */
  constructor(invite: Invite) {
    const { tag } = invite.keys;
    this.#invite = invite;
    this.#identity = createIdentity(tag);
    const seed = this.#identity.replicaSeed;
    const own = new Log(tag, publicKey(seed));
    this.#replica = { tag, seed, own, logs: new Map([[hex(own.id), own]]) };
    this.connection = new Connection(invite, this.#identity, this.#replica);
  }

  channel(name: string): string[] {
    const { entries, members } = this.#replay();
    return readChannel(entries, this.#find("channels", name), members);
  }

  note(title: string): string[] {
    return readNote(this.#replay().entries, this.#find("notes", title));
  }

  async join(name: string): Promise<void> {
    const { tag, own } = this.#replica;
    const { seed } = this.#invite;
    const proof = sign(seed, "skein/join", tag, this.#identity.memberId, own.id);
    await this.#write(builtInDocument(tag, "membership"), [
      { kind: Kind.introduce, payload: this.#identity.introduction },
      { kind: Kind.join, payload: concat(publicKey(seed), boundedText(name, 256), proof) },
    ]);
  }

  /** Resolves once the relay has stored the message. */
  async post(channel: string, message: string): Promise<void> {
    check(this.#replica.own.items.length > 0, "Join before posting");
    const payload = concat(varint(Date.now()), boundedText(message, 16_384));
    await this.#write(this.#find("channels", channel), [{ kind: Kind.post, payload }]);
  }

  /** Ends the membership, after which an owner's device rotates the keys. */
  async leave(): Promise<void> {
    const remove = { kind: Kind.remove, payload: concat(this.#identity.memberId, list([])) };
    try {
      await this.#write(builtInDocument(this.#replica.tag, "membership"), [remove]);
    } catch (error) {
      // The rotation can overtake the relay's acknowledgement.
      if (!(error instanceof RemovedError)) throw error;
    }
  }

  #replay(): { entries: Entry[]; members: Members } {
    const decrypted = decryptLogs(this.#replica.logs.values(), this.#invite.keys);
    const members = new Members(decrypted, this.#invite.keys);
    const allowed = decrypted.filter((entry) => members.allows(entry));
    return { entries: withoutDeferred(allowed), members };
  }

  #find(kind: keyof Catalog, name: string): Buffer {
    const ids = readCatalog(this.#replay().entries, this.#replica.tag)[kind];
    const id = ids.get(name);
    check(id, `"${name}" is not among the ${kind}: ${[...ids.keys()].join(", ")}`);
    return id;
  }

  async #write(document: Buffer, operations: Operation[]): Promise<void> {
    const { own } = this.#replica;
    const { seeds, contentKeys } = this.#invite.keys;
    check(seeds.length >= Role.editor, "Read-only members cannot write");
    const positions = new Map<Log, number>();
    let lamport = own.items.length + 1;
    for (const { log, seq, lamport: time } of this.#replay().entries) {
      lamport = Math.max(lamport, time + 1);
      if (log !== own) positions.set(log, seq);
    }
    const deps = [...positions].map(([log, seq]) => ({ prefix: log.id.subarray(0, 8), seq }));
    check(deps.length <= MAX_DEPS, `Writing beside more than ${MAX_DEPS} logs is not supported`);
    const entry = { deps, lamport, document, operations };
    own.append(contentKeys.at(-1)!, encodePlaintext(own.items.length + 1, entry));
    await this.connection.sync();
  }
}
