/** Creates the engine's services that run once per device, in the leader tab (the one that syncs). */
import { Events, type Observable } from "../../platform/observable.ts";
import { Alarm } from "../../transport/alarm.ts";
import { DeviceSettingsRecord } from "../core/device-settings.ts";
import type { EngineDevice } from "../core/engine-device.ts";
import type { SpaceAwareness } from "../core/engine-link.ts";
import { UserActivity } from "../core/user-activity.ts";
import type { EngineCore } from "../core/engine-core.ts";
import { SpaceTokens } from "../core/space-tokens.ts";
import type { OwnSpacesHost } from "../devices/own-spaces.ts";
import { deliverCarriedSignal } from "./carried-signal.ts";
import { LeaderNetwork } from "./leader-network.ts";
import { LedSpaces } from "./led-spaces.ts";
import { StatusPublisher } from "./status-publisher.ts";
import { TabAttention } from "./tab-attention.ts";
import { LeaderRelays } from "../relays/leader-relays.ts";
import type { IdleSpaces } from "../core/idle-spaces.ts";
import type { EngineHost, EngineSpace } from "./engine-space.ts";

export interface EngineLeaderOptions<Core extends EngineCore = EngineCore> {
  readonly device: Core["device"];
  readonly epoch: number;
  readonly cores: Observable<readonly Core[]>;
  readonly offline: boolean;
  readonly relayOnly: boolean;
  /** Whether stored data survives closing the browser. */
  readonly durable: boolean;
  readonly onDeposed: () => void;
  readonly ownSpaces: Pick<OwnSpacesHost, "personal">;
  readonly idle?: IdleSpaces | undefined;
}

type HostOf<Space> = Omit<EngineHost, "outer" | "onAccess"> & {
  outer(): Space | undefined;
  onAccess(space: Space): void;
  onFilesLost(): void;
};

export class LeaderTab<Space extends EngineSpace = EngineSpace> {
  readonly device: EngineDevice;
  readonly onAwareness = new Events<SpaceAwareness>();
  readonly onlookers: UserActivity;
  readonly alarm: Alarm;
  readonly network: LeaderNetwork;
  readonly publisher: StatusPublisher;
  readonly spaces: LedSpaces<Space>;
  readonly attention: TabAttention;
  readonly tokens: SpaceTokens;
  readonly relays: LeaderRelays;
  readonly #registered: { close(): void }[] = [];
  #closed = false;
  readonly #options: EngineLeaderOptions;

  /** @param begin loads a space's stored state and starts its services. */
  constructor(
    options: EngineLeaderOptions<Space["core"]>,
    begin: (core: Space["core"], leaderEpoch: number, host: HostOf<Space>) => Promise<Space>,
  ) {
    const { device, cores, epoch } = options;
    const onChanged = (): void => this.changed();
    this.#options = options;
    this.device = device;
    this.onlookers = this.register(
      new UserActivity(device.env.clock, device.platform.page, device.tabs),
    );
    this.alarm = new Alarm(device.env.clock);
    this.network = new LeaderNetwork(options, {
      onChanged,
      onPresent: (session, present) => this.spaces.get(session.tag)?.metAtRelay(present),
      onRotation: (tag, rotation) => this.spaces.get(tag)?.keys.take(rotation),
    });
    const { transport, peers } = this.network;
    this.publisher = this.register(new StatusPublisher(this));
    this.spaces = new LedSpaces<Space>({
      device,
      cores,
      transport,
      peers,
      onChanged,
      begin: (core) => begin(core, epoch, this.#hostOf(core)),
      onStarted: (space) => {
        const stops = this.onStarted(space);
        return () => stops.forEach((stop) => stop?.());
      },
    });
    this.attention = new TabAttention(this.spaces.all);
    const settings = new DeviceSettingsRecord(device.kv);
    this.tokens = this.register(new SpaceTokens({ device, cores, transport, settings, onChanged }));
    this.relays = this.register(
      new LeaderRelays({
        cores,
        transport,
        onChanged,
        isInSync: (relay) => this.spaces.get(relay.tag)?.hasAllOf(relay) === true,
      }),
    );
  }

  /** Called before a space is connected. Returns what to stop when it closes. */
  protected onStarted(space: Space): readonly ((() => void) | undefined)[] {
    this.attention.replay(space);
    space.keys.revocations?.start(this.#options.ownSpaces.personal);
    return [this.alarm.add(space)];
  }

  announceDeparture(): void {
    for (const space of this.spaces.all.values()) {
      space.beforeLeaving();
      space.presence.leave(this.device.tabs.id);
    }
  }

  /** Closes the registered services in reverse order, then the network and the spaces they use. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.spaces.stop();
    for (const service of this.#registered.toReversed()) service.close();
    this.announceDeparture();
    this.network.close();
    for (const space of this.spaces.all.values()) space.close();
    this.alarm.close();
  }

  #hostOf(core: EngineCore): HostOf<Space> {
    const { device, cores, idle, onDeposed } = this.#options;
    const { tag } = core;
    const { within } = core.record.get();
    return {
      onChanged: () => this.changed(),
      onDue: () => this.alarm.look(),
      onDeposed,
      request: (request) => this.network.transport.request(tag, request),
      keepMark: async (document, vector) =>
        (await this.spaces.whenPersonal())?.keepMark(document, vector),
      onSignal: (from, signal) => this.network.peers.hear(tag, from, signal),
      onCarried: (from, code) => deliverCarriedSignal(this.spaces, idle, tag, from, code),
      outer: () => within && this.spaces.get(within),
      onAccess: (space) => this.spaces.renewAccess(space),
      onFilesLost: () => idle?.wakeWithin(within ?? tag),
      personal: () => cores.get().find(({ record }) => record.get().kind === "personal"),
      parentOf: ({ record }) => cores.get().find(({ tag: of }) => of === record.get().within),
      onAwareness: (space, news) => {
        device.tabs.post({ kind: "awareness", space, ...news });
        this.onAwareness.emit({ space, ...news });
      },
    };
  }

  protected changed(): void {
    if (this.#closed) return;
    this.alarm.look();
    this.publisher.updateSoon();
  }

  protected register<Service extends { close(): void }>(service: Service): Service {
    this.#registered.push(service);
    return service;
  }
}
