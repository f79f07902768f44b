/**
 * Relays share a store, and their message bus loses messages. Clients of the other relays still get
 * everything: immediately if the bus reports the loss, and eventually if it does not.
 */
import { describe, expect, it, vi } from "vitest";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Bus, BusHealth } from "../../../server/src/bus/bus.ts";
import { MemoryBusHub } from "../../../server/src/bus/memory.ts";
import { relayLimits } from "../../../server/src/limits/limits.ts";
import { MemoryRelayStore } from "../../../server/src/store/memory.ts";
import { MovableClock, startRelay } from "../../support/relay.ts";
import { RelayClient, TestSpace } from "../../support/relay-client.ts";
import { copyOf, DeviceWorld, retentionMs, type TestDevice } from "../../support/device-world.ts";

/** A bus that drops chosen messages and can report the loss. */
class LosingHub {
  loses: () => boolean = () => false;
  state: BusHealth["state"] = "up";
  /** New subscribers receive nothing until then. */
  ready = Promise.resolve();
  readonly #hub = new MemoryBusHub();
  readonly #lost = new Set<() => void>();

  connect(): Bus {
    const bus = this.#hub.connect();
    const state = () => this.state;
    return {
      get health() {
        return { state: state(), sinceMs: 0 };
      },
      publish: (space: SpaceTag, message: Uint8Array) => {
        if (!this.loses()) bus.publish(space, message);
      },
      subscribe: (space, hear, lost) => {
        const { ready } = this;
        let isReady = false;
        void ready.then(() => (isReady = true));
        const receive = (message: Uint8Array): void => {
          if (isReady) hear(message);
        };
        // A separate wrapper, so that subscribing one function twice makes two subscriptions.
        const tell = (): void => lost();
        this.#lost.add(tell);
        const subscription = bus.subscribe(space, receive, lost);
        const end = (): void => {
          this.#lost.delete(tell);
          subscription.end();
        };
        return { ready, end };
      },
      close: () => bus.close(),
    };
  }

