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
import type { RegisterTopic } from "@skein/shared/device/register-topics.ts";
import type { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { Sharing } from "@skein/shared/device/register-values.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";

export interface LeaderMarksOptions {
  readonly core: SpaceCore;
  readonly desk: OwnRegisterStore;
  /**
   * Loads this device's stored register (the signed value in which a mark is published), so that
   * the next write supersedes it.
   */
  readonly readBack: (topic: RegisterTopic) => Promise<void>;
  /** Stops sending the register's current value. */
  readonly withhold: (topic: RegisterTopic) => Promise<void>;
  /** A register write may be due. */
  readonly onChanged: () => void;
  /** Stores a mark in the personal space. Resolves once it is on disk. */
  readonly keep: (document: DocumentId, vector: VersionVector) => Promise<void>;
}

export class LeaderMarks {
  readonly #options: LeaderMarksOptions;
  readonly #unsubscribe: () => void;
  #applied: Sharing | undefined;
  #queue: Promise<void> = Promise.resolve();
  #closed = false;

  constructor(options: LeaderMarksOptions) {
    this.#options = options;
    const { core } = options;
    const { privacy } = core.device;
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
    const { core } = this.#options;
    const sharing = await core.device.privacy.settled(core.tag);
    // Wait only for a withdrawal. Publishing iterates over all notes.
    if (sharing.shares) this.#applySettingSoon(sharing);
    else await this.#applySetting(sharing);
  }

  async read(document: DocumentId, vector: VersionVector): Promise<void> {
    await this.#queue;
    const { desk, keep, readBack, onChanged } = this.#options;
    if (this.#applied?.shares !== true) return keep(document, vector);
    const topic = { kind: "read", document } as const;
    await readBack(topic);
    desk.markRead(topic, vector);
    onChanged();
  }

  close(): void {
    this.#closed = true;
    this.#unsubscribe();
  }

  #applySettingSoon(sharing: Sharing): void {
    const { tag, device } = this.#options.core;
    void device.troubles.attempt(`receipts ${tag}`, this.#applySetting(sharing));
  }

  #applySetting(sharing: Sharing): Promise<void> {
    this.#applied = sharing;
    // Stop sending immediately, since the withdrawal waits for the disk.
    if (!sharing.shares) this.#options.desk.holdReads();
    const task = this.#queue.then(() =>
      sharing.shares ? this.#publishMarks(sharing) : this.#withdrawMarks(sharing),
    );
    // A failure must not block the queue. The next leader retries it.
    this.#queue = task.catch(() => {});
    return task;
  }

  async #withdrawMarks(sharing: Sharing): Promise<void> {
    const { desk, readBack, withhold, keep, onChanged } = this.#options;
    const topics = (await this.#documents()).map(
      (document) => ({ kind: "read", document }) as const,
    );
    for (const topic of topics) {
      await readBack(topic);
      await withhold(topic);
    }
    for (const topic of topics) {
      if (this.#closed) return;
      const mark = desk.readMark(topic);
      if (mark.size > 0) await keep(topic.document, mark);
    }
    desk.setSharing(sharing);
    onChanged();
  }

  /**
   * Publishes the marks recorded while sharing was off. Every leader does this, since the previous
   * one may not have.
   */
  async #publishMarks(sharing: Sharing): Promise<void> {
    if (sharing !== this.#applied) return;
    const { core, desk, readBack, onChanged } = this.#options;
    const { privacy } = core.device;
    desk.setSharing(sharing);
    const documents = sharing.since === 0 ? [] : await this.#documents();
    await privacy.know(core.tag, documents);
    for (const document of documents) {
      const [topic, mark] = [{ kind: "read", document } as const, privacy.mark(document)];
      if (this.#closed) return;
      if (mark.size === 0) continue;
      await readBack(topic);
      desk.markRead(topic, mark);
    }
    onChanged();
  }

  /** The documents that can have read marks. */
  async #documents(): Promise<DocumentId[]> {
    const { device, tag } = this.#options.core;
    const [channels, notes] = await Promise.all([
      device.projectedDocuments?.(tag),
      device.models.tails(tag),
    ]);
    return [...(channels ?? []), ...notes.map(({ document }) => document)];
  }
}

const isSame = (a: Sharing, b: Sharing): boolean => a.shares === b.shares && a.since === b.since;
