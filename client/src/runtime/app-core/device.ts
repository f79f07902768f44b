/** The resources that the app's services share in a tab: the engine's, with the app's read models. */
import type { ReadModels } from "@skein/shared/read-models/read-models.ts";
import type { EngineDevice } from "../../engine/core/engine-device.ts";

export interface Device extends EngineDevice {
  readonly queries: ReadModels;
}
