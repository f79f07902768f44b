/** `PushPort` on the Push API. A browser has one subscription, bound to the relay that serves the app. */
import { fromBase64Url } from "@skein/shared/bytes/base64url.ts";
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import {
  isAllowedEndpoint,
  type PushOffer,
  type WebPushSubscription,
} from "@skein/shared/protocol/push.ts";
import { withPushDatabase } from "./push-database.ts";
import type { PushDevice, PushFailure, PushPort } from "./push-port.ts";

const timeoutMs = 15_000;

export function browserPush(
  registration: () => Promise<ServiceWorkerRegistration | undefined>,
): PushPort {
  // Safari on iOS has no `pushManager` outside a Home Screen app.
  const manager = async (): Promise<PushManager | undefined> => (await registration())?.pushManager;
  const read: PushPort["read"] = (name) =>
    withPushDatabase((database) => database.get("devices", name));
  return {
    read,
    async subscribe(expired) {
      const pushManager = await manager();
      if (pushManager === undefined) return "unsupported";
      return subscribe(pushManager, expired).catch(() => "unreachable");
    },
    async write(device) {
      const before = Object.entries((await read(device.name))?.spaces ?? {});
      await withPushDatabase((database) => database.put("devices", device));
      await tellRelay(
        "DELETE",
        Object.fromEntries(before.filter(([tag]) => !(tag in device.spaces))),
      );
    },
    async forget(name) {
      const device = await read(name);
      const isLast = await withPushDatabase(async (database) => {
        await Promise.all([database.delete("devices", name), database.clear("announced")]);
        return (await database.count("devices")) === 0;
      });
      if (device === undefined) return;
      const told = tellRelay("DELETE", device.spaces);
      if (isLast) await (await (await manager())?.getSubscription())?.unsubscribe();
      await told;
    },
  };
}

/** The browser has replaced or dropped the subscription. If this fails, the app renews it at its next start. */
export async function renewSubscription(manager: PushManager): Promise<void> {
  const devices = await withPushDatabase((database) => database.getAll("devices"));
  if (devices.length === 0) return;
  const subscription = await subscribe(manager);
  if (typeof subscription === "string") return;
  for (const { spaces } of devices) await tellRelay("PATCH", spaces, subscription);
}

async function subscribe(
  manager: PushManager,
  expired?: string,
): Promise<WebPushSubscription | PushFailure> {
  const response = await fetch("/push", { signal: AbortSignal.timeout(timeoutMs) });
  if (!response.ok) return response.status === 404 ? "relay off" : "unreachable";
  const { key, services } = (await response.json()) as PushOffer;
  const applicationServerKey = fromBase64Url(key);
  const current = await manager.getSubscription();
  const currentKey = new Uint8Array(current?.options.applicationServerKey ?? new ArrayBuffer(0));
  const isValid =
    current !== null &&
    current.endpoint !== expired &&
    equalBytes(currentKey, applicationServerKey);
  if (!isValid) await current?.unsubscribe();
  const subscription = isValid
    ? current
    : await manager.subscribe({ userVisibleOnly: true, applicationServerKey }).catch(failureOf);
  if (typeof subscription === "string") return subscription;
  if (isAllowedEndpoint(services, subscription.endpoint))
    return subscription.toJSON() as WebPushSubscription;
  await subscription.unsubscribe();
  return "service not allowed";
}

/** The relay has just answered, so the device is online. Brave gives `AbortError` while its push service is off. */
const failureOf = ({ name }: Error): PushFailure =>
  name === "NetworkError" ? "unreachable" : "refused";

const tellRelay = (
  method: "PATCH" | "DELETE",
  spaces: PushDevice["spaces"],
  subscription?: WebPushSubscription,
): Promise<unknown> =>
  Promise.allSettled(
    Object.entries(spaces).map(([tag, { secret }]) =>
      fetch(`/push/${tag}`, {
        method,
        body: JSON.stringify({ secret, subscription }),
        keepalive: true,
        signal: AbortSignal.timeout(timeoutMs),
      }),
    ),
  );
