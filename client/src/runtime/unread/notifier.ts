/**
 * Tells a person of new messages while they are at no tab of this device. The leading tab alone decides, from
 * what the database holds and not from what just went by, and keeps up to where it has told: so a message is
 * told once, whoever leads, and however often the page is loaded.
 *
 *   seen ─────── told ─────── applied        (version vectors, each covers the one before)
 *        shown now     to be heard
 *
 * Invariants:
 *  1. What is heard is behind `told`, and `told` moves past it before anything else is decided.
 *  2. A leader that dies after it has shown something and before it could keep that leaves the notification
 *     itself behind: the next one finds it and stays silent.
 *  3. Somebody who comes back has seen that there is news: `seen` moves up, and notifications go away. They
 *     also go when everything they are about was read on another device, or deleted.
 */
import { isAmendment } from "@skein/shared/chat/amendment.ts";
import { postOf } from "@skein/shared/chat/post.ts";
import { covers, mergeVectors, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { notificationWords } from "../../model/chat/notification-words.ts";
import { pathOf } from "../../model/places/place.ts";
import type { SpaceSummary } from "../api/app.ts";
import type { Device } from "../core/device.ts";
import { stampOfName } from "../messages/message-views.ts";
import { newsIn } from "./new-messages.ts";
import {
  type DeviceNotifies,
  deviceNotifiesOf,
  isQuietAt,
  quietHoursOf,
} from "../../model/settings/notify-settings.ts";
import { type Observable, sameValue } from "../../platform/observable.ts";
import type { Onlookers } from "../core/onlookers.ts";
import type { OpenSpace } from "../core/open-space.ts";
import type { LeaderStatus } from "../core/status.ts";
import { putTold, readTold, type Told } from "./told-rows.ts";
import type { NotificationPort, SystemNotification } from "../../platform/ports.ts";
import { addWorkSource, namesWhere } from "../core/pending-work.ts";

/** What comes together is told together. */
const gatherMs = 1_000;
/** Who is at another device has read by then what stands before their eyes, and this one has heard of it. */
const readElsewhereMs = 3_000;
/** Whoever was away gets all that was said meanwhile first, but not for ever. */
const catchUpMsMax = 20_000;
const countMax = 999;
const nothingTold: Told = { seen: new Map(), told: new Map() };

export interface NotifierOptions {
  readonly device: Device;
  readonly leaderEpoch: number;
  readonly onlookers: Onlookers;
  /** What is set for this device and for this person (notify-settings.ts). */
  readonly notifies: Observable<string | undefined>;
  readonly quiet: Observable<string | undefined>;
  /** Resolves when the settings are read. */
  readonly settled: () => Promise<void>;
  readonly spaces: Observable<readonly OpenSpace[]>;
  readonly summaries: Observable<readonly SpaceSummary[]>;
  readonly status: Observable<LeaderStatus>;
  readonly port: NotificationPort;
}

interface Asked {
  readonly sinceMs: number;
  /** Entries that were still to come when it was looked at last. */
  missing: number;
}

export class Notifier {
  readonly #options: NotifierOptions;
  readonly #watched = new Map<OpenSpace, readonly (() => void)[]>();
  /** Spaces in which something may have changed. */
  readonly #asked = new Map<OpenSpace, Asked>();
  /** Those that were there when this tab began to lead. */
  readonly #old: WeakSet<OpenSpace>;
  readonly #undo: (() => void)[];
  /** One that was swept away does not come back with the next message. */
  readonly #toldAskers = new Set<string>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isLooking = false;
  #badge: number | undefined;
  #closed = false;

  constructor(options: NotifierOptions) {
    const { onlookers, notifies, spaces, summaries } = options;
    this.#options = options;
    this.#old = new WeakSet(spaces.get());
    const lookAtAll = () => spaces.get().forEach((space) => this.#ask(space));
    this.#undo = [
      spaces.subscribe(() => this.#watch()),
      summaries.subscribe(() => this.#count()),
      notifies.subscribe(() => {
        // Who switches them on and leaves is told of what comes from that moment on.
        clearTimeout(this.#timer);
        this.#timer = undefined;
        for (const space of spaces.get()) this.#ask(space, 0);
      }),
      onlookers.onCome.on(lookAtAll),
      addWorkSource(options.device, () => ({
        pending: namesWhere({ notifications: this.#timer !== undefined || this.#isLooking }),
      })),
    ];
    this.#watch();
    this.#count();
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
    for (const undo of [...this.#undo, ...[...this.#watched.values()].flat()]) undo();
  }

  #watch(): void {
    const spaces = this.#options.spaces.get();
    // One that is brought back has the same tag, and is another object.
    for (const [space, undo] of this.#watched) {
      if (spaces.includes(space)) continue;
      for (const each of undo) each();
      this.#watched.delete(space);
      // In its turn: something of it may be on its way to the screen.
      this.#ask(space, 0);
    }
    for (const space of spaces) {
      const { core } = space;
      if (this.#watched.has(space)) continue;
      const ask = () => this.#ask(space);
      this.#watched.set(space, [
        core.onApplied.on((entries) => {
          if (entries.some(isOfMessages)) ask();
        }),
        core.onMissed.on(ask),
        core.onFilled.on(ask),
        // Also when something was read elsewhere, or a channel muted.
        space.news.subscribe(ask),
        space.channels.subscribe(ask),
        space.askers.subscribe(ask),
        space.conversation.subscribe(ask),
      ]);
      ask();
    }
  }

  #count(): void {
    const { summaries, port } = this.#options;
    const unread = summaries.get().reduce((sum, space) => sum + space.unread, 0);
    if (unread === this.#badge) return;
    this.#badge = unread;
    port.badge(unread);
  }

  #ask(space: OpenSpace, afterMs?: number): void {
    const sinceMs = this.#options.device.env.clock.now();
    if (!this.#asked.has(space)) this.#asked.set(space, { sinceMs, missing: 0 });
    this.#lookSoon(afterMs);
  }

  #lookSoon(afterMs = this.#options.device.platform.notifyAfterMs ?? gatherMs): void {
    if (this.#closed || this.#isLooking || this.#timer !== undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#isLooking = true;
      void this.#look().finally(() => {
        this.#isLooking = false;
        if (this.#asked.size > 0) this.#lookSoon();
      });
    }, afterMs);
  }

  async #look(): Promise<void> {
    const { device, onlookers } = this.#options;
    for (const [space, asked] of [...this.#asked]) {
      if (this.#closed) return;
      if (!onlookers.areThere && this.#isCatchingUp(space, asked)) continue;
      this.#asked.delete(space);
      try {
        await (this.#watched.has(space) ? this.#tell(space) : this.#takeAway(space.tag));
        device.troubles.storage("notifications", undefined);
      } catch (error) {
        // The next change is occasion enough to try again.
        device.troubles.storage("notifications", error);
      }
    }
  }

  /** More comes all the time. What never comes, since nobody has it any more, is not waited for. */
  #isCatchingUp({ tag }: OpenSpace, asked: Asked): boolean {
    const { device, status } = this.#options;
    if (device.env.clock.now() - asked.sinceMs > catchUpMsMax) return false;
    const { missing = 0, snapshots } = status.get().spaces.get(tag) ?? {};
    const isComing = missing > 0 && missing !== asked.missing;
    asked.missing = missing;
    return isComing || snapshots?.phase === "loading";
  }

  async #tell(space: OpenSpace): Promise<void> {
    const { device, leaderEpoch, port, onlookers, settled } = this.#options;
    const { core, tag } = space;
    await Promise.all([core.ready, settled()]);
    const applied = core.vector.get();
    const isWanted = deviceNotifiesOf(this.#options.notifies.get()) !== "off";
    if (isWanted && !onlookers.areThere && isLookedAtElsewhere(space)) {
      // What comes meanwhile is beyond `applied`, and waits its turn.
      await new Promise((done) => setTimeout(done, readElsewhereMs));
      if (this.#closed || !this.#watched.has(space)) return;
    }
    const kept = await readTold(device.kv, leaderEpoch, tag);
    if (kept === "fenced") return;
    const notifies = deviceNotifiesOf(this.#options.notifies.get());
    const isOn = notifies !== "off" && (await port.permission()) === "granted";
    if (!isOn && kept === undefined) return;
    const isConversation = space.within !== undefined;
    // A conversation comes together with its first words, and they are news.
    const row = kept ?? (isConversation && !this.#old.has(space) ? nothingTold : undefined);
    const isKnown = !isConversation || space.conversation.get() !== undefined;
    const isAway = isOn && row !== undefined && !onlookers.areThere;
    const shown = new Map(
      (await port.shown())
        .filter((each) => each.tag.startsWith(this.#tagOf(tag)))
        .map((each) => [each.tag, each] as const),
    );
    if (isAway) {
      const { seen, told } = row;
      const isQuiet = isQuietAt(
        quietHoursOf(this.#options.quiet.get()),
        timeOf(device.env.clock.now()),
      );
      const channels = await device.models.channels(tag);
      for (const channel of channels.keys()) {
        const found = await this.#newsOf(space, channel, { seen, applied, notifies });
        const before = shown.get(this.#tagOf(tag, channel));
        if (found === undefined) continue;
        const { notification, messages } = found;
        shown.delete(notification.tag);
        const untold = messages.filter(
          ({ stored, namedBy: id = stored.id }) => !covers(told, id.replica, id.seq),
        );
        const isNews = !isQuiet && untold.length > 0;
        const names = untold.map(({ message }) => message);
        // One that was swept away comes back for nothing but news.
        if ((isNews || before !== undefined) && !sameValue(before, notification) && !this.#closed)
          await port.show(notification, isNews, names);
      }
      const asking = this.#askingOf(space);
      if (asking !== undefined) {
        const before = shown.get(asking.tag);
        shown.delete(asking.tag);
        const isNews = !isQuiet && !this.#toldAskers.has(asking.newest);
        this.#toldAskers.add(asking.newest);
        if ((isNews || before !== undefined) && !sameValue(before, asking) && !this.#closed)
          await port.show(asking, isNews);
      }
    }
    // What these were about was read, or deleted, or somebody is here.
    for (const old of shown.values()) {
      // A push may arrive before its message does.
      const { id } = stampOfName(old.newest) ?? {};
      const isAhead =
        !isKnown ||
        (id !== undefined && !core.logsOf(id.replica).some((log) => covers(applied, log, id.seq)));
      if (!isAhead || !isOn || onlookers.areThere) await port.close(old.tag);
    }
    const told = isAway && !isKnown ? row.told : applied;
    // Who switches them on again later is not told of what came until then.
    const after = isOn ? { seen: isAway ? row.seen : applied, told } : undefined;
    if (!sameValue(kept, after)) await putTold(device.kv, leaderEpoch, tag, after);
  }

  /** Of a space that this device has no more. */
  async #takeAway(space: SpaceTag): Promise<void> {
    const { port } = this.#options;
    for (const { tag } of await port.shown()) {
      if (tag.startsWith(this.#tagOf(space))) await port.close(tag);
    }
  }

  /** Somebody wants to come in, and this person may let them. */
  #askingOf(space: OpenSpace): SystemNotification | undefined {
    const askers = space.askers.get();
    const newest = askers.at(-1);
    if (newest === undefined) return undefined;
    const name = space.name.get();
    return {
      title:
        askers.length === 1
          ? `${newest.name} asks to join ${name}`
          : `${askers.length} people ask to join ${name}`,
      body: "",
      tag: this.#tagOf(space.tag, "askers"),
      address: this.#addressOf(pathOf({ kind: "space", space: space.tag, list: "members" })),
      newest: newest.id,
    };
  }

  #addressOf(path: string): string {
    const { replica } = this.#options.device.platform;
    return `/${replica === undefined ? "" : `?replica=${replica}`}#${path}`;
  }

  /** The notification that says all that is new in a channel; undefined if nothing is. */
  async #newsOf(
    space: OpenSpace,
    channel: DocumentId,
    now: {
      readonly seen: VersionVector;
      readonly applied: VersionVector;
      readonly notifies: DeviceNotifies;
    },
  ) {
    const { core, tag } = space;
    const row = space.channels.get().find(({ id }) => id === channel);
    const note = row === undefined ? space.noteCommentedIn(channel) : undefined;
    if (note?.trashed === true) return undefined;
    if (row?.notify === "none" || row?.notify === "left") return undefined;
    const isNowhere = (row ?? note) === undefined || space.conversation.get() === undefined;
    if (space.within !== undefined && isNowhere) return undefined;
    const mark = mergeVectors(space.readMark(channel), now.seen);
    const news = await newsIn(core, channel, mark, { countMax });
    const isForAll = row?.notify !== "mentions";
    const messages = news.messages.filter(
      ({ stored, namedBy: id = stored.id, namesMe }) =>
        covers(now.applied, id.replica, id.seq) && (namesMe || isForAll),
    );
    const [first, newest] = [messages[0], messages.at(-1)];
    if (first === undefined || newest === undefined) return undefined;
    // Reading begins with the first.
    const path = pathOf(
      note === undefined
        ? { kind: "channel", space: tag, channel, message: first.message }
        : { kind: "note", space: tag, note: note.id, message: first.message },
    );
    const notification: SystemNotification = {
      ...notificationWords({
        channel: row?.name,
        note: note && (note.title.trim() || "Untitled"),
        isDirect: row !== undefined && space.conversation.get()?.kind === "direct",
        // Who has left it is still in its name, and has its keys.
        isGroup: core.membership.get().members.size > 2,
        // Conversations stand in other spaces, and are known by their own names.
        space:
          this.#options.summaries.get().length > 1 && !space.within ? space.name.get() : undefined,
        messages: messages.map(({ author, text, namesMe }) => ({
          ...{ text, namesMe },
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

  /** Whole devices may stand side by side in one browser. */
  #tagOf(space: SpaceTag, channel = ""): string {
    return `${this.#options.device.name} ${space} ${channel}`;
  }
}

function isLookedAtElsewhere({ members }: OpenSpace): boolean {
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
