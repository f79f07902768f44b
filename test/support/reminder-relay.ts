/** Scheduled pushes for apps in Node. */
import { deviceKey, deviceValue } from "@skein/client/model/settings/notify-settings.ts";
import { pushKey } from "@skein/client/model/settings/push-preferences.ts";
import type { PushDevice, PushPort } from "@skein/client/platform/push-port.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import { ScheduledPushRoutes, scheduleOwnerOf } from "@skein/server/http/scheduled-push-routes.ts";
import { memoryPushStore } from "@skein/server/store/memory-push-store.contract.ts";
import { fromBase64Url } from "@skein/shared/bytes/base64url.ts";
import { decryptPreview, type PushPreview } from "@skein/shared/chat/push-preview.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { subscriptionIdOf, type WebPushSubscription } from "@skein/shared/protocol/push.ts";
import type { Person } from "./app-people.ts";
import type { AppWorld, RelayHost } from "./app-world.ts";
import { deviceOf } from "./revoking.ts";

export type Decrypt = (data: string) => Promise<PushPreview | undefined>;

/** Turns on notifications and push. The result decrypts as the device's service worker would. */
export async function enablePush(
  person: Person,
  subscription: WebPushSubscription = { endpoint: "", keys: { p256dh: "", auth: "" } },
): Promise<Decrypt> {
  const { browser, tab, space } = person;
  let stored: PushDevice | undefined;
  const push: PushPort = {
    subscribe: async () => subscription,
    read: async () => stored,
    write: async (device) => void (stored = device),
    forget: async () => {},
  };
  await Object.assign(browser.tray, { push }).ask();
  await tab.app.setSetting(deviceKey(deviceOf(person)), deviceValue("text"));
  await tab.app.setSetting(pushKey(deviceOf(person)), "1");
  return async (data) => {
    const seed = stored?.spaces[space.tag]?.seed;
    return seed && decryptPreview(space.core.device.suite, seed, fromBase64Url(data));
  };
}

/** Adds the real routes and store to an in-memory relay. It checks no passes and sends nothing. */
export class ReminderRelay {
  /** The number of requests for scheduled pushes. */
  requests = 0;
  /** Undefined turns push off. */
  offer: ScheduledPushRoutes["offer"] | undefined;
  readonly #store = memoryPushStore();
  /** Each repeats a request that a device has made. */
  readonly #lists: (() => Promise<unknown>)[] = [];

  constructor(world: AppWorld, relay: RelayHost) {
    const suite = relaySuite();
    const routes = new ScheduledPushRoutes({
      store: relay.store,
      subscriptions: this.#store,
      scheduled: this.#store.scheduled,
      sender: { wakeBy() {} },
      rate: { take: async () => 0 },
      suite,
      now: () => world.env.clock.now(),
    });
    this.offer = routes.offer;
    const otherRoutes = relay.fetch.bind(relay);
    relay.fetch = async (address, init) => {
      const [, route, tag, scheduled] = new URL(address).pathname.split("/");
      if (route !== "push") return otherRoutes(address, init);
      if (tag === undefined)
        return this.offer
          ? Response.json({ scheduled: this.offer })
          : new Response("", { status: 404 });
      const body = JSON.parse(init.body as string) as { secret: string; scheduleSecret: string };
      if (scheduled !== undefined) {
        this.requests++;
        const answer = () => routes.answer(init.method ?? "", tag as SpaceTag, body);
        this.#lists.push(answer);
        const [status, reply] = await answer();
        return Response.json(reply, { status });
      }
      if (init.method === "PUT") {
        const text = JSON.stringify({ owner: scheduleOwnerOf(suite, body.scheduleSecret) });
        await this.#store.put(
          tag as SpaceTag,
          subscriptionIdOf(suite, body.secret),
          text,
          Infinity,
        );
      }
      return new Response("");
    };
  }

  /** The result puts the stored pushes back as they are now, as restoring a backup does. */
  backUp(): () => Promise<void> {
    const lists = [...this.#lists];
    return async () => {
      for (const repeat of lists) await repeat();
    };
  }

  /** One device's stored pushes, earliest first. */
  async rows(decrypt: Decrypt): Promise<(PushPreview & { readonly dueMs: number })[]> {
    const { scheduled } = this.#store;
    const leased = [];
    // A lease is the only way to read a row, and postponing it undoes that.
    for (let dueMs; (dueMs = (await scheduled.nextDueMs()) ?? Infinity) < Infinity;)
      for (const push of await scheduled.lease(dueMs, Infinity, 1)) leased.push({ push, dueMs });
    await Promise.all(leased.map(({ push, dueMs }) => scheduled.postpone(push, dueMs)));
    const rows = [];
    for (const { push, dueMs } of leased) {
      const preview = await decrypt(push.data);
      if (preview !== undefined) rows.push({ ...preview, dueMs });
    }
    return rows;
  }
}
