/** The resources that the app's services share in a tab: the engine's, with the app's read models. */
import type { KvDeviceStore } from "@skein/shared/read-models/device-store.ts";
import type { ReadModels } from "@skein/shared/read-models/read-models.ts";
import type { EngineDevice } from "../../engine/core/engine-device.ts";

export interface Device extends EngineDevice {
  readonly store: KvDeviceStore;
  readonly models: ReadModels;
}
