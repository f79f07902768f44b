/** The user's devices, which share their spaces and settings. */
import type { Arrival, DeviceManager, OwnDevice } from "../../engine/api/devices.ts";
import type { PasskeyRecovery, Passkeys } from "../../engine/api/passkeys.ts";
import type { SpaceRelay } from "../../engine/api/relay.ts";
import type { Revocations } from "../../engine/api/revocation.ts";
import type { WorkJournal } from "../../engine/api/work.ts";
import type { Feature } from "../../engine/feature.ts";
import { lazily } from "../../platform/lazy.ts";
import { type Observable, until } from "../../platform/observable.ts";

const loadServices = () => import("./services.ts");

declare module "../../engine/engine.ts" {
  interface Engine {
    readonly devices: {
      /** This device comes first. */
      own(): Promise<Observable<readonly OwnDevice[]>>;
      manager(): Promise<DeviceManager>;
      /** Returns the same object on every call. */
      passkeys(): Promise<Passkeys>;
      /** On a device without an identity. `secret` is the passkey's PRF output. */
      recoverWithPasskey(secret: Uint8Array): Promise<PasskeyRecovery>;
      revocations(): Promise<Revocations>;
      /** On a newly linked device, the progress of finding the user's spaces. */
      arrival(): Promise<Observable<Arrival>>;
      /** Returns the same object on every call. */
      workJournal(): Promise<WorkJournal>;
      /** Version, storage and connection details for a bug report, without content or keys. */
      diagnostics(): Promise<string>;
    };
  }
}

declare module "../../engine/space.ts" {
  interface Space {
    /** For a conversation, the relay of the space that it belongs to. */
    relay(): Promise<SpaceRelay>;
  }
}

export const devicesFeature: Feature = {
  name: "devices",
  tab: (engine) => ({
    devices: {
      async own() {
        const { ownDevices } = await loadServices();
        return ownDevices(...engine.held.personalSpace(), engine.link.status);
      },
      manager: () =>
        engine.account.manager(async () => {
          for (const { tag } of engine.held.away.get()) await engine.joining.bringBack(tag);
        }),
      passkeys: lazily(async () => {
        const { LivePasskeys } = await import("../../engine/devices/passkeys.ts");
        const { personal } = engine.held;
        await until(personal, () => personal.get() !== undefined);
        const [, settings] = engine.held.personalSpace();
        await settings.ready;
        return new LivePasskeys(engine.account, settings, engine.link.status);
      }),
      async recoverWithPasskey(secret) {
        const { recoverWithPasskey } = await import("../../engine/devices/passkey-recovery.ts");
        return recoverWithPasskey(engine.device, engine.account, secret);
      },
      async revocations() {
        const { LiveRevocations } = await loadServices();
        return LiveRevocations.open(engine.held);
      },
      async arrival() {
        const { arrivalOf } = await loadServices();
        // After recovery, the user is known before their personal space is open.
        const { personal } = engine.held;
        await until(personal, () => personal.get() !== undefined);
        return arrivalOf(...engine.held.personalSpace(), engine.link.status);
      },
      workJournal: lazily(async () => {
        const { openWorkJournal } = await loadServices();
        return openWorkJournal(engine.device);
      }),
      diagnostics: async () => (await loadServices()).diagnose(engine),
    },
  }),
  space: ({ core }) => ({
    async relay() {
      const { spaceRelay } = await loadServices();
      return spaceRelay(core.outer?.() ?? core);
    },
  }),
  loadLeader: () => import("./leader.ts"),
};
