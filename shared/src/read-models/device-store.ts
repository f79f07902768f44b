/** Creates the engine's store with all of the app's read models, for code that runs no engine. */
import type { Kv } from "../device/kv.ts";
import { ProjectingStore } from "../device/projecting-store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { modelOf, type ModelOf } from "./operation-kinds.ts";
import { appProjection, projectionOf } from "./projection.ts";

/** @param known this app version's operation kinds. Two versions may share a database. */
export const appStore = (
  kv: Kv,
  suite: VerifyingSuite,
  known: ModelOf = modelOf,
): ProjectingStore => new ProjectingStore(kv, suite, projectionOf(known), appProjection);