  tell(): void {
    for (const lost of [...this.#lost]) lost();
  }
}

async function cluster() {
  const world = await DeviceWorld.begin();
  const [hub, store] = [new LosingHub(), new MemoryRelayStore()];
  const [left, right] = [world.relay(store, hub), world.relay(store, hub)];
  const at = async (relay: typeof left) => {
    const device = await world.device();
    await device.connect(relay);
    return device;
  };
  const [ana, ben] = [await at(left), await at(right)];
  await ana.post("before");
  await world.until(() => shows(ben, "before"));
  return { world, hub, store, left, right, at, ana, ben };
}

const shows = async (device: TestDevice, text: string) => (await device.texts()).includes(text);

describe("a relay whose cluster bus lost messages", () => {
  it("reads the missed entries from the store once for all clients when the loss is reported", async () => {
    const { world, hub, store, right, at, ana, ben } = await cluster();
    const others = [ben, await at(right), await at(right)];
    hub.loses = () => true;
    await ana.post("lost");
    await world.settle(2_000);
    for (const other of others) expect(await shows(other, "lost")).toBe(false);
    const reads = vi.spyOn(store, "read");
    hub.tell();
    await world.settle();
    for (const other of others) expect(await shows(other, "lost")).toBe(true);
    expect(reads).toHaveBeenCalledTimes(1);
    // The next entry arrives over the bus again.
    hub.loses = () => false;
    await ana.post("after");
    await world.settle();
    for (const other of others) expect(await shows(other, "after")).toBe(true);
    expect(reads).toHaveBeenCalledTimes(1);
    expect(world.bugs).toEqual([]);
  });

  it("detects an unreported gap from the next entry of the same log", async () => {
    const { world, hub, ana, ben } = await cluster();
    hub.loses = () => true;
    await ana.post("lost");
    await world.settle();
    hub.loses = () => false;
    await ana.post("after");
    await world.settle();
    expect(await shows(ben, "lost")).toBe(true);
    expect(await shows(ben, "after")).toBe(true);
    expect(world.bugs).toEqual([]);
  });

  it("gets a crashed relay's unpublished entries when another relay opens the space", async () => {
    const { world, hub, store, ana, ben } = await cluster();
    hub.loses = () => true;
    await ana.post("its last word");
    await world.settle();
    ana.cut();
    hub.loses = () => false;
    // That relay reads the space from the store, and needs nothing from any client.
    await ana.connect(world.relay(store, hub));
    await world.settle();
    expect(await shows(ben, "its last word")).toBe(true);
    expect(world.bugs).toEqual([]);
  });

  it("discovers the logs of new devices", async () => {
    const { world, hub, left, at, ben } = await cluster();
    hub.loses = () => true;
    const carl = await at(left);
    await carl.post("from carl");
    await world.settle(1_000);
    expect(await shows(ben, "from carl")).toBe(false);
    hub.tell();
    await world.settle();
    expect(await shows(ben, "from carl")).toBe(true);
    expect(world.bugs).toEqual([]);
  });

  it("delivers the status records of a device on another relay once the loss is reported", async () => {
    const { world, hub, right, at, ana } = await cluster();
    hub.loses = () => true;
    const carl = await at(right);
    const clocksOf = ({ replica }: TestDevice) =>
      [...replica.exchange.holdings.registers].filter(
        (register) => register.replica === carl.tab.replicaId,
      );
    await world.until(() => clocksOf(carl).length > 0);
    await world.settle();
    expect(clocksOf(ana)).toEqual([]);
    hub.tell();
    await world.settle();
    expect(clocksOf(ana)).toHaveLength(clocksOf(carl).length);
    expect(world.bugs).toEqual([]);
  });

  it("learns that a log was pruned", async () => {
    const { world, hub, left, right, at, ana } = await cluster();
    hub.loses = () => true;
    await ana.post("two", "three");
    await world.settle();
    const command = await world.command(1, [await ana.base()]);
    await ana.link?.request(world.space.tag, { type: "command", command });
    world.nowMs += retentionMs;
    await left.carryOutCommands(1);
    await world.settle();
    hub.tell();
    await world.settle();
    const newcomer = await at(right);
    await expect.poll(() => newcomer.session.missing).toBe(3);
    expect(await newcomer.texts()).toEqual([]);
    expect(world.bugs).toEqual([]);
  });

  it("still delivers all entries to everyone when two copies of a device write conflicting entries to one log", async () => {
    const { world, hub, left, right, at, ana } = await cluster();
    await world.settle(1_000);
    const copy = await world.device({ disk: await copyOf(ana.disk), pair: ana.pair });
    hub.loses = () => true;
    ana.cut();
    await ana.post("one 1", "one 2");
    await copy.post("two 1", "two 2", "two 3");
    await ana.connect(left);
    await copy.connect(right);
    const carl = await at(right);
    const texts = ["before", "one 1", "one 2", "two 1", "two 2", "two 3"];
    await world.until(async () => {
      hub.tell();
      for (const device of [ana, copy, carl]) {
        if ([...(await device.texts())].sort().join() !== texts.join()) return false;
      }
      return true;
    });
    expect(world.bugs).toEqual([]);
  });

  it("recovers messages lost while it loads the space from the store", async () => {
    const { world, hub, store, left, at, ana, ben } = await cluster();
    ben.cut();
    await world.settle();
    const third = world.relay(store, hub);
    // The heads have been read, but not yet returned to the relay.
    const heads = store.heads.bind(store);
    let goOn = (): void => {};
    vi.spyOn(store, "heads").mockImplementationOnce(async (space) => {
      const read = await heads(space);
      await new Promise<void>((resolve) => (goOn = resolve));
      return read;
    });
    const carl = await at(third);
    hub.loses = () => true;
    await ana.post("lost");
    await world.settle();
    hub.tell();
    goOn();
    await world.settle();
    expect(await shows(carl, "lost")).toBe(true);
    expect(left.roomCount).toBe(1);
    expect(world.bugs).toEqual([]);
  });

  it("loads a space from the store only after subscribing to the bus", async () => {
    const { world, hub, store, ana } = await cluster();
    let hears = (): void => {};
    hub.ready = new Promise((resolve) => (hears = resolve));
    const carl = await world.device();
    const connecting = carl.connect(world.relay(store, hub));
    await world.settle();
    // The bus will not deliver this to that relay.
    await ana.post("meanwhile");
    await world.settle();
    hub.ready = Promise.resolve();
    hears();
    await connecting;
    await world.settle();
    expect(await shows(carl, "meanwhile")).toBe(true);
    expect(world.bugs).toEqual([]);
  });

  it("polls the store periodically", async () => {
    const { world, hub, right, ana, ben } = await cluster();
    hub.loses = () => true;
    await ana.post("lost");
    await world.settle();
    expect(right.lookAround(10)).toBe(0);
    // Each step is shorter than the heartbeat timeout.
    const stepMs = 5_000;
    for (let ms = 0; ms < relayLimits.lookEveryMs; ms += stepMs) await world.settle(stepMs);
    expect(await shows(ben, "lost")).toBe(false);
    expect(right.lookAround(0)).toBe(0);
    expect(right.lookAround(10)).toBe(1);
    expect(right.lookAround(10)).toBe(0);
    await world.settle();
    expect(await shows(ben, "lost")).toBe(true);
    expect(world.bugs).toEqual([]);
  });

  it("polls the store every few seconds while the bus is down", async () => {
    const { world, hub, left, right, ana, ben } = await cluster();
    hub.loses = () => true;
    hub.state = "down";
    await world.settle(relayLimits.lookAloneMs);
    left.lookAround(10);
    right.lookAround(10);
    await ana.post("while it is down");
    await world.settle(relayLimits.lookAloneMs - 1);
    expect(left.lookAround(10) + right.lookAround(10)).toBe(0);
    await world.settle(1);
    expect(left.lookAround(10) + right.lookAround(10)).toBe(2);
    await world.settle();
    expect(await shows(ben, "while it is down")).toBe(true);
    expect(world.bugs).toEqual([]);
  });

  it(
    "polls every space, even if the first is due again before the last was polled",
    { tags: "real-time" },
    async () => {
      const clock = new MovableClock();
      const [store, hub] = [new MemoryRelayStore(), new LosingHub()];
      hub.state = "down";
      const running = await startRelay({ store, env: clock.env, bus: hub.connect() });
      const client = await RelayClient.connect(running.port);
      await client.greet();
      const spaces = [await TestSpace.found(), await TestSpace.found(), await TestSpace.found()];
      for (const space of spaces) await client.enter(space);
      const heads = vi.spyOn(store, "heads");
      for (let turn = 0; turn < spaces.length; turn++) {
        clock.advance(relayLimits.lookAloneMs);
        expect(running.relay.lookAround(1)).toBe(1);
      }
      await client.close();
      await running.close();
      expect(heads.mock.calls.map(([tag]) => tag).sort()).toEqual(
        spaces.map(({ tag }) => tag).sort(),
      );
    },
  );

  it("retries soon after a failed poll", async () => {
    const { world, hub, store, left, right, ana, ben } = await cluster();
    hub.loses = () => true;
    await ana.post("lost");
    await world.settle();
    const refuse = () => Promise.reject(new Error("out of reach"));
    const heads = vi.spyOn(store, "heads").mockImplementation(refuse);
    hub.tell();
    await world.settle();
    heads.mockRestore();
    await world.settle(relayLimits.lookRetryMs - 1);
    expect(left.lookAround(10) + right.lookAround(10)).toBe(0);
    await world.settle(1);
    expect(left.lookAround(10) + right.lookAround(10)).toBe(2);
    await world.settle();
    expect(await shows(ben, "lost")).toBe(true);
    expect(world.bugs).toEqual([]);
  });

  it("delivers every entry to every client once the bus reports its losses", async () => {
    const { world, hub, left, right, at, ana, ben } = await cluster();
    const devices = [ana, ben, await at(left), await at(right)];
    let dice = 7;
    hub.loses = () => {
      dice = (dice * 1_103_515_245 + 12_345) % 2 ** 31;
      return dice > 2 ** 30;
    };
    const texts = ["before"];
    for (let round = 0; round < 25; round++) {
      for (const [index, device] of devices.entries()) {
        texts.push(`${index} ${round}`);
        await device.post(`${index} ${round}`);
      }
      if (round % 5 === 0) await world.settle(500);
    }
    await world.settle(1_000);
    hub.tell();
    await world.until(async () => {
      for (const device of devices) if ((await device.texts()).length < texts.length) return false;
      return true;
    });
    for (const device of devices) expect([...(await device.texts())].sort()).toEqual(texts.sort());
    expect(world.bugs).toEqual([]);
  });
});
