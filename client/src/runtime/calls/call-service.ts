/**
 * Runs the calls of one tab: it follows every channel's call, and takes part in at most one. The
 * tab that joined owns the media. The leader only forwards signals, so it can change at any time.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { decodeCallSignal, type VideoSource } from "@skein/shared/protocol/call-signal.ts";
import { callTickMs } from "../../model/calls/call-limits.ts";
import {
  callLockSuffix,
  type CallMedia,
  type DeviceKind,
  type MediaDevice,
} from "../../platform/call-port.ts";
import { type Cell, sameValue } from "../../platform/observable.ts";
import type { CoalescedTask, Timer } from "../../platform/scheduler.ts";
import type { CallEnd, CallPlace } from "./api.ts";
import { ActiveCall, type JoinOptions } from "./active-call.ts";
import { hasCalls, isExcluded } from "./call-policy.ts";
import { finishStoredRecord } from "./call-record.ts";
import { ChannelCall } from "./channel-call.ts";
import { unfinishedRecordKeys } from "./record-keys.ts";
import type { TabCalls } from "./tab-calls.ts";

const postponeLockEveryMs = 10_000;

export class CallService {
  readonly #calls: TabCalls;
  readonly #newMedia: (() => CallMedia) | undefined;
  readonly #channels = new Map<string, ChannelCall>();
  readonly #update: CoalescedTask;
  readonly #ticking: Timer;
  #active: ActiveCall | undefined;
  /** Releases what the active call holds. */
  #cleanups: (() => void)[] = [];
  /** Settles when this tab has released the call lock. */
  #unlocked: Promise<unknown> = Promise.resolve();

  constructor(calls: TabCalls, newMedia: (() => CallMedia) | undefined) {
    const { scheduler } = calls.tab.device;
    this.#calls = calls;
    this.#newMedia = newMedia;
    this.#ticking = scheduler.timer();
    this.#update = scheduler.coalesce(
      (run) => queueMicrotask(run),
      () => this.#tick(),
    );
  }

  receive(space: SpaceTag, from: ReplicaId, code: Uint8Array): void {
    const signal = decodeCallSignal(code);
    if (isMalformed(signal)) return;
    const channel = this.#channelAt({ space, channel: signal.channel });
    if (channel === undefined) return;
    channel.receive(from, signal.content);
    // A link signal that follows needs the link that this tick creates.
    this.#tick();
  }

  /** Leaves any current call. Starts a new one, unless `joinsOnly` is set or there is one. */
  join(place: CallPlace, options: JoinOptions): void {
    const { tab, capture, onEnded } = this.#calls;
    const { lock } = tab.device;
    if (this.#active !== undefined && sameValue(this.#active.channel.place, placeOf(place))) return;
    if (this.#newMedia === undefined) return onEnded.emit("unsupported");
    this.hangUp();
    const asked = this.#channelAt(place);
    if (asked === undefined) return onEnded.emit("not allowed");
    const channel = [asked, ...this.#duplicatesOf(asked)].find((each) => each.hasCompany) ?? asked;
    const media = this.#newMedia();
    const changed = (): void => this.#update.request();
    const active = new ActiveCall(tab, channel, media, changed);
    const over = Promise.withResolvers<void>();
    const { core } = channel.space;
    this.#active = active;
    capture.set(media.state.get());
    this.#cleanups = [
      over.resolve,
      media.state.subscribe(() => capture.set(media.state.get())),
      ...[media.state, core.membership, (core.outer?.() ?? core).membership].map((source) =>
        source.subscribe(changed),
      ),
      tab.device.platform.page.onLeave(() => this.hangUp()),
      // People give no input while they talk.
      tab.device.scheduler.every(postponeLockEveryMs, () => lock.postpone()),
    ];
    this.#whileLocked(async (isLocked) => {
      if (this.#active !== active) return;
      const refusal = isLocked
        ? await Promise.race([active.begin(options), over.promise])
        : "in another tab";
      if (refusal !== undefined && this.#active === active) this.#end(refusal);
      this.#tick();
      await over.promise;
    });
    this.#tick();
  }

  decline(place: CallPlace): void {
    const channel = this.#channelAt(place);
    channel?.room.decline();
    channel?.markRead();
    this.#tick();
  }

  hangUp(): void {
    this.#end("hung up");
    this.#tick();
  }

  async setMuted(isMuted: boolean): Promise<void> {
    await this.#active?.media.setMuted(isMuted);
  }

  async setVideo(source: VideoSource): Promise<void> {
    const active = this.#active;
    if (source !== "off" && active?.session?.mayStartVideo === false)
      return this.#calls.onCameraLimit.emit();
    await active?.media.setVideo(source);
  }

  startSound(): void {
    this.#active?.media.startSound();
  }

  async listDevices(): Promise<readonly MediaDevice[]> {
    return (await this.#active?.media.listDevices()) ?? [];
  }

  async chooseDevice(kind: DeviceKind, id: string): Promise<void> {
    await this.#active?.media.chooseDevice(kind, id);
  }

  /** A participant's video. It can change whenever their `link` does. */
  streamOf(participant: string): MediaStream | undefined {
    return this.#active?.connections.streamOf(participant);
  }

  /** Writes the reports of calls whose tab was closed. */
  async finishRecords(): Promise<void> {
    const { held, device } = this.#calls.tab;
    await held.whole;
    this.#whileLocked(async (isLocked) => {
      for (const { space, channel } of isLocked ? unfinishedRecordKeys(device) : []) {
        const open = held.space(space);
        if (open !== undefined) await finishStoredRecord(open, channel);
      }
    });
  }

  close(): void {
    this.hangUp();
    this.#channels.clear();
    this.#ticking.cancel();
  }

  /** The lock limits a device to one call, and keeps the browser from freezing that tab. */
  #whileLocked(work: (isLocked: boolean) => Promise<void>): void {
    const { platform, name, troubles } = this.#calls.tab.device;
    this.#unlocked = this.#unlocked
      .then(() =>
        platform.locks.request(name + callLockSuffix, { ifAvailable: true }, (lock) =>
          work(lock !== null),
        ),
      )
      .catch((error: unknown) => troubles.storage("calls", error));
  }

  #channelAt(place: CallPlace): ChannelCall | undefined {
    const { tab } = this.#calls;
    const key = `${place.space}/${place.channel}`;
    const space = tab.held.space(place.space);
    const known = this.#channels.get(key);
    if (space === undefined || known?.space === space) return known;
    if (!hasCalls(space, place.channel) || isExcluded(space.core)) return undefined;
    const channel = new ChannelCall(tab, space, place.channel);
    this.#channels.set(key, channel);
    return channel;
  }

  /** The calls in the other conversations that have the same members, and are shown as one. */
  #duplicatesOf(channel: ChannelCall): ChannelCall[] {
    return [...this.#channels.values()].filter(
      (each) => each !== channel && channel.chats.includes(each.place.channel),
    );
  }

  #end(reason: CallEnd): void {
    const active = this.#active;
    if (active === undefined) return;
    const { device } = this.#calls.tab;
    const nowMs = device.env.clock.now();
    const { room } = active.channel;
    // Trying again would not help, so nobody should keep ringing.
    if (reason === "needs TURN") room.decline("unable");
    room.leave(nowMs);
    // The departure also goes over the connections, so they must still be open.
    this.#tickChannel(active.channel, nowMs);
    this.#active = undefined;
    active.close();
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
    this.#calls.current.set(undefined);
    this.#calls.capture.set(undefined);
    this.#calls.onEnded.emit(reason);
  }

  #tick(): void {
    const nowMs = this.#calls.tab.device.env.clock.now();
    const obstacle = this.#active?.obstacle();
    if (obstacle !== undefined) this.#end(obstacle);
    this.#active?.prepare(nowMs, this.#duplicatesOf(this.#active.channel));
    for (const [key, channel] of this.#channels) {
      const end = this.#tickChannel(channel, nowMs);
      if (end !== undefined) this.#end(end);
      const isOver = channel.room.isBlank || isExcluded(channel.space.core);
      if (isOver && channel !== this.#active?.channel) this.#channels.delete(key);
    }
    this.#active?.follow(nowMs);
    if (this.#active?.session?.isOverCameraLimit === true) {
      void this.#active.media.setVideo("off");
      this.#calls.onCameraLimit.emit();
    }
    this.#publish(nowMs);
    if (this.#channels.size > 0) this.#ticking.start(callTickMs, () => this.#tick());
  }

  #tickChannel(channel: ChannelCall, nowMs: number): CallEnd | undefined {
    const { outgoing, end } = channel.room.tick(nowMs);
    for (const signal of outgoing) {
      if (!channel.space.core.isClosed) channel.send(signal);
      // Participants keep hearing each other's state while the relay is down.
      if (signal.to === undefined && channel === this.#active?.channel)
        this.#active.connections.broadcast(channel.encode(signal.content));
    }
    return end;
  }

  #publish(nowMs: number): void {
    const { tab, live, current, speaking } = this.#calls;
    const own = this.#active?.channel;
    // A caller in a duplicate of this conversation is about to join this call, or the reverse.
    const merging = own ? this.#duplicatesOf(own).filter((each) => !each.isUnderWay) : [];
    const others = [...this.#channels.values()].filter(
      (each) => each !== own && !merging.includes(each),
    );
    const calls = others.flatMap((channel) => {
      const call = channel.live(nowMs);
      // Only the relay is asked, so that answering need not wait for it.
      if (call?.caller !== undefined) void channel.servers.load();
      return call ?? [];
    });
    const listed = others.filter(({ place }) =>
      calls.some(({ channel }) => channel === place.channel),
    );
    setIfChanged(
      tab.chatsWithCall,
      [...listed, ...(own ? [own] : [])].flatMap(({ chats }) => chats),
    );
    setIfChanged(live, calls);
    setIfChanged(current, this.#active?.view(nowMs));
    setIfChanged(speaking, this.#active?.connections.speaking ?? []);
  }
}

const placeOf = ({ space, channel }: CallPlace): CallPlace => ({ space, channel });

function setIfChanged<T>(cell: Cell<T>, value: T): void {
  if (!sameValue(cell.get(), value)) cell.set(value);
}
