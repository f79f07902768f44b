/** The app's `DeviceStore`: the engine's store, with the read models of chat. */
import type { Kv } from "../device/kv.ts";
import { ProjectingStore } from "../device/projecting-store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { modelOf, type ModelOf } from "./operation-kinds.ts";
import { appProjection, projectionOf } from "./projection.ts";

export class KvDeviceStore extends ProjectingStore {
  /** @param known this app version's operation kinds. Two versions may share a database. */
  constructor(kv: Kv, suite: VerifyingSuite, known: ModelOf = modelOf) {
    super(kv, suite, projectionOf(known), appProjection);
  }
}
