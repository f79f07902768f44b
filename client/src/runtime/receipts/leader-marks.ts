/**
 * How far this person has read, as others in one space may know it: everything, or nothing
 * (read-privacy.ts). Who keeps it to themselves has their marks in the personal space, where only their own
 * devices are, and takes back what stood in this one.
 *
 * Invariants:
 *  1. Nothing goes out before it is known whether it may (`begin`), nor after the switch was turned off: what
 *     stands in this space is withheld until there is something newer to say.
 *  2. A mark is kept in the personal space, on the disk, before it is taken back here: nothing that was
 *     read becomes unread.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { RegisterTopic } from "@skein/shared/device/register-board.ts";
import type { RegisterDesk } from "@skein/shared/device/register-desk.ts";
import type { Sharing } from "@skein/shared/device/register-values.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";

export interface LeaderMarksOptions {
  readonly core: SpaceCore;
  readonly desk: RegisterDesk;
  /** What stands in the space of an own register: what is said next goes above it. */
  readonly readBack: (topic: RegisterTopic) => Promise<void>;
  /** It goes to nobody any more, as it stands. */
  readonly withhold: (topic: RegisterTopic) => Promise<void>;
  /** A register may be due. */
  readonly onChanged: () => void;
  /** Resolves once it is on the disk, in the personal space. */
  readonly keep: (document: DocumentId, vector: VersionVector) => Promise<void>;
}

export class LeaderMarks {
  readonly #options: LeaderMarksOptions;
  readonly #undo: () => void;
  #honoured: Sharing | undefined;
  #turn: Promise<void> = Promise.resolve();
  #closed = false;

  constructor(options: LeaderMarksOptions) {
    this.#options = options;
    const { core } = options;
    const { privacy } = core.device;
    // Not only when the switch is moved: that may be before `begin` is done, or fail.
    this.#undo = privacy.version.subscribe(() => {
      const told = privacy.sharing(core.tag).get();
      if (this.#honoured === undefined || told === undefined || isSame(told, this.#honoured))
        return;
      this.#honourSoon(told);
    });
  }

  /** Before anybody else is connected. */
  async begin(): Promise<void> {
    const { core } = this.#options;
    const sharing = await core.device.privacy.settled(core.tag);
    // Only taking back is waited for: telling goes through all notes.
    if (sharing.shares) this.#honourSoon(sharing);
    else await this.#honour(sharing);
  }

  async read(document: DocumentId, vector: VersionVector): Promise<void> {
    await this.#turn;
    const { desk, keep, readBack, onChanged } = this.#options;
    if (this.#honoured?.shares !== true) return keep(document, vector);
    const topic = { kind: "read", document } as const;
    await readBack(topic);
    desk.markRead(topic, vector);
    onChanged();
  }

  close(): void {
    this.#closed = true;
    this.#undo();
  }

  #honourSoon(sharing: Sharing): void {
    const { tag, device } = this.#options.core;
    this.#honour(sharing).then(
      () => device.troubles.storage(`receipts ${tag}`, undefined),
      (error: unknown) => device.troubles.storage(`receipts ${tag}`, error),
    );
  }

  #honour(sharing: Sharing): Promise<void> {
    this.#honoured = sharing;
    // At once: taking back waits for the disk.
    if (!sharing.shares) this.#options.desk.holdReads();
    const turn = this.#turn.then(() =>
      sharing.shares ? this.#tell(sharing) : this.#takeBack(sharing),
    );
    // One that failed is in nobody's way: the next leader begins with it.
    this.#turn = turn.catch(() => {});
    return turn;
  }

  async #takeBack(sharing: Sharing): Promise<void> {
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

  /** Who tells again tells how far they have come by now; every leader does, for the last one may not have. */
  async #tell(sharing: Sharing): Promise<void> {
    if (sharing !== this.#honoured) return;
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

  /** That can be read. */
  async #documents(): Promise<DocumentId[]> {
    const { device, tag } = this.#options.core;
    const [channels, notes] = await Promise.all([
      device.models.channels(tag),
      device.models.tails(tag),
    ]);
    return [...channels.keys(), ...notes.map(({ document }) => document)];
  }
}

const isSame = (a: Sharing, b: Sharing): boolean => a.shares === b.shares && a.since === b.since;
