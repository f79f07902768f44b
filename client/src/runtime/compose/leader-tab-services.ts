/**
 * Adds the app's services that run once per device, in the leader tab (the one that syncs). `idle`
 * tracks conversations that are listed from a stored summary but not loaded.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { HandingOver } from "../conversations/handing-over.ts";
import { IdleWatches } from "../conversations/idle-watches.ts";
import { undoVoidRemovals } from "../conversations/void-removals.ts";
import { admit } from "../../engine/keys/member-changes.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { OwnSpaces } from "../../engine/devices/own-spaces.ts";
import { JoinRequester } from "../../engine/invites/asked.ts";
import { JoinRequestInbox } from "../../engine/invites/join-request-inbox.ts";
import { maintainSummary } from "../conversations/idle-summary.ts";
import { publishPhoto } from "../profiles/publish-photo.ts";
import { leadReminders } from "../reminders/tab-reminders.ts";
import { Searches } from "../search/searches.ts";
import { LeaderSpace } from "./leader-space.ts";
import type { LeaderOptions } from "./leader.ts";
import { LeaderTab } from "../../engine/leader/leader-tab.ts";

export class LeaderTabServices extends LeaderTab<LeaderSpace> {
  readonly searches: Searches;
  readonly watches: IdleWatches | undefined;
  readonly frontDesk: JoinRequestInbox;
  readonly #handing: HandingOver;
  readonly #options: LeaderOptions;

  constructor(options: LeaderOptions) {
    super(options, (core, epoch, host) =>
      LeaderSpace.begin(core, epoch, host, options.keepLateEditsIn(core.tag)),
    );
    const { device, cores, idle, ownSpaces } = options;
    const { transport } = this.network;
    const onChanged = (): void => this.changed();
    this.#options = options;
    this.searches = this.register(new Searches(device.scheduler));
    const pruneSearches = (): void =>
      this.searches.keepOnly(
        new Set([...cores.get().map(({ tag }) => tag), ...(idle?.all.keys() ?? [])]),
      );
    this.register({ close: cores.subscribe(pruneSearches) });
    this.watches = idle && this.register(new IdleWatches(idle, transport));
    this.#handing = this.register(
      new HandingOver({
        device,
        cores,
        enter: (tag, record, readmission) => {
          // A removed device has stopped asking for the conversation's keys.
          if (readmission !== undefined) {
            this.spaces.get(tag)?.keys.tryAgain();
            onChanged();
          }
          return options.onHandedOver(tag, record, readmission);
        },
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
    this.register(new OwnSpaces(device, cores, ownSpaces));
    // A program has no notifications, and nobody to remind.
    if (options.app && device.platform.loadNotifications)
      this.register(leadReminders(device, options.app));
    this.frontDesk = this.register(new JoinRequestInbox({ device, cores, transport, onChanged }));
    this.register(
      new JoinRequester({
        device,
        transport,
        personal: ownSpaces.personal,
        me: () => ownSpaces.me(),
        enter: async ({ tag, record }) => {
          const core = cores.get().find((each) => each.tag === tag);
          if (core === undefined) return ownSpaces.enter(tag, record);
          const { rejoin } = await import("../../engine/invites/rejoin.ts");
          await rejoin(core, record, ownSpaces.personal.get()?.core);
        },
      }),
    );
  }

  protected override onStarted(space: LeaderSpace): readonly ((() => void) | undefined)[] {
    const { core } = space;
    const parent = core.outer?.();
    const stops = [
      ...super.onStarted(space),
      this.#options.watchDemotion(core),
      parent && undoVoidRemovals(core, parent, (members) => admit(core, members)),
      this.#maintainSummary(space),
      publishPhoto(space.core, this.#options.ownSpaces.personal, (photo) => space.setPhoto(photo)),
      this.searches.indexWhileIdle(space.core),
    ];
    this.#handing.look();
    // A tab may have queued files while the database was being read.
    space.moveFiles({ kind: "send files", space: space.core.tag, files: [] });
    return stops;
  }

  /** Also returns a space that is not loaded or not syncing yet. Searching needs only the database. */
  coreOf(space: SpaceTag): SpaceCore | undefined {
    const { cores, idle } = this.#options;
    return cores.get().find(({ tag }) => tag === space) ?? idle?.all.get(space)?.core();
  }

  #maintainSummary(led: LeaderSpace): (() => void) | undefined {
    const { summarized, ownSpaces, epoch } = this.#options;
    const space = summarized?.get().find(({ core }) => core === led.core);
    const parent = summarized?.get().find(({ tag }) => tag === space?.within);
    const settings = ownSpaces.personal.get();
    if (space === undefined || parent === undefined || settings === undefined) return undefined;
    return maintainSummary({ space, parent, led, settings, epoch, handing: this.#handing });
  }
}
