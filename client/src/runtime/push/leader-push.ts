/**
 * Web Push in the leader tab: keeps this device subscribed, publishes its user's notification
 * preferences to the other members, and runs a `PushSender` for each space.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { DeviceId, SpaceTag } from "@skein/shared/id/id.ts";
import { subscriptionIdOf } from "@skein/shared/protocol/push.ts";
import { deviceKey, deviceNotifiesOf } from "../../model/settings/notify-settings.ts";
import {
  encodePreferences,
  pushKey,
  type PushTarget,
} from "../../model/settings/push-preferences.ts";
import { derived, nested, sameValue } from "../../platform/observable.ts";
import type { PushDevice, PushKeys, PushPort } from "../../platform/push-port.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { pushTexts } from "../../model/chat/push-texts.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import { blockedIds, ownPreferences, signOutsOnly } from "./own-preferences.ts";
import { preferencesOf, subscribedSpaceOf } from "./recipients.ts";
import { isTemporary, requestPush } from "./relay-request.ts";
import { scheduleSecretOf } from "./schedule-secret.ts";
import { PushSender } from "./sender.ts";
import type { RetryingTask } from "../../platform/scheduler.ts";

import type { LeaderTab } from "../../engine/leader/leader-tab.ts";

const renewEveryMs = 3_600_000;

export class LeaderPush {
  readonly #leader: LeaderTab;
  readonly #engine: Engine;
  readonly #publishing: RetryingTask;
  /** A separate task, because publishing must not wait for the network. */
  readonly #subscribing: RetryingTask;
  readonly #watched = new Map<Space, () => void>();
  /** Keyed by the subscription's secret. */
  readonly #renewedAtMs = new Map<string, number>();
  readonly #undo: readonly ((() => void) | undefined)[];
  #own: PushDevice | undefined;
  #isForgotten = false;
  #expiredEndpoint: string | undefined;

  constructor(leader: LeaderTab) {
    const { engine, device } = leader;
    const { held, link } = engine;
    this.#leader = leader;
    this.#engine = engine;
    this.#publishing = device.scheduler.retrying(() => this.#publish(), "push preferences");
    this.#subscribing = device.scheduler.retrying(() => this.#subscribe(), "push subscription");
    const { request } = this.#publishing;
    this.#undo = [
      held.all.subscribe(() => this.#watch()),
      nested(held.personal, (settings) => settings?.changed).subscribe(request),
      engine.lock?.state.subscribe(request),
      derived([link.status], (now) =>
        [...now.spaces.values()].map(({ network }) => network.kind === "connected").join(),
      ).subscribe(request),
      device.platform.page.visible.subscribe(request),
    ];
    this.#watch();
  }

  close(): void {
    this.#publishing.close();
    this.#subscribing.close();
    for (const undo of [...this.#undo, ...this.#watched.values()]) undo?.();
  }

  #watch(): void {
    const spaces = this.#engine.held.all.get();
    for (const [space, stop] of this.#watched) {
      if (spaces.includes(space)) continue;
      stop();
      this.#watched.delete(space);
    }
    for (const space of spaces.filter((each) => !this.#watched.has(each))) {
      const { core } = space;
      const sender = new PushSender(space, this.#engine.link.status);
      const own = derived(
        [core.registersVersion, core.membership],
        () => preferencesOf(core, core.me),
        sameValue,
      );
      const undo = [own, core.record].map((source) => source.subscribe(this.#publishing.request));
      this.#watched.set(space, () => {
        sender.close();
        for (const each of undo) each();
      });
    }
    this.#publishing.request();
  }

  async #publish(): Promise<boolean> {
    const { personal, all: spaces } = this.#engine.held;
    const [me, settings] = [this.#engine.me.get(), personal.get()];
    if (me === undefined || settings === undefined) return true;
    await settings.ready;
    if (settings.written(pushKey(me.device)) !== undefined)
      await this.#storeKeys(settings, me.device);
    const written = settings.keysWritten();
    for (const { core, tag } of spaces.get()) {
      const target = await this.#targetIn(tag);
      if (this.#publishing.isClosed) return true;
      // Users without push disclose no preferences.
      const isNeeded =
        target !== undefined ||
        preferencesOf(subscribedSpaceOf(core), core.me).some((each) => each.target !== undefined);
      const register = encodePreferences(
        isNeeded
          ? { ...ownPreferences(core, settings, written), target }
          : signOutsOnly(core, settings),
      );
      const led = this.#leader.isClosed ? undefined : this.#leader.spaces.get(tag);
      // From this signed value, other members' devices learn how to notify this one.
      if (led?.services.registerStore.setPush(register) !== true) continue;
      led.replica.tick();
      led.host.onDue();
    }
    this.#subscribing.request();
    return true;
  }

  async #port(): Promise<PushPort | undefined> {
    return (await this.#engine.device.platform.loadNotifications?.())?.push;
  }

  /** Stores a key for each space for the service worker, or deletes all keys if push is off. */
  async #storeKeys(settings: PersonalSettings, me: DeviceId): Promise<void> {
    const { device, held, lock } = this.#engine;
    const { name, env, platform } = device;
    const port = await this.#port();
    if (port === undefined) return;
    const notifies = deviceNotifiesOf(settings.get(deviceKey(me)).get());
    if (notifies === "off" || settings.get(pushKey(me)).get() !== "1") {
      this.#own = undefined;
      if (!this.#isForgotten) await port.forget(name);
      this.#isForgotten = true;
      return;
    }
    const before = this.#own ?? (await port.read(name));
    const keys: Record<string, PushKeys> = {};
    for (const { tag, core } of held.all.get()) {
      const { within, removed, relays } = core.record.get();
      if (within !== undefined || removed !== undefined || !relays.includes(device.relay)) continue;
      keys[tag] = before?.spaces[tag] ?? {
        secret: toHex(env.random.bytes(32)),
        seed: env.random.bytes(32),
      };
    }
    const own: PushDevice = {
      name,
      page: platform.replica === undefined ? "/" : `/?replica=${platform.replica}`,
      shows: lock?.state.get().hasPassphrase === true ? "nothing" : notifies,
      spaces: keys,
      texts: this.#own?.texts ?? pushTexts(),
      blocking: {
        secret: device.privacy.blockSecret,
        ids: [...new Set(held.all.get().flatMap(({ core }) => blockedIds(core)))],
      },
    };
    if (!sameValue(before, own) && !this.#publishing.isClosed) await port.write(own);
    this.#own = own;
    this.#isForgotten = false;
  }

  async #targetIn(space: SpaceTag): Promise<PushTarget | undefined> {
    const { suite } = this.#engine.device;
    const own = this.#own;
    const keys = own?.spaces[space];
    if (own === undefined || keys === undefined) return undefined;
    return {
      id: subscriptionIdOf(suite, keys.secret),
      key: toHex((await suite.agreementPairFromSeed(keys.seed)).publicKey),
      shows: own.shows,
      timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
    };
  }

  async #subscribe(): Promise<boolean> {
    const { held, link, device } = this.#engine;
    const nowMs = device.env.clock.now();
    const due = held.all.get().flatMap(({ tag, core }) => {
      const secret = this.#own?.spaces[tag]?.secret;
      if (secret === undefined) return [];
      if (link.status.get().spaces.get(tag)?.network.kind !== "connected") {
        // The relay may come back without its subscriptions.
        this.#renewedAtMs.delete(secret);
        return [];
      }
      return nowMs - (this.#renewedAtMs.get(secret) ?? 0) < renewEveryMs ? [] : [{ core, secret }];
    });
    if (due.length === 0) return true;
    const subscription = await (await this.#port())?.subscribe(this.#expiredEndpoint);
    // Browsers also refuse during an outage of their push service.
    if (typeof subscription !== "object")
      return subscription !== "unreachable" && subscription !== "refused";
    const personal = held.personal.get();
    let isDone = true;
    for (const { core, secret } of due) {
      const scheduleSecret = personal && scheduleSecretOf(personal, core.tag);
      const response = await requestPush(core, "PUT", { secret, subscription, scheduleSecret });
      if (response?.status === 410) {
        this.#expiredEndpoint = subscription.endpoint;
        this.#renewedAtMs.clear();
        return false;
      }
      if (isTemporary(response)) isDone = false;
      else this.#renewedAtMs.set(secret, nowMs);
    }
    return isDone;
  }
}
