/** Creates the engine's services that run once per device, in the leader tab (the one that syncs). */
import { Events, type Observable } from "../../platform/observable.ts";
import { Alarm } from "../../transport/alarm.ts";
import type { Device } from "../core/device.ts";
import type { SpaceAwareness } from "../core/leader-link.ts";
import { UserActivity } from "../core/user-activity.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { SpaceTokens } from "../core/space-tokens.ts";
import { LeaderNetwork } from "./leader-network.ts";
import { LedSpaces } from "./led-spaces.ts";
import { LoneTab } from "./lone-tab.ts";
import { StatusPublisher } from "./status-publisher.ts";
import { TabAttention } from "./tab-attention.ts";
import { LeaderRelays } from "./leader-relays.ts";
import type { Engine } from "../engine.ts";
import type { LeaderPart } from "../feature.ts";
import type { LeaderStatus } from "../core/status.ts";
import type { LeaderRequest } from "../core/leader-requests.ts";
import type { JoinRequestInbox } from "../invites/join-request-inbox.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { answerRelayRequests } from "./answers.ts";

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
  readonly parts: readonly LeaderPart[];
  readonly onDeposed: () => void;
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
  readonly joinRequestInbox: JoinRequestInbox | undefined;
  readonly ownSpaces: { readonly isEntering: boolean } | undefined;
  isClosed = false;

  constructor({ engine, parts, epoch, durable, onDeposed }: LeaderOptions) {
    const { device, settingsRecord: settings } = engine;
    const { cores } = engine.held;
    const onChanged = (): void => this.changed();
    this.parts = parts;
    this.onDeposed = onDeposed;
    this.engine = engine;
    this.device = device;
    this.epoch = epoch;
    this.cores = cores;
    this.onlookers = this.register(
      new UserActivity(device.env.clock, device.platform.page, device.tabs),
    );
    this.alarm = new Alarm(device.env.clock);
    this.network = new LeaderNetwork(engine, durable, {
      onChanged,
      onPresent: (session, present) => this.spaces.get(session.tag)?.metAtRelay(present),
      onRotation: (tag, rotation) => this.spaces.get(tag)?.keys.take(rotation),
    });
    const { transport } = this.network;
    this.publisher = this.register(new StatusPublisher(this));
    this.spaces = new LedSpaces(this);
    this.register(new LoneTab(this));
    this.attention = new TabAttention(this.spaces.all);
    this.tokens = this.register(new SpaceTokens({ device, cores, transport, settings, onChanged }));
    this.relays = this.register(new LeaderRelays(this));
    answerRelayRequests(this);
    try {
      for (const part of parts) Object.assign(this, part.inTab?.(this));
    } catch (error) {
      // The tab tries again, and must not start these services twice.
      this.close();
      throw error;
    }
  }

  /** Closes the service when this tab stops leading. */
  register<Service extends LeaderTabService>(service: Service): Service {
    this.services.push(service);
    return service;
  }

  /** Throws if the engine or another feature answers requests of that kind. */
  answer<Fields, Reply>(
    request: LeaderRequest<Fields, Reply>,
    handler: NoInfer<Handler<Fields, Reply>>,
  ): void {
    const { kind } = request;
    // Untranslated: an error for developers.
    if (this.handlers.has(kind)) throw new Error(`The request kind "${kind}" is declared twice.`);
    this.handlers.set(kind, handler);
  }

  announceDeparture(): void {
    for (const space of this.spaces.all.values()) {
      space.replica.beforeLeaving();
      space.services.presence.leave(this.device.tabs.id);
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

  /** Call it when the status may have changed. */
  changed(): void {
    if (this.isClosed) return;
    this.alarm.look();
    this.publisher.updateSoon();
  }
}
