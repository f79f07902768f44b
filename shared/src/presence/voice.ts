/**
 * Produces this device's own presence updates (presence updates). They are ordered by (incarnation,
 * version), and each change increments the version. If a peer has a higher one or reports this
 * device as silent, the device refutes that by raising its incarnation, which outranks all earlier
 * versions.
 */
import type { DocumentId, ReplicaId } from "../id/id.ts";
import {
  comparePresenceUpdates,
  type PresenceStatus,
  type PresenceUpdate,
  type PresenceUpdateContent,
  presenceUpdateCountMax,
} from "../gossip/presence-update.ts";

export const voiceTimes = {
  /** Changes within this interval are merged, which allows twenty updates per second. */
  gapMs: 50,
  /** How often "typing" is resent. Receivers show it for `typingMs`. */
  renewTypingMs: 5_000,
  typingMs: 10_000,
  /** The minimum interval between two refutations. */
  refuteEveryMs: 1_000,
} as const;

export interface OwnPresence {
  readonly status: Exclude<PresenceStatus, "left">;
  readonly where: DocumentId | undefined;
  readonly typing: boolean;
}

export class Voice {
  readonly #self: ReplicaId;
  #own: OwnPresence = { status: "online", where: undefined, typing: false };
  #incarnation: number;
  #version = 0;
  #lastPresenceUpdate: PresenceUpdate | undefined;
  #lastUpdateAt = Number.NEGATIVE_INFINITY;
  #refutedAt = Number.NEGATIVE_INFINITY;
  #mustRefute = false;
  #changed = true;

  /** @param incarnation should exceed the last one, as wall-clock ms do. If not, peers fix it. */
  constructor(self: ReplicaId, incarnation: number) {
    this.#self = self;
    this.#incarnation = Math.min(Math.max(0, Math.floor(incarnation)), presenceUpdateCountMax);
  }

  get own(): OwnPresence {
    return this.#own;
  }

  /** The newest signed presence update. */
  get presenceUpdate(): PresenceUpdate | undefined {
    return this.#lastPresenceUpdate;
  }

  set(own: OwnPresence): void {
    const { status, where, typing } = this.#own;
    if (own.status === status && own.where === where && own.typing === typing) return;
    this.#own = own;
    this.#changed = true;
  }

  /**
   * Returns the update to sign and send if one is due: a change, a refutation or a typing renewal.
   * Each returned update has a new version. Pass the signed presence update to `said`.
   */
  due(now: number): PresenceUpdateContent | undefined {
    if (now < this.dueAtMs) return undefined;
    if (this.#mustRefute) {
      this.#mustRefute = false;
      this.#refutedAt = now;
    }
    return this.#nextUpdate(now);
  }

  get dueAtMs(): number {
    const { gapMs, refuteEveryMs, renewTypingMs } = voiceTimes;
    if (this.#mustRefute) return this.#refutedAt + refuteEveryMs;
    if (this.#changed) return this.#lastUpdateAt + gapMs;
    return this.#own.typing ? this.#lastUpdateAt + renewTypingMs : Number.POSITIVE_INFINITY;
  }

  /** Records a signed presence update. Returns false if it is not newer than the previous one. */
  said(presenceUpdate: PresenceUpdate): boolean {
    if (
      this.#lastPresenceUpdate !== undefined &&
      comparePresenceUpdates(presenceUpdate, this.#lastPresenceUpdate) <= 0
    )
      return false;
    this.#lastPresenceUpdate = presenceUpdate;
    return true;
  }

  /** Called when a peer reports this device as gone. */
  refute(): void {
    if (this.#mustRefute) return;
    this.#goBeyond(this.#incarnation, this.#version);
    this.#mustRefute = true;
  }

  /**
   * Handles a presence update signed with this device's key. Refutations are rate-limited, so that two
   * copies of a profile do not flood each other.
   */
  hear(presenceUpdate: PresenceUpdate): void {
    if (!this.isForeign(presenceUpdate)) return;
    this.#goBeyond(presenceUpdate.incarnation, presenceUpdate.version);
    this.#mustRefute = true;
  }

  /** Whether a presence update is newer than our own, or has the same version but different content. */
  isForeign(presenceUpdate: PresenceUpdate): boolean {
    if (presenceUpdate.incarnation !== this.#incarnation)
      return presenceUpdate.incarnation > this.#incarnation;
    if (presenceUpdate.version !== this.#version) return presenceUpdate.version > this.#version;
    const said = this.#lastPresenceUpdate;
    const isSameNumber =
      said?.incarnation === presenceUpdate.incarnation && said.version === presenceUpdate.version;
    return isSameNumber && comparePresenceUpdates(presenceUpdate, said) !== 0;
  }

  #nextUpdate(now: number): PresenceUpdateContent {
    if (this.#version === presenceUpdateCountMax) this.#goBeyond(this.#incarnation, this.#version);
    this.#version++;
    this.#lastUpdateAt = now;
    this.#changed = false;
    const { status, where, typing } = this.#own;
    const [incarnation, version] = [this.#incarnation, this.#version];
    return { replica: this.#self, incarnation, version, status, where, typing };
  }

  /** Moves past the given version. At the maximum incarnation, only the version can still grow. */
  #goBeyond(incarnation: number, version: number): void {
    if (incarnation < presenceUpdateCountMax) {
      this.#incarnation = incarnation + 1;
      this.#version = 0;
    } else {
      this.#incarnation = presenceUpdateCountMax;
      this.#version = Math.min(version, presenceUpdateCountMax - 1);
    }
  }
}
