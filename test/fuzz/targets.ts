/** All fuzz targets, in display order. */
import { automergeTargets } from "./automerge-targets.ts";
import { decoders } from "./decoders.ts";
import { lattices } from "./lattices.ts";
import { roomTargets } from "./room-targets.ts";
import { sessions } from "./sessions.ts";
import type { TargetEntry } from "./target.ts";
import { yjsTargets } from "./yjs-targets.ts";

export const targets: readonly TargetEntry[] = [
  ...decoders,
  ...lattices,
  ...yjsTargets,
  ...roomTargets,
  ...automergeTargets,
  ...sessions,
];
