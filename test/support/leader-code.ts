/** A tab loads this code on becoming the leader. Loading it now keeps compilation out of time limits. */
import "@skein/client/engine/leader/leader.ts";
import { appFeatures } from "@skein/client/runtime/features.ts";

await Promise.all(appFeatures.map(async (feature) => feature.loadLeader?.()));
