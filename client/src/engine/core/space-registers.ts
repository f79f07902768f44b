/**
 * Reads the registers of a space's devices: profiles, clocks, read marks and introductions. A
 * register is a device's signed value on one topic, of which only the newest version is stored.
 */
import type { Memo } from "@skein/shared/bytes/memo.ts";
import { namesOf, type RegisterTopic } from "@skein/shared/device/register-topics.ts";
import type { ReceiptPart } from "@skein/shared/gossip/receipt-part.ts";
import type { RegisterName, ReplicaId } from "@skein/shared/id/id.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import type { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import { SpaceReceipts } from "./space-receipts.ts";
import type { SpaceCore } from "./space-core.ts";
import { isAddressed } from "@skein/shared/log/addressed.ts";
import type { CoalescedTask, RetryingTask } from "../../platform/scheduler.ts";
import { storageTask } from "./device.ts";
import { yieldToUser } from "./yield-to-user.ts";

declare module "./space-core.ts" {
  interface SpaceCore {
    /** Cached plaintexts of the user's addressed registers. Undefined if so few need no cache. */
    readonly receiptCache?: (registerCount: number) => Promise<Memo> | undefined;
  }
}

const redrawDelayMs = 50;
/** With 1,000 members, this many receipts take about a frame to decode. */
const receiptsPerBatch = 32;

/** The registers that every device publishes, independent of documents. */
export const deviceTopics: readonly RegisterTopic[] = [
  { kind: "clock" },
  { kind: "profile" },
  { kind: "receipts" },
  { kind: "snapshot" },
  { kind: "past" },
  { kind: "handovers" },
  { kind: "push" },
  { kind: "introduction" },
  { kind: "features" },
];

export interface OpeningRegisters {
  /** Includes the user's, and everyone's that are not receipts. */
  readonly registers: readonly StoredRegister[];
  /** Reads the other stored registers, if there may be any. */
  readonly readRest?: () => Promise<readonly StoredRegister[]>;
}

export class SpaceRegisters {
  readonly #core: SpaceCore;
  readonly #members: MembershipGate;
  readonly #topics = new Map<RegisterName, RegisterTopic>();
  readonly receipts: SpaceReceipts;
  /** The version of each read-only device's introduction register that has been processed. */
  readonly #readerVersions = new Map<ReplicaId, number>();
  /**
   * Batches view updates, since all online devices acknowledge a message within a second or two.
   */
  readonly #redrawReceipts: CoalescedTask;
  readonly #reread: RetryingTask;
  #knowing: Promise<void> = Promise.resolve();
  #isLoadingReceipts = false;

