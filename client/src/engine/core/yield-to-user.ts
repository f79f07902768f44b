/** Pauses long background work, so that the page can handle input and finish its writes. */
import type { Device } from "./device.ts";

const pollMs = 20;
/** A write may be stuck, or may itself wait for the paused work. */
const waitMsMax = 200;

export async function yieldToUser(device: Device): Promise<void> {
  // A hidden page has no input, and its timers are throttled.
  if (!device.platform.page.visible.get()) return;
  const { scheduler } = device;
  await scheduler.sleep(0);
  await scheduler.poll(pollMs, () => !device.troubles.saving.get(), waitMsMax);
}
