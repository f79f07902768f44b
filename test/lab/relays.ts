/** The relays for `pnpm lab`: a single one or a cluster of three. One of them can be killed. */
import { RelayProcess } from "../browser/harness/relay-process.ts";
import { Fleet } from "../support/fleet.ts";

export interface Relays {
  readonly origin: string;
  /** Kills one relay with SIGKILL. Resolves with a function that restarts it. */
  kill(): Promise<() => Promise<void>>;
  remove(): Promise<void>;
}

/** @param appFolder Overrides the default build of the app. */
export async function startRelays(isFleet: boolean, appFolder?: string): Promise<Relays> {
  const settings = appFolder === undefined ? {} : { SKEIN_APP: appFolder };
  return isFleet ? threeRelays(await Fleet.start({ settings })) : oneRelay(settings);
}

async function oneRelay(settings: Readonly<Record<string, string>>): Promise<Relays> {
  const relay = await RelayProcess.start(settings);
  return {
    origin: relay.origin,
    kill: async () => {
      await relay.down();
      return () => relay.up();
    },
    remove: () => relay.remove(),
  };
}

function threeRelays(fleet: Fleet): Relays {
  let turn = 0;
  return {
    origin: fleet.address,
    kill: async () => {
      const relay = fleet.relays[turn++ % fleet.relays.length];
      await relay?.stop("SIGKILL");
      return async () => relay?.start();
    },
    remove: () => fleet.stop(),
  };
}
