/** Creates the engine's services that run once per device, in the leader tab (the one that syncs). */
import { Events, type Observable } from "../../platform/observable.ts";
import { Alarm } from "../../transport/alarm.ts";
import { DeviceSettingsRecord } from "../core/device-settings.ts";
import type { Device } from "../core/device.ts";
import type { SpaceAwareness } from "../core/leader-link.ts";
import { UserActivity } from "../core/user-activity.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { SpaceTokens } from "../core/space-tokens.ts";
import { deliverCarriedSignal } from "./carried-signal.ts";
import { LeaderNetwork } from "./leader-network.ts";
import { LedSpaces } from "./led-spaces.ts";
import { StatusPublisher } from "./status-publisher.ts";
import { TabAttention } from "./tab-attention.ts";
import { LeaderRelays } from "../relays/leader-relays.ts";
import { type EngineHost, LedSpace } from "./led-space.ts";
import type { Engine } from "../engine.ts";
import type { LeaderPart } from "../feature.ts";
import type { LeaderStatus } from "../core/status.ts";
import type { LeaderRequest } from "../core/leader-requests.ts";
import type { JoinRequestInbox } from "../invites/join-request-inbox.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

export interface LeaderOptions {
  readonly engine: Engine;
  readonly parts: readonly LeaderPart[];
  readonly epoch: number;
  /** Whether stored data survives closing the browser. */
  readonly durable: boolean;
  readonly onDeposed: () => void;
}

/** A service that runs once per device, in the leader tab. */
interface LeaderTabService {
  /** Called with each new status, before it is published. */
  onStatus?(status: LeaderStatus): void;
  close(): void;
}

type Handler<Fields, Reply> = (space: SpaceTag, fields: Fields) => Promise<Reply>;

export class LeaderTab {
  readonly engine: Engine;
  readonly device: Device;
  readonly epoch: number;
  readonly cores: Observable<readonly SpaceCore[]>;
  readonly onAwareness = new Events<SpaceAwareness>();
  readonly onlookers: UserActivity;
  readonly alarm: Alarm;
  readonly network: LeaderNetwork;
  readonly publisher: StatusPublisher;
  readonly spaces: LedSpaces;
  readonly attention: TabAttention;
  readonly tokens: SpaceTokens;
  readonly relays: LeaderRelays;
  readonly services: LeaderTabService[] = [];
  readonly handlers = new Map<string, Handler<never, unknown>>();
  /** Set by a feature. */
  readonly frontDesk: JoinRequestInbox | undefined;
  isClosed = false;
  readonly #options: LeaderOptions;

  constructor(options: LeaderOptions) {
    const { engine, parts, epoch, durable } = options;
    const { device, held, networkSettings } = engine;
    const { cores, idle } = held;
    const onChanged = (): void => this.changed();
    this.#options = options;
    this.engine = engine;
    this.device = device;
    this.epoch = epoch;
    this.cores = cores;
    this.onlookers = this.register(
      new UserActivity(device.env.clock, device.platform.page, device.tabs),
    );
    this.alarm = new Alarm(device.env.clock);
    const [offline, relayOnly] = [networkSettings.offline.get(), networkSettings.relayOnly.get()];
    const networkOptions = { device, cores, idle, offline, relayOnly, durable };
    this.network = new LeaderNetwork(networkOptions, {
      onChanged,
      onPresent: (session, present) => this.spaces.get(session.tag)?.metAtRelay(present),
      onRotation: (tag, rotation) => this.spaces.get(tag)?.keys.take(rotation),
    });
    const { transport, peers } = this.network;
    this.publisher = this.register(new StatusPublisher(this));
    this.spaces = new LedSpaces({
      device,
      cores,
      transport,
      peers,
      onChanged,
      begin: (core) => LedSpace.begin(core, this, parts, this.#hostOf(core)),
      onStarted: (space) => {
        const stops = this.#start(space);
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
    for (const part of parts) Object.assign(this, part.inTab?.(this));
  }

  /** Closes the service when this tab stops leading. */
  register<Service extends LeaderTabService>(service: Service): Service {
    this.services.push(service);
    return service;
  }

  answer<Fields, Reply>(
    request: LeaderRequest<Fields, Reply>,
    handler: NoInfer<Handler<Fields, Reply>>,
  ): void {
    this.handlers.set(request.kind, handler);
  }

  /** Called before a space is connected. Returns what to stop when it closes. */
  #start(space: LedSpace): readonly ((() => void) | undefined)[] {
    this.attention.replay(space);
    space.keys.revocations?.start(this.engine.held.personal);
    const stopTicking = this.alarm.add(space);
    return [stopTicking, ...this.#options.parts.flatMap((part) => part.whileLed?.(space) ?? [])];
  }

  announceDeparture(): void {
    for (const space of this.spaces.all.values()) {
      space.beforeLeaving();
      space.presence.leave(this.device.tabs.id);
    }
  }

  /** Closes the registered services in reverse order, then the network and the spaces they use. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.spaces.stop();
    for (const service of this.services.toReversed()) service.close();
    this.announceDeparture();
    this.network.close();
    for (const space of this.spaces.all.values()) space.close();
    this.alarm.close();
  }

  #hostOf(core: SpaceCore): EngineHost {
    const { device, cores } = this;
    const { idle } = this.engine.held;
    const { onDeposed } = this.#options;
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
      personal: () => cores.get().find(({ record }) => record.get().kind === "personal"),
      parentOf: ({ record }) => cores.get().find(({ tag: of }) => of === record.get().within),
      onAwareness: (space, news) => {
        device.tabs.post({ kind: "awareness", space, ...news });
        this.onAwareness.emit({ space, ...news });
      },
    };
  }

  /** Call it when the status may have changed. */
  changed(): void {
    if (this.isClosed) return;
    this.alarm.look();
    this.publisher.updateSoon();
  }
}
