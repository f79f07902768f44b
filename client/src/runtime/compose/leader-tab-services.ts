/**
 * Creates the services that run once per device, in the leader tab (the one that syncs). `idle`
 * tracks conversations that are listed from a stored summary but not loaded.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { Events } from "../../platform/observable.ts";
import { Alarm } from "../../transport/alarm.ts";
import { HandingOver } from "../conversations/handing-over.ts";
import { IdleWatches } from "../conversations/idle-watches.ts";
import { DeviceSettingsRecord } from "../core/device-settings.ts";
import { type Device, schedulerOf } from "../core/device.ts";
import type { SpaceAwareness } from "../core/leader-link.ts";
import { UserActivity } from "../core/onlookers.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { SpaceTokens } from "../core/space-tokens.ts";
import { OwnSpaces } from "../devices/own-spaces.ts";
import { JoinRequester } from "../invites/asked.ts";
import { JoinRequestInbox } from "../invites/front-desk.ts";
import { deliverCarriedSignal } from "../leader/carried-signal.ts";
import { maintainSummary } from "../conversations/idle-summary.ts";
import { LeaderNetwork } from "../leader/leader-network.ts";
import { LedSpaces } from "../leader/led-spaces.ts";
import { StatusPublisher } from "../leader/status-publisher.ts";
import { TabAttention } from "../leader/tab-attention.ts";
import { publishPhoto } from "../profiles/publish-photo.ts";
import { LeaderRelays } from "../relays/leader-relays.ts";
import { Searches } from "../search/searches.ts";
import { LeaderSpace, type LeaderSpaceHost } from "./leader-space.ts";
import type { LeaderOptions } from "./leader.ts";

export class LeaderTabServices {
  readonly device: Device;
  readonly onAwareness = new Events<SpaceAwareness>();
  readonly onlookers: UserActivity;
  readonly alarm: Alarm;
  readonly network: LeaderNetwork;
  readonly publisher: StatusPublisher;
  readonly spaces: LedSpaces<LeaderSpace>;
  readonly attention: TabAttention;
  readonly searches: Searches;
  readonly watches: IdleWatches | undefined;
  readonly tokens: SpaceTokens;
  readonly relays: LeaderRelays;
  readonly frontDesk: JoinRequestInbox;
  readonly #handing: HandingOver;
  readonly #options: LeaderOptions;
  readonly #registered: { close(): void }[] = [];
  #closed = false;

  constructor(options: LeaderOptions) {
    const { device, cores, epoch, idle, ownSpaces } = options;
    const onChanged = (): void => this.#changed();
    this.#options = options;
    this.device = device;
    this.onlookers = this.#register(
      new UserActivity(device.env.clock, device.platform.page, device.tabs),
    );
    this.alarm = new Alarm(device.env.clock);
    this.network = new LeaderNetwork(options, {
      onChanged,
      onPresent: (session, present) => this.spaces.get(session.tag)?.metAtRelay(present),
      onRotation: (tag, rotation) => this.spaces.get(tag)?.keys.take(rotation),
    });
    const { transport, peers } = this.network;
    this.publisher = this.#register(new StatusPublisher(this));
    this.spaces = new LedSpaces({
      device,
      cores,
      transport,
      peers,
      onChanged,
      begin: (core) => LeaderSpace.begin(core, epoch, this.#hostOf(core)),
      onStarted: (space) => {
        this.attention.replay(space);
        space.keys.revocations?.start(ownSpaces.personal);
        const stops = [
          this.alarm.add(space),
          this.#maintainSummary(space),
          publishPhoto(space.core, ownSpaces.personal, (photo) => space.setPhoto(photo)),
          this.searches.indexWhileIdle(space.core),
        ];
        this.#handing.look();
        // A tab may have queued files while the database was being read.
        space.moveFiles({ kind: "send files", space: space.core.tag, files: [] });
        return () => stops.forEach((stop) => stop?.());
      },
    });
    this.attention = new TabAttention(this.spaces.all);
    this.searches = this.#register(new Searches(schedulerOf(device)));
    this.watches = idle && this.#register(new IdleWatches(idle, transport));
    const settings = new DeviceSettingsRecord(device.kv);
    this.tokens = this.#register(
      new SpaceTokens({ device, cores, transport, settings, onChanged }),
    );
    this.relays = this.#register(
      new LeaderRelays({
        cores,
        transport,
        onChanged,
        isInSync: (relay) => this.spaces.get(relay.tag)?.hasAllOf(relay) === true,
      }),
    );
    this.#handing = this.#register(
      new HandingOver({
        device,
        cores,
        enter: options.onHandedOver,
        ofIdle: (tag) =>
          [...(idle?.all.values() ?? [])]
            .sort((a, b) => a.summary.row.awaited.length - b.summary.row.awaited.length)
            .flatMap(({ parent, summary }) => (parent.tag === tag ? (summary.handover ?? []) : [])),
        give: (tag, handovers) => {
          const space = this.spaces.get(tag);
          space?.handOver(handovers);
          return space !== undefined;
        },
      }),
    );
    this.#register(new OwnSpaces(device, cores, ownSpaces));
    this.frontDesk = this.#register(new JoinRequestInbox({ device, cores, transport, onChanged }));
    this.#register(
      new JoinRequester({
        device,
        transport,
        personal: ownSpaces.personal,
        me: () => ownSpaces.me(),
        enter: ({ tag, record }) => ownSpaces.enter(tag, record),
      }),
    );
  }

  coreOf(space: SpaceTag): SpaceCore | undefined {
    const { cores, idle } = this.#options;
    return cores.get().find(({ tag }) => tag === space) ?? idle?.all.get(space)?.core();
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

  #hostOf(core: SpaceCore): LeaderSpaceHost {
    const { device, cores, idle, onDeposed } = this.#options;
    const { tag } = core;
    const { within } = core.record.get();
    return {
      onChanged: () => this.#changed(),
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

  #maintainSummary(led: LeaderSpace): (() => void) | undefined {
    const { summarized, ownSpaces, epoch } = this.#options;
    const space = summarized?.get().find(({ core }) => core === led.core);
    const parent = summarized?.get().find(({ tag }) => tag === space?.within);
    const settings = ownSpaces.personal.get();
    if (space === undefined || parent === undefined || settings === undefined) return undefined;
    return maintainSummary({ space, parent, led, settings, epoch, handing: this.#handing });
  }

  #changed(): void {
    if (this.#closed) return;
    this.alarm.look();
    this.publisher.updateSoon();
  }

  #register<Service extends { close(): void }>(service: Service): Service {
    this.#registered.push(service);
    return service;
  }
}
