/**
 * Devices of one space, connected in memory. Each is a leader tab running the production core.
 * `settle` advances the clock and runs pending work.
 */
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import { newFrameAllowance, PeerLink, type Standing } from "@skein/shared/device/peer-link.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { Env } from "@skein/shared/env.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import type { Ending } from "@skein/shared/sync/connection.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Tab } from "@skein/shared/simulated/party.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";

export interface Peer {
  readonly tab: Tab;
  readonly access: SpaceAccess;
}

/** One end of a connection. */
export interface PeerEnd {
  readonly link: PeerLink;
  readonly endings: Ending[];
}

export interface PeerWire {
  readonly offerer: PeerEnd;
  readonly answerer: PeerEnd;
  readonly cut: () => void;
}

/** Overrides that make one end give false information about itself or its peer. */
export interface PeerLie {
  readonly access?: Partial<SpaceAccess>;
  /** This end's actual knowledge of its peer, unlike the other fields. */
  readonly standing?: Standing;
  readonly expects?: ReplicaId;
  readonly channel?: string;
}

export class PeerWorld {
  nowMs = 1_000_000;
  readonly bugs: unknown[] = [];
  readonly env: Env = {
    clock: { now: () => this.nowMs },
    random: {
      bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
      fraction: () => Math.random(),
    },
  };
  readonly suite = toySuite(this.env.random);
  /** Called for every frame that is sent. */
  onFrame: (frame: Uint8Array, from: ReplicaId, to: ReplicaId) => void = () => {};
  readonly #ticks = new Set<() => void>();

  /** Calls `tick` whenever the clock advances. */
  onTick(tick: () => void): void {
    this.#ticks.add(tick);
  }

  newSpace(): Promise<NewSpace> {
    return newSpace(this.suite, this.env.random);
  }

  async peer(space: NewSpace): Promise<Peer> {
    const tab = new Tab({
      env: this.env,
      suite: this.suite,
      kv: new MemoryDisk(deviceStores).open(),
      space,
      pair: await this.suite.newSigningPair(),
      lock: (body) => body(),
      onBug: (error) => this.bugs.push(error),
    });
    await tab.lead();
    this.#ticks.add(() => tab.replica?.tick());
    const { secret } = await this.suite.signingPairFromSeed(space.seeds.write);
    return { tab, access: tab.access(secret) };
  }

  connect(from: Peer, to: Peer, offererLies: PeerLie = {}, answererLies: PeerLie = {}): PeerWire {
    let open = true;
    const ends: { offerer?: PeerEnd; answerer?: PeerEnd } = {};
    const end = (own: Peer, other: Peer, hasOffered: boolean, lie: PeerLie): PeerEnd => {
      const endings: Ending[] = [];
      const queue: Uint8Array[] = [];
      const link = new PeerLink({
        env: this.env,
        suite: this.suite,
        access: { ...own.access, ...lie.access },
        standing: lie.standing,
        peer: lie.expects ?? other.tab.replicaId,
        hasOffered,
        channel: lie.channel ?? "peer:aa:bb",
        durable: true,
        frames: newFrameAllowance(this.env),
        effects: new Effects((error) => this.bugs.push(error)),
        host: { onOpen: () => {}, onEnded: (_link, ending) => endings.push(ending) },
        wire: {
          send: (frame) => {
            queue.push(frame);
            this.onFrame(frame, own.tab.replicaId, other.tab.replicaId);
            queueMicrotask(() => {
              const next = queue.shift();
              const there = hasOffered ? ends.answerer : ends.offerer;
              if (next !== undefined && open) there?.link.receive(next);
            });
          },
          close: () => {},
        },
      });
      return { link, endings };
    };
    const offerer = end(from, to, true, offererLies);
    const answerer = end(to, from, false, answererLies);
    Object.assign(ends, { offerer, answerer });
    this.#ticks.add(() => {
      if (!open) return;
      offerer.link.tick();
      answerer.link.tick();
    });
    const cut = (): void => {
      open = false;
      offerer.link.connection.wireClosed(1006, "cut");
      answerer.link.connection.wireClosed(1006, "cut");
    };
    return { offerer, answerer, cut };
  }

  async settle(rounds = 12, stepMs = 300): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setImmediate(resolve));
      this.nowMs += stepMs;
      for (const tick of this.#ticks) tick();
    }
  }
}
