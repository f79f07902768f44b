/** Publishes the user's photo in each space. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { publishPhoto } from "./publish-photo.ts";

export function whileLed({ core, leader, host, services }: LedSpace): readonly (() => void)[] {
  const setPhoto = async (photo: Uint8Array): Promise<void> => {
    await services.registers.readBack({ kind: "photo" }, services.replica);
    if (services.registerStore.setPhoto(photo)) host.onDue();
  };
  return [publishPhoto(core, leader.engine.held.personal, setPhoto)];
}