  constructor(core: SpaceCore, members: MembershipGate) {
    this.#redrawReceipts = core.device.scheduler.coalesce(
      redrawDelayMs,
      () => (this.#isLoadingReceipts ? this.#redrawReceipts.request() : this.changed()),
      "showing receipts",
    );
    this.#reread = storageTask(core.device, `registers ${core.tag}`, async () => {
      for (const register of await core.device.store.registers(core.tag)) {
        await this.registered(register);
      }
    });
    this.#core = core;
    this.#members = members;
    this.receipts = new SpaceReceipts(core, () => this.#topics.values());
  }

  /**
   * Makes the registers of these topics readable. Register names are opaque, so they must be
   * derived from the topics.
   */
  know(topics: readonly RegisterTopic[]): Promise<void> {
    // Calls are serialized, so that a second caller for the same topic also waits until it is
    // readable.
    const known = this.#knowing.then(() => this.#know(topics));
    this.#knowing = known.catch(() => {});
    return known;
  }

  async registered(register: StoredRegister): Promise<void> {
    if (isAddressed(register)) return this.#addressed(register.replica, [register]);
    if (!(await this.#core.board.take(register))) return;
    const topic = this.#topics.get(register.name);
    if (topic?.kind === "introduction") await this.#introduceReaders();
    if (topic !== undefined) this.receipts.note(topic, register.replica);
    // After being offline, a device receives all devices' receipts at once.
    if (this.isReceipt(register) && this.#core.memberOf(register.replica) !== this.#core.me)
      this.#redrawReceipts.request();
    else this.changed();
  }

  /** False for the read mark of a document whose topic is not known. */
  isReceipt(register: StoredRegister): boolean {
    const { kind } = this.#topics.get(register.name) ?? {};
    return isAddressed(register) || kind === "clock" || kind === "read";
  }

  async #addressed(
    replica: ReplicaId,
    registers: readonly StoredRegister[],
    memo?: Memo,
  ): Promise<void> {
    const topics = await this.#core.board.takeAddressed(replica, registers, memo);
    if (topics.length === 0) return;
    for (const topic of topics) this.receipts.note(topic, replica);
    this.#redrawReceipts.request();
  }

  /** Handles delivery and read receipts that another device sent ahead of its registers. */
  heardReceipts(from: ReplicaId, parts: readonly ReceiptPart[]): void {
    const take = () => {
      if (this.receipts.takeParts(from, parts)) this.#redrawReceipts.request();
    };
    take();
    if (!this.#core.ownReplicas().has(from)) return;
    // Unread counts depend on the user's own marks, even for documents that this tab has not
    // opened.
    const topics = parts.flatMap(({ document }) =>
      document ? [{ kind: "read", document } as const] : [],
    );
    this.know(topics).then(take, this.#core.device.onBug);
  }

  /** Rereads all stored registers, including any that this tab was not notified of. */
  readRegisters(): void {
    this.#reread.request();
  }

  async #know(topics: readonly RegisterTopic[]): Promise<void> {
    let news = false;
    for (const [name, topic] of await namesOf(this.#core.keyring, topics)) {
      if (this.#topics.has(name)) continue;
      this.#topics.set(name, topic);
      news = true;
    }
    if (!news) return;
    await this.#core.board.know(topics);
    for (const topic of topics) this.receipts.noteAll(topic);
    this.changed();
  }

  /**
   * Other members' clocks and read marks load after the first paint. With hundreds of members they
   * dominate the load time, and the stored receipts already hold what they say about this device's
   * messages.
   */
  async load({ registers, readRest }: OpeningRegisters, memo?: Memo): Promise<void> {
    const topics = deviceTopics.filter(({ kind }) => kind !== "clock");
    const names = new Set((await namesOf(this.#core.keyring, topics)).map(([name]) => name));
    const receipts = registers.filter(({ name }) => !names.has(name));
    const { board } = this.#core;
    await board.know(topics);
    await Promise.all(
      registers.flatMap((each) => (names.has(each.name) ? board.take(each, memo) : [])),
    );
    await this.know(deviceTopics);
    await this.#introduceReaders();
    const own = this.#core.ownReplicas();
    // Unread counts depend on the user's own marks.
    const ownReceipts = receipts.filter(({ replica }) => own.has(replica));
    const addressed = ownReceipts.filter(isAddressed);
    const cached = await this.#core.receiptCache?.(addressed.length);
    for (const [replica, sent] of Map.groupBy(addressed, ({ replica }) => replica))
      await this.#addressed(replica, sent, cached);
    await Promise.all(
      ownReceipts.flatMap((each) => (isAddressed(each) ? [] : this.registered(each))),
    );
    Promise.all([this.#core.device.shown, this.#core.preview?.replaced])
      .then(() => this.#loadReceipts(receipts.filter(({ replica }) => !own.has(replica))))
      .then(async () => readRest && this.#loadReceipts(await readRest()))
      .catch(this.#reread.request);
  }

  /** Decodes in batches, between which the user can type and save. Views redraw once, at the end. */
  async #loadReceipts(receipts: readonly StoredRegister[]): Promise<void> {
    this.#isLoadingReceipts = true;
    try {
      for (let at = 0; at < receipts.length; at += receiptsPerBatch) {
        if (at > 0) await yieldToUser(this.#core.device);
        const batch = receipts.slice(at, at + receiptsPerBatch);
        await Promise.all(batch.map((each) => this.registered(each)));
      }
    } finally {
      this.#isLoadingReceipts = false;
    }
  }

  /** Read-only devices have no log, so they identify themselves in a register. */
  async #introduceReaders(): Promise<void> {
    const meetings = [...this.#core.board.introductions].flatMap(([replica, { number, plain }]) => {
      if (this.#readerVersions.get(replica) === number) return [];
      this.#readerVersions.set(replica, number);
      return [this.#members.meet(replica, number, plain)];
    });
    await Promise.all(meetings);
    // Publish once for all of them, because this iterates over every member.
    this.#core.membership.set(this.#members.membership);
  }

  changed(): void {
    // Each change recomputes the list of members. The end of the load reports one for all.
    if (this.#core.preview?.outline !== undefined) return;
    this.#core.registersVersion.set(this.#core.registersVersion.get() + 1);
  }
}
