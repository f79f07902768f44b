/**
 * The one permitted data loss. If both copies of a device's own entry are corrupted before it
 * syncs, that entry is lost, and later ones cannot leave the device (docs/design/logs.md). The
 * device must report this, other copies of its log must not change, and no other device may be
 * affected.
 */
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { damageOf, mostElsewhere } from "./rot.ts";
import type { SimDevice } from "./sim-device.ts";
import type { World } from "./world.ts";

export interface Loss {
  /** The last own entry that other devices can get. */
  readonly heldTo: number;
}

export async function lossesOf(world: World): Promise<ReadonlyMap<SimDevice, Loss>> {
  const losses = new Map<SimDevice, Loss>();
  if (!world.ground.options.lonelyDamage) return losses;
  for (const device of world.devices) {
    const heldTo = mostElsewhere(world, device);
    const holes = await damageOf(world, device, device.replica);
    const isHole = holes.some(({ first, last }) => first <= heldTo + 1 && last > heldTo);
    if (isHole && !(await hasSpare(world, device, heldTo + 1))) losses.set(device, { heldTo });
  }
  return losses;
}

async function hasSpare({ ground }: World, device: SimDevice, seq: number): Promise<boolean> {
  const store = appStore(device.disk.inspect(), ground.suite);
  const spare = await store.readSpares(ground.space.tag, device.replica, seq, seq);
  return spare !== undefined;
}

/** Describes the problem if the device has not reported the loss. */
export function untold({ leader, replica: own }: SimDevice, { heldTo }: Loss): string | undefined {
  const holes = leader?.tab.replica?.exchange.holes.get(own) ?? [];
  const isTold = holes.some(({ first, last }) => first <= heldTo + 1 && last > heldTo);
  return isTold ? undefined : `is not told that its entry ${heldTo + 1} is lost`;
}
