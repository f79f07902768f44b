/**
 * Direct connections between the devices' leader tabs, which are slow, break and reconnect.
 * Discovery is not simulated; test/conformance/peers/peer-mesh.test.ts covers it.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { newFrameAllowance, PeerLink } from "@skein/shared/device/peer-link.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { decodeFrame } from "@skein/shared/protocol/codec.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import type { Books } from "./books.ts";
import type { Ground } from "./ground.ts";
import type { SimDevice } from "./sim-device.ts";
import type { SimTab } from "./sim-tab.ts";

const lookEveryMs = 200;

interface End {
  readonly tab: SimTab;
  readonly link: PeerLink;
  /** The log aliases that this end has announced. */
  readonly logs: Map<number, ReplicaId>;
  arrivesAtMs: number;
}

interface Wire {
  readonly ends: readonly [End, End];
  open: boolean;
}

export class SimPeers {
  readonly #ground: Ground;
  readonly #books: Books;
  readonly #devices: readonly SimDevice[];
  /** Keyed by the pair of devices. */
  readonly #wires = new Map<string, Wire>();

  constructor(ground: Ground, books: Books, devices: readonly SimDevice[]) {
    this.#ground = ground;
    this.#books = books;
    this.#devices = devices;
  }

  begin(): void {
    this.#ground.schedule.after(lookEveryMs, () => {
      this.#look();
      this.begin();
    });
  }

  #look(): void {
    const { dice, faulty } = this.#ground;
    for (const [index, device] of this.#devices.entries()) {
      for (const other of this.#devices.slice(index + 1)) {
        // Copies of one profile count as one device.
        if (other.replica === device.replica) continue;
        const name = `${device.index} ${other.index}`;
        const wire = this.#wires.get(name);
        const leaders = [device.leader, other.leader] as const;
        const isBroken = wire?.ends.some(({ tab }, end) => tab !== leaders[end] || tab.actor.dead);
        if (wire?.open === true && (isBroken === true || (faulty && dice.chance(0.05)))) {
          this.#ground.fire("peers parted");
          this.#cut(wire);
        }
        if (wire?.open === true || !dice.chance(faulty ? 0.3 : 1)) continue;
        const [one, two] = leaders;
        if (one === undefined || two === undefined || !leads(one) || !leads(two)) continue;
        this.#wires.set(name, this.#connect(one, two));
        this.#ground.fire("peers met");
      }
    }
  }

  #connect(offerer: SimTab, answerer: SimTab): Wire {
    const endOf = (tab: SimTab, other: SimTab, hasOffered: boolean): End => {
      const link = new PeerLink({
        env: tab.env,
        suite: this.#ground.suiteFor(tab.actor),
        wire: {
          send: (frame) => this.#send(wire, hasOffered ? 0 : 1, frame),
          close: () => this.#ground.schedule.after(this.#latencyMax, () => this.#cut(wire)),
        },
        access: tab.tab.access(tab.device.writeKey),
        peer: other.device.replica,
        hasOffered,
        channel: "peer:sim",
        durable: true,
        frames: newFrameAllowance(tab.env),
        effects: new Effects((error) => this.#ground.bug(error)),
        host: {
          onOpen: () => tab.look(),
          onEnded: (ended, end) => {
            this.#books.ended(end);
            tab.peers.delete(ended);
          },
        },
      });
      tab.peers.add(link);
      this.#books.connectedTo(link.connection, other.device);
      return { tab, link, logs: new Map(), arrivesAtMs: 0 };
    };
    // A greeting is sent before both ends exist, so its delivery waits.
    const early: (() => void)[] = [];
    const wire: { ends: readonly [End, End]; open: boolean } = { ends: [] as never, open: false };
    this.#early = early;
    wire.ends = [endOf(offerer, answerer, true), endOf(answerer, offerer, false)];
    wire.open = true;
    this.#early = undefined;
    for (const send of early) send();
    for (const { tab } of wire.ends) tab.look();
    return wire;
  }

  #early: (() => void)[] | undefined;

  get #latencyMax(): number {
    return this.#ground.options.latencyMsMax;
  }

  #send(wire: Wire, from: 0 | 1, frame: Uint8Array): void {
    if (this.#early !== undefined) {
      this.#early.push(() => this.#send(wire, from, frame));
      return;
    }
    if (!wire.open) return;
    const [sender, receiver] = from === 0 ? wire.ends : [wire.ends[1], wire.ends[0]];
    this.#watch(sender, receiver, frame);
    const { nowMs } = this.#ground;
    receiver.arrivesAtMs = Math.max(receiver.arrivesAtMs, nowMs + this.#ground.latency());
    receiver.tab.actor.after(receiver.arrivesAtMs - nowMs, () => {
      if (!wire.open) return;
      receiver.link.receive(frame);
      receiver.tab.look();
    });
  }

  /** Counts a frame, and checks that acknowledged entries are committed. */
  #watch(sender: End, receiver: End, bytes: Uint8Array): void {
    const { frames } = this.#ground;
    const type = bytes[0] ?? 0;
    frames.set(type, (frames.get(type) ?? 0) + 1);
    const frame = decodeFrame(bytes);
    if (isMalformed(frame)) return this.#ground.violated(`a device says what is ${frame.message}`);
    if (frame.type === "alias") sender.logs.set(frame.log, frame.replica);
    if (frame.type !== "stored") return;
    for (const { yourLog, seq } of frame.logs) {
      const replica = receiver.logs.get(yourLog);
      if (replica !== undefined) this.#books.confirmed(sender.tab.device, replica, seq);
    }
  }

  /** Drops the frames in flight. Each end notices after its own delay. */
  #cut(wire: Wire): void {
    if (!wire.open) return;
    wire.open = false;
    for (const { tab, link } of wire.ends) {
      tab.actor.after(this.#ground.dice.between(0, 50), () => {
        link.connection.wireClosed(1006, "cut");
      });
    }
  }
}

const leads = ({ tab, actor }: SimTab): boolean =>
  tab.replica !== undefined && !actor.dead && !actor.frozen;
