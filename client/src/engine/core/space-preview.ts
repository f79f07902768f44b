/**
 * Lets a large space paint stored messages before its membership is evaluated, using an outline: a
 * stored list of authors and names. The outline only labels messages. It holds no roles, and every
 * write waits for `core.ready`.
 */
import type { Memo } from "@skein/shared/bytes/memo.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { KeptOperation } from "@skein/shared/device/operation-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { Evaluate } from "@skein/shared/space/membership-record.ts";
import type { SpaceCore } from "./space-core.ts";
import type { OpeningRegisters } from "./space-registers.ts";
import { yieldToUser } from "./yield-to-user.ts";

export interface Outline {
  /** When the user joined. Earlier messages are never unread. */
  readonly since: Stamp;
  /** The user's replicas. */
  readonly own: readonly ReplicaId[];
  /**
   * The member behind each log. It omits forked logs, whose read marks cannot be interpreted yet.
   */
  readonly authors: ReadonlyMap<ReplicaId, MemberId>;
  /** In the order of joining. */
  readonly names: ReadonlyMap<MemberId, string>;
}

/** Replaces the two largest reads of a load that has an outline, and its evaluation. */
export interface PreviewReads {
  membership(
    core: SpaceCore,
    heads: Promise<readonly LogHead[]>,
    cache: Promise<Memo>,
  ): Promise<readonly KeptOperation[]>;
  evaluation(cache: Memo): Evaluate;
  registers(core: SpaceCore): Promise<OpeningRegisters>;
}

/** Long enough for the browser to paint a frame. */
const repaintMs = 50;

/** Smaller spaces need no outline, because they load within a frame or two. */
export const outlineMembersMin = 32;

export const outlineKey = (space: SpaceTag): readonly string[] => [space, "outline 1"];

export class SpacePreview {
  /** Undefined in a small space, and once the space is loaded. */
  outline: Outline | undefined;
  /** False once something was asked that the outline cannot answer. */
  isSufficient = true;
  /** Resolves once `outline` has been looked up. */
  readonly found: Promise<void>;
  readonly reads: PreviewReads;
  readonly #core: SpaceCore;
  readonly #released = Promise.withResolvers<void>();
  readonly #replaced = Promise.withResolvers<void>();
  /**
   * Resolves once the loaded space has been painted, or its load has failed; at once without an outline.
   * Work that waits for `device.shown` also waits for this if it is heavy or needs the members.
   */
  readonly replaced: Promise<void> = this.#replaced.promise;

  constructor(core: SpaceCore, reads: PreviewReads) {
    const { device, tag } = core;
    this.#core = core;
    this.reads = reads;
    this.found = device.kv
      .read([stores.receipts], async (tx) => {
        this.outline = (await tx.get(stores.receipts, outlineKey(tag))) as Outline | undefined;
      })
      // Loading the space reports a failing database.
      .catch(() => {});
  }

  /** With an outline, `load` starts after the first paint, because both need the main thread. */
  async deferLoad<T>(load: () => Promise<T>): Promise<T> {
    await this.found;
    if (this.outline === undefined) {
      this.#replaced.resolve();
      return load();
    }
    await Promise.race([this.#core.device.shown, this.#released.promise]);
    try {
      const loaded = await load();
      this.outline = undefined;
      this.#core.namesChanged();
      return loaded;
    } finally {
      const { device } = this.#core;
      device.scheduler.deadline(repaintMs, () => this.#replaced.resolve(yieldToUser(device)));
    }
  }

  /** Records that the real membership is needed, and starts loading it. */
  miss(): undefined {
    if (this.outline === undefined) return;
    this.isSufficient = false;
    this.#released.resolve();
  }
}
