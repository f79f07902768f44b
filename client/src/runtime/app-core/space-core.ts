/** The app's state of one space in this tab: the engine's, with the rules of channels and notes. */
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { Events } from "../../platform/observable.ts";
import { EngineCore } from "../../engine/core/engine-core.ts";
import type { EngineDevice } from "../../engine/core/engine-device.ts";
import type { OwnIdentity } from "../../engine/core/identity.ts";
import type { SpaceRecord } from "../../engine/core/space-records.ts";
import { ChannelRules } from "../rules/channel-rules.ts";
import type { Device } from "./device.ts";

/** The part of a space that erasing needs. `skein/browser` has it too, without the app's queries. */
export type RuledCore = EngineCore<EngineDevice, ChannelRules>;

export class SpaceCore extends EngineCore<Device, ChannelRules> {
  /** Fires in the leader tab when entries are stored and their commit to the read models starts. */
  readonly onApplying = new Events<readonly ReadyEntry[]>();
  /** Fires in the leader tab with the call signals of other devices. */
  readonly onCall = new Events<{ readonly from: ReplicaId; readonly code: Uint8Array }>();

  static async open(
    device: Device,
    tag: SpaceTag,
    record: SpaceRecord,
    identity: () => OwnIdentity,
  ): Promise<SpaceCore> {
    return (await SpaceCore.prepare(device, tag, record, identity))();
  }

  /** Restores the key, so that the space can be opened later without waiting. */
  static async prepare(
    device: Device,
    tag: SpaceTag,
    record: SpaceRecord,
    identity: () => OwnIdentity,
  ): Promise<() => SpaceCore> {
    const secret = await device.suite.restoreSigningKey(record.replica.secret);
    return () =>
      new SpaceCore(device, tag, record, identity, secret, (core) => new ChannelRules(core));
  }
}
