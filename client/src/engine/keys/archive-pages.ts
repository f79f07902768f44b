/** Reads and publishes the key archive's pages (key-archive.ts). */
import { concatBytes, equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import { decryptRegister } from "@skein/shared/crypto/encrypted-register.ts";
import { type RegisterTopic, topicName } from "@skein/shared/device/register-topics.ts";
import type { EpochId } from "@skein/shared/id/id.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import type { Replica } from "@skein/shared/replica.ts";
import {
  archivedCount,
  archivePagesMax,
  decodeKeyPage,
  keyPages,
} from "@skein/shared/space/key-pages.ts";
import { contentKeyOf } from "@skein/shared/space/rotation.ts";
import { hashOf, knownCertificate } from "../core/key-record.ts";
import { keysAside } from "../core/keys-aside.ts";
import { readEpochs } from "./key-change.ts";
import type { LedReplica } from "../core/leader-service.ts";

export interface ArchivePagesOptions extends LedReplica {
  readonly registers: { readBack(topic: RegisterTopic, replica: Replica): Promise<void> };
}

export class ArchivePages {
  readonly #options: ArchivePagesOptions;
  readonly #onDue: () => void;
  readonly #isOver: () => boolean;
  readonly #opened = new WeakMap<StoredRegister, ReadonlyMap<EpochId, Uint8Array>>();
  /** The archived keys as last published, concatenated. */
  #published: Uint8Array = new Uint8Array();

  /** @param onDue a register is waiting to be written. */
  constructor(options: ArchivePagesOptions, onDue: () => void, isOver: () => boolean) {
    this.#options = options;
    this.#onDue = onDue;
    this.#isOver = isOver;
  }

  async update(): Promise<void> {
    if (this.#isOver()) return;
    for (const register of await this.#pages()) if (!this.#isOver()) await this.#take(register);
    if (!this.#isOver()) await this.#publish();
  }

  /**
   * The archive pages of all devices, newest first, because a full page stays encrypted with a key
   * from the next one.
   */
  async #pages(): Promise<StoredRegister[]> {
    const { core, replica } = this.#options;
    const pages: StoredRegister[] = [];
    for (let page = 0; page < archivePagesMax; page++) {
      const name = await core.keyring.registerName(topicName({ kind: "keys", page }));
      const found = [...replica.exchange.holdings.registers].filter((each) => each.name === name);
      if (found.length === 0) break;
      pages.unshift(...found);
    }
    return pages;
  }

  async #take(register: StoredRegister): Promise<void> {
    const { core, replica } = this.#options;
    const missing = [...(await this.#keysIn(register))].filter(
      ([epoch]) => !core.keyring.has(epoch),
    );
    if (missing.length === 0 || this.#isOver()) return;
    const { certificates, contentKeys } = core.record.get();
    // Any member can publish invented keys. Unless an owner lists a plausible number, a log must need the key.
    const { members, memberByReplica } = core.membership.get();
    const id = memberByReplica.get(register.replica);
    const author = id === undefined ? undefined : members.get(id);
    const isByOwner = author?.role === "owner" && !author.hasLeft;
    const rotations = knownCertificate(core.device.suite, certificates.at(-1)).n;
    const isPlausible = isByOwner && contentKeys.length + missing.length <= 2 * rotations;
    const needed = new Set(replica.unknownEpochs.values());
    const keys = missing
      .filter(([epoch]) => isPlausible || needed.has(epoch))
      .map(([, key]) => key);
    if (keys.length === 0) return;
    // Insert right after the first key, because invites take the end of the list.
    await core.changeRecord((record) => ({
      ...record,
      contentKeys: record.contentKeys.toSpliced(1, 0, ...keys),
    }));
  }

  async #keysIn(register: StoredRegister): Promise<ReadonlyMap<EpochId, Uint8Array>> {
    const { keyring } = this.#options.core;
    const known = this.#opened.get(register);
    if (known !== undefined) return known;
    const plain = await decryptRegister(keyring, register.bytes);
    const page = typeof plain === "string" ? [] : decodeKeyPage(plain);
    const all = (isMalformed(page) ? [] : page).map(
      (key) => [epochIdOf(keyring.suite, key), key] as const,
    );
    const keys = new Map(all.filter(([epoch]) => !keyring.has(epoch)));
    if (plain !== "unknown epoch") this.#opened.set(register, keys);
    return keys;
  }

  async #publish(): Promise<void> {
    const { core, replica, registerStore, registers } = this.#options;
    const { suite } = core.device;
    const { certificates, contentKeys, seeds, links, ahead, removed } = core.record.get();
    if (
      (seeds.role !== "owner" && links.length === 0) ||
      ahead !== undefined ||
      removed !== undefined
    )
      return;
    const { keysToArchive = 0 } = core.record.get();
    const old = contentKeys.slice(0, Math.max(keysToArchive, archivedCount(contentKeys.length)));
    const joined = concatBytes(...old);
    if (equalBytes(joined, this.#published)) return;
    // Publish only under the newest key, and only once it is known whom that excludes. Former
    // members hold the other keys.
    const certificate = certificates.at(-1);
    const newest = certificate && contentKeyOf(suite, certificate, contentKeys);
    if (newest === undefined || epochIdOf(suite, newest) !== core.keyring.current) return;
    if (!core.mayHaveLogged(certificate)) return;
    const epochs = await readEpochs(core);
    if (epochs.get(hashOf(suite, certificate)) === undefined) return;
    const aside = keysAside(core, epochs, true);
    const withheld = aside.against.size > 0 ? aside.keys : [];
    const keys = old.filter((key) => !withheld.some((each) => equalBytes(each, key)));
    for (const [page, value] of keyPages(keys).entries()) {
      await registers.readBack({ kind: "keys", page }, replica);
      if (this.#isOver()) return;
      registerStore.setKeyPage(page, value);
    }
    this.#published = joined;
    this.#onDue();
  }
}
