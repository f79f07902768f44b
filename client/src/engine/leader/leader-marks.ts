/**
 * Publishes the user's read marks in one space, or keeps them private, according to the setting
 * (read-privacy.ts). Private marks are stored in the personal space, which only the user's devices
 * see, and those already published here are withdrawn.
 *
 * Invariants:
 * 1. No mark is sent before the setting is known (`begin`), or after it was turned off. Marks
 *    stored in this space are withheld until a newer value replaces them.
 * 2. A mark is on disk in the personal space before it is withdrawn here, so nothing becomes
 *    unread.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Sharing } from "@skein/shared/device/register-values.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { EngineServices } from "./engine-services.ts";
import { storePrivateMark } from "./private-mark.ts";
import { StorageReport } from "../core/storage-report.ts";

export class LeaderMarks {
  readonly #services: EngineServices;
  readonly #unsubscribe: () => void;
  readonly #storage: StorageReport;
  #applied: Sharing | undefined;
  #queue: Promise<void> = Promise.resolve();
  #closed = false;

  constructor(services: EngineServices) {
    this.#services = services;
    const { core } = services;
    const { privacy } = core.device;
    this.#storage = new StorageReport(core.device, `receipts ${core.tag}`, () => {
      if (this.#applied !== undefined) this.#applySettingSoon(this.#applied);
    });
    // Compare on every version change, since the setting can change before `begin` finishes, or
    // applying it can fail.
    this.#unsubscribe = privacy.version.subscribe(() => {
      const setting = privacy.sharing(core.tag).get();
      if (this.#applied === undefined || setting === undefined || isSame(setting, this.#applied))
        return;
      this.#applySettingSoon(setting);
    });
  }

  /** Call this before connecting to any peer. */
  async begin(): Promise<void> {
    const { core } = this.#services;
    const sharing = await core.device.privacy.settled(core.tag);
    // Wait only for a withdrawal. Publishing iterates over all notes.
    if (sharing.shares) this.#applySettingSoon(sharing);
    else await this.#applySetting(sharing);
  }

  async read(document: DocumentId, vector: VersionVector): Promise<void> {
    await this.#queue;
    const { registerStore, registers, replica } = this.#services;
    if (this.#applied?.shares !== true) return this.#keep(document, vector);
    const topic = { kind: "read", document } as const;
    await registers.readBack(topic, replica);
    registerStore.markRead(topic, vector);
    this.#changed();
  }

  close(): void {
    this.#closed = true;
    this.#storage.close();
    this.#unsubscribe();
  }

  /** Stores a mark in the personal space. Resolves once it is on disk. */
  async #keep(document: DocumentId, vector: VersionVector): Promise<void> {
    const personal = await this.#services.leader.spaces.whenPersonal();
    if (personal !== undefined) await storePrivateMark(personal.services, document, vector);
  }

  /** A register write may be due. */
  #changed(): void {
    this.#services.replica.tick();
    this.#services.leader.changed();
  }

  #applySettingSoon(sharing: Sharing): void {
    const { report } = this.#storage;
    this.#applySetting(sharing).then(report, report);
  }

  #applySetting(sharing: Sharing): Promise<void> {
    this.#applied = sharing;
    // Stop sending immediately, since the withdrawal waits for the disk.
    if (!sharing.shares) this.#services.registerStore.holdReads();
    const task = this.#queue.then(() =>
      sharing.shares ? this.#publishMarks(sharing) : this.#withdrawMarks(sharing),
    );
    // A failure must not block the queue.
    this.#queue = task.catch(() => {});
    return task;
  }

  async #withdrawMarks(sharing: Sharing): Promise<void> {
    const { registerStore, registers, replica } = this.#services;
    const topics = (await this.#documents()).map(
      (document) => ({ kind: "read", document }) as const,
    );
    for (const topic of topics) {
      await registers.readBack(topic, replica);
      await registers.withhold(topic, replica);
    }
    for (const topic of topics) {
      if (this.#closed) return;
      const mark = registerStore.readMark(topic);
      if (mark.size > 0) await this.#keep(topic.document, mark);
    }
    registerStore.setSharing(sharing);
    this.#changed();
  }

  /**
   * Publishes the marks recorded while sharing was off. Every leader does this, since the previous
   * one may not have.
   */
  async #publishMarks(sharing: Sharing): Promise<void> {
    if (sharing !== this.#applied) return;
    const { core, registerStore, registers, replica } = this.#services;
    const { privacy } = core.device;
    registerStore.setSharing(sharing);
    const documents = sharing.since === 0 ? [] : await this.#documents();
    await privacy.know(core.tag, documents);
    for (const document of documents) {
      const [topic, mark] = [{ kind: "read", document } as const, privacy.mark(document)];
      if (this.#closed) return;
      if (mark.size === 0) continue;
      await registers.readBack(topic, replica);
      registerStore.markRead(topic, mark);
    }
    this.#changed();
  }

  /** The documents that can have read marks. */
  async #documents(): Promise<DocumentId[]> {
    const { device, tag } = this.#services.core;
    const [channels, notes] = await Promise.all([
      device.projectedDocuments?.(tag),
      device.models.tails(tag),
    ]);
    return [...(channels ?? []), ...notes.map(({ document }) => document)];
  }
}

const isSame = (a: Sharing, b: Sharing): boolean => a.shares === b.shares && a.since === b.since;
