/**
 * In the leader tab, starts syncing ("leading") each space that the device has open, connects it,
 * and stops when it closes.
 */
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import type { PeerSpace } from "../../transport/peer-mesh.ts";
import { shownKeys } from "../core/key-record.ts";
import { hostsGuests } from "../core/space-kind.ts";
import { LedSpace } from "./led-space.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderTab } from "./leader-tab.ts";

const pollMs = 50;
const arrivesWithinMs = 5_000;
/** The retry delay after a database failure while opening a space. */
const beginAgainMs = 3_000;

interface Prepared {
  readonly space: LedSpace;
  readonly access: SpaceAccess;
  readonly peerSpace: PeerSpace;
}

export class LedSpaces {
  readonly #spaces = new Map<SpaceTag, LedSpace>();
  readonly all: ReadonlyMap<SpaceTag, LedSpace> = this.#spaces;
  readonly #leader: LeaderTab;
  readonly #effects: Effects;
  readonly #beginning = new Set<SpaceTag>();
  readonly #stops = new Map<SpaceTag, () => void>();
  #closed = false;

  constructor(leader: LeaderTab) {
    this.#leader = leader;
    this.#effects = new Effects(leader.device.onBug);
  }

  get(tag: SpaceTag): LedSpace | undefined {
    return this.#spaces.get(tag);
  }

  /** Call whenever `cores` changes. */
  update(): void {
    this.#closeRemoved();
    this.#beginAdded();
  }

  /** After a key change. Direct connections stay open, because they check membership themselves. */
  renewAccess(space: LedSpace): void {
    if (this.get(space.core.tag) !== space) return;
    const { transport, peers } = this.#leader.network;
    this.#effects.start(space.access(), (access) => transport.renew(access));
    this.#effects.start(space.access(true), (access) => peers.renewAccess(access));
  }

  /** Waits a few seconds for a space that is still being opened. */
  async whenLed(tag: SpaceTag): Promise<LedSpace | undefined> {
    await this.#until(() => this.#spaces.has(tag), arrivesWithinMs);
    return this.get(tag);
  }

  /** Waits a few seconds for a space that is still connecting to its relay. */
  async whenConnected(tag: SpaceTag): Promise<LedSpace | undefined> {
    await this.#until(() => {
      const isComing = this.#beginning.has(tag) && !this.#spaces.has(tag);
      return !isComing && this.#leader.network.transport.stateOf(tag).kind !== "connecting";
    }, arrivesWithinMs);
    return this.get(tag);
  }

  /**
   * Waits for the personal space, which holds the user's settings. Undefined if this tab stops
   * leading first.
   */
  async whenPersonal(): Promise<LedSpace | undefined> {
    const find = (): LedSpace | undefined =>
      [...this.#spaces.values()].find(({ core }) => core.record.get().kind === "personal");
    await this.#until(() => find() !== undefined, Infinity);
    return find();
  }

  /** Starts nothing more. The spaces stay open, so that they can announce their departure. */
  stop(): void {
    this.#closed = true;
    for (const stop of this.#stops.values()) stop();
    this.#effects.close();
  }

  async #until(isDone: () => boolean, msMax: number): Promise<void> {
    const { device } = this.#leader;
    const untilMs = device.env.clock.now() + msMax;
    const isOver = (): boolean => this.#closed || device.env.clock.now() >= untilMs || isDone();
    await device.scheduler.poll(pollMs, isOver);
  }

  #closeRemoved(): void {
    const { cores, network } = this.#leader;
    const tags = new Set(cores.get().map(({ tag }) => tag));
    for (const [tag, space] of this.#spaces) {
      if (tags.has(tag)) continue;
      this.#spaces.delete(tag);
      // The user may join again.
      this.#beginning.delete(tag);
      this.#stops.get(tag)?.();
      network.transport.remove(tag);
      network.peers.remove(tag);
      space.close();
    }
  }

  /** Conversations begin after their space. */
  #beginAdded(): void {
    const { cores, device } = this.#leader;
    for (const core of cores.get()) {
      const { tag } = core;
      const { within, left } = core.record.get();
      // A conversation being left with its space may still have entries to send after the space is
      // gone.
      const isLater = within !== undefined && left === undefined && !this.#spaces.has(within);
      if (this.#beginning.has(tag) || isLater) continue;
      this.#beginning.add(tag);
      this.#effects.start(
        this.#prepare(core),
        (prepared) => this.#start(prepared),
        (error) => {
          // A departure that ends meanwhile deletes the keys, which is not a storage failure.
          const isGone = isDeletedLocally(core.record.get()) || !cores.get().includes(core);
          if (!isGone) device.troubles.storage(`leading ${tag}`, error);
          device.scheduler.after(beginAgainMs, () => this.#beginAgain(tag));
        },
      );
    }
  }

  #beginAgain(tag: SpaceTag): void {
    this.#beginning.delete(tag);
    if (!this.#closed) this.#beginAdded();
  }

  async #prepare(core: SpaceCore): Promise<Prepared> {
    const space = await LedSpace.begin(core, this.#leader);
    if (this.#closed) space.close();
    try {
      // Withdraw the read positions that the user no longer shares, before any peer can request
      // them.
      await space.services.marks.begin();
    } catch (error) {
      space.close();
      throw error;
    }
    return { space, access: await space.access(), peerSpace: await space.peerSpace() };
  }

  #start({ space, access, peerSpace }: Prepared): void {
    const { device, cores, network, engine, attention, alarm, parts } = this.#leader;
    const { core } = space;
    const { tag } = core;
    if (!cores.get().includes(core)) {
      space.close();
      return this.#beginAgain(tag);
    }
    this.#spaces.set(tag, space);
    attention.replay(space);
    space.keys.revocations?.start(engine.held.personal);
    const stops = [alarm.add(space), ...parts.flatMap((part) => part.whileLed?.(space) ?? [])];
    this.#stops.set(tag, () => stops.forEach((stop) => stop?.()));
    // The previous leader may have died between applying entries and announcing them.
    const { applied } = space.replica;
    device.tabs.post({ kind: "applied", space: tag, entries: [], state: applied });
    this.#effects.start(core.entries.applied([], applied), () => this.#leader.changed());
    // A tab may have appended entries while the database was being read.
    this.#effects.start(device.store.writerBase(tag, core.log), ({ head }) => {
      if (head !== undefined) space.replica.ownAppended(head);
    });
    network.transport.add(access, core.record.get().relays);
    // Keys may have changed while the database was read.
    const shown = shownKeys(core.record.get()).certificates;
    if (shown.length !== access.certificates.length) this.renewAccess(space);
    // A direct connection would show the host's IP address to guests.
    if (!hostsGuests(core)) network.peers.add(peerSpace);
    device.troubles.storage(`leading ${tag}`, undefined);
    this.#leader.changed();
    this.#beginAdded();
  }
}
