/** Copies of one old backup start at different times, write before they have synced, and keep running. */
import { Prng } from "@skein/shared/simulated/prng.ts";
import type { DiskCopy } from "./sim-disk.ts";
import type { World } from "./world.ts";

export function startCopies(world: World): void {
  const { ground } = world;
  const { seed, copies = 0, forks, faultySeconds } = ground.options;
  if (copies === 0 || !forks) return;
  const random = new Prng(seed ^ 0xbac0b);
  const original = random.pick(world.devices);
  const within = (share: number, step: () => Promise<void>): void =>
    ground.schedule.after(random.between(1, Math.floor(share * faultySeconds * 1_000)), () => {
      step().catch((error: unknown) => ground.bug(error));
    });
  const start = async (backup: DiskCopy): Promise<void> => {
    const copy = world.clone(original);
    await copy.disk.restore(backup);
    for (const hash of inBackup) copy.entriesEver.add(hash);
    ground.struck("copy started");
    copy.arrive();
  };
  let inBackup: readonly string[] = [];
  within(0.2, async () => {
    const backup = await original.disk.copy();
    inBackup = [...original.entriesEver];
    for (let count = 0; count < copies; count++) within(0.75, () => start(backup));
  });
}
