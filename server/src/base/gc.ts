import { setFlagsFromString } from "node:v8";

/** Garbage collector settings for a process that runs only a relay. */
export function tuneGc(): void {
  // Parallel scavenges are no faster here, and take cores from other relays.
  setFlagsFromString("--no-parallel-scavenge");
  // V8 mistakes writes that wait for a commit for long-lived objects and allocates later ones in the
  // old generation. There they keep their buffers alive until the next full collection.
  setFlagsFromString("--no-allocation-site-pretenuring");
}
