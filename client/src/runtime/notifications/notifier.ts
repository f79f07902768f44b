/**
 * Notifies the user of new messages while no tab on this device is active. Only the leader tab
 * decides. It works from the database, not from events, and stores how far it has notified. So a
 * message is announced once, across leader changes and reloads.
 *
 *     seen ─────── told ─────── applied        (version vectors, each covers the one before)
 *          on display   to announce
 *
 * Invariants:
 *  1. Only messages beyond `told` alert the user, and `told` moves past them before the next
 *     decision.
 *  2. A leader that dies after showing a notification and before storing `told` leaves the
 *     notification on display. The next leader finds it and does not alert again.
 *  3. A user who returns counts as informed: `seen` advances and the notifications are closed. They
 *     are also closed when all their messages were read on another device, or deleted.
 */
import { isAmendment } from "@skein/shared/chat/amendment.ts";
import { postOf } from "@skein/shared/chat/post.ts";
import { covers, mergeVectors, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { notificationText } from "../../model/chat/notification-text.ts";
import { pathOf } from "../../model/places/place.ts";
import { stampOfName } from "../chat/api.ts";
import { newsIn } from "../unread/new-messages.ts";
import {
  type DeviceNotifies,
  deviceNotifiesOf,
  isQuietAt,
  quietHoursOf,
  deviceKey,
  quietKey,
} from "../../model/settings/notify-settings.ts";
import { type Observable, sameValue, nested } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";
import {
  putNotifiedState,
  readNotifiedState,
  type NotifiedState,
} from "../unread/notified-rows.ts";
import type { NotificationPort, SystemNotification } from "../../platform/ports.ts";
import type { Timer } from "../../platform/scheduler.ts";
import type { Engine } from "../../engine/engine.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";

/** Messages that arrive within this interval share one notification. */
const gatherMs = 1_000;
/**
 * If the user is active on another device, this is long enough for them to read a visible message
 * and for the read mark to arrive here.
 */
const readElsewhereMs = 3_000;
/** A device that was offline catches up before it notifies, but for at most this long. */
const catchUpMsMax = 20_000;
const countMax = 999;
const nothingNotified: NotifiedState = { seen: new Map(), told: new Map() };

interface PendingCheck {
  readonly sinceMs: number;
  /** The number of missing entries at the last check. */
  missing: number;
}

export class Notifier {
  readonly #leader: LeaderTab;
  readonly #engine: Engine;
  readonly #port: NotificationPort;
  /** The notification setting of this device (notify-settings.ts). */
  readonly #notifies: Observable<string | undefined>;
  readonly #watched = new Map<Space, readonly (() => void)[]>();
  /** The spaces that need a check. */
  readonly #pendingChecks = new Map<Space, PendingCheck>();
  /** The spaces that existed when this tab became the leader. */
  readonly #initialSpaces: WeakSet<Space>;
  readonly #unsubscribers: (() => void)[];
  /**
   * Join requests that were announced, so that a dismissed notification does not return with the
   * next message.
   */
  readonly #announcedRequests = new Set<string>();
  readonly #timer: Timer;
  #isChecking = false;
  #badge: number | undefined;
  #closed = false;

  constructor(leader: LeaderTab, port: NotificationPort) {
    const { engine, onlookers } = leader;
    const { all: spaces, summaries } = engine.held;
    this.#leader = leader;
    this.#engine = engine;
    this.#port = port;
    this.#notifies = nested(engine.me, (me) => me && engine.setting(deviceKey(me.device)));
    this.#timer = engine.device.scheduler.timer("notifications");
    this.#initialSpaces = new WeakSet(spaces.get());
    const checkAll = () => spaces.get().forEach((space) => this.#requestCheck(space));
    this.#unsubscribers = [
      spaces.subscribe(() => this.#watch()),
      summaries.subscribe(() => this.#updateBadge()),
      this.#notifies.subscribe(() => {
        // Check immediately, so that a user who enables notifications and leaves is notified from
        // that moment on.
        this.#timer.cancel();
        for (const space of spaces.get()) this.#requestCheck(space, 0);
      }),
      onlookers.onCome.on(() => {
        // A push may have raised the badge meanwhile.
        this.#badge = undefined;
        this.#updateBadge();
        checkAll();
      }),
    ];
    this.#watch();
    this.#updateBadge();
  }

  close(): void {
    this.#closed = true;
    this.#timer.cancel();
    for (const undo of [...this.#unsubscribers, ...[...this.#watched.values()].flat()]) undo();
  }

  #watch(): void {
    const spaces = this.#engine.held.all.get();
    // A restored space has the same tag, but is a different object.
    for (const [space, undo] of this.#watched) {
      if (spaces.includes(space)) continue;
      for (const each of undo) each();
      this.#watched.delete(space);
      // Close its notifications through the queue, because a running check may be about to show
      // one.
      this.#requestCheck(space, 0);
    }
    for (const space of spaces) {
      const { core } = space;
      if (this.#watched.has(space)) continue;
      const ask = () => this.#requestCheck(space);
      this.#watched.set(space, [
        core.onApplied.on((entries) => {
          if (entries.some(isOfMessages)) ask();
        }),
        core.onMissed.on(ask),
        core.onFilled.on(ask),
        // These also fire when messages were read elsewhere or a channel was muted.
        space.chat.news.subscribe(ask),
        space.chat.channels.subscribe(ask),
        space.invites.askers.subscribe(ask),
        space.conversation.subscribe(ask),
      ]);
      ask();
    }
  }

  #updateBadge(): void {
    const unread = this.#engine.spaces.get().reduce((sum, space) => sum + space.unread, 0);
    if (unread === this.#badge) return;
    this.#badge = unread;
    this.#port.badge(unread);
  }

  #requestCheck(space: Space, afterMs?: number): void {
    const sinceMs = this.#engine.device.env.clock.now();
    if (!this.#pendingChecks.has(space)) this.#pendingChecks.set(space, { sinceMs, missing: 0 });
    this.#scheduleCheck(afterMs);
  }

  #scheduleCheck(afterMs = this.#engine.device.platform.notifyAfterMs ?? gatherMs): void {
    if (this.#closed || this.#isChecking || this.#timer.isSet) return;
    this.#timer.start(afterMs, () => {
      this.#isChecking = true;
      const checking = this.#checkPending().finally(() => {
        this.#isChecking = false;
        if (this.#pendingChecks.size > 0) this.#scheduleCheck();
      });
      void this.#engine.device.scheduler.track("notifications", checking);
    });
  }

  async #checkPending(): Promise<void> {
    const { device, onlookers } = this.#leader;
    for (const [space, asked] of [...this.#pendingChecks]) {
      if (this.#closed) return;
      if (!onlookers.areThere && this.#isCatchingUp(space, asked)) continue;
      this.#pendingChecks.delete(space);
      try {
        await (this.#watched.has(space) ? this.#notify(space) : this.#closeAllOf(space.tag));
        device.troubles.storage("notifications", undefined);
      } catch (error) {
        // The next change triggers a retry.
        device.troubles.storage("notifications", error);
      }
    }
  }

  /**
   * Whether entries are still arriving. Missing entries that make no progress, because nobody has
   * them, are not waited for.
   */
  #isCatchingUp({ tag }: Space, asked: PendingCheck): boolean {
    const { device, link } = this.#engine;
    if (device.env.clock.now() - asked.sinceMs > catchUpMsMax) return false;
    const { missing = 0, snapshots } = link.status.get().spaces.get(tag) ?? {};
    const isComing = missing > 0 && missing !== asked.missing;
    asked.missing = missing;
    return isComing || snapshots?.phase === "loading";
  }

  async #notify(space: Space): Promise<void> {
    const { device, epoch: leaderEpoch, onlookers } = this.#leader;
    const { core, tag } = space;
    await Promise.all([core.ready, this.#engine.held.personal.get()?.ready]);
    const applied = core.vector.get();
    const isWanted = deviceNotifiesOf(this.#notifies.get()) !== "off";
    if (isWanted && !onlookers.areThere && isLookedAtElsewhere(space)) {
      // Messages that arrive meanwhile are beyond `applied`, so the next check handles them.
      await device.scheduler.sleep(readElsewhereMs);
      if (this.#closed || !this.#watched.has(space)) return;
    }
    const storedRow = await readNotifiedState(device.kv, leaderEpoch, tag);
    if (storedRow === "fenced") return;
    const notifies = deviceNotifiesOf(this.#notifies.get());
    const isOn = notifies !== "off" && (await this.#port.permission()) === "granted";
    if (!isOn && storedRow === undefined) return;
    const isConversation = space.within !== undefined;
    // A new conversation arrives together with its first messages, which must be announced.
    const row =
      storedRow ??
      (isConversation && !this.#initialSpaces.has(space) ? nothingNotified : undefined);
    const isKnown = !isConversation || space.conversation.get() !== undefined;
    const isAway = isOn && row !== undefined && !onlookers.areThere;
    const shown = new Map(
      (await this.#port.shown())
        .filter((each) => each.tag.startsWith(this.#tagOf(tag)))
        .map((each) => [each.tag, each] as const),
    );
    if (isAway) {
      const { seen, told } = row;
      const isQuiet = isQuietAt(
        quietHoursOf(this.#engine.setting(quietKey).get()),
        timeOf(device.env.clock.now()),
      );
      const channels = await device.queries.channels(tag);
      for (const channel of channels.keys()) {
        const found = await this.#channelNotification(space, channel, { seen, applied, notifies });
        const before = shown.get(this.#tagOf(tag, channel));
        if (found === undefined) continue;
        const { notification, messages } = found;
        shown.delete(notification.tag);
        const unannounced = messages.filter(
          ({ stored, namedBy: id = stored.id }) => !covers(told, id.replica, id.seq),
        );
        const isNews = !isQuiet && unannounced.length > 0;
        const names = unannounced.map(({ message }) => message);
        // A dismissed notification is shown again only for new messages.
        if ((isNews || before !== undefined) && !sameValue(before, notification) && !this.#closed)
          await this.#port.show(notification, isNews, names);
      }
      const asking = this.#joinRequestNotification(space);
      if (asking !== undefined) {
        const before = shown.get(asking.tag);
        shown.delete(asking.tag);
        const isNews = !isQuiet && !this.#announcedRequests.has(asking.newest);
        this.#announcedRequests.add(asking.newest);
        if ((isNews || before !== undefined) && !sameValue(before, asking) && !this.#closed)
          await this.#port.show(asking, isNews);
      }
    }
    // Close the remaining notifications: their messages were read or deleted, or the user is back.
    for (const old of shown.values()) {
      // A push may arrive before its message does.
      const { id } = stampOfName(old.newest) ?? {};
      const isAhead =
        !isKnown ||
        (id !== undefined && !core.logsOf(id.replica).some((log) => covers(applied, log, id.seq)));
      if (!isAhead || !isOn || onlookers.areThere) await this.#port.close(old.tag);
    }
    const told = isAway && !isKnown ? row.told : applied;
    // While notifications are off the row is deleted, so enabling them later does not announce
    // earlier messages.
    const after = isOn ? { seen: isAway ? row.seen : applied, told } : undefined;
    if (!sameValue(storedRow, after)) await putNotifiedState(device.kv, leaderEpoch, tag, after);
  }

  /** Closes the notifications of a space that this device no longer has. */
  async #closeAllOf(space: SpaceTag): Promise<void> {
    for (const { tag } of await this.#port.shown()) {
      if (tag.startsWith(this.#tagOf(space))) await this.#port.close(tag);
    }
  }

  /** The notification for pending join requests that the user may approve. */
  #joinRequestNotification(space: Space): SystemNotification | undefined {
    const askers = space.invites.askers.get();
    const newest = askers.at(-1);
    if (newest === undefined) return undefined;
    const name = space.name.get();
    return {
      title:
        askers.length === 1
          ? t("{name} asks to join {space}", { name: newest.name, space: name })
          : t("{count, plural, one {# person asks} other {# people ask}} to join {space}", {
              count: askers.length,
              space: name,
            }),
      body: "",
      tag: this.#tagOf(space.tag, "askers"),
      address: this.#addressOf(pathOf({ kind: "space", space: space.tag, list: "members" })),
      newest: newest.id,
    };
  }

  #addressOf(path: string): string {
    const { replica } = this.#engine.device.platform;
    return `/${replica === undefined ? "" : `?replica=${replica}`}#${path}`;
  }

  /** Builds the notification for all new messages in a channel. Undefined if there are none. */
  async #channelNotification(
    space: Space,
    channel: DocumentId,
    now: {
      readonly seen: VersionVector;
      readonly applied: VersionVector;
      readonly notifies: DeviceNotifies;
    },
  ) {
    const { core, tag } = space;
    const row = space.chat.channels.get().find(({ id }) => id === channel);
    const note = row === undefined ? space.comments.noteOf(channel) : undefined;
    if (note?.trashed === true) return undefined;
    if (row?.notify === "none" || row?.notify === "left") return undefined;
    const isNowhere = (row ?? note) === undefined || space.conversation.get() === undefined;
    if (space.within !== undefined && isNowhere) return undefined;
    const mark = mergeVectors(space.reads.mark(channel), now.seen);
    const news = await newsIn(core, channel, mark, { countMax });
    const isForAll = row?.notify !== "mentions";
    const messages = news.messages.filter(
      ({ stored, namedBy: id = stored.id, namesMe }) =>
        covers(now.applied, id.replica, id.seq) && (namesMe || isForAll),
    );
    const [first, newest] = [messages[0], messages.at(-1)];
    if (first === undefined || newest === undefined) return undefined;
    // Link to the first new message.
    const path = pathOf(
      note === undefined
        ? { kind: "channel", space: tag, channel, message: first.message }
        : { kind: "note", space: tag, note: note.id, message: first.message },
    );
    const notification: SystemNotification = {
      ...notificationText({
        channel: row?.name,
        note: note?.title.trim(),
        isDirect: row !== undefined && space.conversation.get()?.kind === "direct",
        // Members who left still count: they remain in the conversation's name and have its keys.
        isGroup: core.membership.get().members.size > 2,
        // A conversation is identified by its own name, so it needs no space name.
        space: this.#engine.spaces.get().length > 1 && !space.within ? space.name.get() : undefined,
        messages: messages.map(({ author, text, namesMe }) => ({
          text,
          namesMe,
          author: author === undefined ? "" : core.nameOf(author),
        })),
        count: messages.length + (isForAll ? news.coming : 0),
        isMore: messages.length >= countMax,
        showsText: now.notifies === "text",
      }),
      tag: this.#tagOf(tag, channel),
      address: this.#addressOf(path),
      newest: newest.message,
    };
    return { notification, messages };
  }

  /** The tag includes the device name, because one browser profile can hold several devices. */
  #tagOf(space: SpaceTag, channel = ""): string {
    return `${this.#engine.device.name} ${space} ${channel}`;
  }
}

function isLookedAtElsewhere({ members }: Space): boolean {
  const me = members.get().find(({ isMe }) => isMe);
  return me?.presence === "online" && me.where !== undefined;
}

const isOfMessages = ({ operations }: ReadyEntry): boolean =>
  operations.some((operation) => isAmendment(operation.kind) || postOf(operation) !== undefined);

function timeOf(nowMs: number): string {
  const now = new Date(nowMs);
  const digits = (value: number) => String(value).padStart(2, "0");
  return `${digits(now.getHours())}:${digits(now.getMinutes())}`;
}
