import { expect, it } from "vitest";
import { after, isDeletedLocally, type Listed, type Stay } from "./parting.ts";
import { nextStep } from "./parting-steps.ts";

/** One device's copy of the list. The later time wins, then the greater writer. */
interface Written {
  readonly listed: Listed;
  readonly time: number;
  readonly by: number;
}

interface Device {
  readonly held: Stay | undefined;
  readonly list: Written;
}

interface World {
  readonly devices: readonly Device[];
  readonly wishesLeft: number;
  /** The user's last choice, if that device had processed all earlier choices by then. */
  readonly wish: "in" | "out" | undefined;
  /** The device on which the user last chose to join or leave. */
  readonly wishedOn: number;
}

const isLater = (a: Written, b: Written) => (a.time - b.time || a.by - b.by) > 0;
const isIn = ({ held }: Device) =>
  held !== undefined && held.left !== "leaving" && held.left !== "gone";

/** One step of own-spaces.ts. Returns the same device if there is nothing to do. */
function looked(device: Device, by: number): Device {
  const { held, list } = device;
  const written = (listed: Listed) => ({ listed, time: list.time + 1, by });
  switch (nextStep(held, list.listed)) {
    case "rest":
      return device;
    case "enter":
      return { held: {}, list };
    case "follow":
      return { held: held && after(held, "listed as left"), list };
    case "list as left":
      return { held: held && after(held, "listed as left"), list: written("left") };
    case "list":
      if (list.listed !== "in")
        return { held: { ...held, isAnew: undefined }, list: written("in") };
      return held?.isAnew === true ? { held: { ...held, isAnew: undefined }, list } : device;
  }
}

/** The final step of leaving.ts (invariant 3). */
function finished(device: Device): Device {
  const { held, list } = device;
  const waits = held?.left === "putting away" && (list.listed !== "in" || held.isAnew === true);
  const next = held === undefined || waits ? held : after(held, "over");
  return next === held ? device : { held: next, list };
}

const put = (world: World, at: number, device: Device): World => ({
  ...world,
  devices: world.devices.with(at, device),
});

/** The possible next states without user action. */
function* byItself(world: World): Generator<World> {
  for (const [at, device] of world.devices.entries()) {
    const heard = world.devices.flatMap(({ list }) =>
      isLater(list, device.list) ? [{ ...device, list }] : [],
    );
    for (const next of [looked(device, at), finished(device), ...heard]) {
      if (next !== device) yield put(world, at, next);
    }
  }
}

function* byWish(world: World): Generator<World> {
  if (world.wishesLeft === 0) return;
  const spent = { ...world, wishesLeft: world.wishesLeft - 1 };
  const before = world.devices[world.wishedOn];
  for (const [at, device] of world.devices.entries()) {
    const { held, list } = device;
    const isKnown =
      world.wish !== undefined &&
      before !== undefined &&
      looked(before, world.wishedOn) === before &&
      list.listed === (world.wish === "in" ? "in" : "left") &&
      !isLater(before.list, list);
    const wished = (wish: "in" | "out", next: Stay) =>
      put({ ...spent, wish: isKnown ? wish : undefined, wishedOn: at }, at, { held: next, list });
    if (held === undefined || held.left === "gone") yield wished("in", { isAnew: true });
    else if (held.left === "away") {
      if (list.listed === "in") yield put(spent, at, { held: {}, list });
    } else if (held.left !== "leaving") {
      yield wished("out", after(held, "leave"));
      yield put(spent, at, { held: after(held, "put away"), list });
    }
  }
}

it("devices agree on the user's last choice to join or leave, in any event order (invariants 1, 2)", () => {
  const nothing: Written = { listed: "nothing", time: 0, by: 0 };
  const devices = [{ isAnew: true }, undefined].map((held) => ({ held, list: nothing }));
  const first: World = { devices, wishesLeft: 4, wish: "in", wishedOn: 0 };
  const wayByWorld = new Map([[JSON.stringify(first), ""]]);
  const ends = new Set<string>();
  // Map iteration includes keys added meanwhile. Devices that never stopped writing would fill it.
  for (const [key, way] of wayByWorld) {
    if (wayByWorld.size > 200_000) throw new Error(`no end:${way}`);
    const world = JSON.parse(key) as World;
    const next = [...byItself(world)];
    if (next.length === 0) {
      const are = new Set(world.devices.map((device) => (isIn(device) ? "in" : "out")));
      const isOver = world.devices.every(
        ({ held }) => held?.left === undefined || isDeletedLocally(held),
      );
      const isRight = isOver && are.size === 1 && (world.wish === undefined || are.has(world.wish));
      if (!isRight) throw new Error(`${way}\n${key}`);
      ends.add(`${world.wish} ${world.devices.map(({ held }) => held?.left).join()}`);
    }
    for (const each of [...next, ...byWish(world)].map((other) => JSON.stringify(other))) {
      if (!wayByWorld.has(each)) wayByWorld.set(each, `${way}\n${key}`);
    }
  }
  expect([...ends]).toEqual(expect.arrayContaining(["in ,", "in away,", "out gone,gone"]));
});

it("a device rejoins a conversation only while the user is in the space that the conversation belongs to", () => {
  const away: Stay = { left: "away" };
  const gone: Stay = { left: "gone", isLeftTold: true };
  const stepsWithin = (within: Stay) =>
    [undefined, away, gone].map((held) => nextStep(held, "in", within));
  expect(stepsWithin({})).toEqual(["enter", "enter", "enter"]);
  expect(stepsWithin(away)).toEqual(["rest", "rest", "rest"]);
});
